package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.retention.WholeArchive;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.apache.ibatis.exceptions.PersistenceException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agwp-server archive}. */
@Command(
    name = "archive",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = "Exports all finished jobs, their attestations and the audit log in the format of serve --archive. Deletes nothing, and servers "
        + "can keep running.",
    footer = {
        "",
        "Each run exports everything again, to new files.",
        "Exit status: 0 success, 1 incomplete archive, 2 usage error."})
public final class ArchiveCommand implements Callable<Integer> {
  private static final int WRITTEN = 0;
  private static final int NOT_WRITTEN = 1;

  @Mixin
  private DatabaseOption db;

  @Parameters(paramLabel = "DIRECTORY", description = "Destination directory, created if necessary.")
  private Path folder;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    try (Database database = db.openToRead()) {
      WholeArchive archive = new WholeArchive(database, Archive.in(folder));
      command.commandLine().getOut().println("Wrote " + archive.writeJobs() + " jobs and " + archive.writeEvents() + " events to " + folder);
      return WRITTEN;
    } catch (CannotOpenDatabase | ApiException | PersistenceException | IllegalStateException unreadable) {
      command.commandLine().getErr().println("The archive is incomplete: " + CannotOpenDatabase.why(unreadable));
      return NOT_WRITTEN;
    } catch (IOException unwritable) {
      command.commandLine().getErr().println("The archive is incomplete: " + folder + " cannot be written: " + unwritable);
      return NOT_WRITTEN;
    }
  }
}
