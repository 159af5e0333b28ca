package dev.agwp.kotlin

import com.fasterxml.jackson.core.JsonParser
import com.fasterxml.jackson.databind.DeserializationContext
import com.fasterxml.jackson.databind.DeserializationFeature
import com.fasterxml.jackson.databind.JsonDeserializer
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException
import com.fasterxml.jackson.databind.module.SimpleModule
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule
import com.fasterxml.jackson.module.kotlin.KotlinFeature
import com.fasterxml.jackson.module.kotlin.KotlinInvalidNullException
import com.fasterxml.jackson.module.kotlin.jacksonMapperBuilder
import dev.agwp.sdk.internal.AwaitedResult
import dev.agwp.sdk.internal.DecodingRules
import dev.agwp.sdk.internal.InvalidResultException
import dev.agwp.sdk.internal.RequiredFields
import java.lang.reflect.Type
import java.math.BigInteger
import kotlin.reflect.KClass
import kotlin.reflect.KType
import kotlin.reflect.full.memberProperties
import kotlin.time.toKotlinDuration
import kotlin.time.toKotlinInstant
import kotlin.uuid.ExperimentalUuidApi
import kotlin.uuid.Uuid

internal fun encodePayload(payload: Any): Map<String, Any> {
  val json = if (payload == Unit) emptyMap<String, Any>() else plain(payload, "payload")
  return requireNotNull(json.asObject()) { "a payload must be written as a JSON object, such as a data class; got ${payload.javaClass.name}" }
}

internal fun encodeResult(value: Any?): Map<String, Any?>? = checkingResult { wrap(value, "result") }

/** Returns the stored form of a result or a signal: an object as it is, and any other value as the field `value`. */
internal fun wrap(value: Any?, root: String): Map<String, Any?>? =
  if (value == null || value == Unit) null else plain(value, root).let { it.asObject() ?: mapOf("value" to it) }

/** Converts or checks a handler's result. A failure makes the job dead, because a retry would repeat the work and fail again. */
internal fun <T> checkingResult(check: () -> T): T =
  try {
    check()
  } catch (invalid: IllegalArgumentException) {
    throw InvalidResultException(invalid.message.orEmpty())
  }

@Suppress("UNCHECKED_CAST")
private fun Any?.asObject() = this as? Map<String, Any>

/** Decodes plain JSON as one type. The Java type selects the deserializer, and the Kotlin type specifies where null is allowed. */
internal class TypedDecoder(javaType: Type, kotlinType: KType) {
  private val type = DECODER.constructType(javaType)
  private val nulls = DeclaredNulls.of(kotlinType)

  /**
   * @param root the start of the path in an error message
   * @throws DecodingRules.Mismatch if the JSON does not fit the type. The message names the path, and never the value
   * @throws IllegalArgumentException if Jackson cannot create the type
   */
  fun decode(json: Any?, root: String): Any? {
    if (type.rawClass == Unit::class.java) return Unit
    val value = try {
      json?.let { DECODER.convertValue<Any?>(it, type) }
    } catch (invalid: IllegalArgumentException) {
      val cause = invalid.cause ?: invalid
      if (cause is InvalidDefinitionException) throw IllegalArgumentException(cause.originalMessage)
      throw DecodingRules.Mismatch(DecodingRules.describe(root, if (cause is KotlinInvalidNullException) cause.withPropertyType() else cause))
    }
    nulls.violation(value)?.let { throw DecodingRules.Mismatch(root + it) }
    return value
  }

  /** Reverses [wrap], and throws as [decode] does. */
  fun unwrap(stored: Map<String, Any?>?, nullable: Boolean, root: String): Any? {
    if (type.rawClass == Unit::class.java) return Unit
    val decoder = AwaitedResult.Decoder { json, wrapped -> decode(if (wrapped) json["value"] else json, root) }
    return AwaitedResult.decode(stored, nullable, decoder) { plain(it, root) }
  }
}

/** The Kotlin module reports the class that owns a missing property as the expected type. */
private fun KotlinInvalidNullException.withPropertyType(): Exception {
  val expected = targetType.kotlin.memberProperties.find { it.name == kotlinPropertyName }?.returnType?.classifier as? KClass<*>
  val violation = DecodingRules.Violation("is missing or null; expected ${expected?.simpleName ?: "a value"}")
  path.asReversed().forEach(violation::prependPath)
  return violation
}

/** Returns the decoded payload, or a failure whose message names the invalid field. An unusable type is the worker's bug, and throws. */
@Suppress("UNCHECKED_CAST")
internal fun <P : Any> JobType<P>.decode(payload: Map<String, Any?>): Result<P> =
  try {
    Result.success(decoder.decode(payload, "payload") as P)
  } catch (invalid: DecodingRules.Mismatch) {
    Result.failure(invalid)
  }

/** Returns as much of the string as fits in an outcome. */
internal fun String.truncated(): String = take(dev.agwp.sdk.Outcome.TEXT_CHARS_MAX).trimEnd(Char::isHighSurrogate)

/** Reads what [inPlainJson] writes, by the Java SDK's rules. */
@OptIn(ExperimentalUuidApi::class)
private val DECODER = DecodingRules.apply(
  jacksonMapperBuilder { enable(KotlinFeature.KotlinPropertyNameAsImplicitName).enable(KotlinFeature.NewStrictNullChecks) }
    .addModule(JavaTimeModule())
    .addModule(RequiredFields.module { !it.isAnnotationPresent(Metadata::class.java) })
    .addModule(
      SimpleModule("agwp")
        .converting(java.time.Duration::toKotlinDuration)
        .converting(java.time.Instant::toKotlinInstant)
        .converting<String, Uuid>(Uuid::parse)
        // The Kotlin module would truncate a fraction.
        .converting<BigInteger, UByte> { "$it".toUByte() }
        .converting<BigInteger, UShort> { "$it".toUShort() }
        .converting<BigInteger, UInt> { "$it".toUInt() }
        .converting<BigInteger, ULong> { "$it".toULong() },
    )
    .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
    .build(),
)

private inline fun <reified S : Any, reified T : Any> SimpleModule.converting(noinline convert: (S) -> T): SimpleModule =
  addDeserializer(T::class.java, ConvertingDeserializer(S::class.java, convert))

private class ConvertingDeserializer<S, T>(private val source: Class<S>, private val convert: (S) -> T) : JsonDeserializer<T>() {
  override fun deserialize(parser: JsonParser, context: DeserializationContext): T = convert(context.readValue(parser, source))
}
