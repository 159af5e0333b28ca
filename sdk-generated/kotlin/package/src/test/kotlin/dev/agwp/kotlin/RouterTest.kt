package dev.agwp.kotlin

import dev.agwp.kotlin.models.DependencyFailure
import dev.agwp.kotlin.models.EnqueueJobRequest
import io.opentelemetry.api.trace.Span
import java.math.BigDecimal
import java.time.OffsetDateTime
import java.util.UUID
import kotlin.reflect.full.memberProperties
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Instant
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.withContext
import kotlinx.coroutines.yield
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class RouterTest {
  data class Order(val id: Int, val note: String? = "none", val items: List<String> = emptyList(), val isPaid: Boolean = false) {
    init {
      require(id >= 0) { "id is negative" }
    }
  }

  @JvmInline
  value class Sku(val code: String)

  data class Rich(val sku: Sku, val price: BigDecimal, val wait: Duration, val at: Instant, val due: OffsetDateTime, val orders: List<Order>)

  private val queue = "kotlin-${UUID.randomUUID()}"
  private val orders = jobType<Order>(queue)

  @Test
  fun a_payload_survives_the_server_and_untyped_decimals_remain_doubles() = inTime {
    val client = AgwpClient(SERVER)
    val type = jobType<Rich>(queue)
    val due = OffsetDateTime.parse("2027-01-02T03:04:05+02:00")
    val sent = Rich(Sku("a"), BigDecimal("12345678901234567.90"), 2.minutes, Instant.fromEpochSeconds(1), due, listOf(Order(1, null, isPaid = true)))
    val jobId = client.enqueue(type, sent).jobId
    var received = emptyList<Any?>()

    val outcome = Worker(client, "w", Router { handle(type) { received = listOf(it, payload["price"], job.payload?.get("price")) } }).runOne()

    assertEquals(Outcome.Passed(), outcome)
    assertEquals(listOf(sent, sent.price.toDouble(), sent.price.toDouble()), received)
    assertEquals(sent.price.toDouble(), client.awaitJob(jobId, 1.minutes).payload?.get("price"))
  }

  @Test
  fun missing_fields_get_their_defaults_and_unknown_fields_are_ignored() = inTime {
    val router = Router { handle(orders) { it } }

    assertEquals(
      Outcome.Passed(result = mapOf("id" to 1, "note" to "none", "items" to emptyList<String>(), "isPaid" to false)),
      jobWith("id" to 1, "newer" to 2).run(router),
    )
  }

  @Test
  fun an_invalid_payload_gives_up_inside_the_middleware_and_names_the_field() = inTime {
    val router = Router {
      install { job, next -> next(job).also { job.log.print("seen") } }
      handle(orders) { error("called") }
    }
    val cases = listOf(
      jobWith() to "id",
      jobWith("id" to null) to "payload.id",
      jobWith("id" to "1") to "payload.id",
      jobWith("id" to "x".repeat(5000)) to "payload.id",
      jobWith("id" to 1.5) to "payload.id",
      jobWith("id" to 1L.shl(40)) to "payload.id",
      jobWith("id" to -1) to "payload: rejected with IllegalArgumentException at ${Order::class.java.name}.<init>",
      jobWith("id" to 1, "note" to 2) to "payload.note",
      jobWith("id" to 1, "items" to null) to "payload.items",
      jobWith("id" to 1, "items" to listOf(null)) to "payload.items",
    )

    for ((job, expected) in cases) {
      val outcome = job.run(router)
      assertTrue(outcome is Outcome.GiveUp && outcome.reason == "invalid_payload" && expected in outcome.message.orEmpty(), "$expected: $outcome")
      assertTrue((outcome as Outcome.GiveUp).message!!.length <= 4096)
      assertEquals("seen", job.log)
    }
  }

  @Test
  fun return_values_and_exceptions_become_outcomes() = inTime {
    val type = jobType<Unit>(queue)
    suspend fun outcomeOf(body: () -> Any?) = TestJob(type.request(Unit)).run(Router { handle(type) { body() } })

    assertEquals(Outcome.Passed(), outcomeOf { null })
    assertEquals(Outcome.Passed(result = mapOf("value" to "a")), outcomeOf { Sku("a") })
    assertEquals(Outcome.postpone(1.minutes), outcomeOf { Outcome.postpone(1.minutes) })
    assertEquals(Outcome.Retry("busy", "later", 1.minutes), outcomeOf { Outcome.Retry("busy", "later", 1.minutes) })
    assertEquals(Outcome.Failed("no"), outcomeOf { throw JobFailedException("no") })
    assertEquals(Outcome.Failed("x".repeat(4096)), outcomeOf { throw JobFailedException("x".repeat(5000)) })
    assertEquals(Outcome.Retry("handler_failed", "java.lang.IllegalStateException: disk full"), outcomeOf { error("disk full") })
    assertEquals("invalid_result", (outcomeOf { Double.NaN } as Outcome.GiveUp).reason)
  }

  @Test
  fun a_payload_type_that_cannot_be_created_is_rejected_or_retried() = inTime {
    assertThrows<IllegalArgumentException> { Router { handle(jobType<Runnable>(queue)) {} } }

    val outcome = jobWith("task" to emptyMap<String, Any>()).run(Router { handle(jobType<Map<String, Runnable>>(queue)) {} })

    assertEquals("handler_failed", (outcome as Outcome.Retry).reason)
  }

  @Test
  fun middleware_can_fail_a_job_and_sees_its_attempt() = inTime {
    val router = Router {
      install { job, _ -> throw JobFailedException("attempt ${job.attempts}") }
      handle(orders) { error("called") }
    }

    assertEquals(Outcome.Failed("attempt 3"), TestJob(orders.request(Order(1)), attempts = 3).run(router))
  }

  @Test
  fun a_queue_needs_exactly_one_handler_and_a_payload_must_be_an_object() = inTime {
    assertThrows<IllegalArgumentException> { Router { repeat(2) { handle(orders) {} } } }
    assertThrows<IllegalArgumentException> { jobType<String>(queue).request("text") }
    assertTrue("no handler is registered for the queue $queue" in jobWith().run(Router {}).toString())
  }

  @Test
  fun the_options_cover_the_request_and_can_unset_a_default() {
    val type = jobType<Unit>(queue) {
      priority = 1
      runAt = OffsetDateTime.now()
      maxAttempts = 2
      uniqueKey = "unique"
      subject = "subject"
      subjectDigest = "digest"
      concurrencyKey = "concurrency"
      traceparent = "trace"
      labels = listOf("label")
      retryDelaySeconds = 3
      retryDelayMaxSeconds = 4
      retryJitterPercent = 5
      nonRetryableReasons = "reason"
      name = "name"
      after = listOf("other")
      onDependencyFailure = DependencyFailure.KEEP
      timeoutSeconds = 6
      haltOnFailure = false
    }
    var options = emptyMap<String, Any?>()

    val request = type.request(Unit) { options = JobOptions::class.memberProperties.associate { it.name to it.get(this) } }

    assertEquals(EnqueueJobRequest::class.memberProperties.associate { it.name to it.get(request) } - "queue" - "type" - "payload", options)
    assertNull(type.request(Unit) { priority = null }.priority)
  }

  @Test
  fun the_trace_context_survives_suspension_and_does_not_leak() = inTime {
    val traceId = "0af7651916cd43dd8448eb211c80319c"
    val none = "0".repeat(32)
    fun current() = Span.current().spanContext.traceId
    val router = Router {
      install(OpenTelemetryMiddleware)
      handle(orders) {
        yield()
        listOf(current(), withContext(Dispatchers.IO) { current() }, coroutineScope { async(Dispatchers.Default) { current() }.await() })
      }
    }
    val jobs = listOf("00-$traceId-b7ad6b7169203331-01", null).map { TestJob(orders.request(Order(1)) { traceparent = it }) }

    val outcomes = jobs.map { async { it.run(router) } }.map { it.await() }

    assertEquals(listOf(traceId, none).map { Outcome.Passed(result = mapOf("value" to listOf(it, it, it))) }, outcomes)
    assertEquals(none, current())
  }

  @Test
  fun running_until_a_signal_throws_a_fatal_error() = inTime {
    Stub(Stub.Answer(401, """{"status":401,"title":"Unauthenticated","code":"unauthenticated","detail":"no token"}""")).use { stub ->
      assertThrows<AccessRefusedException> { Worker(AgwpClient(stub.url), "w", Router { handle(orders) {} }).runUntilSignal() }
    }
  }

  private fun jobWith(vararg payload: Pair<String, Any?>) = TestJob(EnqueueJobRequest(queue, payload.toMap().withItsNulls()))
}
