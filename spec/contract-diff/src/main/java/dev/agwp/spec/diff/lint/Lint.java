package dev.agwp.spec.diff.lint;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.document.Reference;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds in one document what will make later changes break. A shared schema is reported once, under its name. */
public final class Lint {
  private static final String FIELD_NUMBER = "x-protobuf-index";
  private static final double EXACT_INTEGER_MAX = 0x1p53;
  private static final Set<String> BOUNDED_FORMATS = Set.of("date", "date-time", "time", "uuid", "ipv4", "ipv6");
  private static final Pattern ESCAPES_AND_CLASSES = Pattern.compile("\\\\.|\\[(?:\\\\.|[^]])*]");

  private final Document document;
  private final boolean hasFieldNumbers;
  private final Set<Hazard> found = new LinkedHashSet<>();
  private final Set<List<Object>> visited = new HashSet<>();

  /** @param place as a change would name it */
  public record Hazard(LintRule rule, String place) {}

  /** How a schema travels: whether clients send it or read it, and whether as JSON. */
  private record Usage(boolean sent, boolean json) {}

  private Lint(Contract contract) {
    document = new Document(contract);
    hasFieldNumbers = document.root().findValue(FIELD_NUMBER) != null;
  }

  /** @throws IllegalArgumentException when a reference cannot be followed, or the document has nothing to check */
  public static List<Hazard> of(Contract contract) {
    Lint lint = new Lint(contract);
    Document document = lint.document;
    document.requireContent();
    Usage sent = new Usage(true, false);
    Usage read = new Usage(false, false);
    for (Operation operation : document.operations(document.twins()).values()) {
      lint.operation(operation.name(), operation, sent, read);
      document.callbacks(operation).forEach((key, callback) -> lint.operation(operation.name() + " callback " + key, callback, read, sent));
    }
    document.webhooks().forEach((key, webhook) -> lint.operation("webhook " + key, webhook, read, sent));
    if (document.isCollection()) {
      for (String name : document.schemas().keySet()) {
        lint.schema(name, Document.toSchema(name), new Usage(true, true));
        lint.schema(name, Document.toSchema(name), new Usage(false, true));
      }
    }
    return List.copyOf(lint.found);
  }

  private void operation(String place, Operation operation, Usage request, Usage response) {
    document.parameters(operation).forEach(each -> message(place + " " + document.follow(each).path("name").asText(), each, request));
    message(place + " request", operation.node().path("requestBody"), request);
    operation.node().path("responses").forEachEntry((status, each) -> message(place + " " + status, each, response));
  }

  /** A parameter, a header, a request body or a response. */
  private void message(String own, JsonNode written, Usage usage) {
    String place = Objects.requireNonNullElse(Document.shared(written, written), own);
    JsonNode message = document.follow(written);
    schema(place, message.path("schema"), usage);
    message.path("content").forEachEntry((type, body) -> {
      Usage ofBody = new Usage(usage.sent(), type.contains("json"));
      schema(place + " " + type, document.follow(body).path("schema"), ofBody);
      schema(place + " " + type + " itemSchema", document.follow(body).path("itemSchema"), ofBody);
    });
    message.path("headers").forEachEntry((name, header) -> message(place + " header " + name, header, usage));
  }

  private void schema(String place, JsonNode written, Usage usage) {
    if (!written.isObject()) {
      return;
    }
    Reference reference = document.reference(written);
    if (reference != null) {
      if (visited.add(List.of(reference.to(), usage))) {
        contents(reference.name(), document.schema(reference.alone()), usage);
        document.subtypes().of(reference.to()).forEach(subtype -> schema(place, Reference.to(subtype), usage));
      }
    } else if (written.findValue("$ref") == null || visited.add(List.of(written, usage))) {
      ObjectNode schema = document.schema(written);
      report(LintRule.INLINE_SCHEMA, place, !schema.path("properties").isEmpty());
      contents(place, schema, usage);
    }
  }

  private void contents(String place, ObjectNode schema, Usage usage) {
    // An enum of one value is a constant, such as a discriminator.
    report(LintRule.CLOSED_RESPONSE_ENUM, place, !usage.sent() && schema.path("enum").size() > 1);
    report(LintRule.CLOSED_RESPONSE_OBJECT, place,
        !usage.sent() && !(schema.path("additionalProperties").asBoolean(true) && schema.path("unevaluatedProperties").asBoolean(true)));
    report(LintRule.INT64_IN_JSON, place, usage.json() && isInexact(schema));
    report(LintRule.MISSING_LIMIT, place, usage.sent() && !isLimited(schema));
    schema.path("properties").forEachEntry((name, property) -> {
      report(LintRule.MISSING_FIELD_NUMBER, place + "." + name,
          hasFieldNumbers && !schema.path("x-json-only").asBoolean() && !property.has(FIELD_NUMBER));
      if (!document.schema(property).path(usage.sent() ? "readOnly" : "writeOnly").asBoolean()) {
        schema(place + "." + name, property, usage);
      }
    });
    schema(place + "[]", schema.path("items"), usage);
    schema.path("prefixItems").forEach(item -> schema(place + "[]", item, usage));
    schema(place + ".*", schema.path("additionalProperties"), usage);
    schema.path("patternProperties").forEach(member -> schema(place + ".*", member, usage));
    schema.path(SchemaForm.VARIANTS)
        .forEach(group -> group.forEachEntry((keyword, variants) -> variants.forEach(variant -> schema(place + " " + keyword, variant, usage))));
  }

  private static boolean isInexact(ObjectNode schema) {
    return schema.path("type").asText().equals("integer") && schema.path("format").asText().endsWith("int64")
        && schema.path("maximum").asDouble(Double.MAX_VALUE) > EXACT_INTEGER_MAX;
  }

  private static boolean isLimited(ObjectNode schema) {
    return schema.has("enum") || schema.has("x-extensible-enum") || schema.has(SchemaForm.VARIANTS) || switch (schema.path("type").asText()) {
      case "string" -> schema.has("maxLength") || BOUNDED_FORMATS.contains(schema.path("format").asText()) || hasBoundedPattern(schema);
      case "array" -> schema.has("maxItems");
      case "integer", "number" -> schema.has("maximum") || schema.has("exclusiveMaximum");
      case "object" -> schema.has("maxProperties") || !schema.path("additionalProperties").isObject();
      default -> true;
    };
  }

  /** Anchored at both ends, and without an open repetition. */
  private static boolean hasBoundedPattern(ObjectNode schema) {
    String operators = ESCAPES_AND_CLASSES.matcher(schema.path("pattern").asText()).replaceAll("");
    return operators.startsWith("^") && operators.endsWith("$") && Stream.of("*", "+", ",}").noneMatch(operators::contains);
  }

  private void report(LintRule rule, String place, boolean applies) {
    if (applies) {
      found.add(new Hazard(rule, place));
    }
  }
}
