package dev.agwp.cli.client;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The option with which a long-running command waits out a restart of the server or the database. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class Retries {
  static final int DEFAULT_MINUTES = 2;

  @Option(names = "--retry-for", paramLabel = "DURATION", converter = DurationOption.class, defaultValue = DEFAULT_MINUTES + "m",
      description = "How long to retry if the server becomes unavailable or stops responding (default: ${DEFAULT-VALUE}).")
  private Duration limit;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /** Returns a client that retries for as long as the option specifies, unless the server has never responded: then its URL is probably wrong. */
  public AgwpClient api(Server server) {
    return server.api().withIdempotentEnqueue().withRetryPolicy((failure, tries, elapsed) -> {
      if (!server.explain(failure).mayPass() || !server.hasAnswered()) {
        return server.retryDelay(failure, tries);
      }
      if (tries == 1) {
        command.commandLine().getErr().println(server.base() + " is unavailable; retrying for " + DisplayText.length(limit) + "."
            + (failure.mayHaveBeenApplied() ? " The operation may have started; if so, the server will continue it." : ""));
      }
      return elapsed.compareTo(limit) < 0 ? Optional.of(Duration.ofSeconds(1)) : Optional.empty();
    });
  }
}
