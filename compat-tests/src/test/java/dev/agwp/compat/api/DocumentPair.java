package dev.agwp.compat.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Two OpenAPI documents in JSON that differ by one edit. {@code api/generators/pairs.yaml} has the pairs and describes their format. */
record DocumentPair(String name, String before, String after, List<String> options, boolean sample) {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final Pattern CAPITALS = Pattern.compile("\\b[A-Z_]+\\b");
  /** The fields of a pair, in the order in which they are merged. */
  private static final List<String> FIELDS =
      List.of("sent", "received", "request", "response", "body", "content", "responses", "parameters", "operation", "schemas", "schemes", "document");
  private static final Map<String, String> ABBREVIATIONS = Map.of(
      "OK", "responses: {204: {}}",
      "PAST", "deprecated: true, x-deprecated-since: '2020-01-01', x-sunset: '2021-01-01'",
      "FUTURE", "deprecated: true, x-sunset: '2999-01-01'",
      "PATH", "in: path, required: true, schema: @string",
      "REQUIRED", "in: query, required: true, schema: @string",
      "READ_ONLY", "type: string, readOnly: true",
      "NAMED", "type: object, properties: {name: @string}",
      "TAGGED", "type: object, properties: {name: @string, tag: @string}",
      "ANIMALS", """
          Cat: {type: object, required: [kind], properties: {kind: {type: string, enum: [Cat]}, type: @string}},
          Dog: {type: object, required: [kind], properties: {kind: {type: string, enum: [Dog]}, type: @string}},
          Fish: {type: object, required: [kind], properties: {kind: {type: string, enum: [Fish]}, type: @string}}""");

  static List<DocumentPair> all() throws IOException {
    List<DocumentPair> pairs = new ArrayList<>();
    for (Map.Entry<String, JsonNode> pair : YAML.readTree(Path.of("api/generators/pairs.yaml").toFile()).properties()) {
      JsonNode fields = pair.getValue();
      List<String> options = fields.has("options") ? List.of(fields.get("options").asText()) : List.of();
      pairs.add(new DocumentPair(pair.getKey(), document(fields, "$1"), document(fields, "$2"), options, fields.has("sample")));
    }
    return pairs;
  }

  private static String document(JsonNode fields, String side) throws IOException {
    ObjectNode document = YAML.createObjectNode();
    merge(document, "document", "openapi: 3.0.3, info: {title: Pets, version: 1.0.0}, paths: {}");
    if (!fields.has("alone")) {
      merge(document, "operation", "operationId: addPet");
    }
    for (String field : FIELDS.stream().filter(fields::has).toList()) {
      merge(document, field, fields.get(field).asText().replaceAll("«(.*?)¦(.*?)»", side));
    }
    if (!fields.has("alone") && document.at("/paths/~1pets/post/responses").isMissingNode()) {
      merge(document, "operation", "OK");
    }
    // OpenAPI requires a description of each response.
    document.findValues("responses").forEach(responses -> responses.forEach(response -> ((ObjectNode) response).put("description", "Done.")));
    return document.toString();
  }

  private static void merge(ObjectNode document, String field, String fragment) throws IOException {
    switch (field) {
      case "sent" -> merge(document, "request", "type: object, properties: {tag: {" + fragment + "}}");
      case "received" -> merge(document, "response", "type: object, properties: {tag: {" + fragment + "}}");
      case "request", "response" -> {
        merge(document, "schemas", "Pet: {" + fragment + "}");
        merge(document, field.equals("request") ? "body" : "content", "application/json: {schema: @Pet}");
      }
      case "body" -> merge(document, "operation", "requestBody: {content: {" + fragment + "}}");
      case "content" -> merge(document, "responses", "200: {content: {" + fragment + "}}");
      case "responses" -> merge(document, "operation", "responses: {" + fragment + "}");
      case "parameters" -> merge(document, "operation", "parameters: [" + fragment + "]");
      case "operation" -> merge(document, "document", "paths: {/pets: {post: {" + fragment + "}}}");
      case "schemas" -> merge(document, "document", "components: {schemas: {" + fragment + "}}");
      case "schemes" -> merge(document, "document", "components: {securitySchemes: {" + fragment + "}}");
      default -> YAML.readerForUpdating(document).readValue("{" + expand(fragment) + "}");
    }
  }

  private static String expand(String fragment) {
    return CAPITALS.matcher(fragment).replaceAll(word -> ABBREVIATIONS.getOrDefault(word.group(), word.group()))
        .replaceAll("@([a-z]+)", "{type: $1}").replaceAll("@(\\w+)", "{\\$ref: '#/components/schemas/$1'}");
  }

  @Override
  public String toString() {
    return name;
  }
}
