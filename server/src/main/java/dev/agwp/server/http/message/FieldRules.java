package dev.agwp.server.http.message;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyNamingStrategies.SnakeCaseStrategy;
import dev.agwp.server.message.FieldError;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.spec.Contract;
import jakarta.validation.ConstraintViolation;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.ws.rs.core.UriInfo;
import java.io.IOException;
import java.lang.reflect.Parameter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/** Says what a field must be in the words and numbers of the contract, which is the only place that states them. */
public final class FieldRules {
  private static final Pattern INDEX = Pattern.compile("\\[(\\d+)");
  /** The start of the patterns for labels, which are too cryptic for an error message. */
  private static final String LABEL_PATTERN = "^[^,\\x22\\x5c\\x00-\\x1f\\x7f-\\x9f]+";

  private final Contract contract;
  private final Map<Class<?>, ValueRules> byMessage = new ConcurrentHashMap<>();

  public FieldRules(Contract contract) {
    this.contract = contract;
  }

  /** The refusal for values that a constraint of the contract forbids; one error a field. */
  public ApiException explain(Set<ConstraintViolation<?>> violations) {
    Map<String, FieldError> inOrder = new TreeMap<>();
    for (ConstraintViolation<?> violation : violations) {
      Place place = place(violation.getPropertyPath());
      inOrder.putIfAbsent(inOrder(violation.getPropertyPath()),
          new FieldError().field(place.field()).message(broken(place.schema(), violation.getInvalidValue())));
    }
    return refusal(List.copyOf(inOrder.values()));
  }

  /** A key that sorts the third item of a list before its tenth. */
  private static String inOrder(Path path) {
    return INDEX.matcher(path.toString()).replaceAll(index -> String.format("[%9s", index.group(1)));
  }

  /** What the argument for this parameter must be. */
  public ValueRules of(String operationId, Parameter parameter) {
    JsonNode known = parameter(operationId, snakeCase(parameter.getName()));
    return known == null ? of(parameter.getType())
        : ValueRules.of(this::resolve, resolve(known.path("schema")), known.path("required").asBoolean(),
            Json.MAPPER.constructType(parameter.getType()));
  }

  /** What a message must be. */
  ValueRules of(Class<?> message) {
    return byMessage.computeIfAbsent(message,
        type -> ValueRules.of(this::resolve, contract.schema(type.getSimpleName()), true, Json.MAPPER.constructType(type)));
  }

  /**
   * The refusal for a value that is not of the field's type.
   *
   * @param again reads the message from its beginning: of some values Jackson tells a part alone
   */
  public ApiException explain(String schemaName, JsonMappingException misfit, JsonParser again) throws IOException {
    JsonNode schema = contract.schema(schemaName);
    StringBuilder field = new StringBuilder();
    JsonPointer place = JsonPointer.empty();
    for (JsonMappingException.Reference step : misfit.getPath()) {
      if (step.getFieldName() == null) {
        field.append('[').append(step.getIndex()).append(']');
        schema = resolve(schema.path("items"));
        place = place.appendIndex(step.getIndex());
      } else {
        field.append(field.isEmpty() ? "" : ".").append(step.getFieldName());
        schema = resolve(schema.path("properties").path(step.getFieldName()));
        place = place.appendProperty(step.getFieldName());
      }
    }
    return refusal(field.toString(), rule(schema) + ", got " + Json.shown(again, place));
  }

  /** The names of an operation's query parameters. */
  public List<String> queryParameters(String operationId) {
    return parameters(operation(operationId)).stream()
        .filter(parameter -> parameter.path("in").asText().equals("query"))
        .map(parameter -> parameter.path("name").asText())
        .toList();
  }

  /** The names of the top-level fields of an operation's request body. */
  List<String> bodyFields(String operationId) {
    return body(operationId).path("properties").propertyStream().map(Map.Entry::getKey).toList();
  }

  /** The refusal for a query or path parameter that is not of its type. */
  public ApiException explainParameter(String name, UriInfo uri) {
    JsonNode schema = contract.operations().stream()
        .flatMap(operation -> parameters(operation.node()).stream())
        .filter(parameter -> parameter.path("name").asText().equals(name))
        .map(parameter -> parameter.path("schema"))
        .findFirst()
        .orElseThrow();
    String value = uri.getQueryParameters().containsKey(name) ? uri.getQueryParameters().getFirst(name) : uri.getPathParameters().getFirst(name);
    return refusal(name, rule(schema) + got(value));
  }

  static String broken(JsonNode schema, Object value) {
    if (value == null) {
      return "is required";
    }
    String rule = value instanceof Number
        ? "must be " + schema.path("minimum").asText() + ".." + schema.path("maximum").asText() : rule(schema);
    return rule + got(value);
  }

