package dev.agwp.compat.faults.callers;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.History;
import dev.agwp.compat.faults.history.SignalRequest;
import dev.agwp.compat.faults.history.WaitRequest;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Sleeps, waits for signals and sends signals. The timeouts are so short that the signals race them. */
final class SignalCalls {
  private static final List<String> SIGNALS = List.of("payment", "approval");
  /** Few values, so that some signals repeat the stored one and others conflict with it. */
  private static final int VALUES = 2;
  private static final int MAX_TIMEOUT_MS = 150;
  /** Well above the checker's tolerance for clocks. */
  private static final int MAX_SLEEP_MS = 500;

  private final Recent<Awaited> awaited = new Recent<>(3);
  /** The name of each job's latest wait. */
  private final Map<String, String> latestWaits = new ConcurrentHashMap<>();

  private record Awaited(String jobId, String name) {}

  boolean hasWaited(String jobId) {
    return latestWaits.containsKey(jobId);
  }

  /** Starts or replays any wait. */
  void waitInAnyStep(Session caller, Call holder, ObjectNode body) {
    waitInStep(caller, holder, body, caller.random.nextInt(3) == 0 ? WaitRequest.SLEEP : anySignal(caller.random));
  }

  /** Repeats the job's latest wait, as a resumed handler does. */
  void replay(Session caller, Call holder, ObjectNode body) {
    waitInStep(caller, holder, body, latestWaits.get(holder.subject()));
  }

  /** Sometimes sends a second request with another duration, which must not change the wake time. */
  private void waitInStep(Session caller, Call holder, ObjectNode body, String name) {
    boolean sleeps = name.equals(WaitRequest.SLEEP);
    for (int left = 1 + caller.random.nextInt(2); left > 0; left--) {
      WaitRequest wait = new WaitRequest(name, caller.random.nextInt(sleeps ? MAX_SLEEP_MS : MAX_TIMEOUT_MS));
      body.put("name", name).put("duration_milliseconds", wait.durationMs()).put("signal", !sleeps);
      Call call = caller.keep(caller.post("/v1/jobs/" + holder.subject() + "/steps/wait", body, holder.subject(), Action.WAIT, holder.by(),
          holder.token(), wait.describe()));
      if (!call.isRefused() && !name.equals(latestWaits.put(holder.subject(), name)) && !sleeps) {
        awaited.add(new Awaited(holder.subject(), name));
      }
    }
  }

  /** Signals a job that has recently started to wait, or else the other job, which may not wait yet. */
  void send(Session caller, String otherJobId) {
    Awaited target = awaited.any(caller.random);
    if (target == null || caller.random.nextInt(3) == 0) {
      target = new Awaited(otherJobId, anySignal(caller.random));
    }
    SignalRequest signal = new SignalRequest(target.name(), "v" + caller.random.nextInt(VALUES));
    ObjectNode body = body(target.jobId(), signal);
    if (caller.random.nextBoolean()) {
      caller.keep(post(caller, body.put("request_id", UUID.randomUUID().toString()), signal));
    }
    caller.keep(post(caller, body, signal));
  }

  /** Sends each acknowledged signal again. The response shows whether the server still has the signal, even if no wait has received it. */
  static void resendAcknowledged(Session caller, History history) {
    history.calls().stream().filter(call -> call.action() == Action.SIGNAL && call.isOk())
        .map(call -> Map.entry(call.subject(), SignalRequest.of(call))).distinct().toList()
        .forEach(sent -> Session.answered("a signal to " + sent.getKey(),
            () -> caller.keep(post(caller, body(sent.getKey(), sent.getValue()), sent.getValue()))));
  }

  private static ObjectNode body(String jobId, SignalRequest signal) {
    return Session.body().put("job_id", jobId).put("name", signal.name()).set("value", signal.json());
  }

  private static Call post(Session caller, ObjectNode body, SignalRequest signal) {
    return caller.post("/v1/signals", body, body.get("job_id").asText(), Action.SIGNAL, null, null, signal.describe());
  }

  private static String anySignal(Random random) {
    return SIGNALS.get(random.nextInt(SIGNALS.size()));
  }
}
