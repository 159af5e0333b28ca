package dev.agwp.attestation;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Map;

/**
 * The canonical JSON form behind payload digests: RFC 8785, except that numbers keep their exact decimal value instead of being rounded to a double.
 * server/docs/attestations.md specifies the form, and spec/canonical-json-vectors.json has test vectors.
 *
 * <p>Parse the input with {@code USE_BIG_DECIMAL_FOR_FLOATS}. Otherwise, Jackson has rounded the numbers before they arrive here.
 */
public final class CanonicalJson {
  /** ECMAScript writes a number without an exponent if 1e-6 &lt;= |number| &lt; 1e21. */
  private static final int PLAIN_EXPONENT_MIN = -6;
  private static final int PLAIN_EXPONENT_MAX = 20;

  private CanonicalJson() {}

  /**
   * Returns the canonical form in UTF-8.
   *
   * @throws IllegalArgumentException if the tree contains something that is not JSON, such as NaN, an infinity or a missing node
   */
  public static byte[] of(JsonNode value) {
    StringBuilder out = new StringBuilder();
    write(value, false, out);
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Returns the SHA-256 of {@link #of} as {@code sha256:HEX}. */
  public static String digest(JsonNode value) {
    return Sha256.of(of(value));
  }

  /**
   * Returns the SHA-256 of the verbatim form as {@code sha256:HEX}. That form is the canonical one, except that object members keep their order and
   * numbers keep their text, so {@code 1.2} and {@code 1.20} differ. Parse the input without {@code STRIP_TRAILING_BIGDECIMAL_ZEROES}.
   *
   * @throws IllegalArgumentException if the tree contains something that is not JSON, such as NaN, an infinity or a missing node
   */
  public static String verbatimDigest(JsonNode value) {
    StringBuilder out = new StringBuilder();
    write(value, true, out);
    return Sha256.of(out.toString().getBytes(StandardCharsets.UTF_8));
  }

  private static void write(JsonNode value, boolean verbatim, StringBuilder out) {
    switch (value.getNodeType()) {
      case OBJECT -> writeObject(value, verbatim, out);
      case ARRAY -> writeArray(value, verbatim, out);
      case STRING -> writeString(value.textValue(), out);
      case NUMBER -> {
        BigDecimal number = decimal(value);
        out.append(verbatim ? value.asText() : number(number));
      }
      case BOOLEAN, NULL -> out.append(value.asText());
      default -> throw new IllegalArgumentException("a " + value.getNodeType() + " node is not a JSON value");
    }
  }

  private static void writeObject(JsonNode object, boolean verbatim, StringBuilder out) {
    out.append('{');
    String separator = "";
    // Java compares strings by UTF-16 code unit, as RFC 8785 requires.
    for (Map.Entry<String, JsonNode> member : verbatim ? object.properties()
        : object.properties().stream().sorted(Map.Entry.comparingByKey()).toList()) {
      writeString(member.getKey(), out.append(separator));
      write(member.getValue(), verbatim, out.append(':'));
      separator = ",";
    }
    out.append('}');
  }

  private static void writeArray(JsonNode array, boolean verbatim, StringBuilder out) {
    out.append('[');
    String separator = "";
    for (JsonNode element : array) {
      write(element, verbatim, out.append(separator));
      separator = ",";
    }
    out.append(']');
  }

  private static void writeString(String string, StringBuilder out) {
    out.append('"');
    string.codePoints().forEach(character -> {
      switch (character) {
        case '"' -> out.append("\\\"");
        case '\\' -> out.append("\\\\");
        case '\b' -> out.append("\\b");
        case '\f' -> out.append("\\f");
        case '\n' -> out.append("\\n");
        case '\r' -> out.append("\\r");
        case '\t' -> out.append("\\t");
        default -> {
          // UTF-8 cannot encode an unpaired surrogate.
          if (character < ' ' || Character.getType(character) == Character.SURROGATE) {
            out.append("\\u").append(HexFormat.of().toHexDigits((char) character));
          } else {
            out.appendCodePoint(character);
          }
        }
      }
    });
    out.append('"');
  }

  /** A float or double has the value of the digits that Jackson would write for it. */
  private static BigDecimal decimal(JsonNode number) {
    if (!number.isDouble() && !number.isFloat()) {
      return number.decimalValue();
    }
    if (!Double.isFinite(number.doubleValue())) {
      throw new IllegalArgumentException(number.asText() + " is not a JSON number");
    }
    return new BigDecimal(number.asText());
  }

  private static String number(BigDecimal value) {
    if (value.signum() == 0) {
      return "0";
    }
    // Not stripTrailingZeros, whose scale can overflow an int.
    String unscaled = value.unscaledValue().abs().toString();
    int end = unscaled.length();
    while (unscaled.charAt(end - 1) == '0') {
      end--;
    }
    return (value.signum() < 0 ? "-" : "") + layout(unscaled.substring(0, end), unscaled.length() - 1L - value.scale());
  }

  /** ECMAScript's {@code Number::toString} for the significant digits and the power of ten of the first digit. */
  private static String layout(String digits, long exponent) {
    if (exponent < PLAIN_EXPONENT_MIN || exponent > PLAIN_EXPONENT_MAX) {
      return withPoint(digits, 1) + (exponent < 0 ? "e" : "e+") + exponent;
    }
    int integerDigits = (int) exponent + 1;
    return integerDigits > 0 ? withPoint(digits, integerDigits) : "0." + "0".repeat(-integerDigits) + digits;
  }

  private static String withPoint(String digits, int integerDigits) {
    return digits.length() <= integerDigits
        ? digits + "0".repeat(integerDigits - digits.length())
        : digits.substring(0, integerDigits) + "." + digits.substring(integerDigits);
  }
}
