package dev.agwp.server.job;

import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.ReleaseJobRequest;
import dev.agwp.server.request.RequestContext;
import java.util.List;

/** releaseJob: hands a claim back without using up an attempt. */
public final class ReleaseJob {
  private final HolderCallExecutor executor;

  ReleaseJob(HolderCallExecutor executor) {
    this.executor = executor;
  }

  Job run(RequestContext context, String jobId, ReleaseJobRequest request) {
    HolderCall call = executor.newCall(context, request.getWorker(), jobId, request.getFencingToken());
    Release release = new Release(call, request.getDelaySeconds() == null ? 0 : request.getDelaySeconds());
    return executor.execute(context, List.of(release)).get(0).jobs().get(0).toMessage();
  }
}
