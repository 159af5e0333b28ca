package dev.agwp.kotlin

import dev.agwp.kotlin.Stub.Answer
import dev.agwp.kotlin.models.Attestation
import dev.agwp.kotlin.models.JobOutcome
import java.math.BigInteger
import java.util.UUID
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** How the generated messages are written and read. */
class MessagesTest {
  private val queue = "kotlin-${UUID.randomUUID()}"

  @Test
  fun payload_with_a_long_key_and_colliding_hashes_is_read() = inTime {
    val colliding = (1..12).fold(listOf("")) { keys, _ -> keys.flatMap { listOf(it + "Aa", it + "B@") } }
    val payload = (colliding + "k".repeat(50_001)).associateWith { "v" }

    assertEquals(payload, AgwpClient(SERVER).enqueueJob(queue, payload = payload).payload)
  }

  @Test
  fun attestation_keeps_its_bytes() = inTime {
    val client = AgwpClient(SERVER)
    val bytes = byteArrayOf(0, 1, -1)
    client.enqueueJob(queue)
    val job = client.claimJob(listOf(queue), "w", waitSeconds = 20).jobs.single()

    client.completeJob(job.jobId, "w", JobOutcome.PASSED, fencingToken = job.attempts, attestation = Attestation("text/plain", bytes))

    assertArrayEquals(bytes, client.getAttestation(job.jobId))
  }

  @Test
  fun unknown_fields_and_values_are_kept_at_every_depth() = inTime {
    val required = """"queue":"q","state":"paused","priority":0,"attempts":4294967295,"max_attempts":5,"run_at":"2026-12-01T10:00:00.000Z",
      "created_at":"2026-12-01T10:00:00.000Z","updated_at":"2026-12-01T10:00:00.000Z""""
    val body = """{"job_id":"j1",$required,"outcome":"undecided","summary":null,"color":{"of":["a","b"]},
      "last_error":{"reason":"r","at":"2026-12-01T10:00:00.123Z","line":7},"next_job":{"job_id":"j2",$required,"color":"red"},
      "payload":{"id":9007199254740993,"size":18446744073709551615}}"""

    val job = Stub(Answer(200, body)).use { AgwpClient(it.url).getJob("j1") }

    assertEquals(listOf("paused", "undecided", null, 4294967295), listOf(job.state, job.outcome, job.summary, job.attempts))
    assertEquals(mapOf("color" to mapOf("of" to listOf("a", "b"))), job.unknownFields)
    assertEquals(mapOf("line" to 7), job.lastError?.unknownFields)
    assertEquals(mapOf("color" to "red"), job.nextJob?.unknownFields)
    assertEquals(mapOf("id" to 9007199254740993, "size" to BigInteger("18446744073709551615")), job.payload)
  }

  @Test
  fun counter_that_overflows_a_long_is_not_rounded() = inTime {
    val body = """{"queue":"q","paused":false,"depth":{"queued":9223372036854775808,"claimed":0,"succeeded":0,"dead":0,"cancelled":0}}"""

    Stub(Answer(200, body)).use { assertThrows<NoAnswerException> { AgwpClient(it.url, triesMax = 1).getQueue("q") } }
  }

  @Test
  fun unknown_error_keeps_its_code_and_fields() = inTime {
    val body = """{"type":"urn:agwp:problem:teapot","title":"Teapot","status":418,"detail":"no coffee","code":"teapot",
      "reason":"tea_only","hint":"boil"}"""

    val error = Stub(Answer(418, body)).use { assertThrows<AgwpException> { AgwpClient(it.url).cancelJob("j1") } }

    assertEquals(listOf(418, "teapot", "tea_only", "no coffee"), listOf(error.status, error.code, error.reason, error.message))
    assertEquals(mapOf("hint" to "boil"), error.problem?.unknownFields)
  }

  @Test
  fun unset_fields_are_not_sent() = inTime {
    Stub(Answer(500)).use { stub ->
      val client = AgwpClient(stub.url)

      assertThrows<AgwpException> { client.completeJob("a/b?c", "w", JobOutcome.FAILED, fencingToken = 4294967295) }
      assertThrows<AgwpException> { client.updateQueue("q", paused = false) }

      assertEquals(
        listOf(
          """/v1/jobs/a%2Fb%3Fc/complete {"worker":"w","outcome":"failed","fencing_token":4294967295}""",
          """/v1/queues/q {"paused":false}""",
        ),
        stub.seen.map { "${it.address} ${it.body}" },
      )
    }
  }
}
