package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.contract.schema.ContractDialect.Check;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The keywords that test a single value. The library's versions round or expand some numbers, and cannot be charged to a budget. */
final class Assertions {
  /** The inlined name of {@code format}, which the library does not let a dialect replace. */
  static final String FORMAT = "x-format";
  static final List<String> KEYWORDS = List.of("type", "enum", "const", "minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf",
      "pattern", "uniqueItems", "contentEncoding", FORMAT);
  static final List<String> TYPES = List.of("string", "integer", "number", "boolean", "object", "array", "null");

  private static final Check NONE = (value, location, validation) -> {};
  private static final int FORMAT_STEPS = 200;
  /** Some parsers of formats throw an exception for a malformed value. */
  private static final int EXCEPTION_STEPS = 1000;
  private static final int STEPS_PER_CHAR = 4;

  private Assertions() {}

  static Check compile(String keyword, JsonNode argument, Patterns patterns) {
    return switch (keyword) {
      case "type" -> type(typeNames(argument));
      case "enum" -> among(argument.valueStream().toList());
      case "const" -> among(List.of(argument));
      case "minimum" -> bound(keyword, argument, order -> order >= 0, "at least ");
      case "maximum" -> bound(keyword, argument, order -> order <= 0, "at most ");
      case "exclusiveMinimum" -> bound(keyword, argument, order -> order > 0, "greater than ");
      case "exclusiveMaximum" -> bound(keyword, argument, order -> order < 0, "less than ");
      case "multipleOf" -> multipleOf(argument);
      case "pattern" -> pattern(argument.textValue(), patterns.get(argument.textValue()));
      case "uniqueItems" -> argument.booleanValue() ? check(keyword, Assertions::hasUniqueItems, () -> "must not have duplicate items") : NONE;
      case "contentEncoding" -> argument.textValue().equals("base64") ? format("byte") : NONE;
      case FORMAT -> format(argument.textValue());
      default -> throw new IllegalArgumentException(keyword);
    };
  }

  static List<String> typeNames(JsonNode type) {
    return type.isArray() ? type.valueStream().map(JsonNode::textValue).distinct().toList() : List.of(type.textValue());
  }

  private static Check check(String keyword, BiPredicate<JsonNode, Budget> test, Supplier<String> rule) {
    return (value, location, validation) -> {
      if (!test.test(value, validation.budget())) {
        validation.report(keyword, location, rule);
      }
    };
  }

  private static Check type(List<String> names) {
    Predicate<JsonNode> fits = names.stream().map(Assertions::hasType).reduce(Predicate::or).orElseThrow();
    String rule = "must be " + names.stream().map(name -> switch (name) {
      case "null" -> name;
      case "integer", "object", "array" -> "an " + name;
      default -> "a " + name;
    }).collect(Collectors.joining(" or "));
    return (value, location, validation) -> {
      if (!fits.test(value)) {
        validation.report("type", location,
            () -> value.isNumber() && names.contains("integer") ? "must be an integer without a fraction or an exponent" : rule);
      }
    };
  }

  private static Predicate<JsonNode> hasType(String name) {
    return switch (name) {
      case "string" -> JsonNode::isTextual;
      // JSON Schema also allows 1.0, which the integer types of Go and Java reject.
      case "integer" -> JsonNode::isIntegralNumber;
      case "number" -> JsonNode::isNumber;
      case "boolean" -> JsonNode::isBoolean;
      case "object" -> JsonNode::isObject;
      case "array" -> JsonNode::isArray;
      default -> JsonNode::isNull;
    };
  }

  private static Check among(List<JsonNode> allowed) {
    Set<String> keys = allowed.stream().map(JsonValues::key).collect(Collectors.toCollection(HashSet::new));
    boolean isSingle = allowed.size() == 1;
    return check(isSingle ? "const" : "enum", (value, budget) -> keys.contains(key(value, budget)),
        () -> (isSingle ? "must be " : "must be one of ") + Wording.list(allowed.stream().map(JsonValues::shown).toList(), ", "));
  }

  private static Check bound(String keyword, JsonNode argument, IntPredicate allowsOrder, String relation) {
    BigDecimal bound = argument.decimalValue();
    return numeric(keyword, argument, number -> allowsOrder.test(number.compareTo(bound)), "must be " + relation);
  }

  private static Check multipleOf(JsonNode argument) {
    BigDecimal divisor = argument.decimalValue();
    return numeric("multipleOf", argument, number -> JsonValues.isMultiple(number, divisor), "must be a multiple of ");
  }

  private static Check numeric(String keyword, JsonNode argument, Predicate<BigDecimal> test, String rule) {
    long steps = JsonValues.length(argument);
    return check(keyword, (value, budget) -> {
      budget.spend(steps);
      return !value.isNumber() || test.test(value.decimalValue());
    }, () -> rule + JsonValues.shown(argument));
  }

  private static Check pattern(String source, PositionAutomaton automaton) {
    return check("pattern", (value, budget) -> !value.isTextual() || automaton.find(value.textValue(), budget),
        () -> "must match " + Wording.shown(source));
  }

  private static Check format(String name) {
    Formats.Format format = Formats.find(name);
    return format == null ? NONE : check(FORMAT, (value, budget) -> {
      budget.spend(FORMAT_STEPS + STEPS_PER_CHAR * JsonValues.length(value));
      boolean isAllowed = format.allows().test(value);
      budget.spend(isAllowed ? 0 : EXCEPTION_STEPS);
      return isAllowed;
    }, () -> "must be " + format.description());
  }

  /** Strings are comparable, so the set stays fast even if all hash codes collide. */
  private static boolean hasUniqueItems(JsonNode value, Budget budget) {
    Set<String> seen = new HashSet<>();
    return !value.isArray() || value.valueStream().allMatch(item -> seen.add(key(item, budget)));
  }

  private static String key(JsonNode value, Budget budget) {
    String key = JsonValues.key(value);
    budget.spend((long) STEPS_PER_CHAR * key.length());
    return key;
  }
}
