package dev.agwp.kotlin

import dev.agwp.sdk.AgwpClient
import dev.agwp.sdk.AgwpException
import dev.agwp.sdk.Outcome
import dev.agwp.sdk.Worker
import dev.agwp.sdk.WorkerListener
import dev.agwp.sdk.model.EnqueueJobRequest
import dev.agwp.sdk.model.Job
import java.net.URI
import java.util.UUID
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertThrows
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** Kotlin code that calls the Java SDK compiles with and without null checks. */
class JavaSdkCallerTest {
  @Test
  fun code_with_and_without_null_checks_runs_a_job() {
    AgwpClient.builder(URI(System.getenv("AGWP_SERVER"))).build().use { client ->
      val queue: String? = System.getProperty("no.such.property", "java-${UUID.randomUUID()}")
      val jobId = client.enqueueJob(EnqueueJobRequest().queue(queue).payload(mapOf("path" to "a.txt"))).jobId
      val listener = object : WorkerListener {
        override fun claimed(job: Job?) {}

        override fun released(job: Job) {}
      }

      val worker = Worker.builder(client, "w", listOf(queue)).listener(listener).handler { job ->
        val unchecked: Map<String, Any> = job.payload()
        val checked: Map<String, Any?> = job.payload()
        Outcome.passed("${unchecked["path"]} ${checked["path"]}")
      }

      assertEquals("passed", worker.use { it.runOne().verdictWord() })
      assertEquals("A.TXT A.TXT", client.getJob(jobId).summary.uppercase())
      assertEquals("none", client.getJob(jobId).lastError?.reason ?: "none")
      assertTrue(assertThrows(AgwpException::class.java) { client.retryJob(jobId) }.reason().isNotEmpty())
    }
  }
}
