package dev.agwp.kotlin

import dev.agwp.kotlin.Stub.Answer
import dev.agwp.kotlin.models.ClaimNext
import dev.agwp.kotlin.models.CompleteJobRequest
import dev.agwp.kotlin.models.EnqueueJobRequest
import dev.agwp.kotlin.models.JobCompletion
import dev.agwp.kotlin.models.JobOutcome
import java.net.InetAddress
import java.net.ServerSocket
import java.time.OffsetDateTime
import java.util.UUID
import kotlin.io.path.Path
import kotlin.time.Duration
import kotlin.time.Duration.Companion.milliseconds
import kotlin.time.Duration.Companion.seconds
import kotlin.time.measureTime
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.flow.take
import kotlinx.coroutines.flow.toList
import kotlinx.coroutines.launch
import kotlinx.coroutines.withContext
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertNull
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertDoesNotThrow
import org.junit.jupiter.api.assertThrows

/** The suspend functions, on a real server and on a stub for what none sends when it is asked to. */
class AgwpClientTest {
  /** Assertions on elapsed time run in the thorough tier only. */
  private val checksElapsedTime = System.getenv("AGWP_TEST_ELAPSED_TIME") == "true"
  private val queue = "kotlin-${UUID.randomUUID()}"
  private val client = AgwpClient(SERVER)

  @Test
  fun the_fields_of_a_request_are_arguments_or_one_message() = inTime {
    val payload = mapOf("id" to 9007199254740993, "none" to null)
    val job = client.enqueueJob(queue, payload = payload, uniqueKey = "k")

    assertEquals(payload, job.payload)
    assertEquals(job, client.enqueueJob(EnqueueJobRequest(queue, uniqueKey = "k")))
  }

  @Test
  fun a_flow_gives_every_item_that_a_query_finds() = inTime {
    val stored = client.enqueueJobs(List(5) { EnqueueJobRequest(queue) }).jobs

    val found = client.listJobsAll(queue = queue, pageSize = 2, createdAfter = OffsetDateTime.parse("2001-01-01T00:00+02:00")).toList()

    assertEquals(stored.map { it.jobId }.sorted(), found.map { it.jobId }.sorted())
  }

  @Test
  fun a_page_that_comes_again_ends_a_list_and_no_item_comes_twice() = inTime {
    val page = Answer(200, """{"groups": [{"value": "a", "jobs": 1}], "next_page_token": "c"}""")
    Stub(page, page).use { cache ->
      val seen = mutableListOf<String>()

      val failed = assertThrows<NoAnswerException> { AgwpClient(cache.url).countJobsAll().take(2).collect { seen += it.value } }

      assertTrue("the same page was returned twice" in failed.message.orEmpty(), failed.message)
      assertEquals(listOf("a"), seen)
    }
  }

  @Test
  fun a_flow_asks_for_no_page_before_it_is_needed_and_goes_on_after_an_empty_one() = inTime {
    val group = """{"groups": [{"value": "a", "jobs": 1}], "next_page_token": "c"}"""
    Stub(Answer(200, """{"groups": [], "next_page_token": "a+b"}"""), Answer(200, group)).use { stub ->
      val groups = AgwpClient(stub.url).countJobsAll(queue = "q")
      assertEquals(0, stub.seen.size)

      assertEquals(1, groups.take(1).toList().size)

      assertEquals(listOf("queue=q", "queue=q&page_token=a%2Bb"), stub.seen.map { it.address.substringAfter('?') })
    }
  }

  @Test
  fun a_refusal_has_its_type_and_all_that_the_server_said() = inTime {
    val job = client.enqueueJob(queue)

    val lost = assertThrows<LostClaimException> { client.heartbeatJob(job.jobId, "nobody") }
    val malformed = assertThrows<AgwpException> { client.enqueueJob("no blanks") }

    assertEquals(listOf(404, "not_found", "not_holder", lost.message), listOf(lost.status, lost.code, lost.reason, lost.problem?.detail))
    assertEquals(listOf("queue"), malformed.fieldErrors.map { it.field })
    assertTrue(malformed.requestId!!.isNotEmpty())
  }

  @Test
  fun the_token_is_asked_for_each_call_and_its_refusal_is_not_repeated() = inTime {
    Stub(Answer(401, """{"code": "unauthenticated"}""")).use { stub ->
      val caller = AgwpClient(stub.url, token = { "t${stub.seen.size}" })

      repeat(2) { assertThrows<AccessRefusedException> { caller.getJob("j1") } }

      assertEquals(listOf("Bearer t0", "Bearer t1"), stub.seen.map { it.authorization })
    }
    assertThrows<IllegalArgumentException> { AgwpClient("http://agwp.example", token = { "t" }) }
    AgwpClient("http://agwp.example", token = { "t" }, allowInsecureToken = true)
  }

  @Test
  fun old_server_is_rejected_except_for_core_calls() = inTime {
    val notFound = Answer(404, """{"code": "not_found"}""", requestId = "r1")
    Stub(notFound, notFound, Answer(200, """{"version": "1.9.0"}""")).use { stub ->
      val caller = AgwpClient(stub.url)

      assertThrows<LostClaimException> { caller.releaseJob("j1", "w") }
      val error = assertThrows<AgwpException> { caller.releaseJob("j1", "w", delaySeconds = 5) }

      assertEquals(listOf(501, "unimplemented", "server_too_old"), listOf(error.status, error.code, error.reason))
      assertEquals("releaseJob needs AGWP server 1.10.0 or later, but the server is 1.9.0. Upgrade the server.", error.message)
    }
  }

