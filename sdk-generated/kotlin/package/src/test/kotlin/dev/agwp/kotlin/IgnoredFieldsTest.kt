package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.Job
import dev.agwp.kotlin.models.SaveStepResponse
import kotlin.time.Duration
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.launch
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class IgnoredFieldsTest {
  private val now = "2026-12-01T10:00:00Z"
  private val job = """{"job_id": "j1", "queue": "q", "state": "claimed", "priority": 0, "attempts": 1, "max_attempts": 5,
    "run_at": "$now", "created_at": "$now", "updated_at": "$now"}"""

  private fun ignoring(body: String) = Stub.Answer(200, body, ignored = "priority, type")

  @Test
  fun the_exception_has_the_fields_and_a_kotlin_result_and_is_not_retried() = inTime {
    Stub(ignoring(job)).use { stub ->
      val client = AgwpClient(stub.url).withIdempotentEnqueue()

      val ofEnqueue = assertThrows<IgnoredFieldsException> { client.enqueueJob(EnqueueJobRequest(queue = "q")) }
      val ofWait = assertThrows<IgnoredFieldsException> { client.awaitJob("j1", Duration.ZERO) }

      assertEquals(listOf("priority", "type"), ofEnqueue.fields)
      assertEquals(listOf("j1", "j1"), listOf(ofEnqueue, ofWait).map { (it.result as Job).jobId })
      assertEquals(2, stub.seen.size)
    }
  }

  @Test
  fun a_worker_runs_the_claimed_job_and_children_throws() = inTime {
    val step = """{"name": "s", "revision": 1, "wait": true, "attempts": 1, "holder": "w", "saved_at": "$now"}"""
    Stub(ignoring("""{"jobs": [$job]}"""), ignoring("""{"step": $step, "waiting": true}"""), ignoring("""{"jobs": []}""")).use { stub ->
      val thrown = CompletableDeferred<Throwable?>()
      val worker = Worker(AgwpClient(stub.url), "w", listOf("q")) { claimed ->
        thrown.complete(runCatching { claimed.children("s", listOf(EnqueueJobRequest(queue = "q"))) }.exceptionOrNull())
        Outcome.Passed()
      }

      val running = launch { worker.run() }
      val ignored = thrown.await() as IgnoredFieldsException
      running.cancelAndJoin()

      assertEquals("s", (ignored.result as SaveStepResponse).step.name)
      assertEquals(listOf("/v1/jobs/j1/steps"), stub.seen.map { it.address }.filter { it != "/v1/jobs/claim" })
    }
  }
}
