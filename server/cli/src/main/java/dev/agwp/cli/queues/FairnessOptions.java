package dev.agwp.cli.queues;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.input.DurationOption;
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

  /** Returns the specified options as fields of UpdateQueueRequest. */
  ObjectNode fields(CommandSpec command) {
    if (fair && notFair) {
      throw new ParameterException(command.commandLine(), "Specify either --fair or --no-fair");
    }
    ObjectNode fields = Server.JSON.createObjectNode();
    if (fair || notFair) {
      fields.put("fair", fair);
    }
    rate.ifPresent(claims -> fields.put("rate_limit_per_key", claims));
    period.ifPresent(duration -> fields.put("rate_limit_per_key_period_seconds", duration.toSeconds()));
    return fields;
  }
}
