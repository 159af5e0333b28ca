package dev.agwp.compat.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.Call.Action;
import dev.agwp.compat.faults.Troubles.Trouble;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A worker keeps its claim by heartbeats, is stopped until a rival has the job, and goes on. */
record OvertakenWorker(FaultRun run) implements FaultRun.Scene {
  private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(50));

  /** With room for more it would wait for a job while it is stopped, and be its own rival. */
  @Override
  public int jobsOfAWorker() {
    return 1;
  }

  @Override
  public List<Trouble> play(DrivenWorkers workers, Session operator) {
    Call enqueued = run.enqueueForWorkers(operator);
    String jobId = enqueued.orThrow().get("job_id").asText();
    SOON.until(() -> jobId.equals(workers.held(0)));
    long firstEndMs = leaseEndMs(operator, jobId);
    SOON.until(() -> leaseEndMs(operator, jobId) > firstEndMs);

    workers.freeze(0);
    claimAsRival(operator, enqueued.told("queue"));
    long rivalsEndMs = leaseEndMs(operator, jobId);
    workers.wake(0);

    SOON.until(() -> workers.hasLost(0, jobId) || leaseEndMs(operator, jobId) != rivalsEndMs);
    workers.leave();
    return List.of();
  }

  private static long leaseEndMs(Session operator, String jobId) {
    return operator.answered("/v1/jobs/" + jobId).toldMs("lease_expires_at");
  }

  private static void claimAsRival(Session operator, String queue) {
    ObjectNode body = Session.body().put("worker", "rival").put("lease_seconds", 600);
    body.putArray("queues").add(queue);
    Call call = SOON.until(() -> operator.post("/v1/jobs/claim", body, null, Action.CLAIM, "rival", null, null),
        claim -> !claim.orThrow().path("jobs").isEmpty());
    JsonNode job = call.told().get("jobs").get(0);
    // Without its answer, as the claims of workers are: the checker knows one length of a lease.
    operator.keep(call.of(job.get("job_id").asText(), Action.CLAIM, job.get("attempts").asLong(), null));
  }
}
