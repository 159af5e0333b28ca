package dev.agwp.cli.gate;

import dev.agwp.sdk.worker.DurationOption;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Which earlier results a gate may reuse. */
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class ReuseOptions {
  @Option(names = "--reuse-within", paramLabel = "DURATION", converter = DurationOption.class, defaultValue = "7d",
      description = "Reuse the pass of a check with the same inputs if it is younger than this (default: ${DEFAULT-VALUE}).")
  private Duration maxAge;

  @Option(names = "--no-reuse", description = "Run every check, including those that have finished for this commit.")
  private boolean disabled;

  public Optional<Duration> maxAge() {
    return disabled ? Optional.empty() : Optional.of(maxAge);
  }
}
