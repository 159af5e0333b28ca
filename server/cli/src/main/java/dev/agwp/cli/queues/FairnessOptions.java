package dev.agwp.cli.queues;

import dev.agwp.sdk.model.UpdateQueueRequest;
import dev.agwp.sdk.worker.DurationOption;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code queues set} for fair queues. */
final class FairnessOptions {
  @Option(names = "--fair", description = "Serve the queue's concurrency keys in turn.")
  private boolean fair;

  @Option(names = "--no-fair", description = "Claim jobs by priority and age, whatever their keys.")
  private boolean notFair;

  @Option(names = "--rate-limit-per-key", paramLabel = "N",
      description = "Maximum claims per concurrency key in each period, 1 to 10000, or 0 for unlimited. Requires a fair queue.")
  private Optional<Integer> rate = Optional.empty();

  @Option(names = "--rate-limit-per-key-period", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Period of --rate-limit-per-key, 1s to 1d. Initially 1s.")
  private Optional<Duration> period = Optional.empty();

  /** Overrides the fields of the request with the specified options. */
  void applyTo(UpdateQueueRequest request, CommandSpec command) {
    if (fair && notFair) {
      throw new ParameterException(command.commandLine(), "Specify either --fair or --no-fair");
    }
    if (fair || notFair) {
      request.fair(fair);
    }
    rate.ifPresent(request::rateLimitPerKey);
    period.ifPresent(duration -> request.rateLimitPerKeyPeriodSeconds((int) Math.min(duration.toSeconds(), Integer.MAX_VALUE)));
  }
}
