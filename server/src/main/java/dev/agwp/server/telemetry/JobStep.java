package dev.agwp.server.telemetry;

import dev.agwp.server.message.ClaimJobResponse;
import dev.agwp.server.message.EnqueueJobsResponse;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobResult;
import dev.agwp.server.message.JobResults;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** What an answer says was done with a job. Read from answers, so that nothing is told that was not committed (ADR-0053). */
record JobStep(Kind kind, Job job) {
  enum Kind {
    ENQUEUED, CLAIMED, COMPLETED, FAILED, RELEASED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Map<String, Kind> OF_OPERATIONS = Map.of(
      "enqueueJob", Kind.ENQUEUED, "enqueueJobs", Kind.ENQUEUED,
      "claimJob", Kind.CLAIMED,
      "completeJob", Kind.COMPLETED, "completeJobs", Kind.COMPLETED,
      "failJob", Kind.FAILED, "failJobs", Kind.FAILED,
      "releaseJob", Kind.RELEASED);

  /** None of a refusal, and of other operations. */
  static List<JobStep> of(String operationId, Object answer) {
    Kind kind = OF_OPERATIONS.get(operationId);
    return kind == null ? List.of() : jobs(answer).flatMap(job -> withNext(kind, job)).toList();
  }

  private static Stream<Job> jobs(Object answer) {
    if (answer instanceof ClaimJobResponse claimed) {
      return claimed.getJobs().stream();
    }
    if (answer instanceof EnqueueJobsResponse enqueued) {
      return enqueued.getJobs().stream();
    }
    if (answer instanceof JobResults results) {
      return results.getResults().stream().map(JobResult::getJob).filter(Objects::nonNull);
    }
    return answer instanceof Job job ? Stream.of(job) : Stream.empty();
  }

  private static Stream<JobStep> withNext(Kind kind, Job job) {
    return Stream.concat(Stream.of(new JobStep(kind, job)), Stream.ofNullable(job.getNextJob()).map(next -> new JobStep(Kind.CLAIMED, next)));
  }
}
