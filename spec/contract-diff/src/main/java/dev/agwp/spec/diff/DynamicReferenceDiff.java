package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.DynamicAnchors;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the schemas behind {@code $dynamicRef}. The enclosing schemas choose the target, as the type argument of a generic, so each target is
 * compared where its anchor is declared.
 */
final class DynamicReferenceDiff {
  private final DynamicAnchors before;
  private final DynamicAnchors after;
  private final Changes changes;
  private final SchemaDiff schemas;
  private final Set<List<Object>> declared = new HashSet<>();
  private final Set<List<Object>> compared = new HashSet<>();

  DynamicReferenceDiff(Document before, Document after, Changes changes, SchemaDiff schemas) {
    this.before = new DynamicAnchors(before);
    this.after = new DynamicAnchors(after);
    this.changes = changes;
    this.schemas = schemas;
  }

  /** Compares the anchors of two schemas, as they are written. Call this before their members are compared. */
  void anchors(String place, JsonNode old, JsonNode now, Direction direction) {
    Map<String, JsonNode> was = before.declaredBy(old);
    Map<String, JsonNode> is = after.declaredBy(now);
    Set<String> names = new LinkedHashSet<>(was.keySet());
    names.addAll(is.keySet());
    for (String name : names) {
      declared.add(List.of(direction, name));
      // A recursive schema is its own target, and is being compared already.
      if (!before.isOwn(name, old) || !after.isOwn(name, now)) {
        targets(place, name, was.containsKey(name) ? List.of(was.get(name)) : before.candidates(name),
            is.containsKey(name) ? List.of(is.get(name)) : after.candidates(name), direction);
      }
    }
  }

  /** Compares the target of a reference whose anchor no enclosing schema declares. */
  void reference(String place, JsonNode old, JsonNode now, Direction direction) {
    String name = old.path(DynamicAnchors.REFERENCE).textValue();
    if (name != null && name.equals(now.path(DynamicAnchors.REFERENCE).textValue()) && !declared.contains(List.of(direction, name))) {
      targets(place, name, before.candidates(name), after.candidates(name), direction);
    }
  }

  private void targets(String place, String name, List<JsonNode> old, List<JsonNode> now, Direction direction) {
    String where = place + " " + DynamicAnchors.REFERENCE;
    if (old.size() != now.size()) {
      changes.add(Rule.NOT_COMPARED, where, name, name, "The number of schemas that `" + name + "` can select changed.");
    } else if (compared.add(List.of(direction, old, now))) {
      for (int i = 0; i < old.size(); i++) {
        schemas.compare(where, DynamicAnchors.withoutAnchor(old.get(i)), DynamicAnchors.withoutAnchor(now.get(i)), direction);
      }
    }
  }
}
