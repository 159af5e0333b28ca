package dev.agwp.spec.diff.source;

import static dev.agwp.spec.diff.source.DocumentSource.members;

import dev.agwp.spec.diff.source.DocumentSource.Operation;
import java.util.List;

/** Makes the nodes of a Swagger 2.0 file reachable by their OpenAPI 3 keys, so that a change to the converted document is located in that file. */
final class SwaggerLines {
  private SwaggerLines() {}

  static void addAliases(DocumentSource document) {
    SourceNode root = document.root();
    root.getOrAdd("components").alias("schemas", root.get("definitions"));
    root.getOrAdd("components").alias("securitySchemes", root.get("securityDefinitions"));
    root.alias("servers", root.get("basePath"));
    root.alias("servers", root.get("host"));
    root.alias("servers", root.get("schemes"));
    document.operations().values().forEach(operation -> addBodies(document, operation));
  }

  private static void addBodies(DocumentSource document, Operation operation) {
    SourceNode node = document.follow(operation.node());
    node.alias("servers", node.get("schemes"));
    List<String> consumes = mediaTypes(document, node, "consumes", "application/json", "application/x-www-form-urlencoded", "multipart/form-data");
    for (SourceNode parameter : document.parameters(operation)) {
      if (parameter.text("in").equals("body")) {
        node.alias("requestBody", parameter);
        consumes.forEach(type -> mediaType(parameter, type).alias("schema", parameter.get("schema")));
      } else if (parameter.text("in").equals("formData")) {
        for (String type : consumes) {
          mediaType(node.getOrAdd("requestBody"), type).getOrAdd("properties").addRenamed(parameter.text("name"), parameter);
        }
      }
    }
    for (SourceNode written : members(node.get("responses"))) {
      SourceNode response = document.follow(written);
      if (response.get("schema") != null) {
        mediaTypes(document, node, "produces", "application/json").forEach(type -> mediaType(response, type).alias("schema", response.get("schema")));
      }
    }
  }

  private static SourceNode mediaType(SourceNode message, String type) {
    return message.getOrAdd("content").getOrAdd(type);
  }

  private static List<String> mediaTypes(DocumentSource document, SourceNode operation, String key, String... defaults) {
    SourceNode owner = operation.get(key) == null ? document.root() : operation;
    List<String> declared = members(owner.get(key)).stream().map(SourceNode::text).toList();
    return declared.isEmpty() ? List.of(defaults) : declared;
  }
}
