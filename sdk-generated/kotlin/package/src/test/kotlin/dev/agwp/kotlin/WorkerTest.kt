package dev.agwp.kotlin

import dev.agwp.kotlin.models.Attestation
import java.io.ByteArrayOutputStream
import java.io.IOException
import java.io.PrintStream
import java.util.UUID
import java.util.concurrent.CountDownLatch
import java.util.concurrent.Executors
import java.util.concurrent.TimeUnit
import kotlin.time.Duration
import kotlin.time.Duration.Companion.hours
import kotlin.time.Duration.Companion.milliseconds
import kotlinx.coroutines.CompletableDeferred
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.NonCancellable
import kotlinx.coroutines.asCoroutineDispatcher
import kotlinx.coroutines.async
import kotlinx.coroutines.awaitCancellation
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import kotlinx.coroutines.yield
import org.junit.jupiter.api.Assertions.assertArrayEquals
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertFalse
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** What is Kotlin's own in the worker, on a real server. What all workers promise the conformance suite asks. */
class WorkerTest {
  private val queue = "kotlin-${UUID.randomUUID()}"
  private val client = AgwpClient(SERVER)
  private val begun = CompletableDeferred<Unit>()

  @Test
  fun a_handler_runs_on_the_dispatcher_of_run_and_all_of_its_verdict_is_reported() = inTime {
    val jobId = client.enqueueJob(queue, payload = mapOf("n" to 1)).jobId
    val mine = Thread.currentThread()
    val evidence = Attestation("text/plain", byteArrayOf(0, -1))

    val outcome = aWorker { Outcome.Failed("${it.job.queue} ${Thread.currentThread() == mine}", it.payload, "https://logs.example/1", evidence) }
      .runOne()

    assertEquals(Outcome.Failed("$queue true", mapOf("n" to 1), "https://logs.example/1", evidence), outcome)
    val job = client.getJob(jobId)
    assertEquals(listOf("failed", "$queue true", mapOf("n" to 1), "https://logs.example/1"), listOf(job.outcome, job.summary, job.result, job.logUrl))
    assertArrayEquals(evidence.body, client.getAttestation(jobId))
  }

  @Test
  fun a_postponed_job_keeps_its_log_and_its_attempt() = inTime {
    val jobId = client.enqueueJob(queue, maxAttempts = 1).jobId

    val outcome = aWorker { job ->
      job.log.print("später")
      Outcome.postpone(1.hours)
    }.runOne()

    assertEquals(Outcome.postpone(1.hours), outcome)
    assertEquals(listOf("queued", null), client.getJob(jobId).run { listOf(state, lastError) })
    assertEquals(emptyList<Any>(), client.claimJob(queues = listOf(queue), worker = "other").jobs)
    assertEquals("später", client.getJobLog(jobId).data?.decodeToString())
  }

  @Test
  fun a_handler_is_cancelled_when_its_job_times_out() = inTime {
    client.enqueueJob(queue, timeoutSeconds = 1)
    var lost = false

    assertNull(aWorker(leaseSeconds = 3600) { job -> untilCancelled { lost = job.isLost } }.runOne())

    assertTrue(lost)
  }

  @Test
  fun a_handler_that_gives_up_ends_its_job() = inTime {
    val jobId = aJob()

    aWorker { Outcome.GiveUp("broken", "for good") }.runOne()

    assertEquals(listOf("dead", "broken", "for good"), client.getJob(jobId).run { listOf(state, lastError?.reason, lastError?.message) })
  }

  @Test
  fun a_job_that_is_given_up_in_words_that_the_server_refuses_is_told_as_given_up() = inTime {
    val jobId = aJob()

    val outcome = aWorker { Outcome.GiveUp("never", "x".repeat(5000)) }.runOne() as Outcome.GiveUp

    assertEquals(listOf("outcome_refused", "dead"), listOf(outcome.reason, client.getJob(jobId).state))
  }

