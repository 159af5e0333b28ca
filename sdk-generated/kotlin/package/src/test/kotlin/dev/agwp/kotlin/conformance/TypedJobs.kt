package dev.agwp.kotlin.conformance

import com.fasterxml.jackson.databind.JsonNode
import dev.agwp.kotlin.AgwpClient
import dev.agwp.kotlin.ClaimedJob
import dev.agwp.kotlin.JobFailedException
import dev.agwp.kotlin.JobResultException
import dev.agwp.kotlin.JobTypeWithResult
import dev.agwp.kotlin.Middleware
import dev.agwp.kotlin.OpenTelemetryMiddleware
import dev.agwp.kotlin.Outcome
import dev.agwp.kotlin.Router
import dev.agwp.kotlin.Worker
import dev.agwp.kotlin.attestation.DsseEnvelope
import dev.agwp.kotlin.attestation.SigningKey
import dev.agwp.kotlin.attestation.VerificationKey
import dev.agwp.kotlin.attestation.statement
import dev.agwp.kotlin.jobType
import dev.agwp.kotlin.models.Signal
import io.opentelemetry.api.trace.Span
import java.io.File
import kotlin.system.exitProcess
import kotlin.time.Duration.Companion.milliseconds
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext

internal data class Sum(val a: Long, val b: Long)

internal data class Script(val action: String, val until: String? = null, val key: String? = null)

internal data class Quotient(val quotient: Long, val remainder: Long)

private fun productType(queue: String) = jobType<Sum>(queue).named("product").returning<Long>()

private fun quotientType(queue: String) = jobType<Sum>(queue).named("quotient").returning<Quotient>()

private fun namedType(order: JsonNode): JobTypeWithResult<Sum, out Any> =
  if (order["type"].asText() == "product") productType(order["queue"].asText()) else quotientType(order["queue"].asText())

private fun sumType(queue: String) = jobType<Sum>(queue) {
  priority = 7
  maxAttempts = 3
}

/** Runs a command of "Typed jobs" in compat-tests/drivers.md and returns the body of its response. */
internal suspend fun typedCommand(order: JsonNode): Map<String, Any> {
  fun text(field: String) = order[field].asText()
  return when (text("do")) {
    "enqueue_sum" -> AgwpClient(text("server")).use { enqueueSum(it, order) }
    "enqueue_sample" -> enqueueSample(order)
    "enqueue_named" -> AgwpClient(text("server")).use { mapOf("job_id" to it.enqueue(namedType(order), sumIn(order)).jobId) }
    "send_signal" -> AgwpClient(text("server")).use { mapOf("job_id" to sendSignal(it, order).jobId) }
    "schedule_sum" -> AgwpClient(text("server")).use { mapOf("schedule" to scheduleSum(it, order).schedule) }
    "await_result" -> AgwpClient(text("server")).use { awaitResult(it, order) }
    "await_job" -> AgwpClient(text("server")).use { mapOf("state" to it.awaitJob(text("job_id"), order["timeout_seconds"].asInt().seconds).state) }
    "sign" -> mapOf("envelope" to DsseEnvelope.sign(text("statement").toByteArray(), SigningKey(text("key"))).toAttestation().body.decodeToString())
    else -> mapOf("signed" to DsseEnvelope.parse(text("envelope").toByteArray()).isSignedBy(VerificationKey(text("key"))))
  }
}

