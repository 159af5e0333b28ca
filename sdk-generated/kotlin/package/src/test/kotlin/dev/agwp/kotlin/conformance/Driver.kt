package dev.agwp.kotlin.conformance

import com.fasterxml.jackson.databind.JsonNode
import com.fasterxml.jackson.databind.ObjectMapper
import dev.agwp.kotlin.AgwpClient
import dev.agwp.kotlin.AgwpException
import dev.agwp.kotlin.ClaimedJob
import dev.agwp.kotlin.Outcome
import dev.agwp.kotlin.Worker
import dev.agwp.kotlin.WorkerListener
import dev.agwp.kotlin.models.Attestation
import java.io.File
import java.io.IOException
import java.util.concurrent.ConcurrentHashMap
import kotlin.system.exitProcess
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CoroutineScope
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.channels.Channel
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext

internal val JSON = ObjectMapper()

/** The SDK as the conformance suite of compat-tests drives it: one JSON object a line, in and out. */
fun main() {
  runBlocking(Dispatchers.IO) {
    val driver = Driver(this)
    tell("ready")
    System.`in`.bufferedReader().forEachLine { driver.obey(JSON.readTree(it)) }
    driver.close()
  }
  exitProcess(0)
}

internal fun tell(event: String, vararg fields: Pair<String, Any?>) {
  System.out.write(JSON.writeValueAsBytes(mapOf("event" to event, *fields)) + '\n'.code.toByte())
  System.out.flush()
}

internal fun typeOf(failure: Throwable) = failure.javaClass.simpleName.removeSuffix("Exception")

private class Driver(private val scope: CoroutineScope) {
  /** The latest claim of a job, and what its handler is to do. */
  private class Running(val job: ClaimedJob, val orders: Channel<JsonNode> = Channel(Channel.UNLIMITED))

  private val running = ConcurrentHashMap<String, Running>()
  private val clients = HashMap<String, AgwpClient>()
  private val workers = ArrayList<Worker>()

  fun obey(order: JsonNode) {
    val handler = running[order.path("job_id").asText()]
    when (order["do"].asText()) {
      "start" -> start(order)
      "finish", "postpone", "burn", "step", "children", "step_beside_children", "sleep", "wait_for_signal" -> handler?.orders?.trySend(order)
      "progress" -> handler?.job?.progress(order["percent"].asInt(), order.path("message").textValue())
      "log" -> handler?.job?.log?.print(order["text"].asText())
      "close" -> close().invokeOnCompletion { tell("closed") }
      "clock" -> tell("clock", "id" to order["id"], "now_ms" to System.currentTimeMillis())
      "call" -> runBlocking { call(order) }
      "enqueue_sum", "enqueue_sample", "enqueue_named", "await_job", "await_result", "sign", "verify", "send_signal", "schedule_sum" -> respond(order)
      "serve" -> serve(order)
      else -> error("no such order: $order")
    }
  }

  private fun respond(order: JsonNode) = runCatching { runBlocking { typedCommand(order) } }
    .fold({ tell("answer", "id" to order["id"], "body" to it) }, { tell("invalid", "id" to order["id"], "message" to it.message) })

  /** Beside the reading of orders: a handler may be told to finish within the grace. */
  fun close() = workers.toList().let { closing ->
    workers.clear()
    clients.clear()
    scope.launch { closing.forEach { launch { it.shutdown() } } }
  }

  private fun start(order: JsonNode) {
    val worker = Worker(
      clients.computeIfAbsent(order["server"].asText()) { AgwpClient(it) }, order["label"].asText(), order["queues"].map { it.asText() },
      concurrency = order.path("concurrency").asInt(1),
      leaseSeconds = order.path("lease_seconds").asInt(60),
      waitSeconds = order.path("wait_seconds").asInt(2),
      grace = order.path("grace_seconds").asInt().seconds,
      requireFencing = order.path("require_fencing").asBoolean(),
      listener = Told,
      prefetch = order.path("prefetch").asInt(Worker.ADAPTIVE),
      maxPendingReports = order.path("max_pending_reports").asInt(Worker.ADAPTIVE),
      logStackTraces = order.path("log_stack_traces").asBoolean(true),
      maxAbandonedHandlers = order.path("max_abandoned_handlers").asInt(),
    ) { job -> handle(job, order) }
    workers += worker
    tell("started")
    scope.launch(Dispatchers.Default) {
      runCatching { worker.run() }.fold({ tell("ended") }, { tell("ended", "error" to it.message, "type" to typeOf(it)) })
    }
  }

  private suspend fun handle(job: ClaimedJob, start: JsonNode): Outcome {
    val mine = Running(job)
    running[job.id] = mine
    val scheduled = listOfNotNull(job.scheduledFor?.let { "scheduled_for_ms" to it.toEpochMilli() }).toTypedArray()
    tell("claimed", "job_id" to job.id, "attempts" to job.attempts, "fencing_token" to job.fencingToken, *scheduled)
    try {
      if (start.path("quick").asBoolean() && job.payload["hold"] != true) return Outcome.Passed()
      val ignoresCancellation = start.path("blocking").asBoolean() && !start.path("stubborn").asBoolean()
      return if (ignoresCancellation) withContext(NonCancellable) { follow(mine) } else follow(mine)
    } catch (cancelled: CancellationException) {
      tell("stopped", "job_id" to job.id)
      if (!start.path("stubborn").asBoolean()) throw cancelled
      return withContext(NonCancellable) { follow(mine) }
    } finally {
      running.remove(job.id, mine)
    }
  }

  private suspend fun follow(handler: Running): Outcome {
    while (true) {
      val order = handler.orders.receive()
      if (order["do"].asText() == "finish") return outcome(order)
      if (order["do"].asText() == "postpone") return Outcome.postpone(order["delay_seconds"].asInt().seconds)
      if (order["do"].asText() == "burn") burn(handler.job, File(order["until"].asText())) else runStep(handler.job, order)?.let { return it }
    }
  }

  /** Every thread of the handlers' dispatcher, which has one for each core and two at least. */
  private suspend fun burn(job: ClaimedJob, until: File) = coroutineScope {
    val spin = { while (!until.exists()) Thread.onSpinWait() }
    repeat(Runtime.getRuntime().availableProcessors()) { launch { spin() } }
    tell("burning", "job_id" to job.id)
    spin()
  }

  private fun outcome(order: JsonNode): Outcome {
    val text = order.path("summary").textValue()
    val attestation = order.path("attestation").textValue()?.let { Attestation("text/plain", it.toByteArray()) }
    return when (order["outcome"].asText()) {
      "passed" -> Outcome.Passed(text, attestation = attestation)
      "failed" -> Outcome.Failed(text, attestation = attestation)
      "retry" -> Outcome.Retry("again", text, order.path("retry_delay_seconds").asInt().seconds)
      else -> throw IllegalStateException("as the harness asked", IOException("disk full"))
    }
  }
}

private object Told : WorkerListener {
  override fun reported(jobId: String, outcome: Outcome) {
    val verdict = if (outcome is Outcome.Verdict) outcome.javaClass.simpleName.lowercase() else "none"
    tell("reported", "job_id" to jobId, "outcome" to verdict)
  }

  override fun released(jobId: String) = tell("released", "job_id" to jobId)

  override fun lost(jobId: String, why: String) = tell("lost", "job_id" to jobId, "why" to why)

  override fun unknown(jobId: String, outcome: Outcome) = tell("unknown", "job_id" to jobId)

  override fun unavailable(problem: AgwpException) = tell("unavailable")
}
