package dev.agwp.spec.diff.lint;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What breaks nobody today, but makes the next change a breaking one. */
public enum LintRule {
  CLOSED_RESPONSE_ENUM("a new value will break generated clients; use x-extensible-enum, or anyOf with a plain string"),
  CLOSED_RESPONSE_OBJECT("a new property will break clients that validate; allow additional properties"),
  INLINE_SCHEMA("generators name the type by its place, so sharing it later renames it; move it to components"),
  MISSING_FIELD_NUMBER("its Protobuf number will shift when properties are added; set x-protobuf-index"),
  INT64_IN_JSON("JavaScript rounds above 2^53, and changing the type later breaks; use a string or set a lower maximum"),
  MISSING_LIMIT("adding a limit to a request later breaks callers; set maxLength, maxItems, maxProperties or maximum now");

  private final String reason;

  LintRule(String reason) {
    this.reason = reason;
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** @throws IllegalArgumentException when no rule has this id */
  public static LintRule of(String id) {
    return Stream.of(values()).filter(rule -> rule.id().equals(id)).findFirst().orElseThrow(
        () -> new IllegalArgumentException(id + " is not one of " + Stream.of(values()).map(LintRule::id).collect(Collectors.joining(", "))));
  }

  /** What will break, and what to do about it. */
  public String reason() {
    return reason;
  }
}
