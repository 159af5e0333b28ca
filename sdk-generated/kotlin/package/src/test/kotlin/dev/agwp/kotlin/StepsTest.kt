package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import java.io.File
import java.io.IOException
import java.math.BigDecimal
import java.time.Instant
import java.util.UUID
import kotlin.time.Duration.Companion.minutes
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.delay
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows
import org.junit.jupiter.api.io.TempDir

class StepsTest {
  data class ReviewFile(val path: String)

  data class ReviewLine(val text: String)

  data class Price(val amount: BigDecimal, val note: String? = null)

  private val reviewFile = jobType<ReviewFile>("reviews").named("review-file").returning<Int>()
  private val reviewLine = jobType<ReviewLine>("reviews").named("review-line")
  private val test = TestJob(EnqueueJobRequest(queue = "q"))
  private val job = test.claimed

  // tag::steps
  val router = Router {
    handle(reviewFile) { (path) ->
      val lines = step("read") { withContext(Dispatchers.IO) { File(path).readLines() } }
      val reviews = children("review", lines.map { reviewLine.request(ReviewLine(it)) })
      reviews.find { it.outcome != "passed" }?.let { throw JobFailedException("the review ${it.jobId} did not pass") }
      reviews.size
    }
  }
  // end::steps

  private fun reviewOf(file: File) = TestJob(reviewFile.request(ReviewFile(file.path))).withChildren(
    Router {
      handle(reviewLine) { (text) ->
        check(text != "crash")
        text.ifEmpty { throw JobFailedException("the text is empty") }
      }
    },
  )

  @Test
  fun the_example_resumes_with_its_stored_step_and_children(@TempDir directory: File) = runBlocking {
    val file = directory.resolve("a.txt").apply { writeText("one\ntwo\n") }
    val first = reviewOf(file)

    assertEquals(reviewFile.passed(2), first.run(router))
    assertTrue(file.delete())
    assertEquals(reviewFile.passed(2), first.nextAttempt().run(router))
  }

  @Test
  fun the_example_fails_if_a_child_has_failed_or_is_dead(@TempDir directory: File) = runBlocking {
    for (text in listOf("one\n\nthree\n", "one\ncrash\n")) {
      val outcome = reviewOf(directory.resolve("a.txt").apply { writeText(text) }).run(router)

      assertTrue(outcome is Outcome.Failed && "did not pass" in outcome.summary.orEmpty(), "$outcome")
    }
  }

  @Test
  fun values_are_decoded_into_the_type_of_the_block() = runBlocking {
    val runs = mutableListOf<Long>()
    for (attempt in listOf(job, test.nextAttempt().claimed)) {
      attempt.step("unit") { runs += attempt.attempts }

      assertEquals(null, attempt.step("null") { "later".takeIf { attempt.attempts > 1 } })
      assertEquals(1L, attempt.step("class", Long::class) { attempt.attempts })
      assertEquals(listOf(Price(BigDecimal("3.10"))), attempt.step("generic") { listOf(Price(BigDecimal("3.10"))) })
    }
    assertEquals(listOf(1L), runs)
  }

  @Test
  fun a_name_can_be_used_again_only_after_a_failure() = runBlocking {
    assertThrows<IOException> { job.step<Int>("export") { throw IOException("disk full") } }
    assertEquals(1, job.step("export") { 1 })

    assertTrue("already used" in assertThrows<IllegalStateException> { job.step<Int>("export") { 2 } }.message.orEmpty())
  }

  @Test
  fun a_value_that_would_change_is_not_saved() = runBlocking {
    for (value in listOf(Instant.EPOCH, Double.NaN, ReviewLine("a"))) {
      val rejected = assertThrows<InvalidStepException> { test.nextAttempt().claimed.step<Any>("export") { value } }
      assertTrue(rejected.message.orEmpty().startsWith("step export was not saved"), rejected.message)
    }
    assertEquals(Instant.EPOCH, job.step("export") { Instant.EPOCH })
  }

  @Test
  fun a_worker_keeps_decimals_exact_in_steps_and_children() = inTime {
    val client = AgwpClient(SERVER)
    val total = jobType<Unit>("kotlin-${UUID.randomUUID()}")
    val double = jobType<Price>("${total.queue}.double")
    val router = Router {
      handle(total) {
        val price = step("price") {
          delay(1)
          Price(BigDecimal("12345678901234567.10") * attempts.toBigDecimal())
        }
        listOf(price.amount.toString(), children("double", listOf(double.request(price))).single().result?.get("value"))
      }
      handle(double) { (it.amount + it.amount).toString() }
    }
    val jobId = client.enqueue(total, Unit).jobId
    val working = launch { Worker(client, "w", router).run() }

    assertEquals(mapOf("value" to listOf("12345678901234567.10", "24691357802469134.20")), client.awaitJob(jobId, 1.minutes).result)
    working.cancelAndJoin()
  }
}
