package dev.agwp.app.direct;

import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.OwnServer;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.server.storage.CannotOpenDatabase;
import java.io.IOException;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/** {@code --db} of the commands that call a server. It has no default: a variable that is set for a server must not lead them round it. */
public final class DirectOption {
  private static final String NAME = "--db";

  private DirectOption() {}

  /** Gives it to this command and to all below it, where they call a server and have none of their own. */
  public static void addTo(CommandLine command) {
    CommandSpec spec = command.getCommandSpec();
    if (spec.userObject() instanceof RemoteCommand remote && remote.acceptsDatabase() && spec.findOption(NAME) == null) {
      spec.addOption(OptionSpec.builder(NAME).paramLabel("URL").type(String.class)
          .description("Use this database directly when no server is available: jdbc:sqlite:FILE, postgres://USER@HOST/NAME or "
              + "jdbc:postgresql://HOST/NAME?user=USER (default: call the server, even if AGWP_DB is set).")
          .build());
      remote.mayHaveOwnServer(() -> start(command));
    }
    command.getSubcommands().values().forEach(DirectOption::addTo);
  }

  private static OwnServer start(CommandLine command) {
    String url = command.getParseResult().matchedOptionValue(NAME, null);
    if (url == null) {
      return null;
    }
    if (command.getParseResult().hasMatchedOption("--server")) {
      throw new ParameterException(command, "Specify either --server or --db");
    }
    try {
      return new CommandServer(url);
    } catch (CannotOpenDatabase failed) {
      throw CallFailed.withoutAnswer("Nothing was done: " + CannotOpenDatabase.why(failed) + ". See agwp-server doctor --db URL.");
    } catch (IOException failed) {
      throw CallFailed.withoutAnswer("Nothing was done, because --db needs a free port on 127.0.0.1: " + failed.getMessage());
    }
  }
}
