package dev.agwp.kotlin.conformance

import com.fasterxml.jackson.databind.JsonNode
import dev.agwp.kotlin.ClaimedJob
import dev.agwp.kotlin.Outcome
import dev.agwp.kotlin.WaitingForChildrenException
import dev.agwp.kotlin.infrastructure.Serializer
import dev.agwp.kotlin.models.EnqueueJobRequest
import kotlinx.coroutines.CancellationException

/** Executes the command `step` or `children`. Returns an outcome if the handler is to end. */
internal suspend fun runStep(job: ClaimedJob, command: JsonNode): Outcome? {
  val name = command["name"].asText()
  val ids = arrayOf("job_id" to job.id, "name" to name)
  try {
    if (command["do"].asText() == "step") {
      var ran = false
      val value = job.step<Any?>(name) { JSON.convertValue(command["value"], Any::class.java).also { ran = true } }
      tell("stepped", *ids, "ran" to ran, "value" to value)
    } else {
      val children = job.children(name, command["jobs"].map { Serializer.jacksonObjectMapper.convertValue(it, EnqueueJobRequest::class.java) })
      tell("collected", *ids, "children" to children.map { mapOf("job_id" to it.jobId, "state" to it.state, "outcome" to it.outcome) })
    }
  } catch (waiting: WaitingForChildrenException) {
    return if (command.path("swallow").asBoolean()) Outcome.Passed() else throw waiting
  } catch (cancelled: CancellationException) {
    throw cancelled
  } catch (failed: RuntimeException) {
    tell("step_error", *ids, "message" to failed.message)
  }
  return null
}
