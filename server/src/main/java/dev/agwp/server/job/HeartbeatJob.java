package dev.agwp.server.job;

import dev.agwp.server.job.store.Heartbeat;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.message.HeartbeatJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobHeartbeat;
import dev.agwp.server.message.JobResults;
import dev.agwp.server.request.RequestContext;
import java.util.List;

/** heartbeatJob and heartbeatJobs: gives held claims a new lease. */
public final class HeartbeatJob {
  private final HolderCallExecutor executor;

  HeartbeatJob(HolderCallExecutor executor) {
    this.executor = executor;
  }

  Job one(RequestContext context, String jobId, HeartbeatJobRequest request) {
    return ManyCalls.toJob(context.caller(), executor.execute(context, List.of(heartbeat(context, jobId, request))).get(0));
  }

  JobResults all(RequestContext context, List<JobHeartbeat> requests) {
    List<Heartbeat> heartbeats = ManyCalls.of("heartbeats", "heartbeat", requests,
        each -> heartbeat(context, each.getJobId(), each.getHeartbeat()));
    return ManyCalls.toMessage(context.caller(), executor.execute(context, heartbeats));
  }

  private Heartbeat heartbeat(RequestContext context, String jobId, HeartbeatJobRequest request) {
    HolderCall call = executor.newCall(context, request.getWorker(), jobId, request.getFencingToken());
    return new Heartbeat(call, request.getLeaseSeconds(), request.getProgress(), request.getStatusMessage(),
        !Boolean.TRUE.equals(request.getOmitPayload()));
  }
}
