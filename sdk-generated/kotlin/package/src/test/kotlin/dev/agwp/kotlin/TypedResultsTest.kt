package dev.agwp.kotlin

import java.math.BigDecimal
import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.minutes
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

class TypedResultsTest {
  data class Box(val value: Int?)

  data class Receipt(val text: String? = null, val total: BigDecimal? = null)

  private val client = AgwpClient(SERVER)
  private val orders = jobType<Unit>("kotlin-${UUID.randomUUID()}").named("order")

  @Test
  fun a_result_arrives_as_the_handler_returned_it() = inTime {
    val exact = BigDecimal("12345678901234567.90")

    assertArrives(orders.returning(BigDecimal::class), exact)
    assertArrives(orders.returning(Int::class), 3)
    assertArrives(orders.returning<Double>(), 0.1)
    assertArrives(orders.returning<Duration>(), 2.minutes)
    assertArrives(orders.returning<Receipt>(), Receipt("paid", exact))
    assertArrives(orders.returning<Receipt?>(), null)
    assertArrives(orders.returning<Box>(), Box(3))
    assertArrives(orders.returning<Box>(), Box(null))
    assertArrives(orders.returning<List<Box>>(), listOf(Box(3)))
    assertArrives(orders.returning<Unit>(), Unit)
  }

  @Test
  fun a_result_of_another_type_is_invalid_even_if_every_property_is_optional() = inTime {
    val jobId = runJob(Router { handle(orders) { 14 } })

    val invalid = assertThrows<JobResultException.InvalidResult> { client.awaitResult(orders.returning<Receipt>(), jobId, Duration.ZERO) }

    assertTrue(invalid.message!!.startsWith("the result of job $jobId does not decode: result: "), invalid.message)
    assertEquals(mapOf("value" to 14), invalid.job.result)
  }

  @Test
  fun a_missing_result_is_invalid_unless_the_type_is_nullable() = inTime {
    val jobId = runJob(Router { handle(orders) { null } })

    val invalid = assertThrows<JobResultException.InvalidResult> { client.awaitResult(orders.returning<Receipt>(), jobId, Duration.ZERO) }

    assertEquals("the result of job $jobId does not decode: there is no result, and the result type cannot be null", invalid.message)
  }

  @Test
  fun a_result_that_would_not_arrive_as_sent_makes_the_job_dead() = inTime {
    val routers = mapOf(
      "would not arrive as sent" to Router { handle(orders.returning<Any>()) { 14 } },
      "there is no result" to Router { handleOutcome(orders.returning<Int>()) { Outcome.Passed("done") } },
    )

    for ((problem, router) in routers) {
      val dead = TestJob(orders.request(Unit)).run(router) as Outcome.GiveUp
      assertEquals("invalid_result", dead.reason)
      assertTrue(problem in dead.message!!, dead.message)
    }
  }

  private suspend fun <R> assertArrives(type: JobTypeWithResult<Unit, R>, result: R) =
    assertEquals(result, client.awaitResult(type, runJob(Router { handle(type) { result } }), Duration.ZERO))

  private suspend fun runJob(router: Router) = client.enqueue(orders, Unit).jobId.also { Worker(client, "w", router).runOne() }
}
