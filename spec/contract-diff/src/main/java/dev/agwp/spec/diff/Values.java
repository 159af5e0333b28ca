package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The values that fit a schema, as far as it takes to show that none fits another schema too. */
record Values(Document document, ObjectNode schema) {
  /** Schemas may contain themselves. */
  private static final int DEPTH_MAX = 3;
  private static final Pattern PREFIX = Pattern.compile("\\^([\\w-]+)(?![?*{])[^|]*");
  private static final Map<String, String> BOUNDS = Map.of("maximum", "minimum", "maxLength", "minLength", "maxItems", "minItems");

  /** Callers are taken to send only declared properties, as they are when an optional one is added. */
  boolean mayBeSentAs(Values other) {
    return !exclude(other) && variants().anyMatch(one -> other.variants().anyMatch(each -> !one.exclude(each)
        && Stream.concat(other.required(), each.required()).allMatch(name -> declares(name) || one.declares(name))));
  }

  /** Whether the other schema requires only the type and properties that this one requires too. */
  boolean alwaysMatches(Values other) {
    return other.schema.propertyStream().allMatch(member -> switch (member.getKey()) {
      case "required" -> other.required().allMatch(name -> required().anyMatch(name::equals));
      case "type" -> member.getValue().equals(schema.get("type")) && (!namesNull() || other.namesNull());
      default -> SchemaForm.isNote(member.getKey());
    });
  }

  /** Whether a property, required or not, has no listed value in common. */
  boolean differInATag(Values other) {
    return schema.path("properties").propertyStream().map(Map.Entry::getKey)
        .anyMatch(name -> areApart(property(name).listed(), other.property(name).listed()));
  }

  /** False where it cannot be shown. */
  boolean exclude(Values other) {
    return exclude(other, 0);
  }

  private boolean exclude(Values other, int depth) {
    if (depth > DEPTH_MAX || namesNull() && other.namesNull()) {
      return false;
    }
    return areApart(types(), other.types()) || areApart(listed(), other.listed())
        || !prefix().startsWith(other.prefix()) && !other.prefix().startsWith(prefix()) || ruleOut(other, depth) || other.ruleOut(this, depth);
  }

  private boolean namesNull() {
    return schema.has("nullable") || schema.path("type").asText().equals("null");
  }

  private boolean ruleOut(Values other, int depth) {
    return BOUNDS.entrySet().stream().anyMatch(bound -> isLess(schema.path(bound.getKey()), other.schema.path(bound.getValue())))
        || required().anyMatch(name -> other.refuses(name) || property(name).exclude(other.property(name), depth + 1))
        || schema.path("minItems").asInt() > 0 && of(schema.path("items")).exclude(other.of(other.schema.path("items")), depth + 1)
        || schema.has(SchemaForm.VARIANTS) && variants().allMatch(each -> each.exclude(other, depth + 1));
  }

  private static boolean areApart(List<?> one, List<?> other) {
    return !one.isEmpty() && !other.isEmpty() && Collections.disjoint(one, other);
  }

  private static boolean isLess(JsonNode one, JsonNode other) {
    return one.isNumber() && other.isNumber() && one.decimalValue().compareTo(other.decimalValue()) < 0;
  }

  private List<String> types() {
    if (schema.has("type")) {
      return List.of(schema.get("type").asText().replace("integer", "number").split("\\|"));
    }
    return schema.has("properties") ? List.of("object")
        : listed().stream().map(value -> value.getNodeType().name().toLowerCase(Locale.ROOT)).toList();
  }

  List<JsonNode> listed() {
    return schema.path("enum").valueStream().map(JsonValues::canonical).toList();
  }

  private String prefix() {
    Matcher matcher = PREFIX.matcher(schema.path("pattern").asText());
    return matcher.matches() ? matcher.group(1) : "";
  }

  boolean declares(String name) {
    return schema.path("properties").has(name) || required().anyMatch(name::equals) || schema.path("additionalProperties").isObject()
        || schema.path("additionalProperties").asBoolean() || schema.has("patternProperties")
        || !schema.has("properties") && !schema.has("required") && !schema.has(SchemaForm.VARIANTS);
  }

  boolean refuses(String name) {
    return !schema.path("additionalProperties").asBoolean(true) && !schema.path("properties").has(name) && !schema.has("patternProperties");
  }

  Stream<String> required() {
    return schema.path("required").valueStream().map(JsonNode::asText);
  }

  Stream<Values> variants() {
    JsonNode first = schema.path(SchemaForm.VARIANTS).path(0);
    return first.isEmpty() ? Stream.of(this) : first.valueStream().flatMap(JsonNode::valueStream).map(this::of);
  }

  Values property(String name) {
    return of(schema.path("properties").path(name));
  }

  Values of(JsonNode part) {
    return new Values(document, document.schema(part));
  }
}
