package dev.agwp.kotlin

import com.fasterxml.jackson.annotation.JsonFormat
import java.math.BigDecimal
import org.junit.jupiter.api.Assertions.assertEquals
import org.junit.jupiter.api.Assertions.assertTrue
import org.junit.jupiter.api.Test

class DecimalTest {
  data class Prices(val wrapped: Decimal, val list: List<Decimal>, @get:JsonFormat(shape = JsonFormat.Shape.STRING) val annotated: BigDecimal)

  data class Price(val amount: Decimal)

  @Test
  fun decimal_strings_have_no_exponent_and_pass_the_strict_check() {
    for ((digits, plain) in mapOf("9.90" to "9.90", "1E-8" to "0.00000001", "1E+2" to "100")) {
      val request = jobType<Prices>("q").request(Prices(Decimal(digits), listOf(Decimal(digits)), BigDecimal(digits)))

      assertEquals(mapOf("wrapped" to plain, "list" to listOf(plain), "annotated" to plain), request.payload)
    }
  }

  @Test
  fun only_a_string_of_digits_decodes() {
    val price = jobType<Price>("q")

    assertEquals(BigDecimal("9.90"), price.decode(mapOf("amount" to "9.90")).getOrThrow().amount.value)
    for (invalid in listOf(7, BigDecimal("7.5"), true, "", "7 euros", "1E+999999999", mapOf("value" to "7"))) {
      assertTrue(price.decode(mapOf("amount" to invalid)).exceptionOrNull()?.message.orEmpty().startsWith("payload.amount: "), "$invalid")
    }
  }
}
