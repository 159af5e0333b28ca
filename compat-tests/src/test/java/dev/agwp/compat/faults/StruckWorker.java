package dev.agwp.compat.faults;

import dev.agwp.compat.faults.Troubles.Trouble;
import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.cluster.MortalServer;
import dev.agwp.compat.faults.history.Call;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/**
 * A worker is killed or stopped while a call of it is at a place in the server: its completion, or a heartbeat just before. Nobody else calls
 * meanwhile, so the change that is held there is the worker's.
 */
record StruckWorker(Cluster cluster, FaultRun run, MortalServer.Place place, boolean killed) implements FaultRun.Scene {
  private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(50));

  @Override
  public List<Trouble> play(DrivenWorkers workers, Session operator) {
    String jobId = run.enqueueForWorkers(operator).orThrow().get("job_id").asText();
    SOON.until(() -> jobId.equals(workers.held(0)));
    ProcessHandle server = cluster.holdAt(place, () -> workers.finishHeld(0));
    if (killed) {
      workers.kill(0);
    } else {
      workers.freeze(0);
    }
    MortalServer.letGo(server);
    SOON.until(() -> isOver(operator.answered("/v1/jobs/" + jobId)));
    workers.wake(0);
    workers.leave();
    return List.of();
  }

  /** The claim that was struck. */
  private static boolean isOver(Call job) {
    return !job.isOk() || job.toldNumber("attempts") > 1 || job.toldMs("lease_expires_at") < System.currentTimeMillis();
  }
}
