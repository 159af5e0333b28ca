package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.regex.Pattern;

/** Exact operations on JSON values. Their cost depends on a number's digits, not on its exponent, so 1e999999999 is never expanded. */
final class JsonValues {
  private static final Pattern WORD = Pattern.compile("(?!(?:true|false|null)$)\\p{L}[^\\s,]*+");

  private JsonValues() {}

  static boolean isMultiple(BigDecimal number, BigDecimal positiveDivisor) {
    BigInteger digits = number.unscaledValue();
    BigInteger divisor = positiveDivisor.unscaledValue();
    long shift = (long) positiveDivisor.scale() - number.scale();
    if (shift >= 0) {
      // The divisor has fewer factors 2 and 5 than bits, so further powers of ten change nothing.
      return digits.multiply(BigInteger.TEN.pow((int) Math.min(shift, divisor.bitLength()))).mod(divisor).signum() == 0;
    }
    return digits.signum() == 0 || (-shift < number.precision() && digits.mod(divisor.multiply(BigInteger.TEN.pow((int) -shift))).signum() == 0);
  }

  /** Returns a measure of the work on a scalar: linear for a string, and quadratic for a number that is not a plain integer. */
  static long length(JsonNode value) {
    if (value.isTextual()) {
      return value.textValue().length();
    }
    if (!value.isBigDecimal() && !value.isBigInteger()) {
      return 0;
    }
    long words = 1L + value.decimalValue().unscaledValue().bitLength() / Integer.SIZE;
    return words * (Long.SIZE + words);
  }

  /** Returns a string that is the same for equal values, whatever the order of their keys and the spelling of their numbers. */
  static String key(JsonNode value) {
    StringBuilder key = new StringBuilder();
    appendKey(value, key);
    return key.toString();
  }

  /** Returns a value of the schema for a message. A string has quotes only where it could be mistaken for something else. */
  static String shown(JsonNode value) {
    boolean isWord = value.isTextual() && WORD.matcher(value.textValue()).matches();
    return Wording.shown(isWord ? value.textValue() : value.toString());
  }

  private static void appendKey(JsonNode value, StringBuilder key) {
    switch (value.getNodeType()) {
      case OBJECT -> {
        key.append('{');
        value.propertyStream().sorted(Map.Entry.comparingByKey()).forEach(member -> appendKey(member.getValue(), appendText(member.getKey(), key)));
        key.append('}');
      }
      case ARRAY -> {
        key.append('[');
        value.forEach(item -> appendKey(item, key));
        key.append(']');
      }
      case STRING -> appendText(value.textValue(), key);
      case NUMBER -> appendNumber(value.decimalValue(), key);
      default -> key.append(value.asText());
    }
  }

  private static StringBuilder appendText(String text, StringBuilder key) {
    return key.append('"').append(text.length()).append(':').append(text);
  }

  /** BigDecimal's own removal of trailing zeros takes quadratic time, and can overflow the scale. */
  private static void appendNumber(BigDecimal number, StringBuilder key) {
    String digits = number.unscaledValue().toString();
    int end = digits.length();
    while (end > 0 && digits.charAt(end - 1) == '0') {
      end--;
    }
    key.append('#').append(digits, 0, end).append('e').append(end == 0 ? 0 : (long) digits.length() - end - number.scale()).append(';');
  }
}
