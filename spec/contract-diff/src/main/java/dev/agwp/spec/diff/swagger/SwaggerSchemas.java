package dev.agwp.spec.diff.swagger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.DanglingReference;
import dev.agwp.spec.diff.document.Document;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;

/** Rewrites, in place, the few schema keywords that differ between Swagger 2.0 and OpenAPI 3.0. */
final class SwaggerSchemas {
  /** Where the converted document keeps the original sections, for references that point into them. */
  private static final String ORIGINAL = "x-swagger-original";
  private static final List<String> SECTIONS = List.of("paths", "parameters", "responses");

  private static final String DEFINITIONS = "#/definitions/";

  private final Document source;
  private final Set<JsonNode> upgraded = Collections.newSetFromMap(new IdentityHashMap<>());
  private boolean refersToOriginal;

  SwaggerSchemas(Document source) {
    this.source = source;
  }

  /** Upgrades a schema and every schema that it contains or refers to. */
  void upgrade(JsonNode first) {
    Deque<JsonNode> pending = new ArrayDeque<>(List.of(first));
    while (!pending.isEmpty()) {
      if (pending.remove() instanceof ObjectNode schema && upgraded.add(schema)) {
        keywords(schema);
        List.of("items", "additionalProperties", "not").forEach(key -> pending.add(schema.path(key)));
        List.of("properties", "allOf", "oneOf", "anyOf").forEach(key -> schema.path(key).forEach(pending::add));
        pending.add(source.target(schema.path("$ref").asText()));
      }
    }
  }

  private static void keywords(ObjectNode schema) {
    if (schema.has("x-nullable")) {
      schema.set("nullable", schema.remove("x-nullable"));
    }
    if (schema.path("type").asText().equals("file")) {
      schema.put("type", "string").put("format", "binary");
    }
    if (schema.path("discriminator").isTextual()) {
      schema.set("discriminator", schema.objectNode().set("propertyName", schema.get("discriminator")));
    }
  }

  /** Redirects all references of the converted document to where their targets are after the conversion. */
  void redirect(ObjectNode converted) {
    redirectWithin(converted);
    if (refersToOriginal) {
      ObjectNode original = converted.putObject(ORIGINAL);
      SECTIONS.stream().filter(source.root()::has).forEach(section -> original.set(section, source.root().get(section)));
      redirectWithin(original);
    }
  }

  private void redirectWithin(JsonNode node) {
    if (node instanceof ObjectNode object && node.path("$ref").isTextual()) {
      String reference = node.get("$ref").asText();
      if (reference.startsWith(DEFINITIONS)) {
        DanglingReference.redirect(object, "#/components/schemas/" + reference.substring(DEFINITIONS.length()));
      } else if (SECTIONS.stream().anyMatch(section -> reference.startsWith("#/" + section + "/"))) {
        refersToOriginal = true;
        DanglingReference.redirect(object, "#/" + ORIGINAL + reference.substring(1));
      }
    }
    node.forEach(this::redirectWithin);
  }
}
