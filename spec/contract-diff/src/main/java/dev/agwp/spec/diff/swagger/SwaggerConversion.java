package dev.agwp.spec.diff.swagger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import io.swagger.parser.util.SwaggerDeserializer;
import io.swagger.v3.core.util.Json;
import io.swagger.v3.parser.converter.SwaggerConverter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Converts Swagger 2.0 to OpenAPI 3.0 with swagger-parser. The library receives a tree whose references are already resolved, and its own resolver is
 * never called, so it opens no file or connection.
 */
public final class SwaggerConversion {
  /** The key under which a converted document without a host, and its operations, keep their schemes. */
  public static final String SCHEMES = "x-contract-diff-schemes";

  private static final String JSON = "application/json";
  private static final String MULTIPART = "multipart/form-data";
  private static final String URL_ENCODED = "application/x-www-form-urlencoded";

  private final Document source;
  private final SwaggerSchemas schemas;
  private final SchemaPlaceholders placeholders;

  private SwaggerConversion(Contract swagger) {
    source = new Document(swagger, true);
    schemas = new SwaggerSchemas(source);
    placeholders = new SchemaPlaceholders(schemas);
  }

  /** Converts a joined document, reusing and modifying its nodes. Throws IllegalArgumentException if the document is invalid. */
  public static Contract toOpenApi3(Contract swagger) {
    return Contract.of(new SwaggerConversion(swagger).convert());
  }

  private ObjectNode convert() {
    JsonNode root = source.root();
    if (!root.has("paths") && !root.has("definitions")) {
      throw new IllegalArgumentException("the document has no paths and no definitions: there is nothing to compare");
    }
    ObjectNode input = copy(root).retain("swagger", "host", "basePath", "schemes", "produces", "security", "securityDefinitions");
    if (!root.has("host")) {
      input.remove("schemes");
    }
    if (input.path("produces").isEmpty()) {
      input.putArray("produces").add(JSON);
    }
    ObjectNode converted = runConverter(input.put("swagger", "2.0").set("paths", paths()));
    placeholders.restore(converted.path("paths"));
    if (!root.has("host") && !root.has("basePath")) {
      converted.remove("servers");
    }
    if (!root.has("host")) {
      addSchemes(root, converted);
    }
    source.operations(source.twins()).values()
        .forEach(each -> addSchemes(each.node(), converted.path("paths").path(each.path()).path(each.method())));
    root.forEachEntry((key, value) -> {
      if (key.startsWith("x-") || List.of("info", "tags", "externalDocs").contains(key)) {
        converted.set(key, value);
      }
    });
    root.path("definitions").forEach(schemas::upgrade);
    converted.withObjectProperty("components").set("schemas", copy(source.follow(root.path("definitions"))));
    schemas.redirect(converted);
    return converted.put(Document.FROM_SWAGGER, true);
  }

  /** The converter drops the schemes of an operation, and those of a document without a host. */
  private void addSchemes(JsonNode owner, JsonNode converted) {
    JsonNode root = source.root();
    JsonNode schemes = owner.path("schemes");
    if (schemes.isEmpty() || !(converted instanceof ObjectNode target) || (!owner.has("swagger") && schemes.equals(root.path("schemes")))) {
      return;
    }
    if (root.has("host")) {
      ArrayNode servers = target.putArray("servers");
      schemes.forEach(scheme -> servers.addObject().put("url", scheme.asText() + "://" + root.get("host").asText() + root.path("basePath").asText()));
    } else {
      target.set(SCHEMES, schemes);
    }
  }

  private static ObjectNode runConverter(ObjectNode input) {
    try {
      return Json.mapper().valueToTree(new SwaggerConverter().convert(new SwaggerDeserializer().deserialize(input)).getOpenAPI());
    } catch (IllegalArgumentException | ClassCastException | NullPointerException invalid) {
      // The library does not validate its input.
      throw new IllegalArgumentException("not valid Swagger 2.0: check its securityDefinitions, schemes and operations with a validator", invalid);
    }
  }

  private ObjectNode paths() {
    // Fails if the paths are a reference that could not be resolved.
    source.follow(source.root().path("paths"));
    ObjectNode paths = JsonNodeFactory.instance.objectNode();
    for (Operation operation : source.operations(source.twins()).values()) {
      ObjectNode item = paths.withObjectProperty(operation.path());
      operation.item().propertyStream().filter(each -> each.getKey().startsWith("x-")).forEach(each -> item.set(each.getKey(), each.getValue()));
      item.set(operation.method(), operation(operation));
    }
    return paths;
  }

  /** Shared parameters and responses are copied into the operation, because the operation determines their media types. */
  private ObjectNode operation(Operation operation) {
    ObjectNode result = copy(operation.node());
    Map<List<String>, JsonNode> parameters = new LinkedHashMap<>();
    for (JsonNode written : source.parameters(operation)) {
      JsonNode parameter = source.follow(written);
      parameters.put(List.of(parameter.path("in").asText(), isIn("body", parameter) ? "" : parameter.path("name").asText()), parameter);
    }
    consumes(operation, parameters.values()).forEach(result.putArray("consumes")::add);
    ArrayNode list = result.putArray("parameters");
    parameters.values().forEach(each -> list.add(parameter("parameter " + each.path("name").asText() + " of " + operation.name(), each)));
    ObjectNode responses = result.putObject("responses");
    source.follow(operation.node().path("responses")).forEachEntry((status, response) -> {
      if (!status.startsWith("x-")) {
        responses.set(status, response("response " + status + " of " + operation.name(), source.follow(response)));
      }
    });
    return result;
  }

  private List<String> consumes(Operation operation, Collection<JsonNode> parameters) {
    JsonNode owner = operation.node().has("consumes") ? operation.node() : source.root();
    List<String> declared = owner.path("consumes").valueStream().map(JsonNode::asText).toList();
    if (!declared.isEmpty()) {
      return declared;
    }
    if (parameters.stream().noneMatch(each -> isIn("formData", each))) {
      return List.of(JSON);
    }
    return List.of(parameters.stream().anyMatch(each -> each.findValuesAsText("type").contains("file")) ? MULTIPART : URL_ENCODED);
  }

  private ObjectNode parameter(String place, JsonNode parameter) {
    if (!List.of("query", "header", "path", "cookie", "formData", "body").contains(parameter.path("in").asText())) {
      throw new IllegalArgumentException(place + " is not valid Swagger 2.0: in must be query, header, path, formData or body");
    }
    ObjectNode result = isIn("body", parameter)
        ? copy(parameter).set("schema", placeholders.ofSchema(place, copy(parameter.path("schema"))))
        : placeholders.ofParameter(place, parameter);
    return result.put("required", Document.isRequired(parameter)).without("x-examples");
  }

  private ObjectNode response(String place, JsonNode response) {
    // The converter would turn the media type of each example into a body.
    ObjectNode result = copy(response).without("examples");
    if (response.path("schema").isObject()) {
      result.set("schema", placeholders.ofSchema(place, response.get("schema")));
    }
    ObjectNode headers = result.putObject("headers");
    source.follow(response.path("headers"))
        .forEachEntry((name, header) -> headers.set(name, placeholders.ofParameter("header " + name + " of " + place, source.follow(header))));
    return result;
  }

  private static boolean isIn(String location, JsonNode parameter) {
    return parameter.path("in").asText().equals(location);
  }

  /** A shallow copy, which is empty if the node is not an object. */
  private static ObjectNode copy(JsonNode node) {
    ObjectNode copy = JsonNodeFactory.instance.objectNode();
    node.forEachEntry(copy::set);
    return copy;
  }
}
