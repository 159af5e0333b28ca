package dev.agwp.sdk.internal;

import dev.agwp.sdk.JobResultException;
import dev.agwp.sdk.JobState;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.JobError;
import dev.agwp.sdk.model.JobOutcome;
import dev.agwp.sdk.model.SequenceMode;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;

/** The rules for reading the typed result of a job. Public only for the Kotlin SDK. */
public final class AwaitedResult {
  private static final String VALUE = "value";

  private AwaitedResult() {}

  /**
   * Waits for a job, or for the last of the jobs that have replaced it, within one timeout. Stops at a job that does not have this type.
   *
   * @param awaitJob waits until a job has finished, for at most the whole seconds of a duration
   */
  public static Job awaitLatest(String jobId, @Nullable String type, Duration timeout, BiFunction<String, Duration, Job> awaitJob) {
    long beganNanos = System.nanoTime();
    Job job = awaitJob.apply(jobId, timeout);
    while (Objects.equals(job.getType(), type) && JobState.CANCELLED.equals(job.getState()) && job.getSupersededBy() != null) {
      Job successor = awaitJob.apply(job.getSupersededBy(), Duration.ZERO);
      if (!SequenceMode.REPLACE.getValue().equals(successor.getSequenceMode())) {
        break;
      }
      job = successor;
      if (job.getFinishedAt() == null && Objects.equals(job.getType(), type)) {
        // Half a second more rounds the rest of the timeout to the nearest second.
        long leftMillis = Math.min(timeout.toSeconds(), Integer.MAX_VALUE) * 1000 - (System.nanoTime() - beganNanos) / 1_000_000;
        job = awaitJob.apply(job.getJobId(), Duration.ofMillis(leftMillis + 500));
      }
    }
    return job;
  }

  /** Throws a {@link JobResultException} unless the job has this type, which is null for none, and has passed. */
  public static void requirePassed(Job job, @Nullable String type) {
    String subject = "job " + job.getJobId();
    if (!Objects.equals(job.getType(), type)) {
      String mismatch = job.getType() == null ? " has no type, but the type " + type + " was expected"
          : " has the type " + job.getType() + (type == null ? ", but no type was expected" : ", not " + type);
      throw new JobResultException.InvalidResult(subject + mismatch, job, null);
    }
    if (job.getFinishedAt() == null) {
      throw new JobResultException.Timeout(subject + " has not finished", job);
    }
    if (JobState.CANCELLED.equals(job.getState())) {
      throw new JobResultException.NotPassed(subject + " was cancelled", job);
    }
    if (JobState.DEAD.equals(job.getState())) {
      JobError error = job.getLastError();
      String why = error == null ? "" : detail(error.getReason()) + detail(error.getMessage());
      throw new JobResultException.NotPassed(subject + " is dead" + why, job);
    }
    if (!JobOutcome.PASSED.getValue().equals(job.getOutcome())) {
      throw new JobResultException.NotPassed(subject + " failed" + detail(job.getSummary()), job);
    }
  }

  /** Returns the error for a job whose result {@link #decode} has rejected. */
  public static JobResultException undecodable(Job job, IllegalArgumentException cause) {
    return new JobResultException.InvalidResult("the result of job " + job.getJobId() + " does not decode: " + cause.getMessage(), job, cause);
  }

  /** Converts a stored result to the declared type. */
  @FunctionalInterface
  public interface Decoder {
    /** Decodes the member {@code value} if {@code wrapped}, and otherwise the whole object. Throws an IllegalArgumentException for another type. */
    @Nullable
    Object decode(Map<String, @Nullable Object> stored, boolean wrapped);
  }

  /**
   * Decodes a stored result: the whole object, or else its only member, {@code value}.
   *
   * @param encoder converts a value of the declared type to JSON
   * @throws IllegalArgumentException if the result is not of the declared type
   */
  public static @Nullable Object decode(@Nullable Map<String, @Nullable Object> stored, boolean nullable, Decoder decoder,
      Function<Object, @Nullable Object> encoder) {
    Object result = stored == null ? null : unwrap(stored, decoder, encoder);
    if (result == null && !nullable) {
      throw new DecodingRules.Mismatch("there is no result, and the result type cannot be null");
    }
    return result;
  }

  private static @Nullable Object unwrap(Map<String, @Nullable Object> stored, Decoder decoder, Function<Object, @Nullable Object> encoder) {
    if (stored.size() != 1 || !stored.containsKey(VALUE)) {
      return decoder.decode(stored, false);
    }
    Object whole;
    try {
      whole = decoder.decode(stored, false);
    } catch (IllegalArgumentException notAnObject) {
      return decoder.decode(stored, true);
    }
    // The decoder ignores unknown fields, so a class whose fields are all optional would accept the wrapper and lose its value.
    boolean keptValue = whole != null && encoder.apply(whole) instanceof Map<?, ?> object && object.containsKey(VALUE);
    return keptValue || stored.get(VALUE) == null ? whole : decoder.decode(stored, true);
  }

  private static String detail(@Nullable String text) {
    return text == null || text.isEmpty() ? "" : ": " + text;
  }
}
