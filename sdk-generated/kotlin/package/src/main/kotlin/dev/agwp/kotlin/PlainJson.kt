package dev.agwp.kotlin

import com.fasterxml.jackson.core.JsonFactory
import com.fasterxml.jackson.core.JsonFactoryBuilder
import com.fasterxml.jackson.core.JsonGenerator
import com.fasterxml.jackson.core.JsonParseException
import com.fasterxml.jackson.core.JsonProcessingException
import com.fasterxml.jackson.core.JsonStreamContext
import com.fasterxml.jackson.core.StreamReadConstraints
import com.fasterxml.jackson.core.exc.StreamConstraintsException
import com.fasterxml.jackson.core.json.JsonWriteFeature
import com.fasterxml.jackson.databind.BeanDescription
import com.fasterxml.jackson.databind.DeserializationFeature
import com.fasterxml.jackson.databind.JavaType
import com.fasterxml.jackson.databind.JsonSerializer
import com.fasterxml.jackson.databind.SerializationConfig
import com.fasterxml.jackson.databind.SerializationFeature
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException
import com.fasterxml.jackson.databind.module.SimpleModule
import com.fasterxml.jackson.databind.ser.BeanSerializer
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier
import com.fasterxml.jackson.databind.ser.impl.UnknownSerializer
import com.fasterxml.jackson.databind.ser.std.StdKeySerializers
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer
import com.fasterxml.jackson.databind.ser.std.ToStringSerializerBase
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule
import com.fasterxml.jackson.module.kotlin.KotlinFeature
import com.fasterxml.jackson.module.kotlin.isKotlinClass
import com.fasterxml.jackson.module.kotlin.jacksonMapperBuilder
import com.fasterxml.jackson.module.kotlin.readValue
import dev.agwp.sdk.internal.DecodingRules
import dev.agwp.sdk.internal.PlainDecimals
import kotlin.reflect.full.memberProperties
import kotlin.time.Duration
import kotlin.time.Instant
import kotlin.uuid.ExperimentalUuidApi
import kotlin.uuid.Uuid

@Suppress("UNCHECKED_CAST")
internal fun Map<String, Any?>.inPlainJson(field: String) = plain(this, field) as Map<String, Any>

/**
 * A payload or a result as maps, lists, texts and numbers. The SDK for Java, which sends it, would write a class by the getters that the compiler
 * made of it: `isOk` as `ok`, and a `UInt` with a sign.
 *
 * @param field what the message of a refusal calls it
 * @throws IllegalArgumentException when JSON would not say what it holds
 */
internal fun plain(value: Any, field: String): Any? =
  try {
    PARSERS.createParser(OF_KOTLIN.writeValueAsString(value)).use { OF_KOTLIN.readValue<Any?>(it) }
  } catch (unreadable: JsonParseException) {
    val path = pathOf(unreadable.processor.parsingContext)
    throw IllegalArgumentException("$field$path cannot be written as JSON, which has no NaN and no Infinity; give null or a text")
  } catch (unwritable: JsonProcessingException) {
    // Only the messages of Jackson's limits are certain to contain no value.
    val limit = (unwritable.cause ?: unwritable) as? StreamConstraintsException
    throw IllegalArgumentException(
      if (limit != null) "$field cannot be written as JSON: ${limit.originalMessage}" else DecodingRules.describeUnwritable(field, unwritable),
    )
  }

private fun pathOf(position: JsonStreamContext): String =
  if (position.inRoot()) "" else pathOf(position.parent) + if (position.inArray()) "[${position.currentIndex}]" else ".${position.currentName}"

private const val PAYLOAD_BYTES_MAX = 256 * 1024

/** Parses every payload that the server accepts. Jackson's defaults reject long keys, long numbers and many keys with one hash. */
private val PARSERS = JsonFactoryBuilder()
  .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
  .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(PAYLOAD_BYTES_MAX).maxNameLength(PAYLOAD_BYTES_MAX).build())
  .build()

@OptIn(ExperimentalUuidApi::class)
private val OF_KOTLIN = jacksonMapperBuilder { enable(KotlinFeature.KotlinPropertyNameAsImplicitName) }
  .addModule(JavaTimeModule())
  .addModule(PlainDecimals.module())
  .addModule(
    SimpleModule("agwp")
      .addSerializer(Duration::class.java, IsoDuration)
      .addSerializer(Instant::class.java, ToStringSerializer.instance)
      .addSerializer(Uuid::class.java, ToStringSerializer.instance)
      .setSerializerModifier(RefusesTheGarbled),
  )
  .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS, SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
  // Bare, so that reading it back fails; in quotes it would pass for a text.
  .disable(JsonWriteFeature.WRITE_NAN_AS_STRINGS)
  .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
  .build()

private object IsoDuration : ToStringSerializerBase(Duration::class.java) {
  override fun valueToString(value: Any) = (value as Duration).toIsoString()
}

/** Jackson writes any class somehow. This refuses those of which it would write what their author never meant. */
private object RefusesTheGarbled : BeanSerializerModifier() {
  private val OF_THE_LANGUAGE = listOf("java.", "kotlin.", "kotlinx.")

  override fun modifySerializer(config: SerializationConfig, bean: BeanDescription, writer: JsonSerializer<*>): JsonSerializer<*> {
    if (writer is BeanSerializer || writer is UnknownSerializer) {
      val type = bean.beanClass
      val hasProperties = writer.properties().hasNext() || bean.findAnyGetter() != null
      ensure(hasProperties && isAValue(type)) { "${type.name} is no data; give a data class, a map, a list, a text or a number in its place" }
      ensure(!isAnnotatedForKotlinx(type)) {
        "${type.name} has annotations of kotlinx.serialization, which Jackson does not read; give ObjectMapper().readTree(Json.encodeToString(it))"
      }
    }
    return writer
  }

  override fun modifyKeySerializer(config: SerializationConfig, key: JavaType, bean: BeanDescription, writer: JsonSerializer<*>): JsonSerializer<*> {
    ensure(writer !is StdKeySerializers.Default || !isData(key.rawClass)) { "${key.rawClass.name} is the key of a map; give texts as keys" }
    return writer
  }

  /** The message of any other exception would be withheld, because it could contain a value. */
  private fun ensure(condition: Boolean, problem: () -> String) {
    if (!condition) throw InvalidDefinitionException.from(null as JsonGenerator?, problem(), null as JavaType?)
  }

  // Pair and Triple are data classes.
  private fun isAValue(type: Class<*>) = !Function::class.java.isAssignableFrom(type) && (OF_THE_LANGUAGE.none(type.name::startsWith) || isData(type))

  private fun isData(type: Class<*>) = type.isKotlinClass() && type.kotlin.isData

  private fun isAnnotatedForKotlinx(type: Class<*>) =
    type.isKotlinClass() &&
      type.kotlin.memberProperties.flatMap { it.annotations }.any { it.annotationClass.java.name.startsWith("kotlinx.serialization.") }
}
