package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;

/** Compares the limits of two schemas: whether the newer allows more or less. */
final class LimitDiff {
  /** Where a larger number allows more. */
  private static final List<String> UPPER = List.of("maxLength", "maxItems", "maxProperties", "maxContains");
  private static final List<String> LOWER = List.of("minLength", "minItems", "minProperties", "minContains");
  private static final String IMPLIED = "Other keywords of the schema imply the limit.";

  private final Changes changes;
  private final PatternDiff patterns;

  LimitDiff(Changes changes) {
    this.changes = changes;
    patterns = new PatternDiff(changes);
  }

  /** @param keyword that says it; null where nothing does */
  private record Limit(String keyword, JsonNode value) {
    BigDecimal number() {
      return value.decimalValue();
    }
  }

  void compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    Schemas schemas = new Schemas(place, old, now, direction);
    if (!TypeDiff.isOnOneSide("number", old, now)) {
      limit(schemas, bound(place, old, "maximum", "exclusiveMaximum", 1), bound(place, now, "maximum", "exclusiveMaximum", 1), 1);
      limit(schemas, bound(place, old, "minimum", "exclusiveMinimum", -1), bound(place, now, "minimum", "exclusiveMinimum", -1), -1);
    }
    UPPER.stream().filter(schemas::applies).forEach(keyword -> limit(schemas, of(place, old, keyword), of(place, now, keyword), 1));
    LOWER.stream().filter(schemas::applies).forEach(keyword -> limit(schemas, of(place, old, keyword), of(place, now, keyword), -1));
    if (!TypeDiff.isOnOneSide("string", old, now)) {
      patterns.compare(place, old, now, direction);
    }
    if (schemas.applies("uniqueItems") && !old.path("uniqueItems").equals(now.path("uniqueItems"))) {
      tell(place, "uniqueItems", old.path("uniqueItems"), now.path("uniqueItems"), direction, !now.has("uniqueItems"));
    }
    JsonNode was = old.path("multipleOf");
    JsonNode is = now.path("multipleOf");
    if (was.isMissingNode() ? ImpliedLimits.isMultipleOf(old, is) : is.isMissingNode() && ImpliedLimits.isMultipleOf(now, was)) {
      changes.withoutEffect(place, "multipleOf", Change.text(was), Change.text(is), IMPLIED);
    } else if (!TypeDiff.isOnOneSide("number", old, now)) {
      multiples(place, was, is, direction);
    }
  }

  private record Schemas(String place, ObjectNode old, ObjectNode now, Direction direction) {
    /** False for a size limit of a type that is added or removed. */
    boolean applies(String keyword) {
      return !TypeDiff.isOnOneSide(keyword.endsWith("Length") ? "string" : keyword.endsWith("Properties") ? "object" : "array", old, now);
    }
  }

  /** The stricter of the two; null when there is none. */
  private static Limit bound(String place, ObjectNode schema, String including, String excluding, int larger) {
    Limit with = of(place, schema, including);
    Limit without = of(place, schema, excluding);
    return with == null || without != null && without.number().compareTo(with.number()) * larger <= 0 ? without : with;
  }

  private static Limit of(String place, ObjectNode schema, String keyword) {
    JsonNode value = schema.path(keyword);
    if (!value.isMissingNode() && !value.isNumber()) {
      throw new IllegalArgumentException(place + " " + keyword + ": a limit must be a number, got " + value);
    }
    return value.isMissingNode() ? null : new Limit(keyword, value);
  }

  private void limit(Schemas schemas, Limit old, Limit now, int larger) {
    if (old == null && now == null) {
      return;
    }
    int sign = old == null ? -1 : now == null ? 1 : now.number().compareTo(old.number()) * larger;
    if (sign == 0 && !old.keyword().equals(now.keyword())) {
      sign = now.keyword().startsWith("exclusive") ? -1 : 1;
    }
    if (sign == 0) {
      return;
    }
    Limit stricter = Objects.requireNonNull(sign < 0 ? now : old);
    if (ImpliedLimits.satisfies(sign < 0 ? schemas.old() : schemas.now(), stricter.keyword(), stricter.number())) {
      changes.add(Rule.KEYWORD_WITHOUT_EFFECT, schemas.place(), text(old), text(now), IMPLIED);
    } else {
      tell(schemas.place(), text(old), text(now), schemas.direction(), sign > 0);
    }
  }

  private static String text(Limit limit) {
    return limit == null ? "" : limit.keyword() + " " + Change.text(limit.value());
  }

  /** What is a multiple of 10 is one of 5 too. */
  private void multiples(String place, JsonNode old, JsonNode now, Direction direction) {
    boolean both = old.isNumber() && now.isNumber() && now.decimalValue().signum() != 0;
    if (both ? old.decimalValue().compareTo(now.decimalValue()) != 0 : !old.equals(now)) {
      boolean loosened = both ? old.decimalValue().remainder(now.decimalValue()).signum() == 0 : now.isMissingNode();
      tell(place, "multipleOf", old, now, direction, loosened);
      // From 2 to 3 allows both less and more.
      if (direction == Direction.RESPONSE && both && old.decimalValue().signum() != 0
          && now.decimalValue().remainder(old.decimalValue()).signum() != 0) {
        tell(place, "multipleOf", old, now, direction, true);
      }
    }
  }

  void tell(String place, String keyword, JsonNode was, JsonNode is, Direction direction, boolean loosened) {
    tell(place, was.isMissingNode() ? "" : keyword + " " + Change.text(was), is.isMissingNode() ? "" : keyword + " " + Change.text(is),
        direction, loosened);
  }

  private void tell(String place, String was, String is, Direction direction, boolean loosened) {
    boolean request = direction == Direction.REQUEST;
    changes.add(request ? loosened ? Rule.REQUEST_LIMIT_LOOSENED : Rule.REQUEST_LIMIT_TIGHTENED
        : loosened ? Rule.RESPONSE_LIMIT_LOOSENED : Rule.RESPONSE_LIMIT_TIGHTENED, place, was, is);
  }
}
