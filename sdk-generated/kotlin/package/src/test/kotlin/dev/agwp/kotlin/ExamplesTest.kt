package dev.agwp.kotlin

import kotlin.time.Duration.Companion.minutes
import kotlin.time.Duration.Companion.seconds
import kotlinx.coroutines.withTimeout
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** The snippets of the README. */
class ExamplesTest {
  data class CheckFile(val path: String)

  private val server = SERVER
  private val checkFile = jobType<CheckFile>("validate").named("check-file")

  @Test
  fun the_examples_of_the_readme_work_together() = inTime {
    // tag::producer
    val client = AgwpClient(server)
    val job = client.enqueue(checkFile, CheckFile("README.md")) { uniqueKey = "check-file:README.md" }

    client.listJobsAll(queue = "validate", state = "queued").collect { println(it.jobId) }
    // end::producer
    Worker(client, "checker-1", Router { handle(checkFile) { it.path } }).runOne()

    assertEquals(mapOf("value" to "README.md"), client.awaitJob(job.jobId, 1.minutes).result)
    assertEquals("succeeded", stateOf(client, job.jobId))
    assertEquals("no such job", stateOf(client, "none"))
    assertTrue(stateOf(AgwpClient("http://127.0.0.1:2", triesMax = 1), "none").startsWith("retry later: no response from"))

    // tag::retries
    val withoutRetries = client.with(requestTimeout = 2.seconds, triesMax = 1).getJob(job.jobId)
    val withDeadline = withTimeout(10.seconds) { client.getJob(job.jobId) }
    // end::retries
    assertEquals(withoutRetries, withDeadline)
  }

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
}
