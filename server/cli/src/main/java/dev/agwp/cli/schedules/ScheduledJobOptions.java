package dev.agwp.cli.schedules;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.jobs.HaltOption;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code schedules set} that change single fields of the schedule's job. */
final class ScheduledJobOptions {
  @Option(names = "--queue", paramLabel = "NAME", description = "New queue of the job (default: unchanged).")
  private Optional<String> queue = Optional.empty();

  @Option(names = "--payload", paramLabel = "JSON", description = "New payload of the job, as a JSON object (default: unchanged).")
  private Optional<String> payload = Optional.empty();

  @Option(names = "--priority", paramLabel = "N", description = "New priority of the job (default: unchanged).")
  private Optional<Integer> priority = Optional.empty();

  @Option(names = "--job-fields", paramLabel = "JSON",
      description = "Other fields of the job to change, such as {\"timeout_seconds\": 600}. A null value removes the field (default: none).")
  private Optional<String> fields = Optional.empty();

  @Mixin
  private HaltOption halt = new HaltOption();

  /** Returns the fields to change, with null for a field to remove. */
  ObjectNode changes(RemoteCommand command) {
    ObjectNode changes = fields.map(json -> command.object("--job-fields", json, "EnqueueJobRequest")).orElseGet(Json.MAPPER::createObjectNode);
    queue.ifPresent(name -> changes.put("queue", name));
    payload.ifPresent(json -> changes.set("payload", parsePayload(json, command)));
    priority.ifPresent(value -> changes.put("priority", value));
    halt.value(command).ifPresent(value -> changes.put("halt_on_failure", value));
    return changes;
  }

  private static ObjectNode parsePayload(String json, RemoteCommand command) {
    String expected = "--payload must be a JSON object such as {\"path\": \"a.txt\"}";
    try {
      if (Json.MAPPER.reader().with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS).readTree(json) instanceof ObjectNode object) {
        command.rejectDuplicateKeys("--payload", json);
        return object;
      }
      throw command.wrong(expected);
    } catch (JsonProcessingException | NumberFormatException invalid) {
      throw command.wrong(expected);
    }
  }
}
