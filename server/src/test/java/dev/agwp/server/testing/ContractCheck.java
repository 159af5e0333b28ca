package dev.agwp.server.testing;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.dialect.Dialects;
import dev.agwp.spec.Contract;
import dev.agwp.spec.MalformedMessage;
import dev.agwp.spec.Transcoder;
import dev.agwp.spec.WireSchema;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Holds every answer that a test gets against the contract, so that each HTTP test is a test of the contract too. */
public final class ContractCheck {
  private static final Contract CONTRACT = Contract.load();
  private static final Transcoder TRANSCODER = new Transcoder(WireSchema.of(CONTRACT));
  private static final String DOCUMENT = "https://agwp.dev/openapi.json";
  private static final SchemaRegistry SCHEMAS = SchemaRegistry.withDialect(Dialects.getOpenApi30(), registry -> registry
      .schemas(Map.of(DOCUMENT, CONTRACT.document().toString()))
      .schemaRegistryConfig(SchemaRegistryConfig.builder().formatAssertionsEnabled(true).build()));
  private static final Map<String, Schema> BY_REFERENCE = new ConcurrentHashMap<>();
  /** Paths without parameters go before those that would take them for one. */
  private static final List<Answers> OPERATIONS = CONTRACT.operations().stream().map(Answers::of)
      .sorted(Comparator.comparing(answers -> answers.path().pattern().contains("[^/]+"))).toList();
  private static final int ERROR = 400;

  private ContractCheck() {}

  /** What an operation answers, by status. */
  private record Answers(String method, Pattern path, JsonNode responses) {
    static Answers of(Contract.Operation operation) {
      return new Answers(operation.method(), Pattern.compile(operation.path().replaceAll("\\{[^}]+}", "[^/]+")), operation.node().get("responses"));
    }
  }

  /** @throws AssertionError when the contract knows the operation and the answer is not one of its */
  static void check(HttpRequest request, HttpResponse<byte[]> answer) {
    String path = request.uri().getPath();
    boolean attestation = path.endsWith("/attestation") && answer.statusCode() < ERROR;
    // An attestation is the worker's own bytes under the worker's own type, which the contract leaves open.
    if (!path.startsWith("/v1/") || attestation) {
      return;
    }
    String type = answer.headers().firstValue("Content-Type").orElse("");
    if (type.startsWith("application/x-protobuf")) {
      protobuf(path, answer);
      return;
    }
    // A test may call what is no operation, or what a path does not allow, on purpose.
    OPERATIONS.stream().filter(each -> each.method().equalsIgnoreCase(request.method()) && each.path().matcher(path).matches()).findFirst()
        .map(operation -> fault(operation.responses(), answer, type)).ifPresent(fault -> {
          throw new AssertionError(request.method() + " " + path + " " + answer.statusCode() + " is not as the contract says: " + fault);
        });
  }

  /** Null when there is none. */
  private static String fault(JsonNode responses, HttpResponse<byte[]> answer, String type) {
    String status = String.valueOf(answer.statusCode());
    JsonNode response = followed(responses.path(responses.has(status) || answer.statusCode() < ERROR ? status : "default"));
    if (response.isMissingNode()) {
      return "it has no such status";
    }
    for (Map.Entry<String, JsonNode> header : response.path("headers").properties()) {
      if (followed(header.getValue()).path("required").asBoolean() && answer.headers().firstValue(header.getKey()).isEmpty()) {
        return "it is without the header " + header.getKey();
      }
    }
    if (type.startsWith("text/plain") && response.path("content").has("text/plain")) {
      return null;
    }
    JsonNode content = response.path("content").path(type);
    if (content.isMissingNode()) {
      return "it has no such Content-Type: " + type;
    }
    List<Error> errors = violations(content, new String(answer.body(), StandardCharsets.UTF_8));
    return errors.isEmpty() ? null : errors.toString();
  }

  /** Validates a JSON body against the schema that a media type of the contract refers to. */
  public static List<Error> violations(JsonNode mediaType, String body) {
    return BY_REFERENCE
        .computeIfAbsent(mediaType.at("/schema/$ref").textValue(), reference -> SCHEMAS.getSchema(SchemaLocation.of(DOCUMENT + reference)))
        .validate(body, InputFormat.JSON);
  }

  private static JsonNode followed(JsonNode node) {
    return node.has("$ref") ? CONTRACT.document().at(node.get("$ref").textValue().substring(1)) : node;
  }

  private static void protobuf(String path, HttpResponse<byte[]> answer) {
    try {
      if (answer.statusCode() >= ERROR) {
        TRANSCODER.toJson("Error", answer.body());
      }
    } catch (MalformedMessage malformed) {
      throw new AssertionError(path + " " + answer.statusCode() + " is not an Error message", malformed);
    }
  }
}
