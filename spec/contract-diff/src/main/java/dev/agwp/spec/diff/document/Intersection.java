package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The schema of what fits several schemas at once, as allOf means it. Of words the last count. */
final class Intersection {
  private static final Set<String> LEAST = Set.of("maximum", "exclusiveMaximum", "maxLength", "maxItems", "maxProperties", "maxContains");
  private static final Set<String> MOST = Set.of("minimum", "exclusiveMinimum", "minLength", "minItems", "minProperties", "minContains");
  private static final Set<String> SCHEMAS = Set.of("items", "additionalProperties", "contains", "propertyNames", "unevaluatedProperties");
  private static final Set<String> EACH = Set.of("required", SchemaForm.VARIANTS, SchemaForm.ALSO, SchemaForm.SHUT_OUT);
  /** Keywords of which two values make no single one, grouped where they only have a meaning together. */
  private static final List<List<String>> APART = List.of(List.of("if", "then", "else"), List.of("not"), List.of("pattern"), List.of("multipleOf"),
      List.of("patternProperties"), List.of("dependentRequired"), List.of("dependentSchemas"), List.of("dependencies"), List.of("prefixItems"));

  private final ObjectNode merged = JsonNodeFactory.instance.objectNode();

  private Intersection() {}

  /** @param parts in one form each; the last is what stands beside allOf */
  static ObjectNode of(List<ObjectNode> parts) {
    Intersection intersection = new Intersection();
    for (ObjectNode part : parts) {
      APART.forEach(keywords -> intersection.setAside(keywords, part));
      part.properties().forEach(member -> intersection.add(member.getKey(), member.getValue()));
    }
    intersection.nullable(parts);
    intersection.nullListed(parts);
    intersection.constants();
    intersection.shutOut(parts, "additionalProperties");
    // Beside allOf, this keyword sees the properties of all members.
    intersection.shutOut(parts.subList(0, parts.size() - 1), "unevaluatedProperties");
    return intersection.merged;
  }

  /** A closed part takes only the properties that it declares itself. */
  private void shutOut(List<ObjectNode> parts, String closing) {
    parts.stream().filter(part -> !part.path(closing).asBoolean(true)).forEach(part -> merged.path("properties").forEachEntry((name, schema) -> {
      if (!part.path("properties").has(name)) {
        add(SchemaForm.SHUT_OUT, merged.arrayNode().add(name));
      }
    }));
  }

  /** Keeps what the next part would overwrite. */
  private void setAside(List<String> keywords, ObjectNode next) {
    if (merged.has(keywords.get(0)) && next.has(keywords.get(0))
        && keywords.stream().anyMatch(each -> !JsonValues.areEqual(merged.path(each), next.path(each)))) {
      add(SchemaForm.ALSO, merged.arrayNode().add(merged.deepCopy().retain(keywords)));
      merged.remove(keywords);
    }
  }

  /** An enum beside alternatives that are all constants allows the values that both have, whatever other constants there are. */
  private void constants() {
    if (!(merged.get("enum") instanceof ArrayNode values) || merged.path(SchemaForm.VARIANTS).size() != 1) {
      return;
    }
    List<JsonNode> constants =
        merged.get(SchemaForm.VARIANTS).get(0).valueStream().flatMap(JsonNode::valueStream).map(variant -> variant.path("const")).toList();
    if (constants.stream().noneMatch(JsonNode::isMissingNode)) {
      values.removeIf(value -> constants.stream().noneMatch(constant -> JsonValues.areEqual(constant, value)));
      merged.remove(SchemaForm.VARIANTS);
    }
  }

  /** Null fits when it fits every part that has a type, or when the schema itself says so. */
  private void nullable(List<ObjectNode> parts) {
    ObjectNode own = parts.get(parts.size() - 1);
    List<ObjectNode> typed = parts.stream().filter(part -> part.has("type") || part.has("enum") || part.has("nullable")).toList();
    if (own.has("nullable") || !typed.isEmpty() && typed.stream().allMatch(part -> part.has("nullable"))) {
      merged.put("nullable", true);
    } else {
      merged.remove("nullable");
    }
  }

