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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** The step and children commands of {@link JavaDriver}, in a class that is not loaded with a released SDK. */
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
        Class<?> type = command.path("typed").asBoolean() ? JavaTypedJobs.Quotient.class : Object.class;
        Object value = step(job, name, type, () -> {
          ran.set(true);
          return command.path("nan").asBoolean() ? (Object) Double.NaN : JSON.convertValue(command.get("value"), type);
        });
        event.put("event", "stepped").put("ran", ran.get()).putPOJO("value", value);
      } else {
        if (command.get("do").asText().equals("step_beside_children")) {
          startStep(job, name, Path.of(command.get("until").asText()), emit);
          name = "parts";
          event.put("name", name);
        }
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

  private static <T> T step(ClaimedJob job, String name, Class<T> type, Callable<?> function) throws Exception {
    return job.step(name, type, () -> type.cast(function.call()));
  }

  /** Returns when the step's function is running on another thread, or the step has ended. */
  private static void startStep(ClaimedJob job, String name, Path until, Consumer<ObjectNode> emit) throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    new Thread(new FutureTask<>(() -> {
      try {
        return job.step(name, int.class, () -> {
          emit.accept(JSON.createObjectNode().put("event", "step_started").put("job_id", job.id()));
          started.countDown();
          while (!Files.exists(until)) {
            Thread.sleep(20);
          }
          return 1;
        });
      } finally {
        started.countDown();
      }
    })).start();
    started.await();
  }
}
