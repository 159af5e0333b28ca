package dev.agwp.kotlin

import kotlin.time.toKotlinDuration

/**
 * A handler that passes each job through middleware to the typed handler of its queue and type. Run it with a [Worker].
 *
 * A job without a type goes to the handler of its queue's unnamed job type. A job whose type has no handler is postponed without using an attempt.
 *
 * @param configure registers the handlers and middleware
 * @throws IllegalArgumentException if two handlers are registered for one queue and type
 */
class Router(configure: Builder.() -> Unit) : suspend (ClaimedJob) -> Outcome {
  private val routes: Map<String, suspend (ClaimedJob) -> Outcome>
  private val chain: suspend (ClaimedJob) -> Outcome

  /** Has no handlers, so it postpones every job with a type, and writes the log line and the warning. */
  private val unknownTypes = dev.agwp.sdk.JobRouter()

  init {
    val builder = Builder().apply(configure)
    routes = builder.routes.toMap()
    chain = builder.middleware.foldRight(catchingFailed(::route)) { middleware, next -> catchingFailed { middleware.around(it, next) } }
  }

  /** The queues that have a handler, in the order of registration. */
  val queues: List<String> get() = routes.keys.map { it.substringBeforeLast('/') }.distinct()

  /**
   * Runs the middleware and the handler of the job's queue and type, and throws what they throw.
   *
   * @throws IllegalStateException if the job has no type, and its queue has no handler for such jobs
   */
  override suspend fun invoke(job: ClaimedJob): Outcome = chain(job)

  private suspend fun route(job: ClaimedJob): Outcome {
    val queue = job.job.queue
    routes[routeKey(queue, job.job.type)]?.let { return it(job) }
    val which = if (queue in queues) " and jobs without a type" else ""
    checkNotNull(job.job.type) { "no handler is registered for the queue $queue$which" }
    return Outcome.postpone(checkNotNull(unknownTypes.run(job.claim).postponement()).toKotlinDuration())
  }

  /** Collects the handlers and middleware of a [Router]. */
  class Builder internal constructor() {
    internal val routes = LinkedHashMap<String, suspend (ClaimedJob) -> Outcome>()
    internal val middleware = ArrayList<Middleware>()

    /** Adds middleware around every handler, including the decoding of its payload. The first middleware is the outermost. */
    fun install(middleware: Middleware) {
      this.middleware += middleware
    }

    /**
     * Registers the handler of a job type. The handler has the claimed job as its receiver and the decoded payload as its argument.
     *
     * If the handler returns an [Outcome], the attempt ends with that outcome. Any other value passes the job and becomes its result, as
     * `{"value": ...}` unless it is a JSON object. `Unit` and null leave no result. [JobFailedException] completes the job as failed, and other
     * exceptions are retried. If the payload does not decode, the job becomes dead with the reason `invalid_payload`, and if the
     * result cannot be stored, with `invalid_result`.
     *
     * @throws IllegalArgumentException if the queue already has a handler for the type, or if Jackson cannot create the payload's class
     */
    fun <P : Any> handle(type: JobType<P>, handler: suspend ClaimedJob.(payload: P) -> Any?) {
      val route = routeKey(type.queue, type.name)
      require(route !in routes) { "the queue ${type.queue} already has a handler" + type.name?.let { " for the type $it" }.orEmpty() }
      // Throws only if the class is unusable.
      type.decode(emptyMap())
      routes[route] = { job ->
        type.decode(job.claim.payload()).fold(
          onSuccess = { payload -> job.handler(payload).let { it as? Outcome ?: Outcome.Passed(result = encodeResult(it)) } },
          onFailure = { Outcome.GiveUp("invalid_payload", it.message?.truncated()) },
        )
      }
    }

    /** Registers the handler of a job type that declares its result. If the result would not arrive as sent, the job becomes dead. */
    fun <P : Any, R> handle(type: JobTypeWithResult<P, R>, handler: suspend ClaimedJob.(payload: P) -> R) =
      handle(type.jobType) { type.passed(handler(it)) }

    /**
     * Like [handle], for a handler that signs its result or postpones its job. It passes the job by returning [JobTypeWithResult.passed]. If the
     * result of a passed outcome is not of the declared type, the job becomes dead.
     */
    fun <P : Any> handleOutcome(type: JobTypeWithResult<P, *>, handler: suspend ClaimedJob.(payload: P) -> Outcome) =
      handle(type.jobType) { payload ->
        handler(payload).also { if (it is Outcome.Passed) checkingResult { type.decode(it.result?.inPlainJson("result")) } }
      }
  }
}

/** A type cannot contain a slash. */
private fun routeKey(queue: String, type: String?) = "$queue/${type.orEmpty()}"

/** Wraps the handlers of a [Router]. */
fun interface Middleware {
  /** Returns the outcome of the job, usually from [next], which throws the handler's exception. A [JobFailedException] arrives as its outcome. */
  suspend fun around(job: ClaimedJob, next: suspend (ClaimedJob) -> Outcome): Outcome
}

/** Thrown by a handler or middleware of a [Router] to complete the job with a failed [outcome]. The job is not retried. */
class JobFailedException(val outcome: Outcome.Failed) : RuntimeException(outcome.summary) {
  /** @param summary truncated to 4096 characters */
  constructor(summary: String) : this(Outcome.Failed(summary.truncated()))
}

private fun catchingFailed(handler: suspend (ClaimedJob) -> Outcome): suspend (ClaimedJob) -> Outcome = { job ->
  try {
    handler(job)
  } catch (failed: JobFailedException) {
    failed.outcome
  }
}
