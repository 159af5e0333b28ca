package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.cli.DurationOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options of {@code queues set} for fair queues. */
final class FairnessOptions {
  private static final String FAIR = "fair";
  private static final String RATE = "rate_limit_per_key";
  private static final String PERIOD = "rate_limit_per_key_period_seconds";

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
      fields.put(FAIR, fair);
    }
    rate.ifPresent(claims -> fields.put(RATE, claims));
    period.ifPresent(duration -> fields.put(PERIOD, duration.toSeconds()));
    return fields;
  }

  /** Returns the request's fairness fields if the response came from a server before 1.10.0, which drops them and reports no demand. */
  static List<String> ignored(JsonNode request, JsonNode response) {
    return response.has("demand") ? List.of() : Stream.of(FAIR, RATE, PERIOD).filter(request::hasNonNull).toList();
  }
}