  /** Every enum has to list null, unless null is an alternative to them. */
  private void nullListed(List<ObjectNode> parts) {
    ObjectNode own = parts.get(parts.size() - 1);
    boolean alternative = own.has(SchemaForm.NULL_LISTED) && !own.has("enum");
    if (!merged.has("enum") || !alternative && parts.stream().anyMatch(part -> part.has("enum") && !part.has(SchemaForm.NULL_LISTED))) {
      merged.remove(SchemaForm.NULL_LISTED);
    }
  }

  private void add(String keyword, JsonNode value) {
    JsonNode old = merged.get(keyword);
    if (old == null || SchemaForm.isWords(keyword) || keyword.startsWith("x-")) {
      merged.set(keyword, value.deepCopy());
    } else if (keyword.equals("type")) {
      merged.put(keyword, type(old.asText(), value.asText()));
    } else if (keyword.equals("properties") && old instanceof ObjectNode properties) {
      if (!value.isObject()) {
        throw new IllegalArgumentException("properties must be an object");
      }
      value.properties().forEach(property -> properties.set(property.getKey(), both(properties.get(property.getKey()), property.getValue())));
    } else if (keyword.equals("enum")) {
      ArrayNode common = merged.putArray(keyword);
      Set<JsonNode> values = JsonValues.setOf(value);
      old.forEach(each -> {
        if (values.contains(JsonValues.canonical(each))) {
          common.add(each);
        }
      });
    } else if (EACH.contains(keyword)) {
      Set<JsonNode> all = each(old);
      all.addAll(each(value));
      all.forEach(merged.putArray(keyword)::add);
    } else if (LEAST.contains(keyword) || MOST.contains(keyword)) {
      boolean stricter = value.decimalValue().compareTo(old.decimalValue()) * (LEAST.contains(keyword) ? -1 : 1) > 0;
      merged.set(keyword, stricter ? value : old);
    } else if (SCHEMAS.contains(keyword)) {
      merged.set(keyword, isAnything(old) ? value : isAnything(value) || old.isBoolean() ? old : value.isBoolean() ? value : both(old, value));
    } else if (old.isBoolean() && value.isBoolean()) {
      merged.put(keyword, old.asBoolean() || value.asBoolean());
    } else {
      merged.set(keyword, value.deepCopy());
    }
  }

  private static boolean isAnything(JsonNode schema) {
    return schema.isBoolean() && schema.asBoolean();
  }

  private static String type(String old, String value) {
    Set<String> types = new TreeSet<>();
    List<String> was = List.of(old.split("\\|"));
    List<String> is = List.of(value.split("\\|"));
    for (String type : is) {
      if (was.contains(type) || type.equals("integer") && was.contains("number")) {
        types.add(type);
      } else if (type.equals("number") && was.contains("integer")) {
        types.add("integer");
      }
    }
    return types.isEmpty() ? "nothing" : String.join("|", types);
  }

  /** Parts that are there already are not added again: schemas that contain themselves would grow without end. */
  private static JsonNode both(JsonNode old, JsonNode value) {
    if (old == null || old.equals(value)) {
      return value.deepCopy();
    }
    Set<JsonNode> parts = parts(old);
    parts.addAll(parts(value));
    ObjectNode both = JsonNodeFactory.instance.objectNode();
    parts.forEach(both.putArray("allOf")::add);
    return both;
  }

  private static Set<JsonNode> parts(JsonNode schema) {
    return schema.size() == 1 && schema.path("allOf").isArray() ? each(schema.get("allOf")) : new LinkedHashSet<>(List.of(schema));
  }

  private static Set<JsonNode> each(JsonNode list) {
    Set<JsonNode> each = new LinkedHashSet<>();
    list.forEach(each::add);
    return each;
  }
}
