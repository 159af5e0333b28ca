package dev.agwp.server.job.bulk;

import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.ChangeJobsRequest;
import dev.agwp.server.message.JobChange;

/**
 * A row of the job_change table.
 *
 * @param request a ChangeJobsRequest as JSON
 * @param beforeSeq jobs from there on are done with, or came after the request
 */
public record JobChangeRow(
    String jobChangeId, String state, String request, String principal, String requestId, long beforeSeq, long found, long changed, long refused,
    long createdAt, Long finishedAt) {
  static final String RUNNING = "running";
  private static final String DONE = "done";

  ChangeJobsRequest asked() {
    return Json.readStored(request, ChangeJobsRequest.class);
  }

  boolean isDryRun() {
    return Boolean.TRUE.equals(asked().getDryRun());
  }

  /** @param next from where on it goes on; null when no job is left */
  JobChangeRow after(Long next, long moreFound, long moreChanged, long moreRefused) {
    return new JobChangeRow(jobChangeId, next == null ? DONE : RUNNING, request, principal, requestId, next == null ? 0 : next, found + moreFound,
        changed + moreChanged, refused + moreRefused, createdAt, null);
  }

  JobChange toMessage() {
    return new JobChange()
        .jobChangeId(jobChangeId)
        .change(asked().getChange().toString())
        .state(state)
        .dryRun(isDryRun())
        .found(found)
        .changed(changed)
        .refused(refused)
        .createdAt(Timestamps.ofMillis(createdAt))
        .finishedAt(Timestamps.ofMillis(finishedAt));
  }
}
