package dev.agwp.kotlin

import dev.agwp.sdk.internal.HandlerThread
import java.util.Collections
import java.util.WeakHashMap
import java.util.concurrent.CompletableFuture
import java.util.concurrent.CountDownLatch
import java.util.concurrent.RejectedExecutionException
import java.util.concurrent.atomic.AtomicBoolean
import java.util.concurrent.atomic.AtomicReference
import kotlin.coroutines.AbstractCoroutineContextElement
import kotlin.coroutines.CoroutineContext
import kotlin.time.Duration
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.CoroutineName
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Deferred
import kotlinx.coroutines.ExperimentalCoroutinesApi
import kotlinx.coroutines.Job
import kotlinx.coroutines.async
import kotlinx.coroutines.cancel
import kotlinx.coroutines.currentCoroutineContext
import kotlinx.coroutines.isActive
import kotlinx.coroutines.job
import kotlinx.coroutines.launch
import kotlinx.coroutines.supervisorScope
import kotlinx.coroutines.withContext
import org.slf4j.LoggerFactory

/**
 * Claims jobs and runs a coroutine for each, heartbeats meanwhile and reports how it ended.
 *
 * Handlers have the dispatcher and context of [run], which waits for them. One is cancelled when its claim is lost or its job times out, and
 * nothing is reported then. Claims, heartbeats and reports are those of the worker for Java, on threads of their own, so a busy dispatcher costs no
 * lease (ADR-0055).
 *
 * @param label names this worker beside others of the same principal, 1 to 128 characters of `A-Z a-z 0-9 . _ : / @ -`; two that run at once
 *   need different ones
 * @param queues 1 to 32 queue names
 * @param concurrency how many jobs run at once, 1..1000
 * @param leaseSeconds how long a claim is held without a heartbeat, 1..86400; one is sent at each third of it
 * @param waitSeconds how long the server holds a claim open while there is no job, 0..60
 * @param grace how long [shutdown] lets handlers run before it cancels them, 0 or more
 * @param requireFencing throws [UnfencedServerException] unless the server reports that it checks fencing tokens
 * @param listener who hears what the worker does
 * @param prefetch how many claimed jobs may wait for a free slot, 0..1000 or [ADAPTIVE]; [shutdown] releases them
 * @param maxPendingReports how many outcomes may await the server's acknowledgement while their slots run other jobs, 0..1000 or [ADAPTIVE]
 * @param logStackTraces whether a handler's exception is written to the job's log, with its stack trace and causes
 * @param maxAbandonedHandlers how many handlers may keep running without a slot, 0..1000. A handler is abandoned if it is still running 5 seconds
 *   after its job timed out or its claim was lost, and [run] then ends with an exception instead of waiting for it.
 * @param handler does the work of one job. What it throws ends the attempt without a verdict, and the server tries again.
 * @throws IllegalArgumentException when an option is out of its range; the message says which
 */
