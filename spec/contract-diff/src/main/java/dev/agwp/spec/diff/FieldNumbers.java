package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Alike;
import dev.agwp.spec.diff.document.Document;
import java.util.HashSet;
import java.util.Set;

/** Compares what the document pins for Protobuf: numbers and types of fields, numbers of enum values, names. */
final class FieldNumbers {
  private static final String INDEX = "x-protobuf-index";
  private static final String ENUM = "x-protobuf-enum";
  private static final String RESERVED = "x-protobuf-reserved";
  private static final String JSON_ONLY = "x-json-only";

  private final Document before;
  private final Document after;
  private final Changes changes;

  FieldNumbers(Document before, Document after, Changes changes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
  }

  void compare(Alike alike) {
    for (String name : new String[] {"x-protobuf-package", "x-protobuf-options"}) {
      changes.changed(Rule.PROTOBUF_NAME_CHANGED, name, before.root().path(name), after.root().path(name));
    }
    before.schemas().forEach((name, old) -> {
      JsonNode now = after.schemas().get(name);
      if (now != null && !alike.are(old, now)) {
        jsonOnly(name, old.path(JSON_ONLY).asBoolean(), now.path(JSON_ONLY).asBoolean());
        message(name, old, now);
        enumeration(name, old, now);
      }
    });
  }

  private void jsonOnly(String name, boolean was, boolean is) {
    if (is && !was) {
      changes.removed(Rule.PROTOBUF_MESSAGE_REMOVED, name, name);
    } else if (was && !is) {
      changes.added(Rule.PROTOBUF_MESSAGE_ADDED, name, name);
    }
  }

  private void message(String name, JsonNode old, JsonNode now) {
    Set<Integer> taken = new HashSet<>();
    old.path("properties").properties().forEach(property -> {
      String where = name + "." + property.getKey();
      JsonNode was = property.getValue();
      JsonNode is = now.path("properties").path(property.getKey());
      if (is.isMissingNode()) {
        taken.add(was.path(INDEX).asInt());
        return;
      }
      if (was.has(INDEX) && !is.has(INDEX)) {
        changes.removed(Rule.FIELD_NUMBER_MISSING, where, Change.text(was.get(INDEX)));
      } else if (was.has(INDEX)) {
        changes.changed(Rule.FIELD_NUMBER_MOVED, where, was.get(INDEX), is.get(INDEX));
      }
      if (was.has(INDEX) && (!was.equals(is) || was.findValue("$ref") != null)) {
        value(where, was, is);
        value(where + "[]", was.path("items"), is.path("items"));
      }
    });
    old.path(RESERVED).forEach(number -> {
      taken.add(number.asInt());
      if (!contains(now.path(RESERVED), number)) {
        changes.removed(Rule.RESERVED_NUMBER_FREED, name, Change.text(number));
      }
    });
    boolean pinned = old.findValue(INDEX) != null;
    now.path("properties").properties().forEach(property -> {
      if (old.path("properties").has(property.getKey())) {
        return;
      }
      JsonNode index = property.getValue().path(INDEX);
      if (pinned && index.isMissingNode()) {
        changes.added(Rule.FIELD_NUMBER_MISSING, name + "." + property.getKey(), property.getKey());
      } else if (taken.contains(index.asInt()) && !index.isMissingNode()) {
        changes.added(Rule.FIELD_NUMBER_REUSED, name + "." + property.getKey(), Change.text(index));
      }
    });
  }

  private void value(String place, JsonNode old, JsonNode now) {
    changes.changed(Rule.FIELD_TYPE_CHANGED, place, type(old), type(now));
    if (type(old).equals(type(now)) && !bytes(before.schema(old)).equals(bytes(after.schema(now)))) {
      changes.add(Rule.FIELD_TYPE_CHANGED, place, kind(before.schema(old)), kind(after.schema(now)));
    }
    enumeration(place, old, now);
  }

  /** How a value stands in a message: a reader of another kind gets another value, or none. */
  private static String bytes(ObjectNode schema) {
    return switch (schema.path("type").asText()) {
      case "number" -> schema.path("format").asText().equals("float") ? "4 bytes" : "8 bytes";
      case "integer", "boolean" -> "as many as the number needs";
      default -> schema.has(ENUM) ? "as many as the number needs" : "with their count before";
    };
  }

  private static String kind(ObjectNode schema) {
    return ((schema.has(ENUM) ? "enum" : schema.path("type").asText()) + " " + schema.path("format").asText()).strip();
  }

  private void enumeration(String place, JsonNode old, JsonNode now) {
    changes.changed(Rule.PROTOBUF_NAME_CHANGED, place, old.path("x-protobuf-enum-name"), now.path("x-protobuf-enum-name"));
    old.path(ENUM).properties().forEach(
        value -> changes.changed(Rule.ENUM_NUMBER_MOVED, place + " " + value.getKey(), value.getValue(), now.path(ENUM).path(value.getKey())));
    Set<JsonNode> taken = new HashSet<>();
    old.path(ENUM).forEach(taken::add);
    now.path(ENUM).properties().forEach(value -> {
      if (!old.path(ENUM).has(value.getKey()) && taken.contains(value.getValue())) {
        changes.added(Rule.ENUM_NUMBER_MOVED, place + " " + value.getKey(), Change.text(value.getValue()));
      }
    });
  }

  private static JsonNode type(JsonNode property) {
    return property.path("x-protobuf-data-type");
  }

  private static boolean contains(JsonNode list, JsonNode wanted) {
    for (JsonNode each : list) {
      if (each.equals(wanted)) {
        return true;
      }
    }
    return false;
  }
}
