package dev.agwp.kotlin

import com.fasterxml.jackson.annotation.JsonCreator
import com.fasterxml.jackson.annotation.JsonValue
import dev.agwp.sdk.internal.PlainDecimals
import java.math.BigDecimal

/**
 * A `BigDecimal` that is a string in JSON, such as `"9.90"`. It suits properties that you cannot annotate, such as those of generated classes.
 *
 * @throws IllegalArgumentException if the scale is outside -9999 to 9999
 */
class Decimal(value: BigDecimal) {
  /** Keeps its scale, unless the scale is negative: 1E+2 becomes 100. */
  val value: BigDecimal = PlainDecimals.normalize(value)

  /** Parses a decimal, as `BigDecimal` does. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  constructor(digits: String) : this(BigDecimal(digits))

  override fun equals(other: Any?): Boolean = other is Decimal && value == other.value

  override fun hashCode(): Int = value.hashCode()

  /** Returns the digits without an exponent. */
  @JsonValue
  override fun toString(): String = value.toPlainString()
}
