package dev.agwp.server.cli.upkeep;

import dev.agwp.server.cli.DatabaseOption;
import dev.agwp.server.job.store.JobMapper;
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
    description = "Run it once after a database was restored from a backup, or a standby took over that may lack the last writes, while no server "
        + "runs on it. Claims and file leases since then had fencing tokens that this database does not know: the next ones get numbers above "
        + "them. Nobody holds a claim or a lease any more; what was claimed is queued again.",
    footer = {
        "",
        "Tokens, keys and certificates that were revoked since the backup count again: revoke them again.",
        "Exit status: 0 done, 1 not done or a part of it: run it again, 2 wrong usage."})
public final class RestoredCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int NOT_DONE = 1;
  private static final long BY_MAX = 1_000_000_000;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--by", paramLabel = "NUMBER", defaultValue = "1000000",
      description = "How far to lift at least, 1..1000000000, and 10 more for each second since the backup: above what any one job was claimed "
          + "since, and any one repo had leases (default: ${DEFAULT-VALUE}). Add what each restore since this backup was made has lifted by.")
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
      command.commandLine().getOut().println("Lifted by " + lifted.by() + ": the next claims of " + lifted.jobs() + " jobs and the next leases of "
          + lifted.repos() + " repos. Ended " + lifted.leases() + " leases. Servers may start now.");
      command.commandLine().getErr().println("Note " + lifted.by() + " beside your backups: no older one knows of it. To restore one of them later, "
          + "add it to --by.");
      return DONE;
    } catch (CannotOpenDatabase | ApiException | PersistenceException | IllegalStateException failed) {
      command.commandLine().getErr().println("not done, or a part of it; run it again: " + DatabaseOption.why(failed));
      return NOT_DONE;
    }
  }

  /** To open a database that is not there would make one, and leave the right one as it is. */
  private boolean isThere() {
    try (Database database = db.openToRead()) {
      database.read(tx -> JobMapper.of(tx).lastSeq());
      return true;
    } catch (CannotOpenDatabase | ApiException | PersistenceException failed) {
      command.commandLine().getErr().println("not done: there is no database of agwp-server at --db: " + DatabaseOption.why(failed));
      return false;
    }
  }
}
