package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.LinkedHashSet;
import java.util.Set;

/** Compares the values that two schemas allow, or know of. */
final class ValueDiff {
  private static final String OPEN_SET = "x-extensible-enum";

  private final Changes changes;

  ValueDiff(Changes changes) {
    this.changes = changes;
  }

  void compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    boolean request = direction == Direction.REQUEST;
    if (old.has("enum") && !now.has("enum")) {
      changes.removed(request ? Rule.REQUEST_ENUM_OPENED : Rule.RESPONSE_ENUM_OPENED, place, Change.text(old.get("enum")));
    } else if (!old.has("enum") && now.has("enum")) {
      changes.added(request ? Rule.REQUEST_ENUM_CLOSED : Rule.RESPONSE_ENUM_CLOSED, place, Change.text(now.get("enum")));
    } else {
      sets(place, old.path("enum"), now.path("enum"),
          request ? Rule.REQUEST_ENUM_VALUE_ADDED : Rule.RESPONSE_ENUM_VALUE_ADDED,
          request ? Rule.REQUEST_ENUM_VALUE_REMOVED : Rule.RESPONSE_ENUM_VALUE_REMOVED);
    }
    // Where the type gains or loses null too, that is told already.
    if (old.has("nullable") && now.has("nullable")) {
      listedNull(place, old, now, direction);
    }
    openValues(place, old, now, request);
    if (!old.has("enum") && !now.has("enum")) {
      // Any text fits, known or not.
      sets(place, old.path(SchemaForm.KNOWN), now.path(SchemaForm.KNOWN),
          request ? Rule.REQUEST_ENUM_VALUE_ADDED : Rule.RESPONSE_KNOWN_VALUE_ADDED,
          request ? Rule.VARIANTS_HARMLESS : Rule.RESPONSE_ENUM_VALUE_REMOVED);
    }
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
      sets(place, old.path(old.has(OPEN_SET) ? OPEN_SET : "enum"), now.get(OPEN_SET), Rule.REQUEST_ENUM_VALUE_ADDED, Rule.REQUEST_ENUM_VALUE_REMOVED);
    } else if (!request) {
      sets(place, old.path(OPEN_SET), now.path(OPEN_SET), Rule.RESPONSE_KNOWN_VALUE_ADDED, Rule.RESPONSE_KNOWN_VALUE_REMOVED);
    }
  }

  private void sets(String place, JsonNode old, JsonNode now, Rule added, Rule removed) {
    Set<JsonNode> was = new LinkedHashSet<>();
    old.forEach(was::add);
    Set<JsonNode> is = new LinkedHashSet<>();
    now.forEach(is::add);
    was.stream().filter(value -> !is.contains(value)).forEach(value -> changes.removed(removed, place, Change.text(value)));
    is.stream().filter(value -> !was.contains(value)).forEach(value -> changes.added(added, place, Change.text(value)));
  }
}
