package dev.agwp.kotlin

import com.fasterxml.jackson.core.JsonParser
import com.fasterxml.jackson.databind.DeserializationContext
import com.fasterxml.jackson.databind.DeserializationFeature
import com.fasterxml.jackson.databind.JsonDeserializer
import com.fasterxml.jackson.databind.JsonMappingException
import com.fasterxml.jackson.databind.MapperFeature
import com.fasterxml.jackson.databind.cfg.CoercionAction
import com.fasterxml.jackson.databind.cfg.CoercionInputShape
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException
import com.fasterxml.jackson.databind.module.SimpleModule
import com.fasterxml.jackson.databind.type.LogicalType
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule
import com.fasterxml.jackson.module.kotlin.KotlinFeature
import com.fasterxml.jackson.module.kotlin.jacksonMapperBuilder
import java.lang.reflect.Type
import kotlin.time.Duration
import kotlin.time.Instant
import kotlin.uuid.ExperimentalUuidApi
import kotlin.uuid.Uuid

internal fun encodePayload(payload: Any): Map<String, Any> {
  val json = if (payload == Unit) emptyMap<String, Any>() else plain(payload, "payload")
  return requireNotNull(json.asObject()) { "a payload must be written as a JSON object, such as a data class; got ${payload.javaClass.name}" }
}

internal fun encodeResult(value: Any?): Map<String, Any?>? =
  if (value == null || value == Unit) null else plain(value, "result").let { it.asObject() ?: mapOf("value" to it) }

internal fun plain(value: Any, field: String): Any? = mapOf(field to value).inPlainJson(field)[field]

@Suppress("UNCHECKED_CAST")
private fun Any?.asObject() = this as? Map<String, Any>

/** Returns the decoded payload, or a failure whose message names the invalid field and fits in an outcome. */
internal fun <P : Any> JobType<P>.decode(payload: Map<String, Any?>): Result<P> =
  try {
    Result.success(DECODER.convertValue<P>(payload, DECODER.constructType(payloadType)))
  } catch (invalid: IllegalArgumentException) {
    // The worker's type is at fault, so the job must survive until the worker is fixed.
    if (invalid.cause is InvalidDefinitionException) throw invalid
    Result.failure(invalid.withPath("payload"))
  }

/** Decodes a stored result or its member `value`, or throws an IllegalArgumentException that names the invalid field. */
internal fun decodeResult(json: Any?, type: Type): Any? =
  try {
    DECODER.convertValue<Any?>(json, DECODER.constructType(type))
  } catch (invalid: IllegalArgumentException) {
    throw invalid.withPath("result")
  }

private fun IllegalArgumentException.withPath(root: String): IllegalArgumentException {
  val mapping = cause as? JsonMappingException
  val path = mapping?.path.orEmpty().joinToString("") { if (it.fieldName != null) ".${it.fieldName}" else "[${it.index}]" }
  return IllegalArgumentException("$root$path: ${mapping?.originalMessage ?: message}".truncated(), this)
}

/** Returns as much of the string as fits in an outcome. */
internal fun String.truncated(): String = take(dev.agwp.sdk.Outcome.TEXT_CHARS_MAX).trimEnd(Char::isHighSurrogate)

/** Reads what [inPlainJson] writes. By default, Jackson would read null as 0, 1.5 as 1, and numbers and strings as each other. */
@OptIn(ExperimentalUuidApi::class)
internal val DECODER = jacksonMapperBuilder { enable(KotlinFeature.KotlinPropertyNameAsImplicitName).enable(KotlinFeature.NewStrictNullChecks) }
  .addModule(JavaTimeModule())
  .addModule(SimpleModule("agwp").parsing(Duration::parseIsoString).parsing { Instant.parse(it) }.parsing(Uuid::parse))
  .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES, DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
  .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES, DeserializationFeature.ACCEPT_FLOAT_AS_INT)
  .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
  .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
  .withCoercionConfig(LogicalType.Textual) { strings ->
    listOf(CoercionInputShape.Integer, CoercionInputShape.Float, CoercionInputShape.Boolean).forEach { strings.setCoercion(it, CoercionAction.Fail) }
  }
  .build()

private inline fun <reified T : Any> SimpleModule.parsing(noinline parse: (String) -> T): SimpleModule =
  addDeserializer(T::class.java, StringDeserializer(parse))

private class StringDeserializer<T>(private val parse: (String) -> T) : JsonDeserializer<T>() {
  override fun deserialize(parser: JsonParser, context: DeserializationContext): T = parse(context.readValue(parser, String::class.java))
}
