package dev.agwp.kotlin

import com.fasterxml.jackson.core.type.TypeReference
import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.Job
import dev.agwp.sdk.JobSteps
import java.io.PrintStream
import java.lang.reflect.Type
import java.time.Instant
import kotlin.reflect.KClass
import kotlin.reflect.KType
import kotlin.reflect.full.starProjectedType
import kotlin.reflect.typeOf
import kotlin.time.Duration
import kotlinx.coroutines.SupervisorJob

/** A job that this worker holds. */
class ClaimedJob internal constructor(internal val claim: dev.agwp.sdk.ClaimedJob) {
  /** The parent of the handler and of its running steps. The worker cancels them through it. */
  internal val stopSignal = SupervisorJob()

  /** The id of the job. */
  val id: String get() = claim.id()

  /** What to do; empty when the job has no payload. */
  val payload: Map<String, Any?> by lazy { claim.payload().withRoundedDecimals() }

  /** Which claim of the job this is, counted from 1. */
  val attempts: Long get() = claim.attempts()

  /**
   * The fencing token of this claim, 1 to 4294967295: larger than that of every earlier claim of the job. The worker sends it with every call;
   * give it to every store that you write to for the job, so that a paused worker cannot write over what its successor wrote.
   */
  val fencingToken: Long get() = claim.fencingToken()

  /** The job as it was when claimed. */
  val job: Job by lazy { claim.job().inKotlin() }

  /** The time for which a schedule enqueued the job, which retries keep. Null if no schedule enqueued the job. */
  val scheduledFor: Instant? get() = claim.scheduledFor()

  /**
   * The log of this attempt, which encodes text as UTF-8. Writes never fail and never wait for the network, so any dispatcher may write. The worker
   * uploads the output within a second, and waits up to 25 seconds for the rest before it reports the outcome. If output outruns the upload, the
   * first 5 MiB and the newest 5 MiB are kept.
   */
  val log: PrintStream get() = claim.log()

  /** True once somebody else may work on the job. The handler is cancelled then; this tells a loss from a shutdown. */
  val isLost: Boolean get() = claim.isLost

  /**
   * Says how far the work is; sent with the next heartbeat.
   *
   * @param percent 0..100
   * @param message for people, at most 4096 characters; null leaves the last one
   */
  fun progress(percent: Int, message: String? = null) = claim.progress(percent, message)

  /**
   * Returns the stored value of a step. If the step does not exist, runs the block and saves its result first. The block runs again if the worker
   * crashes before the save, but only one value is ever stored. If the block throws, nothing is saved and the exception propagates. Transient errors
   * of the server are retried for as long as the claim lasts. This function is inline, so the caller needs a `jvmTarget` of 17 or later.
   *
   * The failure of a sibling coroutine does not cancel the block, so that its work is saved. Every other cancellation does.
   *
   * @param T the type of the value, which is converted like a typed payload, may be null or `Unit`, and can have up to 64 KiB of JSON
   * @param name 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`, unique within the job
   * @throws IllegalArgumentException if the name is malformed
   * @throws IllegalStateException if this attempt has already used the name
   * @throws InvalidStepException if the value cannot be stored as it is, or if the stored value does not fit the type
   * @throws LostClaimException if the claim is lost and the handler is not cancelled yet
   * @throws AgwpException if the server rejects the step
   */
  suspend inline fun <reified T> step(name: String, noinline block: suspend () -> T): T =
    typedStep(name, object : TypeReference<T>() {}.type, block, typeOf<T>())

  /** Like the inline [step], for a class without type parameters. */
  suspend fun <T : Any> step(name: String, valueClass: KClass<T>, block: suspend () -> T): T =
    typedStep(name, valueClass.javaObjectType, block, valueClass.starProjectedType)

  @PublishedApi
  @Suppress("UNCHECKED_CAST")
  internal suspend fun <T> typedStep(name: String, type: Type, block: suspend () -> T, kotlinType: KType): T =
    TypedStep(this, name, TypedDecoder(type, kotlinType)).run(block) as T

  /**
   * Enqueues child jobs once, and returns them in the order of [jobs] when all have finished, with any outcome. Until then, this call waits for
   * running steps, releases the claim without using an attempt, and throws. The handler later runs again from its start, so put earlier work in a
   * [step]. Names, retries and errors are as for a step.
   *
   * @param jobs 0 to 1,000 requests, for example from [JobType.request], without `requestId`, `uniqueKey` or `sequenceKey`
   * @throws InvalidStepException if an earlier attempt has enqueued children with other queues, types, names or payloads
   * @throws WaitingForChildrenException if a child is unfinished; let it propagate
   */
  suspend fun children(name: String, jobs: List<EnqueueJobRequest>): List<Job> {
    val requests = jobs.map { it.inJava() }
    val enclosing = enclosingSteps()
    return stepCall { JobSteps.of(claim).children(name, requests, enclosing) }.map { it.inKotlin() }
  }

  /**
   * Sleeps without occupying a worker. The first call saves the wake time. Until that time, this call releases the claim and throws, as [children]
   * does, and the handler later runs again from its start. Names, retries and errors are as for a step.
   *
   * @param duration rounded up to milliseconds, at most 3,650 days; a negative duration counts as zero
   * @throws InvalidStepException if the duration is too long, or the job has another kind of step with this name
   * @throws WaitingException if the wake time has not come; let it propagate
   */
  suspend fun sleep(name: String, duration: Duration) {
    val enclosing = enclosingSteps()
    stepCall { JobSteps.of(claim).sleep(name, duration.inJava(), enclosing) }
  }

  /** Like [sleep], until a time. A time in the past returns immediately. */
  suspend fun sleepUntil(name: String, time: Instant) {
    val enclosing = enclosingSteps()
    stepCall { JobSteps.of(claim).sleepUntil(name, time, enclosing) }
  }

  /**
   * Returns the value of the signal with this name, which [AgwpClient.signal] sends. Until the signal arrives or the timeout passes, this call
   * behaves like [sleep]. Every attempt sees the same value, or the same timeout. This function is inline, as [step] is.
   *
   * @param T the type of the value, which is converted like a result; `Unit` if the value does not matter, as for an approval
   * @throws SignalTimeoutException if the timeout passed first
   * @throws InvalidSignalException if the value does not fit the type
   * @throws WaitingException if the wait has not ended; let it propagate
   */
  suspend inline fun <reified T : Any> waitForSignal(name: String, timeout: Duration): T =
    typedSignal(name, timeout, object : TypeReference<T>() {}.type, typeOf<T>())

  /** Like the inline [waitForSignal], for a class without type parameters. */
  suspend fun <T : Any> waitForSignal(name: String, timeout: Duration, valueClass: KClass<T>): T =
    typedSignal(name, timeout, valueClass.javaObjectType, valueClass.starProjectedType)

  @PublishedApi
  @Suppress("UNCHECKED_CAST")
  internal suspend fun <T> typedSignal(name: String, timeout: Duration, type: Type, kotlinType: KType): T {
    val decoder = TypedDecoder(type, kotlinType)
    val enclosing = enclosingSteps()
    return stepCall { JobSteps.of(claim).waitForSignal<Any?>(name, timeout.inJava(), enclosing) { decoder.unwrap(it, false, "signal") } } as T
  }
}
