package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds limits that follow from a schema's other keywords, such as the bounds of {@code int32}. */
final class ImpliedLimits {
  private static final Pattern INTEGER_FORMAT = Pattern.compile("(u?)int(8|16|32|64)");
  private static final Map<String, Integer> FORMAT_LENGTHS = Map.of("uuid", 36, "date", 10);

  private ImpliedLimits() {}

  /**
   * Whether every value of the schema satisfies a limit. False if that cannot be shown.
   *
   * @param keyword a lower or upper bound, such as {@code minLength} or {@code exclusiveMaximum}
   */
  static boolean satisfies(ObjectNode schema, String keyword, BigDecimal limit) {
    int upper = keyword.startsWith("max") || keyword.equals("exclusiveMaximum") ? 1 : -1;
    int margin = keyword.startsWith("exclusive") ? 1 : 0;
    return extremes(schema, keyword, upper).anyMatch(extreme -> limit.compareTo(extreme) * upper >= margin)
        || (keyword.endsWith("Length") && limit.abs().compareTo(BigDecimal.valueOf(Short.MAX_VALUE)) <= 0
            && PatternDiff.excludesLengths(schema, upper > 0 ? limit.intValue() + 1 : 0, upper > 0 ? Integer.MAX_VALUE : limit.intValue() - 1));
  }

  /** Bounds that no value of the schema exceeds, in the unit of the keyword. */
  private static Stream<BigDecimal> extremes(ObjectNode schema, String keyword, int upper) {
    String format = schema.path("format").asText();
    if (keyword.endsWith("imum")) {
      Stream<BigDecimal> numbers = schema.path("enum").valueStream().filter(JsonNode::isNumber).map(JsonNode::decimalValue);
      return Stream.concat(furthest(numbers, upper).stream(), integerBound(format, upper).stream());
    }
    if (keyword.endsWith("Length")) {
      Stream<BigDecimal> lengths = schema.path("enum").valueStream().filter(JsonNode::isTextual)
          .map(value -> BigDecimal.valueOf(value.asText().codePoints().count()));
      return Stream.concat(furthest(lengths, upper).stream(), Stream.ofNullable(FORMAT_LENGTHS.get(format)).map(BigDecimal::new));
    }
    boolean closed = !schema.path("additionalProperties").asBoolean(true) && !schema.has("patternProperties");
    return switch (keyword) {
      case "minProperties" -> Stream.of(BigDecimal.valueOf(schema.path("required").valueStream().distinct().count()));
      case "maxProperties" -> closed ? Stream.of(BigDecimal.valueOf(schema.path("properties").size())) : Stream.empty();
      default -> Stream.empty();
    };
  }

  private static Optional<BigDecimal> furthest(Stream<BigDecimal> values, int upper) {
    return values.max((one, other) -> one.compareTo(other) * upper);
  }

  private static Optional<BigDecimal> integerBound(String format, int upper) {
    Matcher integer = INTEGER_FORMAT.matcher(format);
    if (!integer.matches()) {
      return Optional.empty();
    }
    boolean signed = integer.group(1).isEmpty();
    BigDecimal count = new BigDecimal(BigInteger.TWO.pow(Integer.parseInt(integer.group(2)) - (signed ? 1 : 0)));
    return Optional.of(upper > 0 ? count.subtract(BigDecimal.ONE) : signed ? count.negate() : BigDecimal.ZERO);
  }

  /** Whether every value of the schema is a multiple of a positive number. */
  static boolean isMultipleOf(ObjectNode schema, JsonNode factor) {
    if (!factor.isNumber() || factor.decimalValue().signum() <= 0) {
      return false;
    }
    return schema.has("enum") ? schema.get("enum").valueStream().filter(JsonNode::isNumber).allMatch(value -> divides(factor, value.decimalValue()))
        : schema.path("type").asText().equals("integer") && divides(factor, BigDecimal.ONE);
  }

  private static boolean divides(JsonNode factor, BigDecimal value) {
    return value.remainder(factor.decimalValue()).signum() == 0;
  }
}
