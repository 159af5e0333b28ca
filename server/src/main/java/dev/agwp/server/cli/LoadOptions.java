package dev.agwp.server.cli;

import dev.agwp.server.http.connection.Limits;
import dev.agwp.server.http.entrance.CallLimits;
import dev.agwp.server.http.entrance.Shedding;
import java.time.Duration;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options of {@code serve} that say how much it takes on. */
final class LoadOptions {
  private static final int CONNECTIONS_MAX_MAX = 1_000_000;
  private static final Duration CALL_TIMEOUT_MAX = Duration.ofMinutes(5);

  @Option(names = "--connections-max", paramLabel = "N", defaultValue = "" + Limits.CONNECTIONS_MAX_DEFAULT,
      description = "How many connections may be open at once, 1..1000000; 256 more get one answer each, a refusal but for probes and holders "
          + "(default: ${DEFAULT-VALUE}).")
  private int connectionsMax;

  @Option(names = "--connections-per-address-max", paramLabel = "N",
      description = "How many of them may be from one address; one more is closed as it comes (default: as many as in all).")
  private Integer connectionsPerAddressMax;

  @Option(names = "--call-timeout", paramLabel = "DURATION", converter = DurationOption.class, defaultValue = "10s",
      description = "Refuse a call with unavailable that could not be answered in so long, 1s..5m, apart from what it asks to wait with "
          + "wait_seconds (default: ${DEFAULT-VALUE}).")
  private Duration callTimeout;

  @Option(names = "--shed-early",
      description = "Refuse calls with unavailable as soon as one has waited half a second for its turn, but for those of holders: for callers "
          + "that would rather try another replica than wait (default: when that has gone on for 5 s, so that a burst is served).")
  private boolean shedEarly;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  void check() {
    if (callTimeout.compareTo(CALL_TIMEOUT_MAX) > 0) {
      throw new ParameterException(command.commandLine(), "--call-timeout must be 1s..5m, got " + callTimeout.toSeconds() + "s");
    }
    checkConnections("--connections-max", connectionsMax);
    checkConnections("--connections-per-address-max", connectionsPerAddressMax == null ? 1 : connectionsPerAddressMax);
  }

  private void checkConnections(String option, int connections) {
    if (connections < 1 || connections > CONNECTIONS_MAX_MAX) {
      throw new ParameterException(command.commandLine(), option + " must be 1.." + CONNECTIONS_MAX_MAX + ", got " + connections);
    }
  }

  Limits connections() {
    return Limits.of(connectionsMax, connectionsPerAddressMax == null ? connectionsMax : connectionsPerAddressMax);
  }

  CallLimits calls() {
    return CallLimits.ofTime(callTimeout).with(shedEarly ? Shedding.EARLY : Shedding.WHEN_IT_LASTS);
  }
}
