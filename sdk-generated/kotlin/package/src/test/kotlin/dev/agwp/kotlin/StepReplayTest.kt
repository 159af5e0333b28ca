package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import java.util.UUID
import java.util.concurrent.atomic.AtomicInteger
import kotlin.time.Duration.Companion.milliseconds
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.coroutineScope
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeoutOrNull
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** Steps and children across attempts and coroutines. */
class StepReplayTest {
  data class Item(val sku: String)

  data class Renamed(val code: String)

  private val client = AgwpClient(SERVER)
  private val order = jobType<Unit>("kotlin-${UUID.randomUUID()}") { retryDelaySeconds = 1 }.named("order")
  private val price = jobType<Item>(order.queue).named("price")
  private val runs = AtomicInteger()
  private val started = CompletableDeferred<Unit>()

  @Test
  fun children_are_returned_in_the_order_of_the_call() = inTime {
    val job = finish { prices(if (attempts == 1L) listOf("a", "b") else listOf("b", "a")) }

    assertEquals(mapOf("value" to listOf("B", "A")), job.result)
  }

  @Test
  fun other_children_make_the_job_dead_even_if_the_handler_catches_the_error() = inTime {
    var reasons = emptyList<String>()
    val job = finish {
      if (attempts == 1L) prices(listOf("a"))
      reasons = listOf(assertThrows<InvalidStepException> { prices(listOf("b")) }, assertThrows<InvalidStepException> { charge() }).map { it.reason }
    }

    assertEquals("dead" to "children_mismatch", job.state to job.lastError?.reason)
    assertEquals(listOf("children_mismatch", "children_mismatch"), reasons)
    assertEquals(0, runs.get())
  }

  @Test
  fun a_value_that_cannot_be_stored_makes_the_job_dead_immediately() = inTime {
    for (value in listOf(Double.NaN, UUID.randomUUID(), "a\u0000", "x".repeat(70_000))) {
      val job = finish { runCatching { step<Any>("charge") { value } }.isSuccess }

      assertEquals(listOf("dead", "invalid_step", 1L), listOf(job.state, job.lastError?.reason, job.attempts))
    }
  }

  @Test
  fun a_result_that_cannot_be_stored_makes_the_job_dead_immediately() = inTime {
    for (value in listOf(Double.NaN, "a\u0000", "x".repeat(300_000))) {
      val job = finish { value }

      assertEquals(listOf("dead", "invalid_result", 1L), listOf(job.state, job.lastError?.reason, job.attempts))
    }
  }

  @Test
  fun a_stored_value_must_fit_its_type() = inTime {
    val test = TestJob(EnqueueJobRequest("q"))
    test.claimed.step("item") { Item("secret") }
    test.claimed.step<String?>("null") { null }
    test.claimed.step("list") { listOf("secret", null) }
    val replays = mapOf<String, suspend ClaimedJob.() -> Any>(
      "value.code: is missing or null; expected String" to { step("item") { Renamed("") } },
      "value: is missing or null; expected String" to { step("null") { "" } },
      "value[1]: is missing or null; expected String" to { step("list") { listOf("") } },
    )

    for ((problem, replay) in replays) {
      val outcome = test.nextAttempt().run { job -> Outcome.Passed("${runCatching { job.replay() }}") }

      assertTrue(outcome is Outcome.GiveUp && outcome.reason == "invalid_step" && problem in "$outcome" && "secret" !in "$outcome", "$outcome")
    }
  }

  @Test
  fun children_waits_for_a_step_in_another_coroutine() = inTime {
    val job = finish {
      coroutineScope {
        val charged = async(Dispatchers.Default) { charge() }
        started.await()
        prices(listOf("a")) + charged.await()
      }
    }

    assertEquals(mapOf("value" to listOf("A", 1)), job.result)
    assertEquals(1, runs.get())
  }

  @Test
  fun a_step_can_call_children_from_another_thread() = inTime {
    val job = finish { step("outer") { step("inner") { withContext(Dispatchers.IO) { prices(listOf("a")) } } } }

    assertEquals(mapOf("value" to listOf("A")), job.result)
  }

  @Test
  fun a_step_is_saved_although_its_sibling_fails() = inTime {
    val job = finish {
      coroutineScope {
        val charged = async { charge() }
        started.await()
        check(attempts > 1)
        charged.await()
      }
    }

    assertEquals(mapOf("value" to 1) to 2L, job.result to job.attempts)
  }

  @Test
  fun a_timeout_cancels_a_step_and_discards_only_a_partial_value() = inTime {
    val job = TestJob(EnqueueJobRequest("q")).claimed
    withTimeoutOrNull(100.milliseconds) { job.step<Boolean>("partial") { runCatching { awaitCancellation() }.isFailure } }
    val blocking = launch(Dispatchers.IO) {
      job.step<Boolean>("complete") {
        started.complete(Unit)
        Thread.sleep(300)
        true
      }
    }
    started.await()
    blocking.cancelAndJoin()

    assertEquals(false, job.step("partial") { false })
    assertEquals(true, job.step("complete") { false })
  }

  @Test
  fun a_lost_claim_cancels_a_step_whose_sibling_has_failed() = inTime {
    client.enqueue(order, Unit) { timeoutSeconds = 1 }
    val router = Router {
      handle(order) {
        coroutineScope {
          launch {
            step<Int>("endless") {
              started.complete(Unit)
              awaitCancellation()
            }
          }
          started.await()
          error("disk full")
        }
      }
    }

    assertNull(Worker(client, "w", router).runOne())
  }

  /** Is still running when its sibling continues. */
  private suspend fun ClaimedJob.charge() = step("charge") {
    runs.incrementAndGet().also {
      started.complete(Unit)
      delay(300.milliseconds)
    }
  }.also { started.complete(Unit) }

  private suspend fun ClaimedJob.prices(skus: List<String>) =
    children("prices", skus.map { price.request(Item(it)) }).map { it.result?.get("value") as String }

  /** Runs an order and its children until the order has finished. */
  private suspend fun finish(handler: suspend ClaimedJob.() -> Any?) = coroutineScope {
    val router = Router {
      handle(order) { handler() }
      handle(price) { it.sku.uppercase() }
    }
    val jobId = client.enqueue(order, Unit).jobId
    val working = launch { Worker(client, "w-${UUID.randomUUID()}", router, waitSeconds = 1).run() }
    client.awaitJob(jobId, 1.minutes).also { working.cancelAndJoin() }
  }
}
