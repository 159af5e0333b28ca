package dev.agwp.kotlin.conformance

import com.fasterxml.jackson.annotation.JsonFormat
import com.fasterxml.jackson.annotation.JsonProperty
import dev.agwp.kotlin.Router
import dev.agwp.kotlin.jobType
import java.math.BigDecimal
import kotlin.time.Duration
import kotlin.time.Instant

internal data class Echo<T>(val text: String, val echo: T)

internal data class IntegerValue(val value: Long)

internal data class DoubleValue(val value: Double)

internal data class BooleanValue(val value: Boolean)

internal data class StringValue(val value: String)

internal data class EnumValue(val value: Colour)

internal data class TimeValue(val value: Instant)

internal data class DurationValue(val value: Duration)

internal data class DecimalValue(@get:JsonFormat(shape = JsonFormat.Shape.STRING) val value: BigDecimal)

internal data class DecimalEcho(val text: String, @get:JsonFormat(shape = JsonFormat.Shape.STRING) val echo: BigDecimal)

internal class BytesValue(val value: ByteArray)

internal data class ListValue(val value: List<Long>)

internal data class NestedValue(val value: Nested)

internal data class OptionalValue(val value: String?)

internal data class Nested(val n: Long)

internal enum class Colour {
  @JsonProperty("red")
  RED,

  @JsonProperty("green")
  GREEN,

  @JsonProperty("blue")
  BLUE,
}

/** Registers the job types of compat-tests/wire-values.yaml. */
internal fun Router.Builder.handleWireValues(queue: String) {
  handle(jobType<IntegerValue>(queue).named("integer")) { (value) -> Echo("$value", value) }
  handle(jobType<DoubleValue>(queue).named("double")) { (value) -> Echo("$value", value) }
  handle(jobType<BooleanValue>(queue).named("boolean")) { (value) -> Echo("$value", value) }
  handle(jobType<StringValue>(queue).named("string")) { (value) -> Echo(value, value) }
  handle(jobType<EnumValue>(queue).named("enum")) { (value) -> Echo(value.name.lowercase(), value) }
  handle(jobType<TimeValue>(queue).named("time")) { (value) -> Echo("${value.toEpochMilliseconds()}", value) }
  handle(jobType<DurationValue>(queue).named("duration")) { (value) -> Echo("${value.inWholeMilliseconds}", value) }
  handle(jobType<DecimalValue>(queue).named("decimal")) { (value) -> DecimalEcho(value.toPlainString(), value) }
  handle(jobType<BytesValue>(queue).named("bytes")) { Echo(it.value.toHexString(), it.value) }
  handle(jobType<ListValue>(queue).named("list")) { (value) -> Echo(value.joinToString(","), value) }
  handle(jobType<NestedValue>(queue).named("nested")) { (value) -> Echo("${value.n}", value) }
  handle(jobType<OptionalValue>(queue).named("optional")) { (value) -> Echo(value ?: "absent", value) }
}
