package dev.agwp.server.contract.schema;

import static dev.agwp.server.contract.schema.Place.REF;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaRegistry;
import jakarta.annotation.Nullable;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the job types from the paths of a checked document. */
final class JobTypeReader {
  private static final Pattern PATH = Pattern.compile("/[A-Za-z0-9._:-]{0,256}");
  private static final String JSON = "application/json";
  private static final int MAX_HOPS = 32;
  private static final List<String> OTHER_METHODS =
      List.of("get", "put", "delete", "options", "head", "patch", "trace", "query", "additionalOperations");
  private static final List<String> PATH_FIELDS = List.of("post", "summary", "description", "servers", "parameters");
  private static final List<String> OPERATION_FIELDS = List.of("requestBody", "responses", "summary", "description", "operationId", "tags",
      "externalDocs", "parameters", "callbacks", "deprecated", "security", "servers");
  private static final List<String> BODY_FIELDS = List.of("content", "description", "required");
  private static final List<String> RESPONSE_FIELDS = List.of("content", "summary", "description", "headers", "links");
  private static final List<String> MEDIA_TYPE_FIELDS = List.of("schema", "description", "example", "examples", "encoding");
  private static final Pattern STATUS = Pattern.compile("default|[1-5](?:\\d\\d|XX)");

  private final SchemaInliner inliner = new SchemaInliner();
  private final Patterns patterns;
  private final SchemaRegistry registry;

  /** The validators of one job type. */
  record JobType(Schema payload, DeclaredFields fields, @Nullable Schema result) {}

  JobTypeReader(Patterns patterns) {
    this.patterns = patterns;
    registry = ContractDialect.registry(patterns);
  }

  /** Returns the types by name. The name is empty for jobs without a type. */
  Map<String, JobType> read(Place document) {
    Place paths = document.member("paths");
    Map<String, JobType> types = new LinkedHashMap<>();
    IdentityHashMap<JsonNode, JobType> byPathItem = new IdentityHashMap<>();
    for (Place path : paths.children()) {
      if (!path.isExtension()) {
        path.require(PATH.matcher(path.name()).matches(),
            "must be a slash and a job type of at most 256 letters, digits and . _ : -, or only a slash for jobs without a type");
        Place item = follow(path);
        types.put(path.name().substring(1), byPathItem.computeIfAbsent(item.node(), none -> type(item)));
      }
    }
    paths.require(!types.isEmpty(), "must have at least one job type, as a path such as /charge with a post operation");
    return types;
  }

  private JobType type(Place path) {
    OTHER_METHODS.stream().map(path::member).forEach(method -> method.require(!method.exists(), "is not allowed; a job type has only post"));
    checkFields(path, PATH_FIELDS);
    Place operation = path.member("post");
    checkFields(operation, OPERATION_FIELDS);
    JsonNode payload = payload(operation.member("requestBody"));
    JsonNode result = result(operation.member("responses"));
    return new JobType(registry.getSchema(payload), DeclaredFields.of(payload, patterns), result == null ? null : registry.getSchema(result));
  }

  private JsonNode payload(Place requestBody) {
    if (!requestBody.exists()) {
      return JsonNodeFactory.instance.objectNode().put("additionalProperties", false);
    }
    Place body = follow(requestBody);
    checkFields(body, BODY_FIELDS);
    return schema(body, "readOnly", "must allow an object, because a payload is always a JSON object; make the value a property of an object");
  }

  @Nullable
  private JsonNode result(Place responses) {
    responses.require(!responses.exists() || responses.node().isObject(), "must be an object");
    JsonNode result = null;
    for (Place status : responses.children()) {
      status.require(status.isExtension() || STATUS.matcher(status.name()).matches(), "must be an HTTP status; the result is the response 200");
      if (!status.name().startsWith("2")) {
        continue;
      }
      Place response = follow(status);
      checkFields(response, RESPONSE_FIELDS);
      JsonNode content = response.node().path("content");
      if (!content.isMissingNode() && !(content.isObject() && content.isEmpty())) {
        status.require(status.name().equals("200"), "must not have content; declare the result under the status 200");
        result = schema(response, "writeOnly", "must allow an object, because a result is always a JSON object; the SDKs store any other value as"
            + " {\"value\": ...}, so declare an object with the property value");
      }
    }
    return result;
  }

  private JsonNode schema(Place message, String omittedFlag, String ifNoObjectFits) {
    Place content = message.member("content");
    content.require(content.node().has(JSON), "must have the media type " + JSON);
    Place mediaType = follow(content.member(JSON));
    checkFields(mediaType, MEDIA_TYPE_FIELDS);
    Place schema = mediaType.member("schema");
    JsonNode inlined = schema.exists() ? inliner.inline(schema, omittedFlag) : JsonNodeFactory.instance.objectNode();
    schema.require(DeclaredFields.allowsObject(inlined), ifNoObjectFits);
    return inlined;
  }

  private static Place follow(Place start) {
    Place place = start;
    for (int hops = 0; place.node().has(REF); hops++) {
      start.require(hops < MAX_HOPS, "refers to itself, or leads through more than " + MAX_HOPS + " references");
      for (Place sibling : place.children()) {
        sibling.require(sibling.isExtension() || List.of(REF, "summary", "description").contains(sibling.name()), "is not allowed beside $ref");
      }
      place = place.member(REF).target();
    }
    return place;
  }

  /** A misspelt field here would silently turn validation off. */
  private static void checkFields(Place object, List<String> known) {
    object.require(object.node().isObject(), object.exists() ? "must be an object" : "is required");
    for (Place field : object.children()) {
      if (!field.isExtension() && !known.contains(field.name())) {
        throw field.invalid("is not a known field" + Wording.didYouMean(field.name(), known));
      }
    }
  }
}
