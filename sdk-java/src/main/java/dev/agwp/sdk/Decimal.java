package dev.agwp.sdk;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import dev.agwp.sdk.internal.PlainDecimals;
import dev.agwp.sdk.nullness.NullMarked;
import java.math.BigDecimal;

/**
 * A BigDecimal that is a string in JSON, such as {@code "9.90"}. It suits fields that you cannot annotate, such as those of generated classes.
 *
 * @param value keeps its scale, unless the scale is negative: 1E+2 becomes 100
 */
@NullMarked
public record Decimal(BigDecimal value) {
  /** Throws an IllegalArgumentException if the scale is outside -9999 to 9999. */
  public Decimal {
    value = PlainDecimals.normalize(value);
  }

  /** Parses a decimal, as {@link BigDecimal#BigDecimal(String)} does. */
  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public static Decimal of(String digits) {
    return new Decimal(new BigDecimal(digits));
  }

  /** Returns the digits without an exponent. */
  @JsonValue
  @Override
  public String toString() {
    return value.toPlainString();
  }
}
