package dev.agwp.server.remote.call;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.cli.DurationOption;
import dev.agwp.server.cli.Table;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a command that follows something outlasts a restart of its server, or of the database. */
public final class Retries {
  @Option(names = "--retry-for", paramLabel = "DURATION", converter = DurationOption.class, defaultValue = "2m",
      description = "So long to ask again where the server is unavailable, or has stopped answering (default: ${DEFAULT-VALUE}).")
  private Duration limit;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /**
   * As {@link Server#get}. A server that has never answered is not waited for: more likely its address is wrong.
   *
   * @throws CallFailed when it refuses, or is away for longer than the option says
   */
  public JsonNode get(Server server, String path) {
    Long sinceNanos = null;
    while (true) {
      try {
        return server.get(path);
      } catch (CallFailed failed) {
        if (!failed.mayPass() || !server.hasAnswered() || Thread.currentThread().isInterrupted()) {
          throw failed;
        }
        if (sinceNanos == null) {
          sinceNanos = System.nanoTime();
          command.commandLine().getErr().println(server.base() + " is unavailable; asking again for " + Table.length(limit) + ".");
        }
        if (System.nanoTime() - sinceNanos >= limit.toNanos() || !Server.pause(1)) {
          throw failed;
        }
      }
    }
  }
}
