package dev.agwp.server.job;

import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.ReleaseJobRequest;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.request.RequestContext;
import java.util.List;

/** releaseJob: hands a claim back without using up an attempt. */
public final class ReleaseJob {
  private final HolderCallExecutor executor;
  private final QueueSignals signals;

  ReleaseJob(HolderCallExecutor executor, QueueSignals signals) {
    this.executor = executor;
    this.signals = signals;
  }

  Job run(RequestContext context, String jobId, ReleaseJobRequest request) {
    HolderCall call = executor.newCall(context, request.getWorker(), jobId, request.getFencingToken());
    Release release = new Release(call, request.getDelaySeconds() == null ? 0 : request.getDelaySeconds());
    JobRow released = executor.execute(context, List.of(release)).get(0).jobs().get(0);
    signals.mayBeClaimable(released.queue());
    return released.toMessage();
  }
}
