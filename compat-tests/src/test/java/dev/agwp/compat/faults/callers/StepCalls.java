package dev.agwp.compat.faults.callers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.StepRequest;
import java.util.List;
import java.util.UUID;

/** Saves and reads the steps of a job. */
final class StepCalls {
  /** Few steps have children, so that the callers keep up with the queue. */
  private static final List<String> NAMES =
      List.of(StepRequest.CURSOR, StepRequest.CURSOR, StepRequest.CURSOR, StepRequest.SPAWN, StepRequest.WAIT, StepRequest.WAIT);
  private static final int REVISIONS = 4;

  private StepCalls() {}

  /** Sends two requests for one step, with different values. The second has any revision, or retries a wait. */
  static void save(Session caller, Call holder, String queue, ObjectNode body) {
    String name = anyName(caller);
    for (int i = 0; i < 2; i++) {
      StepRequest step = new StepRequest(name, name.equals(StepRequest.WAIT) ? 0 : caller.random.nextInt(REVISIONS), UUID.randomUUID().toString());
      ObjectNode request = body.deepCopy().put("name", name).put("revision", step.revision()).put("wait", step.waits());
      request.putObject("value").put("v", step.value());
      for (int position = 0; position < step.childCount(); position++) {
        // Children are claimed first, so that their parents resume within the run.
        request.withArray("/jobs").addObject().put("queue", queue).put("priority", 1).put("max_attempts", JobCalls.MANY_ATTEMPTS)
            .putArray("labels").add(step.childLabel(position));
      }
      post(caller, "/steps", request, holder, step.describe());
    }
  }

  static void find(Session caller, Call holder, ObjectNode body) {
    String name = anyName(caller);
    post(caller, "/steps/find", body.put("name", name), holder, name);
  }

  private static String anyName(Session caller) {
    return NAMES.get(caller.random.nextInt(NAMES.size()));
  }

  private static void post(Session caller, String path, ObjectNode body, Call holder, String said) {
    caller.keep(caller.post("/v1/jobs/" + holder.subject() + path, body, holder.subject(), holder.action(), holder.by(), holder.token(), said));
  }
}
