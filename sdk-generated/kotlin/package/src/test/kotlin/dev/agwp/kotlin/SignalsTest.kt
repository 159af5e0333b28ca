package dev.agwp.kotlin

import dev.agwp.kotlin.models.SequenceMode
import java.math.BigDecimal
import java.time.Instant
import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.days
import kotlin.time.Duration.Companion.hours
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.runBlocking
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class SignalsTest {
  data class Order(val id: Int)

  data class Payment(val receipt: String)

  private val client = AgwpClient(SERVER)
  private val fulfil = jobType<Order>("orders-${UUID.randomUUID()}") { priority = 7 }.named("fulfil").returning<String>()
  private val test = TestJob(fulfil.request(Order(42)))

  // tag::signals
  val router = Router {
    handle(fulfil) { order ->
      try {
        val payment = waitForSignal<Payment>("payment", 3.days)
        sleep("cooling-off", 1.hours)
        "shipped ${order.id} for ${payment.receipt}"
      } catch (unpaid: SignalTimeoutException) {
        "cancelled ${order.id}"
      }
    }
  }
  // end::signals

  @Test
  fun a_paid_order_ships_and_an_unpaid_order_is_cancelled() = runBlocking {
    assertEquals(fulfil.passed("shipped 42 for r-77"), test.withSignal("payment", Payment("r-77")).run(router))
    assertEquals(listOf(TestJob.Sleep("cooling-off", 1.hours)), test.sleeps)
    assertEquals(fulfil.passed("cancelled 42"), TestJob(fulfil.request(Order(42))).run(router))
  }

  @Test
  fun signals_arrive_as_sent() = runBlocking {
    val amount = BigDecimal("12345678901234567.10")
    val job = test.withSignal("amount", amount).withSignal("list", listOf("a")).withSignal("approval").claimed

    assertEquals(amount, job.waitForSignal("amount", 1.days, BigDecimal::class))
    assertEquals(listOf("a"), job.waitForSignal<List<String>>("list", 1.days))
    job.waitForSignal<Unit>("approval", 1.days)
  }

  @Test
  fun uncaught_signal_errors_make_the_job_dead() = runBlocking {
    val invalid = test.withSignal("payment", mapOf("receipt" to listOf("secret"))).run(router) as Outcome.GiveUp
    val timeout = test.nextAttempt().run { Outcome.Passed(it.waitForSignal<String>("other", 1.days)) } as Outcome.GiveUp

    assertEquals(listOf("invalid_signal", "signal_timeout"), listOf(invalid.reason, timeout.reason))
    assertTrue("signal.receipt" in invalid.message.orEmpty() && "secret" !in invalid.message.orEmpty(), invalid.message)
  }

  @Test
  fun the_scheduled_time_survives_a_retry() {
    val time = Instant.parse("2030-01-01T00:00:00Z")

    assertNull(test.claimed.scheduledFor)
    assertEquals(time, test.scheduledFor(time).nextAttempt().claimed.scheduledFor)
  }

  @Test
  fun the_payment_reaches_the_order_by_its_key() = runBlocking {
    val jobId = client.enqueue(fulfil, Order(42)) { uniqueKey = "order-42" }.jobId
    // tag::send
    client.signalByKey(fulfil.jobType.queue, "order-42", "payment", Payment("r-77"))
    // end::send
    Worker(client, "test", router).runOne()

    assertEquals("cooling-off", client.getJob(jobId).waitingStep)
  }

  @Test
  fun a_schedule_keeps_only_the_options_that_apply_to_every_run() = runBlocking {
    // tag::schedule
    client.updateSchedule("weekly-order", fulfil.schedule("0 6 * * MON", Order(42)).copy(timeZone = "Europe/Berlin"))
    // end::schedule
    val job = client.runSchedule("weekly-order")
    client.removeSchedule("weekly-order")

    assertEquals(listOf("fulfil", 7, mapOf("id" to 42)), listOf(job.type, job.priority, job.payload))
    assertEquals(fulfil.schedule("@daily", Order(1)), fulfil.schedule("@daily", Order(1)) { requestId = "once" })
  }

  @Test
  fun await_result_follows_a_replaced_job() = runBlocking {
    val (first, last) = listOf(1, 2).map { id ->
      client.enqueueJob(fulfil.request(Order(id)).copy(sequenceKey = "order", sequenceMode = SequenceMode.REPLACE)).jobId
    }

    assertEquals(last, assertThrows<JobResultException.Timeout> { client.awaitResult(fulfil, first, Duration.ZERO) }.job.jobId)
    Worker(client, "test", Router { handle(fulfil) { "order ${it.id}" } }).runOne()
    assertEquals("order 2", client.awaitResult(fulfil, first, 20.seconds))
  }
}
