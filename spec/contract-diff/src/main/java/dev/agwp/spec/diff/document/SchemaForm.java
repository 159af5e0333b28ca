package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;

/** One form for what the versions of OpenAPI, and JSON Schema itself, let be written in several, without what says nothing. */
public final class SchemaForm {
  /** What is left of oneOf and anyOf: a list of objects, each with its one keyword. */
  public static final String VARIANTS = "variants";
  /** Values that are known of a text that may have others. */
  public static final String KNOWN = "known";
  /** The dates of deprecated values, by value. */
  public static final String DEPRECATED_VALUES = "x-deprecated-enum-values";
  /** What is left of allOf: a list of schemas that hold too, and cannot be merged with the rest. */
  public static final String ALSO = "also";
  /** Names of properties that one member of allOf declares and another, closed one does not. */
  public static final String SHUT_OUT = "shutOut";
  /** Where null is listed: in the "enum", or as an "alternative". Many documents mean that by nullable alone, but checkers ask for both. */
  public static final String NULL_LISTED = "nullListed";

  private static final Set<String> WORDS =
      Set.of("title", "description", "summary", "example", "examples", "externalDocs", "$comment", "xml", "$id", "$anchor", "$schema", "$defs");
  private static final Set<String> NOTES = Set.of("nullable", "readOnly", "writeOnly", "deprecated", "default");
  private static final Map<String, String> SAYS_NOTHING = Map.of("minLength", "0", "minItems", "0", "minProperties", "0", "uniqueItems", "false",
      "readOnly", "false", "writeOnly", "false", "nullable", "false", "deprecated", "false");
  private static final Set<String> OF_VALUES = Set.of("x-extensible-enum", "x-server-default");
  private static final Set<String> ANY_TEXT = Set.of("", ".*", "^.*$", "^.*", ".*$");
  /** Where names stand that are not keywords. */
  private static final Set<String> NAMES = Set.of("properties", "patternProperties", "dependentSchemas", "dependentRequired", "mapping");

  private SchemaForm() {}

  /** Whether a keyword is for people alone. */
  public static boolean isWords(String keyword) {
    return WORDS.contains(keyword);
  }

  /** Whether a keyword can stand beside a reference and leaves the structure as it is. */
  public static boolean isNote(String keyword) {
    return isWords(keyword) || NOTES.contains(keyword) || keyword.startsWith("x-");
  }

  /** Whether a keyword leaves it as it is which values fit, which are known, and what none stands for. */
  static boolean admitsTheSame(String keyword, JsonNode value) {
    return isWords(keyword) || keyword.startsWith("x-") && !OF_VALUES.contains(keyword) || keyword.equals("deprecated")
        || isDefault(keyword, value);
  }

  /** Whether a schema has nothing but such keywords beside its reference. */
  static boolean onlyRefers(JsonNode schema, BiPredicate<String, JsonNode> keywords) {
    return schema.propertyStream().allMatch(member -> member.getKey().equals("$ref") || keywords.test(member.getKey(), member.getValue()));
  }

  /** All that is no words, at every depth. */
  public static JsonNode withoutWords(JsonNode schema) {
    JsonNode copy = schema.deepCopy();
    removeWords(copy, false);
    return copy;
  }

  /** Whether two schemas differ only in documentation and in the notation of numbers. */
  public static boolean areEquivalent(JsonNode one, JsonNode other) {
    return JsonValues.areEqual(withoutWords(one), withoutWords(other));
  }

  private static void removeWords(JsonNode node, boolean names) {
    if (node instanceof ObjectNode object && !names) {
      object.remove(WORDS);
    }
    node.properties().forEach(member -> removeWords(member.getValue(), !names && NAMES.contains(member.getKey())));
    if (node.isArray()) {
      node.forEach(each -> removeWords(each, false));
    }
  }

  /** Without allOf, oneOf and anyOf, which are more than one schema. */
  static ObjectNode of(ObjectNode given) {
    ObjectNode schema = given.deepCopy();
    schema.remove(List.of("allOf", "oneOf", "anyOf"));
    types(schema);
    values(schema);
    exclusive(schema, "minimum", "exclusiveMinimum", 1);
    exclusive(schema, "maximum", "exclusiveMaximum", -1);
    content(schema);
    items(schema);
    requiredFlags(schema);
    schema.properties().removeIf(member -> isDefault(member.getKey(), member.getValue()));
    if (ANY_TEXT.contains(schema.path("pattern").asText("no"))) {
      schema.remove("pattern");
    }
    if (schema.path("additionalProperties").isObject() && withoutWords(schema.get("additionalProperties")).isEmpty()) {
      schema.put("additionalProperties", true);
    }
    return schema;
  }

