package dev.agwp.kotlin.conformance

import com.fasterxml.jackson.annotation.JsonIgnore
import com.fasterxml.jackson.databind.JsonNode
import dev.agwp.kotlin.AgwpClient
import dev.agwp.kotlin.JobType
import java.math.BigDecimal
import kotlin.time.Instant

/** The payload of the job type Sample of compat-tests/drivers.md. */
internal class Sample(
  val field: String,
  val amount: BigDecimal? = null,
  val ratio: Double? = null,
  val id: Long? = null,
  val text: String? = null,
  val time: Instant? = null,
  val bytes: ByteArray? = null,
  val untyped: Map<String, Any>? = null,
  val union: Action? = null,
  val subclass: Topic? = null,
  @get:JsonIgnore val excluded: String? = null,
) {
  fun describe() = "${amount ?: ratio ?: id ?: text ?: time?.toEpochMilliseconds() ?: bytes?.decodeToString() ?: untyped?.get("n")}"
}

internal sealed interface Action {
  data class Subscribe(val topic: String) : Action

  data class Unsubscribe(val topic: String) : Action
}

internal open class Topic(val name: String)

internal class UrgentTopic(name: String, val level: Int) : Topic(name)

private val types = HashMap<Pair<String, Boolean>, JobType<Sample>>()

internal suspend fun enqueueSample(order: JsonNode): Map<String, Any> {
  val type = types.computeIfAbsent(order["queue"].asText() to order["strict"].asBoolean()) { (queue, strict) ->
    if (strict) JobType(queue, Sample::class) else JobType(queue, Sample::class, strict = false)
  }
  return try {
    AgwpClient(order["server"].asText()).use { mapOf("job_id" to it.enqueue(type, sample(order["field"].asText(), order["value"].asText())).jobId) }
  } catch (rejected: IllegalArgumentException) {
    mapOf("rejected" to rejected.message.orEmpty())
  }
}

private fun sample(field: String, value: String) =
  when (field) {
    "amount" -> Sample(field, amount = BigDecimal(value))
    "ratio" -> Sample(field, ratio = value.toDouble())
    "id" -> Sample(field, id = value.toLong())
    "text" -> Sample(field, text = value)
    "time" -> Sample(field, time = Instant.fromEpochMilliseconds(value.toLong()))
    "bytes" -> Sample(field, bytes = value.toByteArray())
    "untyped" -> Sample(field, untyped = mapOf("n" to value.toLong()))
    "union" -> Sample(field, union = Action.Unsubscribe(value))
    "subclass" -> Sample(field, subclass = UrgentTopic(value, 1))
    else -> Sample(field, excluded = value)
  }
