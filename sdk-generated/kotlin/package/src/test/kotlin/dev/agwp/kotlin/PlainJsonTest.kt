package dev.agwp.kotlin

import com.fasterxml.jackson.annotation.JsonIgnore
import com.fasterxml.jackson.annotation.JsonProperty
import com.fasterxml.jackson.databind.ObjectMapper
import dev.agwp.kotlin.models.EnqueueJobRequest
import java.math.BigDecimal
import java.time.LocalDate
import java.util.UUID
import kotlin.time.Duration
import kotlin.time.Duration.Companion.seconds
import kotlin.time.Instant
import kotlin.uuid.ExperimentalUuidApi
import kotlin.uuid.Uuid
import kotlinx.serialization.SerialName
import kotlinx.serialization.json.JsonPrimitive
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test
import org.junit.jupiter.api.assertThrows

/** What becomes of Kotlin's own types in a payload and a result. */
@OptIn(ExperimentalUuidApi::class)
class PlainJsonTest {
  @JvmInline value class UserId(val text: String)

  enum class Level { HIGH }

  data class Check(val isOk: Boolean, val xMax: UInt, val by: UserId, val took: Duration, val note: String? = null)

  data class Annotated(@JsonProperty("user_name") val userName: String, @get:JsonIgnore val password: String)

  data class ForKotlinx(@SerialName("user_name") val userName: String)

  data object Pending

  private val queue = "kotlin-${UUID.randomUUID()}"
  private val client = AgwpClient(SERVER)
  private val check = Check(true, 4_000_000_000u, UserId("ada"), 90.seconds)
  private val checkInJson = mapOf("isOk" to true, "xMax" to 4_000_000_000, "by" to "ada", "took" to "PT1M30S", "note" to null)

  @Test
  fun a_data_class_is_its_properties_in_a_payload_at_any_depth_and_in_a_result() = inTime {
    val jobId = client.enqueueJobs(listOf(EnqueueJobRequest(queue, payload = mapOf("checks" to listOf(check))))).jobs.single().jobId

    Worker(client, "w", listOf(queue)) { Outcome.Passed(result = mapOf("check" to check)) }.runOne()

    val job = client.getJob(jobId)
    assertEquals(mapOf("checks" to listOf(checkInJson)), job.payload)
    assertEquals(mapOf("check" to checkInJson), job.result)
  }

  @Test
  fun values_are_sent_as_kotlin_shows_them() = inTime {
    val id = "00000000-0000-0000-0000-000000000001"
    val expected = listOf(
      ULong.MAX_VALUE to "18446744073709551615",
      0.1f to "0.1",
      BigDecimal("0.12345678901234567890120") to "0.12345678901234567890120",
      listOf(UserId("ada"), 1.seconds, Level.HIGH) to """["ada","PT1S","HIGH"]""",
      listOf(Instant.fromEpochSeconds(1), LocalDate.of(2026, 1, 2)) to """["1970-01-01T00:00:01Z","2026-01-02"]""",
      listOf(Uuid.parse(id), UUID.fromString(id)) to """["$id","$id"]""",
      sequenceOf(1, 2) to "[1,2]",
      (1 to "a") to """{"first":1,"second":"a"}""",
      mapOf(UserId("ada") to 1, 2 to 3) to """{"ada":1,"2":3}""",
      Annotated("ada", "secret") to """{"user_name":"ada"}""",
      ObjectMapper().readTree("""{"a":[null]}""") to """{"a":[null]}""",
    )
    Stub(Stub.Answer(400)).use { stub ->
      for ((value, _) in expected) {
        assertThrows<AgwpException> { AgwpClient(stub.url).withIdempotentEnqueue(false).enqueueJob("q", payload = mapOf("v" to value)) }
      }

      assertEquals(expected.map { """{"queue":"q","payload":{"v":${it.second}}}""" }, stub.seen.map { it.body })
    }
  }

  @Test
  fun what_json_would_not_say_is_refused_with_what_to_give_and_not_sent() = inTime {
    val advice = listOf(
      Double.NaN to "give null or a text",
      Any() to "java.lang.Object is no data; give a data class",
      Pending to "Pending is no data",
      ::check to "is no data",
      lazy { 1 } to "is no data",
      JsonPrimitive(1) to "is no data",
      ForKotlinx("ada") to "give ObjectMapper().readTree(Json.encodeToString(it))",
      mapOf(check to 1) to "give texts as keys",
      mutableListOf<Any>().apply { add(listOf(this)) } to "nesting depth",
    )
    for ((value, words) in advice) {
      val refused = assertThrows<IllegalArgumentException>(words) { client.enqueueJob(queue, payload = mapOf("v" to value)) }.message!!

      val path = if (words == "nesting depth") "payload" else "payload.v"
      assertTrue(refused.startsWith(path) && " cannot be written as JSON" in refused && words in refused, refused.take(500))
    }
    assertEquals(emptyList<Any>(), client.listJobs(queue = queue).jobs)
  }

  @Test
  fun a_result_that_is_refused_makes_the_job_dead_and_says_why() = inTime {
    val jobId = client.enqueueJob(queue).jobId

    Worker(client, "w", listOf(queue)) { Outcome.Passed(result = mapOf("state" to Pending)) }.runOne()

    val error = client.getJob(jobId).lastError!!
    assertEquals("dead" to "invalid_result", client.getJob(jobId).state to error.reason)
    assertTrue("result.state cannot be written as JSON" in error.message!!, error.message)
  }
}
