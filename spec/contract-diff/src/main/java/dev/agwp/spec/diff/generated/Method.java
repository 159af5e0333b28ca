package dev.agwp.spec.diff.generated;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The generated method of an operation. */
final class Method {
  /**
   * An argument or a response body.
   *
   * @param key identifies an argument across versions
   * @param pathIndex identifies a renamed path parameter; -1 for anything else
   */
  record Value(String key, long pathIndex, String name, boolean required, JavaType type, String place) {}

  final String key;
  final String name;
  final String place;
  /** Whether optional arguments are the setters of a request object. */
  final boolean grouped;
  /** Required arguments come first. */
  final List<Value> arguments;
  /** The bodies that are not in the signature, such as errors. Their inline schemas have classes too. */
  final List<Value> otherBodies = new ArrayList<>();
  Value result;

  private final Models models;
  private final String className;

  /** @param className the prefix of the classes for inline schemas */
  Method(Document document, Models models, Operation operation, String className, String place) {
    this.models = models;
    this.className = className;
    this.place = place;
    key = key(operation);
    name = name(operation);
    grouped = operation.node().path("x-group-parameters").asBoolean(document.root().path("x-group-parameters").asBoolean());
    List<Value> body = body(operation.node().path("requestBody"));
    arguments = parameters(document, operation);
    arguments.addAll(body);
    arguments.sort(Comparator.comparing(argument -> !argument.required()));
    result = new Value("", -1, "", false, new JavaType("void", "", place), place);
    responses(operation.node().path("responses"));
  }

  static String key(Operation operation) {
    return operation.method() + " " + operation.path();
  }

  static String name(Operation operation) {
    String id = operation.node().path("operationId").asText();
    return JavaNames.variable(id.isEmpty() ? operation.path() + " " + operation.method() : id);
  }

  private List<Value> parameters(Document document, Operation operation) {
    Map<String, Value> parameters = new LinkedHashMap<>();
    for (JsonNode written : document.parameters(operation)) {
      JsonNode parameter = models.follow(written);
      String label = parameter.path("name").asText();
      String in = parameter.path("in").asText();
      String id = in + " " + (in.equals("header") ? label.toLowerCase(Locale.ROOT) : label);
      String where = sharedPlace(written, place + " " + label);
      JsonNode holder = parameter.path("content").isEmpty() ? parameter : models.follow(parameter.get("content").iterator().next());
      JavaType type = models.type(holder.path("schema"), className + JavaNames.type(label) + "Parameter", where);
      int offset = in.equals("path") ? operation.path().indexOf("{" + label + "}") : -1;
      long index = offset < 0 ? -1 : operation.path().chars().limit(offset).filter(c -> c == '{').count();
      // A parameter that overrides one of the path takes its position among those of the operation.
      parameters.remove(id);
      parameters.put(id, new Value(id, index, label, Document.isRequired(parameter), type, where));
    }
    return new ArrayList<>(parameters.values());
  }

  /** Only the first media type determines the arguments. */
  private List<Value> body(JsonNode written) {
    JsonNode body = models.follow(written);
    List<Value> values = new ArrayList<>();
    boolean first = true;
    for (Map.Entry<String, JsonNode> content : body.path("content").properties()) {
      String mediaType = content.getKey().toLowerCase(Locale.ROOT);
      String where = sharedPlace(written, place + " request") + " " + mediaType;
      JsonNode schema = models.follow(content.getValue()).path("schema");
      List<Value> target = first ? values : otherBodies;
      if (mediaType.startsWith("multipart") || mediaType.startsWith("application/x-www-form-urlencoded")) {
        Set<String> required = new HashSet<>();
        models.fields(schema, className + "Request", where, required).forEach((label, field) -> target.add(new Value("form " + label, -1, label,
            required.contains(label), models.type(field.schema(), field.className(), field.place()), field.place())));
      } else if (!schema.isMissingNode()) {
        JavaType type = models.type(schema, className + "Request", where);
        target.add(new Value("body", -1, "body", Document.isRequired(body), type, where));
      }
      first = false;
    }
    return values;
  }

  /** The return type is that of the first media type of the lowest 2xx status, or else of the default response. */
  private void responses(JsonNode responses) {
    String success = responses.propertyStream().map(Map.Entry::getKey).filter(status -> status.startsWith("2")).min(Comparator.naturalOrder())
        .orElse("default");
    responses.forEachEntry((status, written) -> {
      boolean returned = status.equals(success);
      for (Map.Entry<String, JsonNode> content : models.follow(written).path("content").properties()) {
        JsonNode schema = models.follow(content.getValue()).path("schema");
        if (!schema.isMissingNode()) {
          String where = sharedPlace(written, place + " " + status) + " " + content.getKey().toLowerCase(Locale.ROOT);
          Value value = new Value("", -1, "", false, models.type(schema, className + JavaNames.type(status) + "Response", where), where);
          if (returned) {
            result = value;
          } else {
            otherBodies.add(value);
          }
        }
        returned = false;
      }
    });
  }

  private static String sharedPlace(JsonNode written, String own) {
    String reference = written.path("$ref").asText();
    return reference.startsWith("#/components/") ? Document.nameOf(reference) : own;
  }

  Optional<Value> argument(String argumentKey) {
    return arguments.stream().filter(argument -> argument.key().equals(argumentKey)).findFirst();
  }

  List<Value> positionalArguments() {
    return arguments.stream().filter(argument -> !grouped || argument.required()).toList();
  }

  String signature() {
    String setters = arguments.stream().filter(argument -> !argument.required())
        .map(argument -> "." + JavaNames.variable(argument.name()) + "(" + argument.type().name() + ")").collect(Collectors.joining());
    return positionalArguments().stream().map(argument -> argument.type().name() + " " + JavaNames.variable(argument.name()))
        .collect(Collectors.joining(", ", result.type().name() + " " + name + "(", grouped ? ")" + setters + ".execute()" : ")"));
  }
}
