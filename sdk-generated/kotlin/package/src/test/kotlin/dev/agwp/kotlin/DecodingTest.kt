package dev.agwp.kotlin

import dev.agwp.kotlin.models.EnqueueJobRequest
import java.math.BigDecimal
import kotlin.time.Duration
import kotlin.time.Duration.Companion.hours
import kotlin.time.Instant
import kotlin.uuid.ExperimentalUuidApi
import kotlin.uuid.Uuid
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

/** The decoding rules for Kotlin's own types. The conformance suite tests the values that all SDKs share. */
@OptIn(ExperimentalUuidApi::class)
class DecodingTest {
  data class Box<T>(val item: T)

  @JvmInline value class Sku(val code: String)

  data class Fields(
    val rows: List<List<String>> = emptyList(),
    val groups: Map<String, Set<Long>> = emptyMap(),
    val box: Box<String>? = null,
    val gaps: List<Box<String?>?> = emptyList(),
    val wait: Duration? = null,
    val at: Instant? = null,
    val id: Uuid? = null,
    val sku: Sku? = null,
    val count: UInt? = null,
    val price: BigDecimal? = null,
    val javaRecord: dev.agwp.sdk.AgwpException.FieldError? = null,
  )

  private var received: Fields? = null
  private val router = Router { handle(jobType<Fields>("q")) { received = it } }

  private suspend fun outcomeOf(vararg payload: Pair<String, Any?>) = TestJob(EnqueueJobRequest("q", payload.toMap().withItsNulls())).run(router)

  @Test
  fun portable_forms_and_declared_nulls_arrive() = inTime {
    val gaps = listOf(null, mapOf("item" to null))

    assertEquals(Outcome.Passed(), outcomeOf("gaps" to gaps, "wait" to "P1DT2H", "at" to "1970-01-01t01:00:01+01:00", "price" to "9.90"))
    assertEquals(Fields(gaps = listOf(null, Box(null)), wait = 26.hours, at = Instant.fromEpochSeconds(1), price = BigDecimal("9.90")), received)
  }

  @Test
  fun an_invalid_value_is_reported_by_its_path_alone() = inTime {
    val cases = listOf(
      Triple("rows", listOf(listOf("secret", null)), "payload.rows[0][1]"),
      Triple("groups", mapOf("a" to listOf(null)), "payload.groups.a[0]"),
      Triple("box", mapOf("itme" to "secret"), "payload.box.item"),
      Triple("javaRecord", mapOf("field" to "secret"), "payload.javaRecord.message"),
      Triple("wait", 4242, "payload.wait"),
      Triple("wait", "secret", "payload.wait"),
      Triple("wait", "", "payload.wait"),
      Triple("at", 4242, "payload.at"),
      Triple("at", "secret", "payload.at"),
      Triple("id", "secret", "payload.id"),
      Triple("sku", 4242, "payload.sku"),
      Triple("count", -4242, "payload.count"),
      Triple("count", "4242", "payload.count"),
      Triple("count", 4242.5, "payload.count"),
      Triple("count", true, "payload.count"),
      Triple("price", "secret", "payload.price"),
      Triple("price", "", "payload.price"),
    )

    val unexpected = cases.map { it to outcomeOf(it.first to it.second) }.filterNot { (case, outcome) ->
      outcome is Outcome.GiveUp && outcome.reason == "invalid_payload" && outcome.message!!.startsWith("${case.third}: ") &&
        "secret" !in outcome.message && "4242" !in outcome.message
    }

    assertEquals(emptyList<Any>(), unexpected)
  }

  @Test
  fun a_step_may_be_null_if_its_type_comes_from_java() = inTime {
    val outcome = TestJob(EnqueueJobRequest("q")).run { job -> Outcome.Passed(job.step("read") { System.getProperty("agwp.unset") }) }

    assertTrue(outcome is Outcome.Passed, "$outcome")
  }
}
