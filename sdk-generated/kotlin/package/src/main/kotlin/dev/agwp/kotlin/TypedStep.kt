package dev.agwp.kotlin

import dev.agwp.sdk.JobSteps
import dev.agwp.sdk.internal.RoundTrip
import java.lang.reflect.Type

/**
 * Unwinds a handler after [ClaimedJob.children] has released the claim. This is not a failure: let it propagate. The worker reports nothing, even if
 * the handler catches it.
 */
class WaitingForChildrenException internal constructor(message: String?) : RuntimeException(message, null, true, false)

/** One call of [ClaimedJob.step]. Converts between the caller's type and the stored object, `{"value": ...}`. */
internal class TypedStep(private val claim: dev.agwp.sdk.ClaimedJob, private val name: String, private val type: Type) {
  suspend fun run(block: suspend () -> Any?): Any? {
    val steps = JobSteps.of(claim)
    steps.reserve(name)
    try {
      val stored = stepCall { steps.find(name) } ?: encode(block()).let { json -> stepCall { steps.save(name, json) } }
      return try {
        decode(stored)
      } catch (mismatch: IllegalArgumentException) {
        throw IllegalStateException("the stored value of step $name is not a ${type.typeName}", mismatch)
      }
    } catch (failed: Throwable) {
      steps.release(name)
      throw failed
    }
  }

  private fun encode(value: Any?): Map<String, Any?> =
    try {
      val json = mapOf(FIELD to value?.takeIf { it != Unit }?.let { plain(it, FIELD) })
      RoundTrip(FIELD, claim.job().queue, true).check(value) { decode(json) }
      json
    } catch (invalid: IllegalArgumentException) {
      throw IllegalArgumentException("step $name was not saved: ${invalid.message}", invalid)
    }

  private fun decode(json: Map<String, Any?>): Any? =
    if (type == Unit::class.java) Unit else DECODER.convertValue<Any?>(json[FIELD], DECODER.constructType(type))
}

private const val FIELD = "value"

/** Makes a blocking call on a job's steps, and converts its exceptions. */
internal suspend fun <T> stepCall(call: () -> T): T =
  try {
    onAThread(call)
  } catch (waiting: dev.agwp.sdk.WaitingForChildrenException) {
    throw WaitingForChildrenException(waiting.message)
  }
