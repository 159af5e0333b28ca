package dev.agwp.kotlin

import dev.agwp.kotlin.attestation.DsseEnvelope
import dev.agwp.kotlin.attestation.SigningKey
import dev.agwp.kotlin.attestation.statement
import java.io.File
import java.util.UUID
import kotlin.time.Duration.Companion.minutes
import kotlin.time.measureTimedValue
import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.cancelAndJoin
import kotlinx.coroutines.launch
import kotlinx.coroutines.runBlocking
import kotlinx.coroutines.withContext
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** The README's snippets for typed jobs, attestations and file leases. */
class TypedExamplesTest {
  private val client = AgwpClient(SERVER)

  // tag::router
  data class CountLines(val path: String)

  val countLines = JobType("files", CountLines::class) { timeoutSeconds = 60 }.named("count-lines").returning(Int::class)

  val router = Router {
    install { job, next -> measureTimedValue { next(job) }.also { println("${job.id} took ${it.duration}") }.value }
    handle(countLines) { (path) ->
      log.println("reading $path")
      val file = File(path)
      if (!file.exists()) throw JobFailedException("$path is missing")
      withContext(Dispatchers.IO) { file.readLines().size }
    }
  }

  suspend fun work(client: AgwpClient) = Worker(client, "counter-1", router, concurrency = 4).runUntilSignal()
  // end::router

  @Test
  fun the_quickstart_runs_without_opentelemetry() {
    val classPath = System.getProperty("java.class.path").split(File.pathSeparator).filterNot { "opentelemetry" in it }
    val java = listOf("${System.getProperty("java.home")}/bin/java", "-XX:TieredStopAtLevel=1")
    val process = ProcessBuilder(java + listOf("-cp", classPath.joinToString(File.pathSeparator), "QuickstartKt")).redirectErrorStream(true).start()

    assertEquals("succeeded Hello, Ada", process.inputReader().readText().trim())
  }

  @Test
  fun the_worker_runs_single_and_batched_jobs() = inTime {
    // tag::enqueue
    val job = client.enqueue(countLines, CountLines("README.md")) { priority = 10 }
    val batch = client.enqueueJobs(listOf("pom.xml", "LICENSE").map { countLines.request(CountLines(it)) })
    // end::enqueue
    val working = launch { work(client) }

    assertEquals(
      listOf("README.md", "pom.xml", "LICENSE").map { File(it).readLines().size },
      (listOf(job) + batch.jobs).map { client.awaitResult(countLines, it.jobId, 1.minutes) },
    )
    working.cancelAndJoin()
  }

  // tag::test
  @Test
  fun a_missing_file_fails_the_job() = runBlocking {
    val job = TestJob(countLines.request(CountLines("missing.txt")))

    assertEquals(Outcome.Failed("missing.txt is missing"), job.run(router))
    assertEquals("reading missing.txt", job.log.trim())
  }
  // end::test

  // tag::server
  @Test
  fun a_directory_is_retried() = runBlocking {
    TestServer.start().use { server ->
      val job = server.client.enqueue(countLines, CountLines("src"))

      Worker(server.client, "test", router).runOne()

      val after = server.client.getJob(job.jobId)
      assertEquals("queued" to "handler_failed", after.state to after.lastError?.reason)
    }
  }
  // end::server

  // tag::recording
  @Test
  fun the_producer_enqueues_one_job() = runBlocking {
    val client = RecordingClient()

    client.enqueue(countLines, CountLines("README.md")) { priority = 10 }

    assertEquals(listOf(CountLines("README.md")), client.payloads(countLines))
    assertEquals(10, client.requests.single().priority)
  }
  // end::recording

  // tag::attest
  fun attested(job: ClaimedJob, key: SigningKey): Outcome {
    val statement = job.statement(passed = true, extra = mapOf("tests" to 42))
    return Outcome.Passed(attestation = DsseEnvelope.sign(statement, key).toAttestation())
  }
  // end::attest

  @Test
  fun the_server_stores_a_signed_statement() = inTime {
    val key = newKey("Ed25519")
    val job = client.enqueueJob("kotlin-${UUID.randomUUID()}", subject = "gitCommit:${"4b".repeat(20)}")

    Worker(client, "w", listOf(job.queue)) { attested(it, key) }.runOne()

    assertTrue(DsseEnvelope.parse(client.getAttestation(job.jobId)).isSignedBy(key.verificationKey))
  }

  @Test
  fun a_lease_is_released_after_its_block() = inTime {
    val repo = "kotlin-${UUID.randomUUID()}"

    // tag::lease
    client.withFileLease(repo, holder = "agent-1", paths = listOf("docs/"), maxWait = 1.minutes) { lease ->
      println("editing docs/ with the fencing token ${lease.fencingToken}")
    }
    // end::lease

    client.withFileLease(repo, "agent-2", listOf("docs/")) { assertTrue(it.fencingToken > 1) }
  }
}
