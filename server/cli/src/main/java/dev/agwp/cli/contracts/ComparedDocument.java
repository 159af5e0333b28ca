package dev.agwp.cli.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Reduces a contract to one message of each job type, so that contract-diff sees only what the server enforces and no HTTP details. */
final class ComparedDocument {
  private static final String OTHER_FIELDS = "additionalProperties";
  private static final String PATTERNS = "patternProperties";
  private static final Set<String> SCHEMAS_BY_NAME = Set.of("schemas", "properties", PATTERNS, "dependentSchemas", "$defs", "definitions");
  private static final Set<String> VALUES = Set.of("enum", "const", "default", "example", "examples", "dependentRequired", "discriminator");
  private static final String PATHS = "#/paths/";

  private ComparedDocument() {}

  /**
   * Returns an OpenAPI document with one body for each path.
   *
   * @param position where the message stands: in the request, for the verdict on its writers, or in the response, for that on its readers
   */
  static Contract of(Document source, List<String> paths, Message message, Message position) {
    ObjectNode document = ((ObjectNode) source.root()).deepCopy().remove(List.of("security", "servers", "webhooks", "x-webhooks"));
    // The server applies the keywords beside a reference in every version, as OpenAPI 3.1 does.
    document.put("openapi", "3.1.0");
    // A schema may refer to one that is written inside an operation.
    document.set("originalPaths", document.remove("paths"));
    ObjectNode operations = document.putObject("paths");
    paths.forEach(path -> operations.putObject(path).set("post", position.operation(message.schema(source, path).deepCopy())));
    if (document.get("components") instanceof ObjectNode components) {
      components.remove("securitySchemes");
    }
    normalize(document, message, position);
    return Contract.of(document);
  }

  /** Returns a copy whose open objects have a schema for undeclared fields, because contract-diff compares a new field only with such a schema. */
  static Contract withSchemaForOtherFields(Contract compared) {
    ObjectNode document = compared.document().deepCopy();
    addSchemaForOtherFields(document);
    return Contract.of(document);
  }

  private static void addSchemaForOtherFields(JsonNode node) {
    node.forEach(ComparedDocument::addSchemaForOtherFields);
    JsonNode others = node.path(OTHER_FIELDS);
    if (node instanceof ObjectNode schema && (others.booleanValue() || (others.isObject() && SchemaForm.withoutWords(others).isEmpty()))) {
      // This allows any value. contract-diff would reduce an empty schema to true.
      schema.putObject(OTHER_FIELDS).put("deprecated", false);
    }
  }

  private static void normalize(JsonNode node, Message message, Message position) {
    if (!(node instanceof ObjectNode schema)) {
      node.forEach(element -> normalize(element, message, position));
      return;
    }
    // contract-diff would skip read-only and write-only fields, and would interpret extensions. An object can be the target of a reference.
    schema.properties().removeIf(keyword -> keyword.getKey().matches("readOnly|writeOnly|x-.*") && !keyword.getValue().isObject());
    if (schema.path("$ref").asText().startsWith(PATHS)) {
      schema.put("$ref", "#/originalPaths/" + schema.get("$ref").asText().substring(PATHS.length()));
    }
    if (message == Message.PAYLOAD) {
      markOpenness(schema, position);
    }
    schema.forEachEntry((keyword, value) -> {
      if (SCHEMAS_BY_NAME.contains(keyword)) {
        value.forEach(named -> normalize(named, message, position));
      } else if (!VALUES.contains(keyword)) {
        normalize(value, message, position);
      }
    });
  }

  /** The server closes a payload object that declares fields. Only workers notice whether the contract also specifies that. */
  private static void markOpenness(ObjectNode schema, Message position) {
    if (!schema.has(OTHER_FIELDS) && isImplicitlyOpen(schema)) {
      schema.put(OTHER_FIELDS, true);
    } else if (position == Message.PAYLOAD && schema.has("properties") && !schema.has(PATTERNS) && !schema.path(OTHER_FIELDS).asBoolean(true)) {
      schema.remove(OTHER_FIELDS);
    }
    if (schema.has("properties") && !schema.has("type")) {
      schema.put("type", "object");
    }
  }

  private static boolean isImplicitlyOpen(ObjectNode schema) {
    if (schema.has("unevaluatedProperties")) {
      return schema.get("unevaluatedProperties").asBoolean(true);
    }
    return schema.has(PATTERNS)
        || (schema.path("type").toString().contains("object") && Stream.of("properties", "allOf", "oneOf", "anyOf", "$ref").noneMatch(schema::has));
  }
}
