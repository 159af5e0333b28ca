package dev.agwp.kotlin.conformance

import com.fasterxml.jackson.databind.JsonNode
import dev.agwp.kotlin.ClaimedJob
import dev.agwp.kotlin.Outcome
import dev.agwp.kotlin.SignalException
import dev.agwp.kotlin.SignalTimeoutException
import dev.agwp.kotlin.WaitingException
import dev.agwp.kotlin.infrastructure.Serializer
import dev.agwp.kotlin.models.EnqueueJobRequest
import java.io.File
import java.time.Instant
import kotlin.time.Duration.Companion.milliseconds
import kotlinx.coroutines.CancellationException
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch

/** Executes the command `step`, `children`, `step_beside_children`, `sleep` or `wait_for_signal`. Returns an outcome if the handler is to end. */
internal suspend fun runStep(job: ClaimedJob, command: JsonNode): Outcome? {
  val name = command["name"].asText()
  val ids = arrayOf("job_id" to job.id, "name" to name)
  try {
    if (command["do"].asText() == "step") {
      var ran = false
      fun <T> valueAs(type: Class<T>): T = Serializer.jacksonObjectMapper.convertValue(command["value"], type).also { ran = true }
      val value = when {
        command.path("nan").asBoolean() -> job.step(name) { Double.NaN }
        command.path("typed").asBoolean() -> job.step(name) { valueAs(Quotient::class.java) }
        else -> job.step<Any?>(name) { valueAs(Any::class.java) }
      }
      tell("stepped", *ids, "ran" to ran, "value" to value)
    } else if (command["do"].asText() == "sleep") {
      val until = command["until_ms"]?.let { Instant.ofEpochMilli(it.asLong()) }
      if (until != null) job.sleepUntil(name, until) else job.sleep(name, command["milliseconds"].asLong().milliseconds)
      tell("slept", *ids)
    } else if (command["do"].asText() == "wait_for_signal") {
      tell("signalled", *ids, "value" to job.waitForSignal<Quotient>(name, command["milliseconds"].asLong().milliseconds))
    } else {
      val jobs = command["jobs"].map { Serializer.jacksonObjectMapper.convertValue(it, EnqueueJobRequest::class.java) }
      val children = if (command.has("until")) childrenBesideStep(job, name, File(command["until"].asText()), jobs) else job.children(name, jobs)
      tell("collected", *ids, "children" to children.map { mapOf("job_id" to it.jobId, "state" to it.state, "outcome" to it.outcome) })
    }
  } catch (waiting: WaitingException) {
    return if (command.path("swallow").asBoolean()) Outcome.Passed() else throw waiting
  } catch (failed: SignalException) {
    if (command.path("uncaught").asBoolean()) throw failed
    if (failed is SignalTimeoutException) tell("signal_timeout", *ids) else tell("step_error", *ids, "message" to failed.message)
  } catch (cancelled: CancellationException) {
    throw cancelled
  } catch (failed: RuntimeException) {
    tell("step_error", *ids, "message" to failed.message)
  }
  return null
}

private suspend fun childrenBesideStep(job: ClaimedJob, name: String, until: File, jobs: List<EnqueueJobRequest>) = coroutineScope {
  val started = CompletableDeferred<Unit>()
  launch {
    job.step<Int>(name) {
      tell("step_started", "job_id" to job.id)
      started.complete(Unit)
      while (!until.exists()) delay(20.milliseconds)
      1
    }
  }.invokeOnCompletion { started.complete(Unit) }
  started.await()
  job.children("parts", jobs)
}
