package dev.agwp.kotlin

import dev.agwp.kotlin.models.Attestation
import kotlin.time.Duration

/** How an attempt ended: with a [Verdict], which completes the job, or without one, which fails the attempt. */
sealed interface Outcome {
  /** The work ran to its end. */
  sealed interface Verdict : Outcome {
    /** For people, at most 4096 characters. */
    val summary: String?

    /** What was found, for programs: at most 256 KiB as JSON. It may hold data classes; a result that cannot be stored makes the job dead. */
    val result: Map<String, Any?>?

    /** Where the log is, an http or https URL. */
    val logUrl: String?

    /** The evidence, 1 byte to 1 MiB; stored byte for byte. */
    val attestation: Attestation?
  }

  /** The work ran to its end and found nothing wrong. */
  data class Passed(
    override val summary: String? = null,
    override val result: Map<String, Any?>? = null,
    override val logUrl: String? = null,
    override val attestation: Attestation? = null,
  ) : Verdict

  /** The work ran to its end and found something wrong. The job is not tried again. */
  data class Failed(
    override val summary: String? = null,
    override val result: Map<String, Any?>? = null,
    override val logUrl: String? = null,
    override val attestation: Attestation? = null,
  ) : Verdict

  /**
   * There is no verdict; try again.
   *
   * @property reason a word for programs, 1 to 256 characters
   * @property message a sentence for people, at most 4096 characters
   * @property delay before the next attempt, whole seconds up to a year; null leaves it to the server's backoff
   */
  data class Retry(val reason: String, val message: String? = null, val delay: Duration? = null) : Outcome

  /** There is no verdict and there never will be one: the job ends dead. The properties as for [Retry]. */
  data class GiveUp(val reason: String, val message: String? = null) : Outcome

  /** Creates the outcomes that have no class of their own. */
  companion object {
    /**
     * Releases the claim and requeues the job after [delay], which is 0 to 30 days and rounded up to whole seconds. The attempt does not count
     * against `max_attempts`, and the listener receives [WorkerListener.released].
     *
     * The result is a [Retry] with the reserved reason `agwp:postponed`, because another subclass would break every exhaustive `when`.
     */
    fun postpone(delay: Duration): Outcome = Retry(POSTPONED, delay = delay)
  }
}

private const val POSTPONED = "agwp:postponed"

internal fun Outcome.inJava(): dev.agwp.sdk.Outcome =
  when (this) {
    is Outcome.Passed -> dev.agwp.sdk.Outcome.passed(summary).withAllOf(this)
    is Outcome.Failed -> dev.agwp.sdk.Outcome.failed(summary).withAllOf(this)
    is Outcome.Retry -> retryInJava()
    is Outcome.GiveUp -> dev.agwp.sdk.Outcome.giveUp(reason, message)
  }

/** Converts a failure that the Java runtime has created in place of the handler's outcome. */
internal fun dev.agwp.sdk.Outcome.asFailure(): Outcome =
  if (givesUp()) Outcome.GiveUp(reason().orEmpty(), text()) else Outcome.Retry(reason().orEmpty(), text())

private fun Outcome.Retry.retryInJava() =
  if (reason == POSTPONED && delay != null) {
    dev.agwp.sdk.Outcome.postpone(delay.inJava())
  } else {
    dev.agwp.sdk.Outcome.retry(reason, message, delay?.inJava())
  }

private fun dev.agwp.sdk.Outcome.withAllOf(verdict: Outcome.Verdict) = apply {
  verdict.result?.let { withResult(checkingResult { it.inPlainJson("result") }) }
  verdict.logUrl?.let { withLogUrl(it) }
  verdict.attestation?.let { withAttestation(it.mediaType, it.body) }
}
