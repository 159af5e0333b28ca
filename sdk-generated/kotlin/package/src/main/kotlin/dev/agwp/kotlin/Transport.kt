package dev.agwp.kotlin

import com.fasterxml.jackson.core.JsonProcessingException
import com.fasterxml.jackson.module.kotlin.readValue
import dev.agwp.kotlin.infrastructure.Serializer
import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.FieldError
import dev.agwp.kotlin.models.FindStepResponse
import dev.agwp.kotlin.models.Job
import dev.agwp.kotlin.models.Problem
import dev.agwp.kotlin.models.SaveStepResponse
import dev.agwp.sdk.Call
import dev.agwp.sdk.internal.ApiException
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.flow.Flow
import kotlinx.coroutines.flow.flow
import kotlinx.coroutines.runInterruptible

/** For what blocks: as many threads as needed, beside the 64 of `Dispatchers.IO`, which long polls would use up. */
internal val THREADS = Dispatchers.IO.limitedParallelism(Int.MAX_VALUE)

/** Carries calls on the transport of the SDK for Java, which decides what is repeated and how an error reads (ADR-0055). */
internal class Transport(val java: dev.agwp.sdk.AgwpClient) {
  suspend fun <T : Any> carry(call: Call<T>): T = onAThread { java.call(call.readBy(Serializer.jacksonObjectMapper)) }

  fun <P : Any, T> items(first: Call<P>, next: String, parameter: String, itemsOf: (P) -> List<T>): Flow<T> = flow {
    var call: Call<P>? = first
    while (call != null) {
      val page = carry(call)
      call = try {
        call.after(page, next, parameter)
      } catch (cameAgain: dev.agwp.sdk.AgwpException) {
        throw cameAgain.inKotlin()
      }
      itemsOf(page).forEach { emit(it) }
    }
  }
}

/** Cancelling interrupts the thread, which closes the connection or ends the pause between two tries. */
internal suspend fun <T> onAThread(call: () -> T): T =
  try {
    runInterruptible(THREADS, call)
  } catch (failed: dev.agwp.sdk.AgwpException) {
    // To Java a call that was interrupted is one without an answer.
    currentCoroutineContext().ensureActive()
    throw failed.inKotlin()
  }

/** The parameters of a query that are not null. */
internal fun given(vararg parameters: Pair<String, Any?>): Map<String, Any?> = parameters.filter { it.second != null }.toMap()

/** The generated messages declare non-null map values, but they send and read JSON nulls. */
@Suppress("UNCHECKED_CAST")
internal fun Map<String, Any?>.withItsNulls() = this as Map<String, Any>

/** The payload is converted separately, because the mapper would round its decimals. */
internal fun EnqueueJobRequest.inJava(): dev.agwp.sdk.model.EnqueueJobRequest =
  Serializer.jacksonObjectMapper.convertValue(copy(payload = null), dev.agwp.sdk.model.EnqueueJobRequest::class.java)
    .payload(payload?.inPlainJson("payload"))

internal fun dev.agwp.sdk.model.Job.inKotlin(): Job = ROUNDING_MAPPER.convertValue(this, Job::class.java)

internal fun dev.agwp.sdk.AgwpException.inKotlin(): AgwpException {
  val body = generateSequence(cause) { it.cause }.filterIsInstance<ApiException>().firstOrNull()?.responseBody
  val refusal = Refusal(
    status(),
    code(),
    reason(),
    message.orEmpty(),
    fieldErrors().map { FieldError(it.field(), it.message()) },
    requestId(),
    body?.let(::problemIn),
  )
  return when (this) {
    is dev.agwp.sdk.LostClaimException -> LostClaimException(refusal, cause)
    is dev.agwp.sdk.AccessRefusedException -> AccessRefusedException(refusal, cause)
    is dev.agwp.sdk.IgnoredFieldsException -> IgnoredFieldsException(refusal, fields(), responseInKotlin(result()))
    is dev.agwp.sdk.NoAnswerException -> NoAnswerException(refusal, cause)
    else -> AgwpException(refusal, cause)
  }
}

/** Converts the responses of the calls that the Java SDK makes for steps and for `awaitJob`. Every other response is read as a Kotlin message. */
private fun responseInKotlin(response: Any?): Any? =
  when (response) {
    is dev.agwp.sdk.model.Job -> response.inKotlin()
    is dev.agwp.sdk.model.FindStepResponse -> ROUNDING_MAPPER.convertValue(response, FindStepResponse::class.java)
    is dev.agwp.sdk.model.SaveStepResponse -> ROUNDING_MAPPER.convertValue(response, SaveStepResponse::class.java)
    else -> response
  }

private fun problemIn(body: String): Problem? =
  try {
    Serializer.jacksonObjectMapper.readValue<Problem?>(body)
  } catch (noProblem: JsonProcessingException) {
    // A proxy sent the response.
    null
  }
