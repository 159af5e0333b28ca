package dev.agwp.server.job.store;

import com.fasterxml.uuid.Generators;
import com.fasterxml.uuid.impl.TimeBasedEpochGenerator;
import dev.agwp.server.caller.Caller;
import java.util.List;

/** A job to enqueue. A null {@code runAt} is now by the database's clock, a null {@code maxAttempts} that of the queue. */
public record NewJob(
    String jobId,
    String queue,
    String payload,
    int priority,
    Long runAt,
    Long maxAttempts,
    int defaultMaxAttempts,
    String uniqueKey,
    String subjectDigest,
    String concurrencyKey,
    String traceparent,
    String labels,
    JobOptions options,
    Caller caller,
    PayloadCheck precheck) implements JobCall {
  public static final int DEFAULT_MAX_ATTEMPTS = 5;
  /** With the default backoff, the delays between these attempts add up to between 64 and 128 minutes. */
  public static final int DEFAULT_MAX_ATTEMPTS_IN_ORDER = 14;
  /** No label has it. */
  public static final String BETWEEN_LABELS = ",";
  private static final TimeBasedEpochGenerator IDS = Generators.timeBasedEpochGenerator();

  /** In the order of their times. */
  public static String newId() {
    return IDS.generate().toString();
  }

  /** A copy of a job that is due immediately. The copy joins the caller's trace, if there is one. */
  public static NewJob rerunOf(JobRow original, Caller caller) {
    return new NewJob(newId(), original.queue(), original.payload(), original.priority(), null, original.maxAttempts(), DEFAULT_MAX_ATTEMPTS,
        original.uniqueKey(), original.subjectDigest(), original.concurrencyKey(),
        caller.traceparent() == null ? original.traceparent() : caller.traceparent(),
        original.labels(), JobOptions.read(original.options()).asRerunOf(original), caller, null);
  }

  /** Null for none. */
  public String name() {
    return options == null ? null : options.name();
  }

  /** Null if the job has no type. */
  public String type() {
    return options == null ? null : options.type();
  }

  /** What it waits for: as the caller named it, and after {@link #comingAfter} by ids. */
  public List<String> after() {
    return options == null || options.after() == null ? List.of() : options.after();
  }

  /** Null if the job belongs to no sequence. */
  public SequenceOptions sequence() {
    return options == null ? null : options.sequence();
  }

  public Submission submission() {
    return options == null || options.submission() == null ? Submission.NONE : options.submission();
  }

  /** The job of which this is a copy, or null. */
  public String rerunOf() {
    return options == null ? null : options.rerunOf();
  }

  public boolean isDeadLetter() {
    return options != null && options.deadLetterOf() != null;
  }

  /** Whether storing the job needs no lock and is unlikely to be rejected, so that it can share a transaction with other calls. */
  public boolean needsOnlyAnInsert() {
    return after().isEmpty() && sequence() == null && submission().requestId() == null && submission().startBy() == null
        && (precheck == null || precheck.errors().isEmpty());
  }

  public NewJob comingAfter(List<String> jobIds) {
    return jobIds.isEmpty() ? this : new NewJob(jobId, queue, payload, priority, runAt, maxAttempts, defaultMaxAttempts, uniqueKey, subjectDigest,
        concurrencyKey, traceparent, labels, options.comingAfter(jobIds), caller, precheck);
  }

  /** False for the job that had its unique key. */
  public boolean isStoredAs(JobRow row) {
    return jobId.equals(row.jobId());
  }

  @Override
  public Object subject() {
    return uniqueKey == null ? jobId : List.of(queue, uniqueKey);
  }

  @Override
  public int bytes() {
    return payload.length();
  }
}
