package dev.agwp.server.job;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Failure;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.message.FailJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobFailure;
import dev.agwp.server.message.JobResults;
import dev.agwp.server.request.RequestContext;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** failJob and failJobs: ends attempts without a verdict. */
public final class FailJob {
  private static final String REASON_DEFAULT = "failed";
  private static final long MS_PER_SECOND = 1_000;
  private static final int PERMILLE_MAX = 1_000;

  private final HolderCallExecutor executor;

  FailJob(HolderCallExecutor executor) {
    this.executor = executor;
  }

  Job one(RequestContext context, String jobId, FailJobRequest request) {
    return ManyCalls.toJob(context.caller(), executor.execute(context, List.of(failure(context, jobId, request))).get(0));
  }

  JobResults all(RequestContext context, List<JobFailure> requests) {
    List<Failure> failures = ManyCalls.of("failures", "failure", requests,
        each -> failure(context, each.getJobId(), each.getFailure()));
    return ManyCalls.toMessage(context.caller(), executor.execute(context, failures));
  }

  private Failure failure(RequestContext context, String jobId, FailJobRequest request) {
    HolderCall call = executor.newCall(context, request.getWorker(), jobId, request.getFencingToken());
    return new Failure(
        call,
        request.getReason() == null ? REASON_DEFAULT : request.getReason(),
        request.getMessage(),
        request.getRetryDelaySeconds() == null ? null : request.getRetryDelaySeconds() * MS_PER_SECOND,
        ThreadLocalRandom.current().nextInt(PERMILLE_MAX + 1),
        Boolean.TRUE.equals(request.getTerminal()),
        Claiming.next(context.caller(), call, request.getClaimNext()));
  }
}
