package dev.agwp.kotlin

import dev.agwp.kotlin.models.Job
import dev.agwp.kotlin.models.Signal
import dev.agwp.sdk.internal.AwaitedResult
import java.net.URI
import java.net.URISyntaxException
import java.nio.file.Path
import javax.net.ssl.SSLContext
import kotlin.time.Duration
import kotlin.time.Duration.Companion.days
import kotlin.time.Duration.Companion.seconds
import kotlin.time.toJavaDuration

/**
 * A client of one server, with a suspend function for each operation of the contract. Coroutines may share it, on any dispatcher.
 *
 * A call is repeated by itself, with growing random pauses, only where that can do no harm: when the connection was refused, when the server
 * answered 429, and, for operations that are safe to repeat, when it answered 502 to 504 or the answer was lost. Each function says which it is.
 * Cancelling the caller breaks the call off, and whether the server did it is then not known.
 */
open class AgwpClient internal constructor(transport: Transport) : Operations(transport), AutoCloseable {
  /**
   * @param server where it is reached, for example `http://127.0.0.1:8080`
   * @param token gives the bearer token that says who calls. It is asked before each request, by several threads at once, so that a changed
   *   token is used from then on; what it throws ends that call as [NoAnswerException]. Defaults to none.
   * @param requestTimeout how long each try waits for its answer, beside what the call asks the server to wait; more than 0
   * @param connectTimeout how long to wait for a connection; more than 0
   * @param triesMax how often a call is tried in all, where it may be repeated: 1..100; 1 never repeats
   * @param caFile the authorities to trust for https, in PEM, and no others. Defaults to those that the Java runtime trusts.
   * @param sslContext in place of [caFile]: whom to trust, and which certificate to show
   * @param allowInsecureToken sends the token over plain http to other machines too, where whoever stands between can read it
   * @throws IllegalArgumentException when an option is out of its range, or the token would be sent readable; the message says which
   */
  constructor(
    server: String,
    token: (() -> String)? = null,
    requestTimeout: Duration = 30.seconds,
    connectTimeout: Duration = 10.seconds,
    triesMax: Int = 5,
    caFile: Path? = null,
    sslContext: SSLContext? = null,
    allowInsecureToken: Boolean = false,
  ) : this(
    Transport(
      dev.agwp.sdk.AgwpClient.builder(uriOf(server)).apply {
        require(caFile == null || sslContext == null) { "give caFile or sslContext, not both" }
        requestTimeout(requestTimeout.inJava())
        connectTimeout(connectTimeout.inJava())
        triesMax(triesMax)
        verbatimDecimals()
        token?.let { token(it) }
        caFile?.let { caFile(it) }
        sslContext?.let { sslContext(it) }
        if (allowInsecureToken) allowInsecureToken()
      }.build(),
    ),
  )

  /**
   * This client with other limits, for one call or for many; null keeps one. The two share their connections, and closing one closes both.
   * For a limit on all tries together there is `withTimeout`.
   */
  fun with(requestTimeout: Duration? = null, triesMax: Int? = null): AgwpClient {
    val timed = requestTimeout?.let { transport.java.withRequestTimeout(it.inJava()) } ?: transport.java
    return AgwpClient(Transport(triesMax?.let(timed::withTriesMax) ?: timed))
  }

  /**
   * Returns a client with or without generated request IDs. By default, a client gives each enqueued job a random `requestId`, unless the job has
   * one, and therefore retries an enqueue after a lost response. The two clients share their connections.
   */
  fun withIdempotentEnqueue(enabled: Boolean): AgwpClient = AgwpClient(Transport(transport.java.withIdempotentEnqueue(enabled)))

  /** Returns a client that generates request IDs, which is the default. */
  fun withIdempotentEnqueue(): AgwpClient = withIdempotentEnqueue(true)

  /**
   * Enqueues a job of a [JobType]. Retries and errors are those of [enqueueJob].
   *
   * @param overrides applied after the defaults of the type
   * @throws IllegalArgumentException if the payload is not a JSON object, or if the type is strict and the payload would not arrive as sent
   */
  suspend fun <P : Any> enqueue(type: JobType<P>, payload: P, overrides: JobOptions.() -> Unit = {}): Job =
    enqueueJob(type.request(payload, overrides))

  /** Enqueues a job of a type that declares its result. */
  suspend fun <P : Any> enqueue(type: JobTypeWithResult<P, *>, payload: P, overrides: JobOptions.() -> Unit = {}): Job =
    enqueue(type.jobType, payload, overrides)

  /**
   * Sends a signal for [ClaimedJob.waitForSignal] to an unfinished job. A signal that arrives before the job waits is kept.
   *
   * @param value converted like a result, with up to 64 KiB of JSON
   * @throws IllegalArgumentException if the value cannot be written as JSON
   * @throws AgwpException if the job has finished, its wait has timed out, or it has a signal of this name with another value
   */
  suspend fun signal(jobId: String, name: String, value: Any? = null): Signal = signalJob(name = name, jobId = jobId, value = wrap(value, "signal"))

  /** Like [signal], for the queue's unfinished job that has this unique key. */
  suspend fun signalByKey(queue: String, uniqueKey: String, name: String, value: Any? = null): Signal =
    signalJob(name = name, queue = queue, uniqueKey = uniqueKey, value = wrap(value, "signal"))

  /**
   * Waits as [awaitJob] does, and returns the job's result as the declared type. If a later job has replaced the job (`sequence_mode` `replace`),
   * waits for that job instead, within the same timeout.
   *
   * @throws JobResultException if the timeout has passed, the job has not passed, or the job has another type or a result that does not decode
   * @throws AgwpException as [awaitJob] does
   */
  suspend fun <R> awaitResult(type: JobTypeWithResult<*, R>, jobId: String, timeout: Duration): R =
    type.resultOf(onAThread { AwaitedResult.awaitLatest(jobId, type.jobType.name, timeout.inJava(), transport.java::awaitJob) })

  /**
   * Waits until a job has ended, for [most] in whole seconds at most; the `finishedAt` of one that has not is null.
   *
   * @throws AgwpException if the server rejects the request, or is still unreachable when the time has passed
   */
  suspend fun awaitJob(jobId: String, most: Duration): Job = onAThread { transport.java.awaitJob(jobId, most.inJava()).inKotlin() }

  /** Ends the pauses between tries: calls that wait in one end with their last error. */
  override fun close() = transport.java.close()
}

private fun uriOf(server: String): URI =
  try {
    URI(server)
  } catch (malformed: URISyntaxException) {
    // Neither with a password in it, nor with a cause that would show one.
    throw IllegalArgumentException("the server must be an http or https URL such as http://127.0.0.1:8080, got ${server.substringAfterLast('@')}")
  }

/** Java counts in nanoseconds, which `Duration.INFINITE` overflows. */
internal fun Duration.inJava(): java.time.Duration = coerceAtMost(A_CENTURY).toJavaDuration()

private val A_CENTURY = 36_500.days
