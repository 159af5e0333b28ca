package dev.agwp.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.InvalidSignalException;
import dev.agwp.sdk.SignalTimeoutException;
import dev.agwp.sdk.WaitingException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Consumer;

/** The sleep and wait_for_signal commands of {@link JavaDriver}, in a class that is not loaded with an SDK that lacks them. */
final class JavaWaits {
  private JavaWaits() {}

  /** Returns false if the handler has swallowed the wait, and is to pass. */
  static boolean execute(ClaimedJob job, JsonNode command, Consumer<ObjectNode> emit) {
    String name = command.get("name").asText();
    Duration duration = Duration.ofMillis(command.path("milliseconds").asLong());
    ObjectNode event = JsonNodeFactory.instance.objectNode().put("event", "slept").put("job_id", job.id()).put("name", name);
    try {
      if (command.get("do").asText().equals("wait_for_signal")) {
        Object value = job.waitForSignal(name, duration, JavaTypedJobs.Quotient.class);
        event.put("event", "signalled").putPOJO("value", value);
      } else if (command.has("until_ms")) {
        job.sleepUntil(name, Instant.ofEpochMilli(command.get("until_ms").asLong()));
      } else {
        job.sleep(name, duration);
      }
    } catch (WaitingException waiting) {
      if (command.path("swallow").asBoolean()) {
        return false;
      }
      throw waiting;
    } catch (SignalTimeoutException | InvalidSignalException failed) {
      if (command.path("uncaught").asBoolean()) {
        throw failed;
      }
      if (failed instanceof SignalTimeoutException) {
        event.put("event", "signal_timeout");
      } else {
        event.put("event", "step_error").put("message", failed.getMessage());
      }
    } catch (AgwpException | IllegalArgumentException | IllegalStateException failed) {
      event.put("event", "step_error").put("message", failed.getMessage());
    }
    emit.accept(event);
    return true;
  }
}
