package dev.agwp.kotlin

import com.fasterxml.jackson.annotation.JsonInclude
import com.fasterxml.jackson.core.type.TypeReference
import dev.agwp.kotlin.infrastructure.Serializer
import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.UpdateScheduleRequest
import dev.agwp.sdk.ServerLimits
import dev.agwp.sdk.internal.RoundTrip
import java.lang.reflect.Type
import kotlin.reflect.KClass
import kotlin.reflect.KType
import kotlin.reflect.full.starProjectedType
import kotlin.reflect.typeOf

/**
 * A queue, an optional name, the type of its payloads and default options, shared by producers and workers.
 *
 * @property queue the queue that holds the jobs of this type
 * @property name the `type` of these jobs, or null; see [named]
 */
class JobType<P : Any> private constructor(
  val queue: String,
  val name: String?,
  internal val decoder: TypedDecoder,
  strict: Boolean,
  private val defaults: JobOptions.() -> Unit,
) {
  private val roundTrip = RoundTrip("payload", queue, strict)

  @PublishedApi
  internal constructor(queue: String, payloadType: Type, strict: Boolean, defaults: JobOptions.() -> Unit, kotlinType: KType) :
    this(queue, null, TypedDecoder(payloadType, kotlinType), strict, defaults)

  @PublishedApi
  internal constructor(queue: String, payloadType: Type, defaults: JobOptions.() -> Unit, kotlinType: KType) :
    this(queue, payloadType, true, defaults, kotlinType)

  /** Defines a job type whose payload class has no type parameters. The parameters are those of [jobType]. */
  constructor(queue: String, payloadClass: KClass<P>, defaults: JobOptions.() -> Unit = {}) : this(queue, payloadClass, true, defaults)

  /** Defines a job type that may be lenient, and whose payload class has no type parameters. The parameters are those of [jobType]. */
  constructor(queue: String, payloadClass: KClass<P>, strict: Boolean, defaults: JobOptions.() -> Unit = {}) :
    this(queue, payloadClass.java, strict, defaults, payloadClass.starProjectedType)

  /**
   * Returns a copy whose jobs have this `type`, so that it can share its queue with other job types.
   *
   * @param name 1 to 256 characters of `A-Z a-z 0-9 . _ : -`
   * @throws IllegalArgumentException if the name is malformed
   */
  fun named(name: String): JobType<P> {
    // The Java SDK validates the name.
    dev.agwp.sdk.JobType.of(queue, Any::class.java).named(name)
    return JobType(queue, name, decoder, roundTrip.isStrict, defaults)
  }

  /** Returns this job type with a declared result, whose class has no type parameters. `Unit` means no result. */
  fun <R : Any> returning(resultClass: KClass<R>): JobTypeWithResult<P, R> =
    JobTypeWithResult(this, resultClass.javaObjectType, false, resultClass.starProjectedType)

  /**
   * Returns this job type with a declared result that may be generic or nullable, as in `returning<List<String>>()`. This function is inline, so the
   * caller needs a `jvmTarget` of 17 or later.
   */
  inline fun <reified R> returning(): JobTypeWithResult<P, R> = JobTypeWithResult(this, object : TypeReference<R>() {}.type, null is R, typeOf<R>())

  /**
   * Builds the request for one job, for example for [AgwpClient.enqueueJobs].
   *
   * @param overrides applied after the defaults of this type
   * @throws IllegalArgumentException if the payload is not a JSON object, or if the type is strict and the payload would not arrive as sent
   */
  fun request(payload: P, overrides: JobOptions.() -> Unit = {}): EnqueueJobRequest {
    val json = encodePayload(payload)
    roundTrip.check(payload) { decode(json).getOrThrow() }
    return JobOptions().apply(defaults).apply(overrides).request(queue, json).copy(type = name)
  }

  /**
   * Builds a request for [AgwpClient.updateSchedule], whose job is that of [request]. It omits the options that cannot apply to every run: `runAt`,
   * `delaySeconds`, `maxDelaySeconds`, `startBy`, `requestId`, `sequenceVersion`, `name` and `after`.
   */
  fun schedule(cron: String, payload: P, overrides: JobOptions.() -> Unit = {}): UpdateScheduleRequest {
    val job = request(payload, overrides).copy(
      runAt = null,
      delaySeconds = null,
      maxDelaySeconds = null,
      startBy = null,
      requestId = null,
      sequenceVersion = null,
      name = null,
      after = null,
    )
    return UpdateScheduleRequest(cron = cron, job = job)
  }

  /**
   * Returns the JSON for the `request` column of an outbox row, which `agwp-server relay` enqueues after your transaction commits. The parameters and
   * errors are those of [request].
   *
   * @throws IllegalArgumentException also if the server would reject the job, for example for U+0000 or a payload over 256 KiB
   */
  fun outboxJson(payload: P, overrides: JobOptions.() -> Unit = {}): String {
    val request = request(payload, overrides)
    ServerLimits.requireEnqueueable(request.inJava())
    return OUTBOX_MAPPER.writeValueAsString(request)
  }
}

/** Omits unset fields, but keeps the nulls within a payload. */
private val OUTBOX_MAPPER = Serializer.jacksonObjectMapper.copy()
  .setDefaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS))

/**
 * Defines a job type, for example `jobType<Greeting>("greetings") { maxAttempts = 3 }`. This function is inline, so the caller needs a `jvmTarget` of
 * 17 or later.
 *
 * @param P a class that is written as a JSON object, usually a data class, or `Unit` for jobs without a payload
 * @param queue 1 to 128 characters of `A-Z a-z 0-9 . _ : -`
 * @param defaults evaluated for each job
 */
inline fun <reified P : Any> jobType(queue: String, noinline defaults: JobOptions.() -> Unit = {}): JobType<P> =
  JobType(queue, object : TypeReference<P>() {}.type, defaults, typeOf<P>())

/**
 * Defines a job type that may be lenient, for example `jobType<Greeting>("greetings", strict = false)`. The other parameters are as without [strict].
 *
 * @param strict whether to reject a payload that a handler would not receive as it was sent, such as a subclass or a class with an ignored property.
 *   Job types are strict by default. With false, the first such payload causes a warning; the rules for decoding apply either way.
 */
inline fun <reified P : Any> jobType(queue: String, strict: Boolean, noinline defaults: JobOptions.() -> Unit = {}): JobType<P> =
  JobType(queue, object : TypeReference<P>() {}.type, strict, defaults, typeOf<P>())
