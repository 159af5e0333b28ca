package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.server.job.SearchIndexes;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.fair.KeyIndex;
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

/** {@code agwp-server index}. */
@Command(
    name = "index",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Indexes jobs by worker, outcome, error reason and text, to speed up searches among millions of jobs. Run it once; the database "
        + "then maintains the indexes, at some cost per job. On PostgreSQL servers keep working; on SQLite writes are blocked until the command "
        + "finishes.",
    footer = {"", "Exit status: 0 success, 1 failure (run it again), 2 usage error."})
public final class IndexCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int NOT_DONE = 1;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--drop", description = "Drop the indexes instead. Searches find the same jobs but need more pages.")
  private boolean drop;

  @Option(names = "--fair", description = "Build the index for fair queues instead. The server otherwise builds it when a queue first becomes fair.")
  private boolean fair;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    if (fair && drop) {
      throw new ParameterException(command.commandLine(), "--drop cannot be combined with --fair");
    }
    try (Database database = db.openToRead()) {
      if (!database.isCurrent()) {
        return notDone("there is no agwp-server database at --db");
      }
      if (fair) {
        new KeyIndex(database, db.url()).create();
        command.commandLine().getOut().println("Jobs are indexed for fair queues.");
        return DONE;
      }
      SearchIndexes indexes = new SearchIndexes(database, db.url());
      if (drop) {
        indexes.drop();
      } else {
        indexes.create();
      }
      command.commandLine().getOut().println("Jobs are " + (drop ? "not " : "") + "indexed by worker, outcome, error reason and text.");
      return DONE;
    } catch (CannotOpenDatabase | ApiException | PersistenceException failed) {
      return notDone(CannotOpenDatabase.why(failed));
    }
  }

  private int notDone(String why) {
    command.commandLine().getErr().println("Failed: " + why);
    return NOT_DONE;
  }
}
