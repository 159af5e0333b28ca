package dev.agwp.server.cli.upkeep;

import dev.agwp.server.cli.DatabaseOption;
import dev.agwp.server.job.search.SearchIndexes;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.util.concurrent.Callable;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code agwp-server index}. */
@Command(
    name = "index",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Indexes jobs by worker, outcome, error reason and text, so that one page of a search finds a job among millions. Run it once: "
        + "the database keeps the indexes up to date, at some cost to each job. On PostgreSQL servers go on meanwhile; on SQLite nothing else "
        + "is written until it is done.",
    footer = {"", "Exit status: 0 done, 1 not done: run it again, 2 wrong usage."})
public final class IndexCommand implements Callable<Integer> {
  private static final int DONE = 0;
  private static final int NOT_DONE = 1;

  @Mixin
  private DatabaseOption db;

  @Option(names = "--drop", description = "Remove the indexes instead. Searches find the same jobs, in more pages.")
  private boolean drop;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    try (Database database = db.openToRead()) {
      if (!database.isCurrent()) {
        return notDone("--db names no database of this release; start agwp-server serve on it first, or take the jar of the newest that ran on it");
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
      return notDone(DatabaseOption.why(failed));
    }
  }

  private int notDone(String why) {
    command.commandLine().getErr().println("not done: " + why);
    return NOT_DONE;
  }
}
