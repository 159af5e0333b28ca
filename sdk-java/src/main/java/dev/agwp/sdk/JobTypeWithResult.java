package dev.agwp.sdk;

import dev.agwp.sdk.internal.AwaitedResult;
import dev.agwp.sdk.internal.RoundTrip;
import dev.agwp.sdk.internal.ValueType;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.UpdateScheduleRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A {@link JobType} that declares the result of its jobs, from {@link JobType#returning(Class)}. {@link AgwpClient#awaitResult} returns that result,
 * and the compiler checks it in {@link JobRouter#handle(JobTypeWithResult, JobRouter.ResultHandler)}. Immutable.
 *
 * @param <P> the payload
 * @param <R> the result, which is converted like a payload. Null means no result, which is invalid for a primitive type such as {@code int.class}
 */
@NullMarked
public final class JobTypeWithResult<P, R extends @Nullable Object> {
  private final JobType<P> jobType;
  private final ValueType resultType;
  private final RoundTrip roundTrip;

  JobTypeWithResult(JobType<P> jobType, ValueType resultType) {
    this.jobType = jobType;
    this.resultType = resultType;
    this.roundTrip = new RoundTrip("result", jobType.queue(), true);
  }

  /** The same job type without the declaration of its result. */
  public JobType<P> jobType() {
    return jobType;
  }

  /** See {@link JobType#request}. */
  public EnqueueJobRequest request(P payload) {
    return jobType.request(payload);
  }

  /** See {@link JobType#schedule}. */
  public UpdateScheduleRequest schedule(String cron, P payload) {
    return jobType.schedule(cron, payload);
  }

  /** See {@link JobType#outboxJson(Object)}. */
  public String outboxJson(P payload) {
    return jobType.outboxJson(payload);
  }

  /** See {@link JobType#outboxJson(Object, Consumer)}. */
  public String outboxJson(P payload, Consumer<EnqueueJobRequest> overrides) {
    return jobType.outboxJson(payload, overrides);
  }

  /**
   * Returns the outcome of a handler that returns this result. A handler of {@link JobRouter#handleOutcome} can add an attestation to the outcome.
   *
   * @throws IllegalArgumentException if the result would not arrive as sent; if the handler lets this propagate, the job becomes dead
   */
  public Outcome passed(R result) {
    return Outcome.passedWith(() -> {
      Map<String, @Nullable Object> json = jobType.codec().result(result);
      roundTrip.check(result, () -> decode(json));
      return json;
    });
  }

  /**
   * Returns the decoded result of a job that you already have, such as a child.
   *
   * @throws JobResultException if the job has not passed, has another type, or has a result that does not decode
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The value is decoded as R, and is null only if the handler returned null.
  public R resultOf(Job job) {
    AwaitedResult.requirePassed(job, jobType.name());
    try {
      return (R) decode(job.getResult());
    } catch (IllegalArgumentException invalid) {
      throw AwaitedResult.undecodable(job, invalid);
    }
  }

  /** @throws IllegalArgumentException if the stored result is not of the declared type */
  @Nullable
  Object decode(@Nullable Map<String, @Nullable Object> stored) {
    return jobType.codec().unwrap("result", stored, resultType);
  }
}
