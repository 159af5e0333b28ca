package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.runBlocking
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class StrictTest {
  @JvmInline
  value class Sku(val code: String)

  enum class Size { SMALL }

  class Order(val sku: Sku, val wait: Duration, val sizes: Set<Size>, val image: ByteArray, val count: UInt, val extra: Map<String, Any?>) {
    val label by lazy { sku.code }
  }

  private val orders = jobType<Order>("q")

  private fun order(extra: Any?) = Order(Sku("a"), 2.minutes, setOf(Size.SMALL), byteArrayOf(1), UInt.MAX_VALUE, mapOf("x" to extra))

  @Test
  fun a_strict_type_rejects_only_what_would_change() {
    assertEquals("a", orders.request(order(listOf(1L, 0.5, null))).payload?.get("sku"))
    assertEquals(emptyMap<String, Any>(), jobType<Unit>("q").request(Unit).payload)
    assertEquals(
      "the payload for queue q would not arrive as sent: payload.extra.x would arrive as java.lang.String instead of java.util.UUID",
      assertThrows<IllegalArgumentException> { orders.request(order(UUID.randomUUID())) }.message,
    )
  }

  @Test
  fun every_definition_is_strict_unless_it_opts_out() {
    val lossy = order(UUID.randomUUID())

    assertThrows<IllegalArgumentException> { JobType("q", Order::class).named("order").request(lossy) }
    assertEquals("order", jobType<Order>("q", strict = false).named("order").request(lossy).type)
    assertEquals("q", JobType("q", Order::class, strict = false).request(lossy).queue)
  }

  @Test
  fun a_test_job_fails_for_what_the_server_would_reject_unless_it_opts_out() = runBlocking {
    val untyped: suspend (ClaimedJob) -> Outcome = { Outcome.Passed("a\u0000") }

    val rejected = assertThrows<AssertionError> { TestJob(EnqueueJobRequest("q")).run(untyped) }

    assertEquals("the server would reject the summary or message: it contains U+0000 or an unpaired surrogate", rejected.message)
    assertEquals(Outcome.Passed("a\u0000"), TestJob(EnqueueJobRequest("q")).strict(false).run(untyped))
  }

  @Test
  fun an_outbox_row_that_the_server_would_reject_is_an_error() {
    val notes = jobType<Map<String, String>>("q")

    assertEquals("""{"queue":"q","payload":{"text":"a"}}""", notes.outboxJson(mapOf("text" to "a")))
    assertThrows<IllegalArgumentException> { notes.outboxJson(mapOf("text" to "a\u0000")) }
    assertThrows<IllegalArgumentException> { notes.outboxJson(mapOf("text" to "x".repeat(300_000))) }
    assertThrows<IllegalArgumentException> { notes.outboxJson(emptyMap()) { uniqueKey = "a\u0000" } }
    assertThrows<IllegalArgumentException> { jobType<Unit>("no blanks").outboxJson(Unit) }
  }
}
