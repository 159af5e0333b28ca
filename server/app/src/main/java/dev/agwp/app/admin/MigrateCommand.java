package dev.agwp.app.admin;

import dev.agwp.app.direct.DatabaseOption;
import dev.agwp.server.storage.CannotOpenDatabase;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code agwp-server migrate}. */
@Command(
    name = "migrate",
    mixinStandardHelpOptions = true,
    description = "Upgrades the database's schema to this release, as serve does at start-up, and exits. Stop the old servers and back up the "
        + "database first: earlier releases cannot use the new schema. If the command is interrupted, run it again.",
    footer = {"", "Exit status: 0 success, 1 failure (run it again), 2 usage error."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class MigrateCommand implements Callable<Integer> {
  @Mixin
  private DatabaseOption db;

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    try {
      db.open().close();
      command.commandLine().getOut().println("The schema is up to date. You can start the servers.");
      return ExitCode.OK;
    } catch (CannotOpenDatabase failed) {
      command.commandLine().getErr().println("Failed: " + failed.getMessage());
      return ExitCode.SOFTWARE;
    }
  }
}