  @Test
  fun an_address_without_a_scheme_is_told_what_it_lacks() {
    assertEquals(
      "the server must be an http or https URL such as http://127.0.0.1:8080, got 127.0.0.1:80",
      assertThrows<IllegalArgumentException> { AgwpClient("127.0.0.1:80") }.message,
    )
  }

  @Test
  fun a_password_in_a_malformed_address_is_in_no_error() {
    for (address in listOf("http://me:hunter2@no blanks", "ftp://me:hunter2@127.0.0.1")) {
      val told = assertThrows<IllegalArgumentException> { AgwpClient(address) }.stackTraceToString()

      assertTrue("hunter2" !in told, told)
    }
  }

  @Test
  fun a_private_authority_is_trusted_by_its_file() = inTime {
    val server = System.getenv("AGWP_TLS_SERVER")

    assertThrows<NoAnswerException> { AgwpClient(server, triesMax = 1).enqueueJob(queue) }
    assertEquals(queue, AgwpClient(server, caFile = Path(System.getenv("AGWP_TLS_CA"))).enqueueJob(queue).queue)
  }

  @Test
  fun a_call_is_repeated_just_where_the_contract_makes_that_safe() = inTime {
    assertEquals(2, tries { getJob("j1") })
    assertEquals(2, tries { cancelJob("j1") })
    assertEquals(2, tries { enqueueJob("q") })
    assertEquals(2, tries { withIdempotentEnqueue(false).enqueueJob("q", uniqueKey = "k") })
    assertEquals(1, tries { withIdempotentEnqueue(false).enqueueJob("q") })
    assertEquals(1, tries { failJob("j1", "w") })
    assertEquals(1, tries { with(triesMax = 1).getJob("j1") })
  }

  @Test
  fun a_repeat_waits_as_long_as_the_server_asks() = inTime {
    Stub(Answer(429, retryAfterSeconds = 1), Answer(200, """{"queues": []}""")).use { stub ->
      val patient = AgwpClient(stub.url)

      val elapsed = measureTime { patient.listQueues() }
      if (checksElapsedTime) assertTrue(elapsed >= 1.seconds)
    }
  }

  @Test
  fun a_repeat_has_the_request_id_that_the_client_made_at_any_depth() = inTime {
    Stub(Answer(503)).use { stub ->
      val completion = CompleteJobRequest("w", JobOutcome.PASSED, fencingToken = 1, claimNext = ClaimNext(listOf("q")))

      assertThrows<AgwpException> { AgwpClient(stub.url, triesMax = 2).completeJobs(listOf(JobCompletion("j1", completion))) }

      assertEquals(listOf(stub.seen[0].body), stub.seen.drop(1).map { it.body })
      assertTrue(Regex(""""request_id":"[-0-9a-f]{36}"""") in stub.seen[0].body, stub.seen[0].body)
    }
  }

  @Test
  fun an_answer_that_lacks_what_the_contract_requires_is_no_answer() = inTime {
    Stub(Answer(200, "{}")).use { stub ->
      val unknown = assertThrows<NoAnswerException> { AgwpClient(stub.url, triesMax = 1).getJob("j1") }

      assertTrue("returned an invalid API response" in unknown.message!!, unknown.message)
    }
  }

  @Test
  fun the_time_limit_of_a_call_counts_beside_what_the_server_is_asked_to_wait() = inTime {
    aSilentServer().use { silent ->
      val hasty = AgwpClient("http://127.0.0.1:${silent.localPort}", requestTimeout = Duration.INFINITE).with(50.milliseconds, triesMax = 1)

      val elapsed = measureTime { assertThrows<NoAnswerException> { hasty.getJob("j1", waitSeconds = 1) } }
      if (checksElapsedTime) assertTrue(elapsed >= 1.seconds)
    }
  }

  @Test
  fun cancelling_a_call_closes_its_connection_and_is_no_failure() = inTime {
    aSilentServer().use { silent ->
      val patient = AgwpClient("http://127.0.0.1:${silent.localPort}", requestTimeout = Duration.INFINITE)
      val call = launch { patient.claimJob(listOf("q"), "w", waitSeconds = 60) }
      withContext(Dispatchers.IO) { silent.accept().apply { soTimeout = 20_000 } }.use { connection ->
        assertEquals('P'.code, connection.getInputStream().read())

        call.cancelAndJoin()

        // Of a connection that is still open there is no last byte.
        assertDoesNotThrow { connection.getInputStream().readAllBytes() }
      }
    }
  }

  @Test
  fun the_end_of_a_job_is_waited_for() = inTime {
    val job = client.enqueueJob(queue)
    assertNull(client.awaitJob(job.jobId, Duration.ZERO).finishedAt)
    launch { client.cancelJob(job.jobId) }

    assertEquals("cancelled", client.awaitJob(job.jobId, Duration.INFINITE).state)
  }

  private fun aSilentServer() = ServerSocket(0, 1, InetAddress.getLoopbackAddress())

  private suspend fun tries(call: suspend AgwpClient.() -> Unit): Int = Stub(Answer(503)).use { stub ->
    assertThrows<AgwpException> { AgwpClient(stub.url, triesMax = 2).call() }
    stub.seen.size
  }
}
