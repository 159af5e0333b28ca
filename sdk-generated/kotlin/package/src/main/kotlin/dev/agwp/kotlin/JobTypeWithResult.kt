package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.Job
import dev.agwp.kotlin.models.UpdateScheduleRequest
import dev.agwp.sdk.internal.AwaitedResult
import dev.agwp.sdk.internal.RoundTrip
import java.lang.reflect.Type
import kotlin.reflect.KType

/**
 * A [JobType] that declares the result of its jobs, from [JobType.returning]. [AgwpClient.awaitResult] returns that result, and the compiler checks
 * it in [Router.Builder.handle].
 *
 * @property jobType the same job type without the declaration of its result
 */
class JobTypeWithResult<P : Any, R> @PublishedApi internal constructor(
  val jobType: JobType<P>,
  resultType: Type,
  private val nullable: Boolean,
  kotlinType: KType,
) {
  private val decoder = TypedDecoder(resultType, kotlinType)
  private val roundTrip = RoundTrip("result", jobType.queue, true)

  /** See [JobType.request]. */
  fun request(payload: P, overrides: JobOptions.() -> Unit = {}): EnqueueJobRequest = jobType.request(payload, overrides)

  /** See [JobType.schedule]. */
  fun schedule(cron: String, payload: P, overrides: JobOptions.() -> Unit = {}): UpdateScheduleRequest = jobType.schedule(cron, payload, overrides)

  /** See [JobType.outboxJson]. */
  fun outboxJson(payload: P, overrides: JobOptions.() -> Unit = {}): String = jobType.outboxJson(payload, overrides)

  /**
   * Returns the outcome of a handler that returns this result. A handler of [Router.Builder.handleOutcome] can add an attestation with `copy`.
   *
   * @throws IllegalArgumentException if the result would not arrive as sent; in a handler, it makes the job dead with `invalid_result`
   */
  fun passed(result: R): Outcome.Passed {
    val json = encodeResult(result)
    checkingResult { roundTrip.check(result) { decode(json) } }
    return Outcome.Passed(result = json)
  }

  internal fun resultOf(job: dev.agwp.sdk.model.Job): R =
    try {
      AwaitedResult.requirePassed(job, jobType.name)
      try {
        decode(job.result)
      } catch (invalid: IllegalArgumentException) {
        throw AwaitedResult.undecodable(job, invalid)
      }
    } catch (failed: dev.agwp.sdk.JobResultException) {
      throw failed.inKotlin()
    }

  /** @throws IllegalArgumentException if the stored result is not of the declared type */
  @Suppress("UNCHECKED_CAST")
  internal fun decode(stored: Map<String, Any?>?): R = decoder.unwrap(stored, nullable, "result") as R
}

/**
 * [AgwpClient.awaitResult] has found the job, but has no result to return. The subclass indicates why.
 *
 * @property job the job as the server last returned it
 */
sealed class JobResultException(message: String?, @Transient val job: Job, cause: Throwable?) : RuntimeException(message, cause) {
  /** The job had not finished when the timeout passed. */
  class Timeout(message: String?, job: Job) : JobResultException(message, job, null)

  /** The job has failed, is dead or was cancelled. */
  class NotPassed(message: String?, job: Job) : JobResultException(message, job, null)

  /** The job has another type, or a result that does not decode. */
  class InvalidResult(message: String?, job: Job, cause: Throwable?) : JobResultException(message, job, cause)
}

private fun dev.agwp.sdk.JobResultException.inKotlin(): JobResultException =
  when (this) {
    is dev.agwp.sdk.JobResultException.Timeout -> JobResultException.Timeout(message, job().inKotlin())
    is dev.agwp.sdk.JobResultException.NotPassed -> JobResultException.NotPassed(message, job().inKotlin())
    is dev.agwp.sdk.JobResultException.InvalidResult -> JobResultException.InvalidResult(message, job().inKotlin(), cause)
  }
