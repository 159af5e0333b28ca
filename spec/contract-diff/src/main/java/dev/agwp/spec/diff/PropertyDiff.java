package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the properties of two objects. One that is never sent this way cannot break who sends or reads it. */
final class PropertyDiff {
  private final Document before;
  private final Document after;
  private final Changes changes;
  private final Lifetimes lifetimes;
  private final SchemaDiff schemas;

  PropertyDiff(Document before, Document after, Changes changes, Lifetimes lifetimes, SchemaDiff schemas) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.lifetimes = lifetimes;
    this.schemas = schemas;
  }

  void compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    Set<String> wasRequired = names(old.path("required"));
    Set<String> isRequired = names(now.path("required"));
    undeclared(place, old, now, wasRequired, isRequired, request);
    old.path("properties").properties().forEach(property -> {
      String name = property.getKey();
      String where = place + "." + name;
      JsonNode same = now.path("properties").path(name);
      boolean was = isSent(before, property.getValue(), request);
      boolean is = isSent(after, same, request);
      // In OpenAPI 3.0, readOnly and writeOnly beside a reference count only when they change.
      if (was && is && !property.getValue().equals(same) && property.getValue().has("$ref") && same.has("$ref")
          && isMarkedUnsent(before, property.getValue(), request) != isMarkedUnsent(after, same, request)) {
        is = !isMarkedUnsent(after, same, request);
        was = !is;
      }
      if (was && same.isMissingNode()) {
        Rule rule = lifetimes.removal(request ? Rule.REQUEST_PROPERTY_REMOVED : Rule.RESPONSE_PROPERTY_REMOVED, property.getValue());
        changes.removed(rule, where, kind(before, property.getValue()));
        if (request && !rule.isRetirement() && now.path("additionalProperties").isObject()) {
          schemas.compare(where, property.getValue(), now.get("additionalProperties"), direction);
        }
        if (isRequired.contains(name) && !wasRequired.contains(name)) {
          required(where, true, request);
        }
      } else if (was && !is) {
        changes.added(request ? Rule.REQUEST_READ_ONLY : Rule.RESPONSE_WRITE_ONLY, where, request ? "readOnly" : "writeOnly");
      } else if (was) {
        kept(where, property.getValue(), wasRequired.contains(name), same, isRequired.contains(name), direction);
      } else if (is && !same.isMissingNode()) {
        changes.removed(addition(isRequired.contains(name), request), where, request ? "readOnly" : "writeOnly");
      }
    });
    added(place, old, now, wasRequired, isRequired, request);
    shutOut(place, old, now, request);
  }

  private void shutOut(String place, ObjectNode old, ObjectNode now, boolean request) {
    Set<String> names = names(now.path(SchemaForm.SHUT_OUT));
    names.removeAll(names(old.path(SchemaForm.SHUT_OUT)));
    Rule rule = request ? Rule.REQUEST_CLOSED : Rule.RESPONSE_PROPERTY_REMOVED;
    JsonNode was = old.path("properties");
    names.stream().sorted().filter(name -> was.has(name) && isSent(before, was.get(name), request))
        .forEach(name -> changes.added(rule, place + "." + name, "outside the closed member of allOf"));
  }

  private void added(String place, ObjectNode old, ObjectNode now, Set<String> wasRequired, Set<String> isRequired, boolean request) {
    now.path("properties").properties().stream().filter(property -> !old.path("properties").has(property.getKey())).forEach(property -> {
      String where = place + "." + property.getKey();
      // It may have been required without being described.
      boolean was = wasRequired.contains(property.getKey());
      boolean is = isRequired.contains(property.getKey());
      if (isSent(after, property.getValue(), request)) {
        boolean forbidden = !request && forbids(old, property.getKey(), property.getValue());
        changes.added(forbidden ? Rule.RESPONSE_FORBIDDEN_PROPERTY_ADDED : addition(is && !was, request), where, kind(after, property.getValue()));
        // Callers could send it already, as an entry of the map.
        if (request && old.path("additionalProperties").isObject()) {
          schemas.compare(where, old.get("additionalProperties"), property.getValue(), Direction.REQUEST);
        }
        if (was && !is) {
          required(where, false, request);
        }
      }
      lifetimes.added(where, property.getValue());
    });
  }

  /** Whether a response schema rejects a property that it does not declare. */
  private boolean forbids(ObjectNode old, String name, JsonNode property) {
    // A variant or a conditional schema can declare the property for unevaluatedProperties.
    boolean conditional = Stream.of(SchemaForm.VARIANTS, SchemaForm.ALSO, "if", "dependentSchemas").anyMatch(old::has);
    JsonNode others = old.path("patternProperties").propertyStream().filter(pattern -> PatternDiff.matches(pattern.getKey(), name))
        .map(Map.Entry::getValue).findFirst()
        .orElse(old.path(old.has("additionalProperties") || conditional ? "additionalProperties" : "unevaluatedProperties"));
    return others.isObject() ? !schemas.isCompatible(others, property, Direction.RESPONSE) : !others.asBoolean(true);
  }

  private void undeclared(String place, ObjectNode old, ObjectNode now, Set<String> wasRequired, Set<String> isRequired, boolean request) {
    Set<String> undeclared = new HashSet<>(wasRequired);
    undeclared.addAll(isRequired);
    undeclared.removeIf(name -> wasRequired.contains(name) == isRequired.contains(name));
    undeclared.removeIf(name -> old.path("properties").has(name) || now.path("properties").has(name));
    undeclared.forEach(name -> required(place + "." + name, isRequired.contains(name), request));
  }

  private void kept(String place, JsonNode old, boolean wasRequired, JsonNode now, boolean isRequired, Direction direction) {
    if (wasRequired != isRequired) {
      required(place, isRequired, direction == Direction.REQUEST);
    }
    lifetimes.compare(Rule.PROPERTY_DEPRECATED, place, old, now);
    schemas.compare(place, old, now, direction, wasRequired);
  }

  private void required(String place, boolean required, boolean request) {
    changes.add(request ? required ? Rule.REQUEST_PROPERTY_REQUIRED : Rule.REQUEST_PROPERTY_OPTIONAL
        : required ? Rule.RESPONSE_PROPERTY_REQUIRED : Rule.RESPONSE_PROPERTY_OPTIONAL, place, word(!required), word(required));
  }

  private static Rule addition(boolean required, boolean request) {
    return !request ? Rule.RESPONSE_PROPERTY_ADDED : required ? Rule.REQUEST_REQUIRED_PROPERTY_ADDED : Rule.REQUEST_PROPERTY_ADDED;
  }

  private static boolean isSent(Document document, JsonNode property, boolean request) {
    String other = request ? "readOnly" : "writeOnly";
    return !property.path(other).asBoolean() && !(property.has("$ref") || property.has("allOf"))
        || !document.schema(property).path(other).asBoolean();
  }

  private static boolean isMarkedUnsent(Document document, JsonNode property, boolean request) {
    return document.intendedSchema(property).has(request ? "readOnly" : "writeOnly");
  }

  private static Set<String> names(JsonNode list) {
    Set<String> names = new HashSet<>();
    list.forEach(name -> names.add(name.asText()));
    return names;
  }

  private static String word(boolean required) {
    return required ? "required" : "optional";
  }

  private static String kind(Document document, JsonNode property) {
    boolean refers = property.has("$ref") || property.has("allOf");
    return document.schema(property).path("type").asText(refers ? "object" : "")
        + (property.has("format") ? " " + property.get("format").asText() : "");
  }
}
