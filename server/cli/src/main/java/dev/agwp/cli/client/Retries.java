package dev.agwp.cli.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.input.DurationOption;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** How a command that follows something outlasts a restart of its server, or of the database. */
public final class Retries {
  @Option(names = "--retry-for", paramLabel = "DURATION", converter = DurationOption.class, defaultValue = "2m",
      description = "How long to retry if the server becomes unavailable or stops responding (default: ${DEFAULT-VALUE}).")
  private Duration limit;

  @Spec(Spec.Target.MIXEE)
  private CommandSpec command;

  /**
   * As {@link Server#get}. A server that has never answered is not waited for: more likely its address is wrong.
   *
   * @throws CallFailed when it refuses, or is away for longer than the option says
   */
  public JsonNode get(Server server, String path) {
    return untilAnswered(server, () -> server.get(path), "");
  }

  /** As {@link #get}, of a change that is begun once for a {@code request_id}, which is added. */
  public JsonNode post(Server server, String path, ObjectNode request) {
    ObjectNode named = request.deepCopy().put("request_id", UUID.randomUUID().toString());
    return untilAnswered(server, () -> server.post(path, named), " The operation may have started; if so, the server will continue it.");
  }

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

  private JsonNode untilAnswered(Server server, Supplier<JsonNode> call, String meanwhile) {
    Long sinceNanos = null;
    while (true) {
      try {
        return call.get();
      } catch (CallFailed failed) {
        if (!failed.mayPass() || !server.hasAnswered() || Thread.currentThread().isInterrupted()) {
          throw failed;
        }
        if (sinceNanos == null) {
          sinceNanos = System.nanoTime();
          command.commandLine().getErr().println(server.base() + " is unavailable; retrying for " + DisplayText.length(limit) + "." + meanwhile);
        }
        if (System.nanoTime() - sinceNanos >= limit.toNanos() || !Server.pause(1)) {
          throw failed;
        }
      }
    }
  }
}
