package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.operations.RestoredDatabase;
import dev.agwp.server.operations.RestoredDatabase.Lifted;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.util.concurrent.Callable;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code agwp-server restored}. */
@Command(
    name = "restored",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Advances fencing tokens after a restore, a copy or a major upgrade of the database. Run it once, with all servers "
        + "stopped, so that new tokens exceed those the database has lost. All claims and file leases end, and claimed jobs are queued again.",
    footer = {
        "",
        "API tokens, keys and certificates that were revoked after the backup are valid again. Revoke them again.",
        "Exit status: 0 success, 1 failed or incomplete (run it again), 2 usage error."})
public final class RestoredCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int NOT_DONE = 1;
  private static final long BY_MAX = 1_000_000_000;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--by", paramLabel = "NUMBER", defaultValue = "1000000",
      description = "Minimum amount to advance fencing tokens by, 1..1000000000 (default: ${DEFAULT-VALUE}); 10 is added for each second since the "
          + "backup. The total must exceed the claims of any one job, and the leases of any one repo, since the backup. Add the amount printed by "
          + "every other restore since that backup.")
  private long by;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    if (by < 1 || by > BY_MAX) {
      throw new ParameterException(command.commandLine(), "--by must be 1.." + BY_MAX + ", got " + by);
    }
    if (!isThere()) {
      return NOT_DONE;
    }
    try (Database database = db.open()) {
      Lifted lifted = new RestoredDatabase(database).lift(by);
      command.commandLine().getOut().println("Advanced fencing tokens by " + lifted.by() + " for " + lifted.jobs() + " jobs and "
          + lifted.repos() + " repositories. Ended " + lifted.leases() + " leases. You can start the servers now.");
      command.commandLine().getErr().println("Record the number " + lifted.by() + " with your backups. Earlier backups do not include this "
          + "advance, so add the number to --by if you restore one of them.");
      return DONE;
    } catch (CannotOpenDatabase | ApiException | PersistenceException | IllegalStateException failed) {
      command.commandLine().getErr().println("Failed or incomplete; run the command again: " + CannotOpenDatabase.why(failed));
      return NOT_DONE;
    }
  }

  /** To open a database that is not there would make one, and leave the right one as it is. */
  private boolean isThere() {
    try (Database database = db.openToInspect()) {
      database.read(tx -> SearchMapper.of(tx).lastSeq());
      return true;
    } catch (CannotOpenDatabase | ApiException | PersistenceException failed) {
      command.commandLine().getErr().println("Failed: there is no agwp-server database at --db: " + CannotOpenDatabase.why(failed));
      return false;
    }
  }
}
