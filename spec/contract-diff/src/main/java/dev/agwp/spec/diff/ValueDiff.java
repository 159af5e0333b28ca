package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.Set;
import java.util.stream.Stream;

/** Compares the values that two schemas allow, or know of. */
final class ValueDiff {
  private static final String OPEN_SET = "x-extensible-enum";

  private final Changes changes;
  private final Lifetimes lifetimes;

  ValueDiff(Changes changes, Lifetimes lifetimes) {
    this.changes = changes;
    this.lifetimes = lifetimes;
  }

  void compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    if (old.has("enum") && !now.has("enum")) {
      changes.removed(request ? Rule.REQUEST_ENUM_OPENED : Rule.RESPONSE_ENUM_OPENED, place, Change.text(old.get("enum")));
    } else if (!old.has("enum") && now.has("enum")) {
      changes.added(request ? Rule.REQUEST_ENUM_CLOSED : Rule.RESPONSE_ENUM_CLOSED, place, Change.text(now.get("enum")));
    } else {
      sets(place, old, old.path("enum"), now.path("enum"),
          request ? Rule.REQUEST_ENUM_VALUE_ADDED : Rule.RESPONSE_ENUM_VALUE_ADDED,
          request ? Rule.REQUEST_ENUM_VALUE_REMOVED : Rule.RESPONSE_ENUM_VALUE_REMOVED);
    }
    // Where the type gains or loses null too, that is told already.
    if (old.has("nullable") && now.has("nullable")) {
      listedNull(place, old, now, direction);
    }
    openValues(place, old, now, request);
    if (old.has(SchemaForm.DEPRECATED_VALUES) || now.has(SchemaForm.DEPRECATED_VALUES)) {
      listed(now).forEach(value -> lifetimes.compareValue(place, value, lifetime(old, value), lifetime(now, value)));
    }
    if (request && !old.has("enum") && !now.has("enum")) {
      // Any text fits, known or not.
      sets(place, old, old.path(SchemaForm.KNOWN), now.path(SchemaForm.KNOWN), Rule.REQUEST_ENUM_VALUE_ADDED, Rule.VARIANTS_HARMLESS);
    }
  }

  /** Clients compare a response with the known values of an open set, whether an extension or an anyOf lists them. */
  private void knownValues(String place, ObjectNode old, ObjectNode now) {
    if (Stream.of(old, now).anyMatch(schema -> schema.has(OPEN_SET) || schema.has(SchemaForm.KNOWN))) {
      // An anyOf that becomes its plain type only loses documentation.
      boolean undocumented = !old.has(OPEN_SET) && listed(now).isEmpty();
      sets(place, old, listed(old), listed(now), Rule.RESPONSE_KNOWN_VALUE_ADDED,
          undocumented ? Rule.RESPONSE_ENUM_VALUE_REMOVED : Rule.RESPONSE_KNOWN_VALUE_REMOVED);
    }
  }

  private static ArrayNode listed(ObjectNode schema) {
    return schema.arrayNode().addAll(Stream.of("enum", OPEN_SET, SchemaForm.KNOWN).flatMap(keyword -> schema.path(keyword).valueStream()).toList());
  }

  private void listedNull(String place, ObjectNode old, ObjectNode now, Direction direction) {
    if (direction == Direction.REQUEST && old.has(SchemaForm.NULL_LISTED) && omitsNull(now)) {
      changes.removed(Rule.REQUEST_ENUM_VALUE_REMOVED, place, "null");
    }
    // Null as an alternative to the enum is no new value: that is how 3.1 spells nullable.
    if (direction == Direction.RESPONSE && omitsNull(old) && now.path(SchemaForm.NULL_LISTED).asText().equals("enum")) {
      changes.added(Rule.RESPONSE_ENUM_VALUE_ADDED, place, "null");
    }
  }

  private static boolean omitsNull(ObjectNode schema) {
    return schema.has("enum") && !schema.has(SchemaForm.NULL_LISTED);
  }

  /** An open set may grow, but of what is sent only its values are taken: put on a free text it closes it, as an enum would. */
  private void openValues(String place, ObjectNode old, ObjectNode now, boolean request) {
    boolean wasSaid = old.has(OPEN_SET) || old.has("enum");
    boolean isSaid = now.has(OPEN_SET) || now.has("enum");
    if (request && now.has(OPEN_SET) && !wasSaid) {
      changes.added(Rule.REQUEST_ENUM_CLOSED, place, Change.text(now.get(OPEN_SET)));
    } else if (request && old.has(OPEN_SET) && !isSaid) {
      changes.removed(Rule.REQUEST_ENUM_OPENED, place, Change.text(old.get(OPEN_SET)));
    } else if (request && now.has(OPEN_SET)) {
      sets(place, old, old.path(old.has(OPEN_SET) ? OPEN_SET : "enum"), now.get(OPEN_SET), Rule.REQUEST_ENUM_VALUE_ADDED,
          Rule.REQUEST_ENUM_VALUE_REMOVED);
    } else if (!request) {
      knownValues(place, old, now);
    }
  }

  /** An enum has no room for annotations, so an extension lists its deprecated values with their dates. A constant carries its own. */
  private static JsonNode lifetime(ObjectNode schema, JsonNode value) {
    JsonNode dates = schema.path(SchemaForm.DEPRECATED_VALUES).path(value.asText());
    if (dates instanceof ObjectNode listed) {
      return listed.deepCopy().put("deprecated", true);
    }
    return schema.path("enum").size() == 1 && schema.has("deprecated") ? schema : MissingNode.getInstance();
  }

  private void sets(String place, ObjectNode oldSchema, JsonNode old, JsonNode now, Rule added, Rule removed) {
    Set<JsonNode> was = JsonValues.setOf(old);
    Set<JsonNode> is = JsonValues.setOf(now);
    old.valueStream().filter(value -> !is.contains(JsonValues.canonical(value)))
        .forEach(value -> changes.removed(lifetimes.removal(removed, lifetime(oldSchema, value)), place, Change.text(value)));
    now.valueStream().filter(value -> !was.contains(JsonValues.canonical(value))).forEach(value -> changes.added(added, place, Change.text(value)));
  }
}
