package dev.agwp.compat.faults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.Troubles.Trouble;
import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.History;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A worker keeps its claim by heartbeats, is stopped until a rival has the job, and goes on. */
record OvertakenWorker(FaultRun run) implements FaultRun.Scene {
  private static final String RIVAL = "rival";
  private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(50));

  /** With room for more it would wait for a job while it is stopped, and be its own rival. */
  @Override
  public int jobsOfAWorker() {
    return 1;
  }

  /** On a slow machine the worker may lose its claim before its time: that ends each wait, and {@link #wasRefused} says no. */
  @Override
  public List<Trouble> play(DrivenWorkers workers, Session operator) {
    String queue = SOON.until(() -> run.enqueueForWorkers(operator), Call::isOk).told("queue");
    String jobId = SOON.until(() -> workers.held(0), Objects::nonNull);
    long firstEndMs = leaseEndMs(operator, jobId);
    SOON.until(() -> workers.hasLost(0, jobId) || leaseEndMs(operator, jobId) > firstEndMs);

    workers.freeze(0);
    SOON.until(() -> workers.hasLost(0, jobId) || rivalGets(operator, queue, jobId));
    long rivalsEndMs = leaseEndMs(operator, jobId);
    workers.wake(0);

    SOON.until(() -> workers.hasLost(0, jobId) || leaseEndMs(operator, jobId) != rivalsEndMs);
    workers.leave();
    return List.of();
  }

  /** Whether the worker sent a heartbeat when the rival had the job, and was refused. */
  static boolean wasRefused(History history) {
    return history.calls().stream().filter(claim -> RIVAL.equals(claim.by()) && claim.isOk()).anyMatch(claim -> history.calls().stream()
        .anyMatch(call -> call.action() == Action.HEARTBEAT && call.isRefused() && call.endedNanos() > claim.endedNanos()));
  }

  private static long leaseEndMs(Session operator, String jobId) {
    return operator.answered("/v1/jobs/" + jobId).toldMs("lease_expires_at");
  }

  private static boolean rivalGets(Session operator, String queue, String jobId) {
    ObjectNode body = Session.body().put("worker", RIVAL).put("lease_seconds", 600);
    body.putArray("queues").add(queue);
    Call call = operator.post("/v1/jobs/claim", body, null, Action.CLAIM, RIVAL, null, null);
    if (!call.isOk()) {
      operator.keep(call);
    }
    // Without its answer, as the claims of workers are: the checker knows one length of a lease.
    call.told().path("jobs").forEach(job -> operator.keep(call.of(job.get("job_id").asText(), Action.CLAIM, job.get("attempts").asLong(), null)));
    return ("local|" + RIVAL).equals(operator.answered("/v1/jobs/" + jobId).told("claimed_by"));
  }
}
