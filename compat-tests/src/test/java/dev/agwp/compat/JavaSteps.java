package dev.agwp.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.WaitingForChildrenException;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The commands {@code step} and {@code children} of {@link JavaDriver}, in a class that is not loaded with a released SDK. */
final class JavaSteps {
  private static final ObjectMapper JSON = new ObjectMapper();

  private JavaSteps() {}

  /** Returns false if the handler has swallowed the wait for its children, and is to pass. */
  static boolean execute(ClaimedJob job, JsonNode command, Consumer<ObjectNode> emit) throws Exception {
    String name = command.get("name").asText();
    ObjectNode event = JSON.createObjectNode().put("job_id", job.id()).put("name", name);
    try {
      if (command.get("do").asText().equals("step")) {
        AtomicBoolean ran = new AtomicBoolean();
        Object value = job.step(name, Object.class, () -> {
          ran.set(true);
          return JSON.convertValue(command.get("value"), Object.class);
        });
        event.put("event", "stepped").put("ran", ran.get()).putPOJO("value", value);
      } else {
        List<Job> children = job.children(name, List.of(Newer.SDK_JSON.convertValue(command.get("jobs"), EnqueueJobRequest[].class)));
        ArrayNode collected = event.put("event", "collected").putArray("children");
        children.forEach(
            child -> collected.addObject().put("job_id", child.getJobId()).put("state", child.getState()).put("outcome", child.getOutcome()));
      }
    } catch (WaitingForChildrenException waiting) {
      if (command.path("swallow").asBoolean()) {
        return false;
      }
      throw waiting;
    } catch (AgwpException | IllegalArgumentException | IllegalStateException failed) {
      event.put("event", "step_error").put("message", failed.getMessage());
    }
    emit.accept(event);
    return true;
  }
}