internal fun serve(order: JsonNode) {
  val router = Router {
    install(OpenTelemetryMiddleware)
    install(logging("outer"))
    install(logging("inner"))
    handle(sumType(order["sum_queue"].asText())) { (a, b) ->
      log.print("sum")
      a + b
    }
    handle(productType(order["sum_queue"].asText())) { (a, b) -> a * b }
    handle(quotientType(order["sum_queue"].asText())) { (a, b) ->
      if (b == 0L) throw JobFailedException("division by zero")
      Quotient(a / b, a % b)
    }
    val signed = jobType<Script>(order["script_queue"].asText()).named("signed").returning<Quotient>()
    handleOutcome(signed) { script ->
      val result = Quotient(3, 1)
      val envelope = DsseEnvelope.sign(statement(passed = true, mapOf("output" to result)), SigningKey(File(script.key!!).readText()))
      signed.passed(result).copy(attestation = envelope.toAttestation())
    }
    handle(jobType<Sample>(order["sample_queue"].asText())) { it.describe() }
    handle(jobType<Script>(order["script_queue"].asText()), ClaimedJob::runScript)
    order["wire_queue"]?.let { handleWireValues(it.asText()) }
  }
  val grace = order["grace_seconds"].asInt().seconds
  runBlocking { Worker(AgwpClient(order["server"].asText()), "typed", router, concurrency = 2, leaseSeconds = 3, grace = grace).runUntilSignal() }
  exitProcess(0)
}

private fun logging(name: String) = Middleware { job, next ->
  job.log.print("$name(")
  runCatching { next(job) }.also { job.log.print(if (it.isSuccess) ")" else "!)") }.getOrThrow()
}

private suspend fun ClaimedJob.runScript(script: Script): Any? =
  when (script.action) {
    "object" -> mapOf("ok" to true)
    "list" -> listOf(1, 2)
    "nothing" -> Unit
    "return_failed" -> Outcome.Failed("found 2 problems")
    "raise_failed" -> throw JobFailedException("found 2 problems")
    "error" -> error("disk full")
    "leak" -> error(script.key!!)
    "huge" -> "x".repeat(300_000)
    "nan" -> Double.NaN
    "nul" -> "a\u0000b"
    "trace" -> withContext(Dispatchers.Default) { Span.current().spanContext.traceId }
    "wait" -> awaitFile(File(script.until!!))
    "attest" -> Outcome.Passed(attestation = DsseEnvelope.sign(statement(passed = true), SigningKey(File(script.key!!).readText())).toAttestation())
    else -> error("unknown action: ${script.action}")
  }

private suspend fun ClaimedJob.awaitFile(file: File) {
  tell("claimed", "job_id" to id)
  while (!file.exists()) delay(20.milliseconds)
}

private fun sumIn(order: JsonNode) = Sum(order["a"].asLong(), order["b"].asLong())

private suspend fun sendSignal(client: AgwpClient, order: JsonNode): Signal {
  val name = order["name"].asText()
  val value = Quotient(order["quotient"].asLong(), order["remainder"].asLong())
  if (order.has("job_id")) return client.signal(order["job_id"].asText(), name, value)
  return client.signalByKey(order["queue"].asText(), order["unique_key"].asText(), name, value)
}

private suspend fun scheduleSum(client: AgwpClient, order: JsonNode) =
  client.updateSchedule(order["schedule"].asText(), sumType(order["queue"].asText()).schedule(order["cron"].asText(), sumIn(order)))

private suspend fun awaitResult(client: AgwpClient, order: JsonNode): Map<String, Any> =
  try {
    mapOf("result" to client.awaitResult(namedType(order), order["job_id"].asText(), order["timeout_seconds"].asInt().seconds))
  } catch (failed: JobResultException) {
    val error = when (failed) {
      is JobResultException.Timeout -> "timeout"
      is JobResultException.NotPassed -> "not_passed"
      is JobResultException.InvalidResult -> "invalid_result"
    }
    mapOf("error" to error, "message" to failed.message.orEmpty())
  }

private suspend fun enqueueSum(client: AgwpClient, order: JsonNode): Map<String, Any> {
  val type = sumType(order["queue"].asText())
  val sum = sumIn(order)
  return when (order.path("via").asText()) {
    "outbox" -> mapOf("row" to type.outboxJson(sum) { sequenceKey = "sums" })

    "idempotent" -> {
      val request = type.request(sum)
      mapOf("job_id" to client.enqueueJob(request).jobId).also { client.enqueueJobs(listOf(request, request)) }
    }

    "unidentified" -> mapOf("job_id" to client.withIdempotentEnqueue(false).enqueue(type, sum).jobId)

    else -> mapOf("job_id" to client.enqueue(type, sum) { order["priority"]?.let { priority = it.asInt() } }.jobId)
  }
}
