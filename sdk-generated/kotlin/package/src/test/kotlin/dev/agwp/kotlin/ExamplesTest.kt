package dev.agwp.kotlin

import java.io.File
import kotlin.time.Duration.Companion.minutes
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import kotlinx.coroutines.withTimeout
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** The snippets of the README. */
class ExamplesTest {
  private val server = SERVER

  @Test
  fun the_examples_of_the_readme_work_together() = inTime {
    // tag::producer
    val client = AgwpClient(server)
    val job = client.enqueueJob(queue = "validate", payload = mapOf("path" to "README.md"), uniqueKey = "validate:README.md")

    client.listJobsAll(queue = "validate", state = "queued").collect { println(it.jobId) }
    // end::producer
    val working = launch { work(client) }

    assertEquals("${File("README.md").readLines().size} lines", client.awaitJob(job.jobId, 1.minutes).summary)
    working.cancelAndJoin()
    assertEquals("succeeded", stateOf(client, job.jobId))
    assertEquals("no such job", stateOf(client, "none"))
    assertTrue(stateOf(AgwpClient("http://127.0.0.1:2", triesMax = 1), "none").startsWith("retry later: no response from"))

    // tag::retries
    val withoutRetries = client.with(requestTimeout = 2.seconds, triesMax = 1).getJob(job.jobId)
    val withDeadline = withTimeout(10.seconds) { client.getJob(job.jobId) }
    // end::retries
    assertEquals(withoutRetries, withDeadline)
  }

  // tag::worker
  suspend fun checkFile(job: ClaimedJob): Outcome {
    val file = File(job.payload["path"] as String)
    job.progress(50, "reading $file")
    job.log.println("checking $file")
    val lines = withContext(Dispatchers.IO) { file.readLines().size }
    return if (lines > 0) Outcome.Passed("$lines lines") else Outcome.Failed("the file is empty")
  }

  suspend fun work(client: AgwpClient) = Worker(client, "checker-1", listOf("validate"), handler = ::checkFile).runUntilSignal()
  // end::worker

  // tag::errors
  suspend fun stateOf(client: AgwpClient, jobId: String): String =
    try {
      client.getJob(jobId).state
    } catch (noResponse: NoAnswerException) {
      "retry later: ${noResponse.message}"
    } catch (rejected: AgwpException) {
      if (rejected.reason == "unknown_job") "no such job" else throw rejected
    }
  // end::errors

  // tag::test
  @Test
  fun a_missing_file_is_retried() = runBlocking {
    TestServer.start().use { server ->
      val job = server.client.enqueueJob(queue = "validate", payload = mapOf("path" to "missing.txt"))

      Worker(server.client, "test", listOf("validate"), handler = ::checkFile).runOne()

      val after = server.client.getJob(job.jobId)
      assertEquals("queued" to "handler_failed", after.state to after.lastError?.reason)
    }
  }
  // end::test
}
