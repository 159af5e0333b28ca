package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.SequenceMode
import java.math.BigDecimal
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class RecordingClientTest {
  data class Charge(val amount: BigDecimal)

  private val unnamed = jobType<Charge>("billing")
  private val charge = unnamed.named("charge")
  private val client = RecordingClient()

  @Test
  fun it_records_single_jobs_and_batches_in_order() = inTime {
    val exact = Charge(BigDecimal("12345678901234567.90"))
    val ten = Charge(BigDecimal.TEN)

    val jobs = client.enqueueJobs(listOf(unnamed.request(ten), charge.request(ten))).jobs + client.withIdempotentEnqueue(false).enqueue(charge, exact)

    assertEquals(listOf("queued" to null, "queued" to "charge", "queued" to "charge"), jobs.map { it.state to it.type })
    assertEquals(listOf(ten, exact), client.payloads(charge))
    assertEquals(listOf(ten), client.payloads(unnamed))
    client.clear()
    assertEquals(emptyList<Any>(), client.requests)
  }

  @Test
  fun a_request_is_recorded_with_its_options_and_nulls() = inTime {
    val payload = mapOf("rate" to 0.5, "note" to null).withItsNulls()
    val request = EnqueueJobRequest("billing", payload, labels = listOf("a=b"), sequenceKey = "s", sequenceMode = SequenceMode.entries.first())

    client.withIdempotentEnqueue(false).enqueueJob(request)

    assertEquals(listOf(request), client.requests)
  }

  @Test
  fun other_operations_are_not_supported() = inTime {
    val unsupported = assertThrows<UnsupportedOperationException> { client.getJob("j") }

    assertEquals("a RecordingClient only enqueues jobs, and does not support GET /v1/jobs/j; use a TestServer", unsupported.message)
  }
}