  @Test
  fun a_timeout_within_a_handler_fails_the_attempt_and_cancels_nothing_else() = inTime {
    val jobId = aJob()

    val outcome = aWorker { withTimeout(1.milliseconds) { awaitCancellation() } }.runOne() as Outcome.Retry

    assertEquals("handler_failed", outcome.reason)
    assertTrue("TimeoutCancellationException" in client.getJob(jobId).lastError?.message!!)
  }

  @Test
  fun a_handler_is_cancelled_when_its_claim_is_lost() = inTime {
    val jobId = aJob()
    var lost = false
    val one = async { aWorker(leaseSeconds = 2) { job -> untilCancelled { lost = job.isLost } }.runOne() }
    begun.await()

    client.cancelJob(jobId)

    assertNull(one.await())
    assertTrue(lost)
  }

  @Test
  fun cancelling_run_hands_a_claim_back_once_its_handler_has_cleaned_up() = inTime {
    val jobId = aJob()
    var whileCleaningUp = ""
    val running = launch { aWorker { untilCancelled { whileCleaningUp = client.getJob(jobId, waitSeconds = 1).state } }.run() }
    begun.await()

    running.cancelAndJoin()

    assertEquals("claimed", whileCleaningUp)
    assertEquals(listOf("queued", null), client.getJob(jobId).run { listOf(state, lastError) })
  }

  @Test
  fun a_shutdown_lets_a_handler_finish_and_claims_no_more() = inTime {
    val first = aJob()
    val finish = CompletableDeferred<Outcome>()
    val worker = aWorker {
      begun.complete(Unit)
      finish.await()
    }
    val running = launch { worker.run() }
    begun.await()
    val second = aJob()

    val shutdown = launch { worker.shutdown() }
    assertEquals("claimed", client.getJob(first, waitSeconds = 1).state)
    assertFalse(shutdown.isCompleted)
    finish.complete(Outcome.Passed())
    shutdown.join()

    assertEquals(listOf("succeeded", "queued"), listOf(first, second).map { client.getJob(it).state })
    running.join()
  }

  @Test
  fun a_handler_that_shuts_its_worker_down_has_its_outcome_reported_and_claims_no_next_job() = inTime {
    val jobId = aJob()
    val next = aJob()
    lateinit var worker: Worker
    worker = aWorker {
      worker.shutdown()
      Outcome.Passed()
    }

    worker.run()

    assertEquals("succeeded", client.getJob(jobId).state)
    assertEquals(0L, client.getJob(next).attempts)
  }

  @Test
  fun cancelling_run_cuts_the_grace_time_of_a_shutdown_short() = inTime {
    val jobId = aJob()
    val worker = aWorker { untilCancelled {} }
    val running = launch { worker.run() }
    begun.await()
    launch { worker.shutdown() }
    yield()

    running.cancelAndJoin()

    assertEquals("queued", client.getJob(jobId).state)
  }

  @Test
  fun a_handler_that_blocks_the_only_thread_of_its_dispatcher_is_heartbeated() = inTime {
    val jobId = aJob()

    val outcome = aWorker(leaseSeconds = 3) { job ->
      job.progress(40)
      val heard = CountDownLatch(1)
      Thread { runBlocking { while (client.getJob(jobId, waitSeconds = 1).progress != 40) yield() }.also { heard.countDown() } }.start()
      Outcome.Passed("heard: ${heard.await(60, TimeUnit.SECONDS)}")
    }.runOne()

    assertEquals(Outcome.Passed("heard: true"), outcome)
  }

  @Test
  fun a_worker_that_is_refused_ends_with_an_error_of_kotlin_and_runs_once() = inTime {
    Stub(Stub.Answer(403)).use { stub ->
      val worker = Worker(AgwpClient(stub.url), "w", listOf(queue)) { Outcome.Passed() }

      assertThrows<AccessRefusedException> { worker.run() }
      assertEquals("a worker runs once; make another", assertThrows<IllegalStateException> { worker.run() }.message)
    }
  }

  @Test
  fun a_worker_that_was_shut_down_before_it_runs_claims_nothing() = inTime {
    val jobId = aJob()
    val worker = aWorker { Outcome.Passed() }

    worker.shutdown()
    worker.run()

    assertEquals(0, client.getJob(jobId).attempts)
  }

