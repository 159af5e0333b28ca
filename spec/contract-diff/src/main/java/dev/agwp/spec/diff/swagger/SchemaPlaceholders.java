package dev.agwp.spec.diff.swagger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Carries schemas past the converter, whose object model drops some keywords and array formats. Dropping them would hide breaking changes. */
final class SchemaPlaceholders {
  private static final String INDEX = "x-contract-diff-schema";
  private static final Set<String> PARAMETER_KEYS = Set.of("name", "in", "required", "description", "allowEmptyValue", "collectionFormat");
  private static final Map<String, String> STYLES = Map.of("ssv", "spaceDelimited", "pipes", "pipeDelimited", "tsv", "tabDelimited");

  private final SwaggerSchemas schemas;
  private final List<Original> originals = new ArrayList<>();
  private final BitSet restored = new BitSet();

  private record Original(String place, JsonNode schema, String collectionFormat) {}

  SchemaPlaceholders(SwaggerSchemas schemas) {
    this.schemas = schemas;
  }

  /** Returns a placeholder for the schema of a request or response body. */
  ObjectNode ofSchema(String place, JsonNode schema) {
    return placeholder(new Original(place, schema, ""));
  }

  /** Returns a placeholder for a parameter, form field or header. In Swagger 2.0 their schema keywords are mixed with their other keys. */
  ObjectNode ofParameter(String place, JsonNode parameter) {
    ObjectNode own = JsonNodeFactory.instance.objectNode();
    ObjectNode schema = own.objectNode();
    boolean isFormField = parameter.path("in").asText().equals("formData");
    parameter.forEachEntry((key, value) -> {
      boolean isAnnotation = key.equals("description") || (key.startsWith("x-") && !key.equals("x-nullable") && !key.equals("x-extensible-enum"));
      boolean isOwn = isAnnotation ? !isFormField : PARAMETER_KEYS.contains(key);
      (isOwn ? own : schema).set(key, value);
    });
    // Swagger 2.0 allows no "schema" here, but some generators write one.
    if (schema.remove("schema") instanceof ObjectNode nested) {
      schema.setAll(nested);
    }
    boolean isList = schema.path("type").asText().equals("array") && !schema.at("/items/type").asText().equals("file");
    own.setAll(placeholder(new Original(place, schema, isList ? parameter.path("collectionFormat").asText("csv") : "")));
    if (isList) {
      own.put("type", "array").putObject("items").put("type", "string");
    }
    return own;
  }

  private ObjectNode placeholder(Original original) {
    schemas.upgrade(original.schema());
    originals.add(original);
    return JsonNodeFactory.instance.objectNode().put("type", "string").put(INDEX, originals.size() - 1);
  }

  /** Replaces the placeholders in the converted paths. Throws IllegalArgumentException if the converter skipped one as invalid. */
  void restore(JsonNode paths) {
    restoreWithin(paths);
    if (restored.cardinality() < originals.size()) {
      throw new IllegalArgumentException(originals.get(restored.nextClearBit(0)).place() + " is not valid Swagger 2.0");
    }
  }

  private void restoreWithin(JsonNode node) {
    if (!(node instanceof ObjectNode owner) || !node.has("schema")) {
      node.forEach(this::restoreWithin);
    } else if (owner.get("schema").has(INDEX)) {
      Original original = original(owner.get("schema"));
      owner.remove(INDEX);
      owner.set("schema", original.schema());
      if (STYLES.containsKey(original.collectionFormat())) {
        owner.put("style", STYLES.get(original.collectionFormat())).put("explode", false);
      }
    } else {
      restoreForm(owner);
    }
  }

  private void restoreForm(ObjectNode mediaType) {
    for (Map.Entry<String, JsonNode> field : mediaType.at("/schema/properties").properties()) {
      if (field.getValue().has(INDEX)) {
        Original original = original(field.getValue());
        field.setValue(original.schema());
        if (!original.collectionFormat().isEmpty() && !original.collectionFormat().equals("multi")) {
          ObjectNode encoding = mediaType.withObjectProperty("encoding").putObject(field.getKey());
          encoding.put("style", STYLES.getOrDefault(original.collectionFormat(), "form")).put("explode", false);
        }
      }
    }
  }

  private Original original(JsonNode placeholder) {
    int index = placeholder.get(INDEX).asInt();
    restored.set(index);
    return originals.get(index);
  }
}