class Worker(
  client: AgwpClient,
  private val label: String,
  queues: List<String>,
  concurrency: Int = 1,
  leaseSeconds: Int = 60,
  waitSeconds: Int = 20,
  private val grace: Duration = 10.seconds,
  requireFencing: Boolean = false,
  listener: WorkerListener? = null,
  prefetch: Int = ADAPTIVE,
  maxPendingReports: Int = ADAPTIVE,
  logStackTraces: Boolean = true,
  maxAbandonedHandlers: Int = 0,
  private val handler: suspend (ClaimedJob) -> Outcome,
) {
  /** Creates a worker with adaptive batching. The parameters are those of the primary constructor. */
  constructor(
    client: AgwpClient,
    label: String,
    queues: List<String>,
    concurrency: Int = 1,
    leaseSeconds: Int = 60,
    waitSeconds: Int = 20,
    grace: Duration = 10.seconds,
    requireFencing: Boolean = false,
    listener: WorkerListener? = null,
    handler: suspend (ClaimedJob) -> Outcome,
  ) : this(client, label, queues, concurrency, leaseSeconds, waitSeconds, grace, requireFencing, listener, ADAPTIVE, ADAPTIVE, handler)

  /** Creates a worker that logs stack traces and abandons no handler. The parameters are those of the primary constructor. */
  constructor(
    client: AgwpClient,
    label: String,
    queues: List<String>,
    concurrency: Int = 1,
    leaseSeconds: Int = 60,
    waitSeconds: Int = 20,
    grace: Duration = 10.seconds,
    requireFencing: Boolean = false,
    listener: WorkerListener? = null,
    prefetch: Int = ADAPTIVE,
    maxPendingReports: Int = ADAPTIVE,
    handler: suspend (ClaimedJob) -> Outcome,
  ) : this(
    client, label, queues, concurrency, leaseSeconds, waitSeconds, grace, requireFencing, listener, prefetch, maxPendingReports, true, 0, handler,
  )

  /** Creates a worker that claims from the queues of a [Router], with every option of the primary constructor. */
  constructor(
    client: AgwpClient,
    label: String,
    router: Router,
    concurrency: Int = 1,
    leaseSeconds: Int = 60,
    waitSeconds: Int = 20,
    grace: Duration = 10.seconds,
    requireFencing: Boolean = false,
    listener: WorkerListener? = null,
    prefetch: Int = ADAPTIVE,
    maxPendingReports: Int = ADAPTIVE,
    logStackTraces: Boolean = true,
    maxAbandonedHandlers: Int = 0,
  ) : this(
    client, label, router.queues, concurrency, leaseSeconds, waitSeconds, grace, requireFencing, listener, prefetch, maxPendingReports,
    logStackTraces, maxAbandonedHandlers, router,
  )

  /** Creates a worker that claims from the queues of a [Router]. The other parameters are those of the primary constructor. */
  constructor(
    client: AgwpClient,
    label: String,
    router: Router,
    concurrency: Int = 1,
    leaseSeconds: Int = 60,
    waitSeconds: Int = 20,
    grace: Duration = 10.seconds,
    requireFencing: Boolean = false,
    listener: WorkerListener? = null,
    prefetch: Int = ADAPTIVE,
    maxPendingReports: Int = ADAPTIVE,
  ) : this(client, label, router.queues, concurrency, leaseSeconds, waitSeconds, grace, requireFencing, listener, prefetch, maxPendingReports, router)

  private val runtime = dev.agwp.sdk.Worker.builder(client.transport.java, label, queues)
    .concurrency(concurrency).leaseSeconds(leaseSeconds).waitSeconds(waitSeconds).grace(grace.inJava())
    .logStackTraces(logStackTraces).maxAbandonedHandlers(maxAbandonedHandlers)
    .apply { if (prefetch != ADAPTIVE) prefetch(prefetch) }
    .apply { if (maxPendingReports != ADAPTIVE) maxPendingReports(maxPendingReports) }
    .apply { if (requireFencing) requireFencing() }
    .apply { if (listener != null) listener(Told(listener)) }
    .handler(::handle)
  private val handlers = AtomicReference<CoroutineScope>()
  private val stopAsked = Job()

  @Volatile private var rejected = false
  private val ofAHandler: CoroutineContext.Element =
    object : AbstractCoroutineContextElement(object : CoroutineContext.Key<CoroutineContext.Element> {}) {}
  private val outcomes = Collections.synchronizedMap(WeakHashMap<dev.agwp.sdk.Outcome, Outcome>())

  /**
   * Claims and works until [shutdown]. Cancelling it cancels the handlers at once, and their claims are handed back. However it ends, only abandoned
   * handlers still run. A worker runs once.
   *
   * @throws AgwpException when the server refuses the claims themselves, as [AccessRefusedException] when it refuses the token; handlers that
   *   run get their grace time before
   * @throws UnfencedServerException when fencing is required and the server does not check it
   * @throws IllegalStateException when it has abandoned a handler, or when its dispatcher rejects a handler; the claims are handed back before
   */
  suspend fun run() = working(runtime::run)

  /**
   * Works until SIGTERM or SIGINT, then shuts down as [shutdown] does and returns. A second signal ends the grace period, and a signal after the
   * grace period abandons the remaining handlers. While this function runs, the two signals do not end the JVM. Cancellation and errors are as
   * for [run].
   */
  suspend fun runUntilSignal() = working(runtime::runUntilSignal)

  /** Waits for one job, works on it and returns how it ended; null when its claim was lost, or the worker was shut down. Else as [run]. */
  suspend fun runOne(): Outcome? = working(runtime::runOne)?.inKotlin()

  /**
   * Claims no more, lets handlers run for the grace time, then cancels them and hands their claims back; returns when [run] has ended. To cut
   * the grace time short, cancel [run]. Called by a handler it does not wait, which would be for itself.
   */
  suspend fun shutdown() {
    stopAsked.complete()
    if (currentCoroutineContext()[ofAHandler.key] == null) handlers.get()?.coroutineContext?.job?.join()
  }

  private suspend fun <T> working(claiming: () -> T): T = supervisorScope {
    check(handlers.compareAndSet(null, this)) { "a worker runs once; make another" }
    // Not on the dispatcher of the handlers, which may all be busy.
    withContext(THREADS) {
      if (stopAsked.isCompleted) runtime.close()
      val claimed = async { runCatching(claiming).also { stopAsked.complete() } }
      try {
        stopAsked.join()
        launch { runtime.close(grace.inJava()) }.join()
      } finally {
        // Blocks until the claims are handed back, though this is cancelled.
        runtime.close(java.time.Duration.ZERO)
      }
      claimed.await()
    }.getOrElse { throw told(it) }.also { if (rejected) failForDispatcher() }
  }

  private fun failForDispatcher(): Nothing {
    val problem = "the dispatcher of the worker has rejected a handler: it is closed, or full"
    LoggerFactory.getLogger(dev.agwp.sdk.Worker::class.java).error("worker {} stopped: {}", label, problem)
    error(problem)
  }

  /** On the thread that the runtime has for the job, which it interrupts when the claim is lost or to be handed back. */
  @OptIn(ExperimentalCoroutinesApi::class)
  private fun handle(claim: dev.agwp.sdk.ClaimedJob): dev.agwp.sdk.Outcome {
    val scope = handlers.get()
    val begun = AtomicBoolean()
    val watch = CancellationWatch()
    // A cancelled coroutine drops its result.
    val returned = AtomicReference<Outcome>()
    val job = ClaimedJob(claim)
    // The runtime waits for the handler. The scope would also wait for an abandoned one, so it is not the parent.
    val work = scope.async(CoroutineName("agwp-job-${claim.id()}") + ofAHandler + job.stopSignal) {
      begun.set(true)
      returned.set(watch.run { handler(job) })
    }
    val ended = CompletableFuture<Unit>()
    work.invokeOnCompletion { ended.complete(Unit) }
    try {
      ended.get()
      // At once: the report of a handler that has asked for it is to claim no next job.
      if (stopAsked.isCompleted) runtime.close(grace.inJava())
      if (work.isCancelled && (!scope.isActive || !begun.get() || scope.hasRefusedToResume(work))) {
        // No failure of the job: the worker was cancelled, or its dispatcher closed. It is about to hand the claim back.
        rejected = scope.isActive
        runtime.close(java.time.Duration.ZERO)
        CountDownLatch(1).await()
      }
    } catch (stopped: InterruptedException) {
      job.stopSignal.cancel(if (claim.isLost) "the claim is lost" else "the worker ends")
      // The claim is kept, and its place taken, until the handler has cleaned up.
      ended.join()
      if (!watch.mayHaveObserved) HandlerThread.current().resetObservation()
      return returned.get()?.let(::remember) ?: dev.agwp.sdk.Outcome.retry("cancelled", null, null)
    }
    forJavaRuntime { work.getCompleted() }
    return remember(returned.get())
  }

  private fun remember(outcome: Outcome) = outcome.inJava().also { outcomes[it] = outcome }

  /** Asked once more, since it may have been another dispatcher, one that the handler has chosen. */
  @OptIn(ExperimentalCoroutinesApi::class)
  private fun CoroutineScope.hasRefusedToResume(work: Deferred<*>) =
    work.getCompletionExceptionOrNull()?.cause is RejectedExecutionException && launch {}.isCancelled

  // What no handler returned is a failure that the runtime made.
  private fun dev.agwp.sdk.Outcome.inKotlin(): Outcome = outcomes[this] ?: asFailure()

  private fun told(failure: Throwable): Throwable =
    when (failure) {
      is dev.agwp.sdk.AgwpException -> failure.inKotlin()
      is dev.agwp.sdk.UnfencedServerException -> UnfencedServerException(failure.message)
      else -> failure
    }

  private inner class Told(private val listener: WorkerListener) : dev.agwp.sdk.WorkerListener {
    override fun claimed(job: dev.agwp.sdk.model.Job) = listener.claimed(job.jobId)

    override fun reported(job: dev.agwp.sdk.model.Job, outcome: dev.agwp.sdk.Outcome) = listener.reported(job.jobId, outcome.inKotlin())

    override fun released(job: dev.agwp.sdk.model.Job) = listener.released(job.jobId)

    override fun lost(job: dev.agwp.sdk.model.Job, why: String) = listener.lost(job.jobId, why)

    override fun unknown(job: dev.agwp.sdk.model.Job, outcome: dev.agwp.sdk.Outcome) = listener.unknown(job.jobId, outcome.inKotlin())

    override fun unavailable(problem: dev.agwp.sdk.AgwpException) = listener.unavailable(problem.inKotlin())
  }

  companion object {
    /** The default of `prefetch` and `maxPendingReports`: the size follows the handlers' measured duration, and is 0 for slow handlers. */
    const val ADAPTIVE = -1
  }
}
