package dev.agwp.kotlin

import dev.agwp.sdk.JobSteps
import dev.agwp.sdk.internal.RoundTrip
import kotlin.coroutines.AbstractCoroutineContextElement
import kotlin.coroutines.CoroutineContext
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.Job
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.withContext

/**
 * Unwinds a handler whose claim has been released for a sleep, a signal or children. This is not a failure: let it propagate. The worker reports
 * nothing, even if the handler catches it.
 */
open class WaitingException internal constructor(message: String?) : RuntimeException(message, null, true, false)

/** The [WaitingException] of [ClaimedJob.children]. */
class WaitingForChildrenException internal constructor(message: String?) : WaitingException(message)

/**
 * A step cannot be stored or replayed. The job becomes dead even if the handler catches this exception, and later steps of the attempt throw it too.
 *
 * @property reason `invalid_step` or `children_mismatch`, as in the job's `last_error`
 */
class InvalidStepException internal constructor(val reason: String, message: String?) : IllegalStateException(message)

/** One call of [ClaimedJob.step]. Converts between the caller's type and the stored object, `{"value": ...}`. */
internal class TypedStep(private val job: ClaimedJob, private val name: String, private val decoder: TypedDecoder) {
  private val steps = JobSteps.of(job.claim)

  suspend fun run(block: suspend () -> Any?): Any? {
    var begun = false
    var saved = false
    try {
      val found = stepCall {
        steps.begin(name)
        begun = true
        steps.find(name)
      }
      val stored = found ?: despiteFailedSiblings { runAndSave(block) }
      return orInvalid("the stored value of step $name does not fit its type") { decoder.decode(stored[FIELD], FIELD) }.also { saved = true }
    } finally {
      if (begun) steps.end(name, saved)
    }
  }

  private suspend fun runAndSave(block: suspend () -> Any?): Map<String, Any?> {
    val watch = CancellationWatch()
    val value = watch.run(block)
    // A block that has seen its cancellation may have returned a partial value. Any other value is complete, and must not be lost.
    if (watch.mayHaveObserved) currentCoroutineContext().ensureActive()
    val json = orInvalid("step $name was not saved") {
      value?.takeIf { it != Unit }?.let { plain(it, FIELD) }.also { json ->
        RoundTrip(FIELD, job.claim.job().queue, true).check(value) { decoder.decode(json, FIELD) }
      }
    }
    return withContext(NonCancellable) { stepCall { steps.save(name, mapOf(FIELD to json)) } }
  }

  /** A scope cancels its coroutines when one of them fails. That would discard the result of a running step, and the next attempt would repeat it. */
  private suspend fun <T> despiteFailedSiblings(work: suspend () -> T): T {
    val parent = Job(job.stopSignal)
    val callerLink = Job(currentCoroutineContext()[Job])
    callerLink.invokeOnCompletion { cause -> if (cause is CancellationException && !cause.isCausedByFailure()) parent.cancel(cause) }
    try {
      return withContext(parent + EnclosingSteps(enclosingSteps() + name)) { work() }
    } finally {
      callerLink.complete()
      parent.complete()
    }
  }

  private fun <T> orInvalid(problem: String, convert: () -> T): T =
    try {
      convert()
    } catch (invalid: IllegalArgumentException) {
      throw steps.invalid("$problem: ${invalid.message}").inKotlin()
    }
}

private const val FIELD = "value"

private fun Throwable.isCausedByFailure() = generateSequence(cause) { it.cause }.any { it !is CancellationException }

/** The steps whose blocks a coroutine runs in. A call that releases the claim must not wait for them. */
private class EnclosingSteps(val names: List<String>) : AbstractCoroutineContextElement(EnclosingSteps) {
  companion object : CoroutineContext.Key<EnclosingSteps>
}

internal suspend fun enclosingSteps(): List<String> = currentCoroutineContext()[EnclosingSteps]?.names.orEmpty()

private fun dev.agwp.sdk.InvalidStepException.inKotlin() = InvalidStepException(reason(), message)

/** Makes a blocking call on a job's steps, and converts its exceptions. */
internal suspend fun <T> stepCall(call: () -> T): T =
  try {
    onAThread(call)
  } catch (waiting: dev.agwp.sdk.WaitingForChildrenException) {
    throw WaitingForChildrenException(waiting.message)
  } catch (waiting: dev.agwp.sdk.WaitingException) {
    throw WaitingException(waiting.message)
  } catch (timeout: dev.agwp.sdk.SignalTimeoutException) {
    throw SignalTimeoutException(timeout)
  } catch (invalid: dev.agwp.sdk.InvalidSignalException) {
    throw InvalidSignalException(invalid)
  } catch (invalid: dev.agwp.sdk.InvalidStepException) {
    throw invalid.inKotlin()
  }