  /** The refusal for one field. */
  static ApiException refusal(String field, String message) {
    return refusal(List.of(new FieldError().field(field).message(message)));
  }

  /** The refusal for these fields, of which there is one. */
  public static ApiException refusal(List<FieldError> errors) {
    FieldError first = errors.get(0);
    String more = errors.size() == 1 ? "" : " (and " + (errors.size() - 1) + " more, see errors)";
    return new ApiException(INVALID_ARGUMENT, first.getField() + " " + first.getMessage() + more, errors);
  }

  private record Place(String field, JsonNode schema) {}

  // claimJob.claimJobRequest.queues[3].<list element> -> queues[3], with the schema found on the way.
  private Place place(Path path) {
    StringBuilder field = new StringBuilder();
    JsonNode schema = null;
    String operationId = "";
    for (Path.Node node : path) {
      if (node.getKind() == ElementKind.METHOD) {
        operationId = node.getName();
      } else if (node.getKind() == ElementKind.PARAMETER) {
        String name = snakeCase(node.getName());
        JsonNode parameter = parameter(operationId, name);
        schema = parameter == null ? body(operationId) : parameter.path("schema");
        field.append(parameter == null ? "" : name);
      } else {
        if (node.getIndex() != null) {
          field.append('[').append(node.getIndex()).append(']');
          schema = resolve(schema.path("items"));
        }
        if (node.getKind() == ElementKind.PROPERTY) {
          String name = snakeCase(node.getName());
          field.append(field.isEmpty() ? "" : ".").append(name);
          schema = resolve(schema.path("properties").path(name));
        }
      }
    }
    return new Place(field.isEmpty() ? "body" : field.toString(), schema);
  }

  private JsonNode parameter(String operationId, String name) {
    return parameters(operation(operationId)).stream()
        .filter(parameter -> parameter.path("name").asText().equals(name))
        .findFirst()
        .orElse(null);
  }

  private JsonNode body(String operationId) {
    return resolve(operation(operationId).path("requestBody").path("content").path("application/json").path("schema"));
  }

  private JsonNode operation(String operationId) {
    return contract.operations().stream()
        .filter(operation -> operation.id().equals(operationId))
        .findFirst()
        .orElseThrow()
        .node();
  }

  private List<JsonNode> parameters(JsonNode operation) {
    List<JsonNode> found = new ArrayList<>();
    operation.path("parameters").forEach(parameter -> found.add(resolve(parameter)));
    return found;
  }

  private JsonNode resolve(JsonNode node) {
    if (node.has("allOf")) {
      return resolve(node.path("allOf").get(0));
    }
    return node.has("$ref") ? contract.document().at(node.get("$ref").asText().substring(1)) : node;
  }

  static String rule(JsonNode schema) {
    if (schema.has("enum")) {
      return "must be one of " + words(schema.get("enum"));
    }
    return switch (schema.path("type").asText()) {
      case "integer" -> "must be an integer" + (schema.has("minimum")
          ? ", " + schema.path("minimum").asText() + ".." + schema.path("maximum").asText() : "");
      case "boolean" -> "must be true or false";
      case "array" -> "must be a list of " + schema.path("minItems").asText() + ".." + schema.path("maxItems").asText()
          + " items";
      case "object" -> "must be an object";
      case "string" -> text(schema);
      default -> "is malformed";
    };
  }

  private static String text(JsonNode schema) {
    if (schema.path("format").asText().equals("date-time")) {
      return "must be an RFC 3339 time such as 2026-12-01T10:00:00.000Z";
    }
    if (schema.path("format").asText().equals("byte")) {
      return "must be base64";
    }
    String length = !schema.has("maxLength") ? ""
        : " of " + (schema.has("minLength") ? schema.path("minLength").asText() + ".." : "at most ")
            + schema.path("maxLength").asText() + " characters";
    if (schema.path("pattern").asText().startsWith(LABEL_PATTERN)) {
      boolean oneLabel = schema.path("pattern").asText().equals(LABEL_PATTERN + "$");
      return "must be a string" + length + (oneLabel ? " without commas," : " with up to 16 comma-separated labels and without")
          + " double quotes, backslashes or control characters";
    }
    String pattern = schema.has("pattern") ? " matching " + schema.path("pattern").asText() : "";
    return "must be a string" + length + pattern;
  }

  private static String words(JsonNode values) {
    List<String> words = new ArrayList<>();
    values.forEach(value -> words.add(value.asText()));
    return String.join(", ", words);
  }

  private static String got(Object value) {
    if (value instanceof String text) {
      return ", got " + Quoted.text(text);
    }
    return value instanceof Number || value instanceof Boolean ? ", got " + Quoted.bare(value) : "";
  }

  private static String snakeCase(String javaName) {
    return SnakeCaseStrategy.INSTANCE.translate(javaName);
  }
}
