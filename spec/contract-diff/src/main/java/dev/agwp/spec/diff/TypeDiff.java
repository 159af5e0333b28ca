package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Compares the types of two schemas, their formats, and whether null is one of them. */
final class TypeDiff {
  private static final Map<String, String> WIDER = Map.of("int32", "int64", "float", "double", "integer", "int64", "number", "double");
  /** Those that OpenAPI and JSON Schema define. Checkers and generators pass over all others. */
  private static final Set<String> FORMATS =
      Set.of("int32", "int64", "float", "double", "byte", "binary", "date", "date-time", "time", "duration", "email",
          "idn-email", "hostname", "idn-hostname", "ipv4", "ipv6", "uri", "uri-reference", "iri", "iri-reference", "uri-template", "uuid", "regex",
          "json-pointer", "relative-json-pointer");
  /** Formats that say how to display a string and allow every value. */
  private static final Set<String> HINTS = Set.of("password", "textarea", "html", "commonmark", "markdown");
  /** A value is written otherwise with them than without. */
  private static final Set<String> OTHER_BYTES = Set.of("byte", "binary");
  /** What only a schema of that type says. */
  private static final Map<String, List<String>> TELLS = Map.of("object", List.of("properties", "required", "additionalProperties"),
      "array", List.of("items", "minItems", "maxItems"), "string", List.of("minLength", "maxLength", "pattern"));

  private final Changes changes;
  private final boolean inText;

  /** @param inText whether the values are in a URL or header rather than in JSON */
  TypeDiff(Changes changes, boolean inText) {
    this.changes = changes;
    this.inText = inText;
  }

  /** @return whether what is below is worth comparing: one set of types holds the other */
  boolean compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    String was = type(old, now);
    String is = type(now, old);
    if (!was.equals(is)) {
      boolean fits = request ? holds(is, was) : holds(was, is);
      changes.add(fits ? request ? Rule.REQUEST_TYPE_WIDENED : Rule.RESPONSE_TYPE_NARROWED
          : request ? Rule.REQUEST_TYPE_CHANGED : Rule.RESPONSE_TYPE_CHANGED, place, was, is);
      if (!fits && !(request ? holds(was, is) : holds(is, was))) {
        return false;
      }
    }
    format(place, old, now, request);
    nulls(place, old, now, direction);
    return true;
  }

  /** Its type, or the one that all it says is about where only the other schema has a type. */
  private static String type(ObjectNode schema, ObjectNode other) {
    String type = schema.path("type").asText();
    String expected = other.path("type").asText();
    if (type.isEmpty() && TELLS.getOrDefault(expected, List.of()).stream().anyMatch(schema::has)) {
      return expected;
    }
    if (type.isEmpty() && !schema.path("enum").isEmpty() && (!expected.isEmpty() || !JsonValues.areEqual(schema.get("enum"), other.path("enum")))) {
      TreeSet<String> types = new TreeSet<>();
      schema.get("enum")
          .forEach(value -> types.add(value.isIntegralNumber() ? "integer" : value.getNodeType().name().toLowerCase(java.util.Locale.ROOT)));
      return String.join("|", types);
    }
    return type;
  }

  /** No type stands for any. */
  static boolean holds(String wide, String narrow) {
    List<String> all = List.of(wide.split("\\|"));
    return wide.isEmpty() || !narrow.isEmpty()
        && List.of(narrow.split("\\|")).stream().allMatch(type -> all.contains(type) || type.equals("integer") && all.contains("number"));
  }

  /**
   * Whether exactly one of the schemas allows a type. The type's keywords then restrict no value that both versions know. False if a schema has no
   * type, because its keywords then imply one.
   */
  static boolean isOnOneSide(String type, ObjectNode old, ObjectNode now) {
    return old.has("type") && now.has("type") && allows(old, type) != allows(now, type);
  }

  private static boolean allows(ObjectNode schema, String type) {
    return holds(schema.path("type").asText(), type.equals("number") ? "integer" : type);
  }

  /** Whether a schema is nullable or has no type. Keywords such as {@code properties} imply a type, which authors often omit. */
  static boolean acceptsNull(ObjectNode schema) {
    return schema.has("nullable") || schema.propertyStream().map(Map.Entry::getKey).allMatch(SchemaForm::isNote);
  }

  private void format(String place, ObjectNode old, ObjectNode now, boolean request) {
    JsonNode was = formatUnlessHint(old);
    JsonNode is = formatUnlessHint(now);
    if (!FORMATS.contains(was.asText()) && !FORMATS.contains(is.asText())) {
      changes.changed(Rule.DESCRIPTION_CHANGED, place, old.path("format"), now.path("format"));
      return;
    }
    if (request) {
      // Without a format generators take the narrower type of a number.
      boolean widened = is.asText().equals(WIDER.get(was.asText(old.path("type").asText())))
          || was.isMissingNode() && is.asText().equals("int32") && old.path("minimum").canConvertToInt() && old.path("maximum").canConvertToInt()
          || is.isMissingNode() && !OTHER_BYTES.contains(was.asText()) && !WIDER.containsValue(was.asText());
      changes.changed(widened ? Rule.REQUEST_FORMAT_WIDENED : Rule.REQUEST_FORMAT_CHANGED, place, old.path("format"), now.path("format"));
    } else {
      boolean narrowed = was.isMissingNode() && !OTHER_BYTES.contains(is.asText());
      changes.changed(narrowed ? Rule.RESPONSE_FORMAT_NARROWED : Rule.RESPONSE_FORMAT_CHANGED, place, old.path("format"), now.path("format"));
    }
  }

  private static JsonNode formatUnlessHint(ObjectNode schema) {
    return HINTS.contains(schema.path("format").asText()) ? MissingNode.getInstance() : schema.path("format");
  }

  void nulls(String place, ObjectNode old, ObjectNode now, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    boolean was = old.path("nullable").asBoolean();
    boolean is = now.path("nullable").asBoolean();
    if (inText && was != is && was == request) {
      changes.add(Rule.KEYWORD_WITHOUT_EFFECT, place, was ? "nullable" : "", is ? "nullable" : "", "A URL or header cannot carry null.");
    } else if (was && !is) {
      changes.removed(request ? Rule.REQUEST_NULL_REFUSED : Rule.RESPONSE_NULL_REFUSED, place, "nullable");
    } else if (is && !was) {
      changes.added(request ? Rule.REQUEST_NULL_ALLOWED : Rule.RESPONSE_NULL_ALLOWED, place, "nullable");
    }
  }
}
