package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Schemas that two documents write alike, with all that these refer to: most of two releases, and not worth a comparison. */
public final class Alike {
  /** To what a reference leads that is not written alike, or leads to such. */
  private final Set<String> changed = new HashSet<>();
  private final boolean sameVersion;

  public Alike(Document before, Document after) {
    sameVersion = before.root().path("openapi").equals(after.root().path("openapi"));
    Set<String> references = new HashSet<>();
    gather(before.root(), references);
    if (before.isCollection()) {
      before.root().path("components").forEachEntry((kind, components) -> components.fieldNames()
          .forEachRemaining(name -> references.add(Document.toComponent(kind, name).get("$ref").asText())));
    }
    List.copyOf(references).forEach(reference -> references.addAll(before.subtypes().of(reference)));
    Map<String, Set<String>> referring = new HashMap<>();
    Deque<String> spreading = new ArrayDeque<>();
    for (String reference : references) {
      JsonNode target = before.target(reference);
      if (target.isMissingNode() || !target.equals(after.target(reference))
          || !before.subtypes().byValue(reference).equals(after.subtypes().byValue(reference))) {
        spreading.add(reference);
      }
      Set<String> further = new HashSet<>(before.subtypes().of(reference));
      gather(target, further);
      further.forEach(each -> referring.computeIfAbsent(each, none -> new HashSet<>()).add(reference));
    }
    while (!spreading.isEmpty()) {
      String reference = spreading.remove();
      if (changed.add(reference)) {
        spreading.addAll(referring.getOrDefault(reference, Set.of()));
      }
    }
  }

  /** Whether nothing that a schema says of a call can have changed. */
  public boolean are(JsonNode old, JsonNode now) {
    return sameVersion && old.equals(now) && leadsToNoChange(old);
  }

  private boolean leadsToNoChange(JsonNode node) {
    if (changed.contains(node.path("$ref").asText()) || node.has(DynamicAnchors.REFERENCE)) {
      return false;
    }
    for (JsonNode each : node) {
      if (!leadsToNoChange(each)) {
        return false;
      }
    }
    return true;
  }

  private static void gather(JsonNode node, Set<String> references) {
    if (node.path("$ref").isTextual()) {
      references.add(node.get("$ref").asText());
    }
    // The target depends on the enclosing schemas. This name has no target, so it counts as changed.
    if (node.has(DynamicAnchors.REFERENCE)) {
      references.add(DynamicAnchors.REFERENCE);
    }
    for (JsonNode each : node) {
      gather(each, references);
    }
  }
}