  @Test
  fun a_worker_whose_dispatcher_is_closed_hands_its_claim_back_and_ends() = inTime {
    val dispatcher = Executors.newSingleThreadExecutor().asCoroutineDispatcher()
    val running = launch(dispatcher) { aWorker { Outcome.Passed() }.run() }
    // Once this has had its turn, run() has begun.
    withContext(dispatcher) {}
    dispatcher.close()

    val jobId = aJob()
    running.join()

    assertEquals(listOf("queued", null), client.getJob(jobId).run { listOf(state, lastError) })
  }

  @Test
  fun so_does_one_whose_dispatcher_is_closed_while_a_handler_is_suspended() = inTime {
    val jobId = aJob()
    val dispatcher = Executors.newSingleThreadExecutor().asCoroutineDispatcher()
    val finish = CompletableDeferred<Outcome>()
    val worker = aWorker {
      begun.complete(Unit)
      finish.await()
    }
    val running = launch(dispatcher) { worker.run() }
    begun.await()
    // Once this has had its turn, the handler is suspended.
    withContext(dispatcher) {}
    dispatcher.close()

    finish.complete(Outcome.Passed())
    running.join()

    assertEquals(listOf("queued", null), client.getJob(jobId).run { listOf(state, lastError) })
  }

  @Test
  fun a_closed_dispatcher_that_the_handler_has_chosen_fails_its_attempt_and_not_the_worker() = inTime {
    aJob()
    val closed = Executors.newSingleThreadExecutor().asCoroutineDispatcher().apply { close() }

    val outcome = aWorker { withContext(closed) { Outcome.Passed() } }.runOne()

    assertEquals("handler_failed", (outcome as Outcome.Retry).reason)
  }

  @Test
  fun a_failure_is_reported_without_passwords_or_the_token() = inTime {
    val jobId = aJob()

    Worker(AgwpClient(SERVER, token = { "token-4242-secret" }), "w", listOf(queue)) {
      throw IllegalStateException("cannot reach postgres://app:hunter2@db/shop", IOException("sent token-4242-secret"))
    }.runOne()

    val log = client.getJobLog(jobId).data!!.decodeToString()
    assertEquals("java.lang.IllegalStateException: cannot reach postgres://app:***@db/shop", client.getJob(jobId).lastError?.message)
    assertTrue("sent ***" in log && "hunter2" !in log && "4242-secret" !in log, log)
  }

  @Test
  fun a_shutdown_renews_the_lease_of_a_blocking_handler_and_reports_its_outcome() = inTime {
    val jobId = aJob()
    val worker = Worker(client, "w", listOf(queue), leaseSeconds = 2, grace = Duration.ZERO) {
      begun.complete(Unit)
      Thread.sleep(3000)
      Outcome.Passed()
    }
    launch(Dispatchers.IO) { worker.run() }
    begun.await()

    worker.shutdown()

    assertEquals("succeeded" to 1L, client.getJob(jobId).run { state to attempts })
  }

  @Test
  fun a_worker_that_stops_for_an_error_logs_it() = inTime {
    val original = System.err
    val captured = ByteArrayOutputStream()
    System.setErr(PrintStream(captured, true))
    try {
      Stub(Stub.Answer(401)).use { stub -> runCatching { Worker(AgwpClient(stub.url), "denied", listOf(queue)) { Outcome.Passed() }.run() } }
    } finally {
      System.setErr(original)
    }

    assertEquals(1, "$captured".lines().count { "ERROR" in it && "worker denied stopped: " in it && "401" in it }, "$captured")
  }

  private suspend fun aJob() = client.enqueueJob(queue).jobId

  private fun aWorker(leaseSeconds: Int = 60, handler: suspend (ClaimedJob) -> Outcome) =
    Worker(client, "w", listOf(queue), leaseSeconds = leaseSeconds, grace = Duration.INFINITE, handler = handler)

  private suspend fun untilCancelled(cleanUp: suspend () -> Unit): Nothing =
    try {
      begun.complete(Unit)
      awaitCancellation()
    } finally {
      withContext(NonCancellable) { cleanUp() }
    }
}
