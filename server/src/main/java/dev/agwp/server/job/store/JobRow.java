package dev.agwp.server.job.store;

import dev.agwp.server.http.message.Json;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.JobError;
import dev.agwp.server.storage.Columns;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A job with its definition; the one place where it becomes a message.
 *
 * @param expiredAttempt the fencing token of the expired claim that the latest claim replaced
 * @param measuredMs of a row that was just claimed since when it could have been; after a heartbeat what was left of the lease
 * @param options {@link JobOptions} as JSON; null for none
 * @param linked whether the job may wait for others, or others for it
 */
public record JobRow(
    long seq,
    String jobId,
    String queue,
    String state,
    int priority,
    long attempts,
    long attemptsUsed,
    long maxAttempts,
    Integer timeoutSeconds,
    String claimedBy,
    Long leaseExpiresAt,
    String claimRequestId,
    Integer claimPosition,
    Long claimedAt,
    Long expiredAttempt,
    Long measuredMs,
    Integer progress,
    String statusMessage,
    long runAt,
    long createdAt,
    long updatedAt,
    Long finishedAt,
    String outcome,
    String summary,
    String result,
    String logUrl,
    String attestationDigest,
    String attestationKeyId,
    String errorReason,
    String errorMessage,
    Long errorAt,
    String uniqueKey,
    String concurrencyKey,
    String subjectDigest,
    String traceparent,
    boolean linked,
    boolean inSequence,
    String blockedBy,
    String labels,
    String options,
    String payload) {
  /** In which claims take jobs. */
  public static final Comparator<JobRow> CLAIM_ORDER =
      Comparator.comparing(JobRow::priority).reversed().thenComparing(JobRow::runAt).thenComparing(JobRow::seq);

  /** @param row the {@code columns} of JobMapper.xml, which are in the order of this record */
  public JobRow(Columns row) throws SQLException {
    this(row.count(), row.text(), row.text(), row.text(), row.int32(), row.count(), row.count(), row.count(), row.int32(), row.text(),
        row.int64(), row.text(), row.int32(), row.int64(), row.int64(), row.int64(), row.int32(), row.text(), row.count(), row.count(),
        row.count(), row.int64(), row.text(), row.text(), row.text(), row.text(), row.text(), row.text(), row.text(), row.text(), row.int64(),
        row.text(), row.text(), row.text(), row.text(), row.bool(), row.bool(), row.text(), row.text(), row.text(), row.text());
  }

  /** The row of a job that has just been inserted, without reading its payload back. */
  public static JobRow of(NewJob job, EnqueueMapper.Inserted row) {
    boolean waits = !job.after().isEmpty();
    boolean inSequence = job.sequence() != null;
    String blockedBy = waits ? "after" : null;
    String options = job.options() == null ? null : Json.write(job.options());
    return new JobRow(row.seq(), job.jobId(), job.queue(), "queued", job.priority(), 0, 0, row.maxAttempts(), row.timeoutSeconds(), null,
        null, null, null, null, null, null, null, null, row.runAt(), row.createdAt(), row.createdAt(), null, null, null, null, null, null, null,
        null, null, null, job.uniqueKey(), job.concurrencyKey(), job.subjectDigest(), job.traceparent(), waits, inSequence, blockedBy,
        job.labels(), options, job.payload());
  }

  public JobHeader header() {
    return new JobHeader(seq, jobId, queue, state, outcome, attempts, runAt, updatedAt, linked, inSequence, blockedBy);
  }

  public Job toMessage() {
    return JobOptions.read(options).toMessage()
        .jobId(jobId)
        .queue(queue)
        .state(state)
        .payload(JsonObject.read(payload))
        .priority(priority)
        .attempts(attempts)
        .attemptsUsed(attemptsUsed)
        .maxAttempts(maxAttempts)
        .timeoutSeconds(timeoutSeconds)
        .claimedBy(claimedBy)
        .leaseExpiresAt(Timestamps.ofMillis(leaseExpiresAt))
        .runAt(Timestamps.ofMillis(runAt))
        .createdAt(Timestamps.ofMillis(createdAt))
        .updatedAt(Timestamps.ofMillis(updatedAt))
        .finishedAt(Timestamps.ofMillis(finishedAt))
        .outcome(outcome)
        .summary(summary)
        .result(JsonObject.read(result))
        .lastError(lastError())
        .progress(progress)
        .statusMessage(statusMessage)
        .uniqueKey(uniqueKey)
        .subjectDigest(subjectDigest)
        .attestationDigest(attestationDigest)
        .logUrl(logUrl)
        .attestationKeyId(attestationKeyId)
        .concurrencyKey(concurrencyKey)
        .traceparent(traceparent)
        .claimedAt(Timestamps.ofMillis(claimedAt))
        .labels(labels == null ? null : List.of(labels.split(NewJob.BETWEEN_LABELS)));
  }

  public JobStatus status() {
    return new JobStatus(jobId, queue, state, claimedBy, attempts, outcome, attestationDigest);
  }

  private JobError lastError() {
    return errorReason == null ? null
        : new JobError().reason(errorReason).message(errorMessage).at(Timestamps.ofMillis(errorAt));
  }

  public static Map<String, JobRow> byId(List<JobRow> jobs) {
    return jobs.stream().collect(Collectors.toMap(JobRow::jobId, Function.identity()));
  }

  /** Of its texts that may be long. */
  public long bytes() {
    return bytes(payload) + bytes(result) + bytes(options) + bytes(labels) + bytes(errorMessage) + bytes(summary) + bytes(statusMessage)
        + bytes(logUrl);
  }

  private static long bytes(String text) {
    return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
  }

  public boolean isClaimed() {
    return state.equals("claimed");
  }

  /** The job's {@code subject}, or null if it has none. */
  public String subject() {
    return JobOptions.read(options).subject();
  }

  /** Null if the job has no type. */
  public String type() {
    return JobOptions.read(options).type();
  }

  /** The job's {@code parent_id}, or null if it has none. */
  public String parentId() {
    Submission submission = JobOptions.read(options).submission();
    return submission == null ? null : submission.parentId();
  }

  public boolean isDeadLetter() {
    return JobOptions.read(options).deadLetterOf() != null;
  }

  public boolean comesAfterOthers() {
    return linked && blockedBy != null || JobOptions.read(options).after() != null;
  }

  public boolean isQueued() {
    return state.equals("queued");
  }
}
