package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.sdk.JobHandler
import dev.agwp.sdk.model.SignalJobRequest
import java.time.Instant
import kotlin.time.Duration
import kotlin.time.toKotlinDuration
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.ensureActive
import kotlinx.coroutines.runBlocking

/**
 * A claimed job for unit tests of handlers. It needs no server, its claim is never lost, and its steps are kept in memory. Its principal and its
 * worker are both `test`.
 */
class TestJob private constructor(private val java: dev.agwp.sdk.TestJob) {
  /**
   * @param request the job, for example from [JobType.request]; its payload passes through JSON
   * @param attempts the number of this claim and its fencing token, 1 or more
   * @throws IllegalArgumentException if the payload cannot be written as JSON, or [attempts] is out of range
   */
  constructor(request: EnqueueJobRequest, attempts: Long = 1) : this(dev.agwp.sdk.TestJob.of(request.copy(payload = null).inJava())) {
    require(attempts >= 1) { "attempts must be 1 or more, got $attempts" }
    // The Java SDK's test job would round the payload's decimals.
    java.claimed().job().attempts(attempts).payload(request.payload.orEmpty().inPlainJson("payload"))
  }

  /**
   * A sleep that the test job has skipped.
   *
   * @property duration the argument of [ClaimedJob.sleep], rounded up to milliseconds, or null
   * @property until the argument of [ClaimedJob.sleepUntil], or null
   */
  data class Sleep(val name: String, val duration: Duration? = null, val until: Instant? = null)

  /** The sleeps of all attempts, in order and each once. A test job skips every sleep. */
  val sleeps: List<Sleep> get() = java.sleeps().map { Sleep(it.name(), it.duration()?.toKotlinDuration(), it.until()) }

  /** The handler's argument. */
  val claimed: ClaimedJob = ClaimedJob(java.claimed())

  /** Everything that has been written to the job's log. */
  val log: String get() = java.log()

  /** Sets whether [run] fails for what the server would reject, which is the default, or only logs a warning. Returns this job. */
  fun strict(enabled: Boolean): TestJob = apply { java.strict(enabled) }

  /** Restores the default, `strict(true)`. Returns this job. */
  fun strict(): TestJob = strict(true)

  /**
   * Supplies the outcomes of the job's children. [ClaimedJob.children] runs this handler or [Router] once for each child, in request order, and
   * returns without waiting. A child whose outcome is neither passed nor failed is dead. Returns this job.
   */
  fun withChildren(handler: suspend (ClaimedJob) -> Outcome): TestJob =
    apply { java.withChildren { child -> forJavaRuntime { runBlocking { handler(ClaimedJob(child)) } }.inJava() } }

  /** Supplies a signal, as [AgwpClient.signal] sends it. A wait for a signal that is not supplied times out immediately. Returns this job. */
  fun withSignal(name: String, value: Any? = null): TestJob = apply { java.withSignal(SignalJobRequest().name(name).value(wrap(value, "signal"))) }

  /** Sets [ClaimedJob.scheduledFor]. Returns this job. */
  fun scheduledFor(time: Instant): TestJob = apply { java.scheduledFor(time) }

  /** Returns the next claim of this job, which has an empty log and finds the steps and children of the earlier claims. */
  fun nextAttempt(): TestJob = TestJob(java.nextAttempt())

  /**
   * Runs a handler or a [Router] and returns the outcome that a worker would report: an exception becomes a retry with `handler_failed`, and an
   * invalid step or result makes the job dead.
   *
   * @throws AssertionError if the server would reject the payload or the outcome, for example for a summary with U+0000
   */
  suspend fun run(handler: suspend (ClaimedJob) -> Outcome): Outcome {
    val returned = runCatching { coroutineScope { handler(claimed) } }.onFailure { currentCoroutineContext().ensureActive() }
    val converted = returned.mapCatching { it.inJava() }
    val reported = onAThread { java.run(JobHandler { forJavaRuntime { converted.getOrThrow() } }) }
    return if (reported == converted.getOrNull()) returned.getOrThrow() else reported.asFailure()
  }
}
