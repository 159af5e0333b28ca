package dev.agwp.server.job;

import dev.agwp.server.caller.Caller;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Heartbeat;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.message.HeartbeatJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobHeartbeat;
import dev.agwp.server.message.JobResults;
import java.util.List;

/** heartbeatJob and heartbeatJobs: gives held claims a new lease. */
public final class HeartbeatJob {
  private final HolderCallExecutor executor;

  HeartbeatJob(HolderCallExecutor executor) {
    this.executor = executor;
  }

  Job one(Caller caller, String jobId, HeartbeatJobRequest request) {
    return ManyCalls.toJob(caller, executor.execute(caller, List.of(heartbeat(caller, jobId, request))).get(0));
  }

  JobResults all(Caller caller, List<JobHeartbeat> requests) {
    List<Heartbeat> heartbeats = ManyCalls.of("heartbeats", "heartbeat", requests,
        each -> heartbeat(caller, each.getJobId(), each.getHeartbeat()));
    return ManyCalls.toMessage(caller, executor.execute(caller, heartbeats));
  }

  private Heartbeat heartbeat(Caller caller, String jobId, HeartbeatJobRequest request) {
    HolderCall call = executor.newCall(caller, request.getWorker(), jobId, request.getFencingToken());
    int leaseSeconds = request.getLeaseSeconds() == null ? Claiming.LEASE_SECONDS_DEFAULT : request.getLeaseSeconds();
    return new Heartbeat(call, leaseSeconds, request.getProgress(), request.getStatusMessage(), !Boolean.TRUE.equals(request.getOmitPayload()));
  }
}