  // 3.1 writes null into the list of types, 3.0 beside the type.
  private static void types(ObjectNode schema) {
    if (schema.path("type").isArray()) {
      List<String> types = new ArrayList<>();
      schema.get("type").forEach(type -> types.add(type.asText()));
      if (types.size() > 1 && types.remove("null")) {
        schema.put("nullable", true);
      }
      types.sort(null);
      schema.put("type", String.join("|", types));
    }
  }

  private static void values(ObjectNode schema) {
    JsonNode constant = schema.remove("const");
    // An enum that leaves the constant out is kept, so that the value is told as gone.
    if (constant != null && (!schema.has("enum") || schema.get("enum").valueStream().anyMatch(value -> JsonValues.areEqual(value, constant)))) {
      schema.putArray("enum").add(constant);
    }
    if (schema.get("enum") instanceof ArrayNode values && values.size() > 1) {
      for (int i = values.size() - 1; i >= 0; i--) {
        if (values.get(i).isNull()) {
          values.remove(i);
          schema.put("nullable", true).put(NULL_LISTED, "enum");
        }
      }
    }
    if (schema.path("type").asText().equals("boolean") && schema.path("enum").size() == 2) {
      schema.remove("enum");
    }
  }

  private static boolean isDefault(String keyword, JsonNode value) {
    return SAYS_NOTHING.containsKey(keyword) && JsonValues.canonical(value).asText().equals(SAYS_NOTHING.get(keyword));
  }

  /** Older drafts of JSON Schema write a tuple as a list of items. Where no further item fits, the length is limited. */
  private static void items(ObjectNode schema) {
    JsonNode additional = schema.remove("additionalItems");
    if (schema.path("items").isArray()) {
      schema.set("prefixItems", schema.remove("items"));
      if (additional != null) {
        schema.set("items", additional);
      }
    }
    if (schema.path("items").isBoolean() && !schema.get("items").asBoolean()) {
      schema.put("maxItems", Math.min(schema.path("prefixItems").size(), schema.path("maxItems").asInt(Integer.MAX_VALUE)));
    }
  }

  /** {@code required: true} on a property itself is invalid, but common. Its author means the object's list. */
  private static void requiredFlags(ObjectNode schema) {
    if (schema.path("required").isBoolean()) {
      schema.remove("required");
    }
    schema.path("properties").forEachEntry((name, property) -> {
      if (property.path("required").isBoolean() && ((ObjectNode) property).remove("required").asBoolean()) {
        ArrayNode names = schema.get("required") instanceof ArrayNode listed ? listed : schema.putArray("required");
        names.add(name);
      }
    });
  }

  /** A number here is 3.1, true is 3.0: a limit of its own, or a word about the one beside it. Whole numbers have a next one. */
  private static void exclusive(ObjectNode schema, String limit, String word, int next) {
    if (schema.path(word).asBoolean(false) && schema.has(limit)) {
      schema.set(word, schema.remove(limit));
    } else if (schema.path(word).isBoolean()) {
      schema.remove(word);
    }
    if (schema.path(word).isNumber() && schema.path("type").asText().equals("integer")) {
      RoundingMode towards = next > 0 ? RoundingMode.FLOOR : RoundingMode.CEILING;
      BigDecimal first = schema.remove(word).decimalValue().setScale(0, towards).add(BigDecimal.valueOf(next));
      boolean stricter = !schema.path(limit).isNumber() || first.compareTo(schema.get(limit).decimalValue()) * next > 0;
      schema.put(limit, stricter ? first : schema.get(limit).decimalValue());
    }
  }

  /** 3.0 has formats for what 3.1 says by the type of the content. */
  private static void content(ObjectNode schema) {
    if (schema.path("contentEncoding").asText().equals("base64") && !schema.has("format")) {
      schema.put("format", "byte").remove("contentEncoding");
    } else if (schema.path("contentMediaType").asText().equals("application/octet-stream") && !schema.has("contentEncoding")) {
      schema.put("format", "binary").remove("contentMediaType");
    }
  }
}
