package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The schemas that a {@code $dynamicRef} can select in one document. */
public final class DynamicAnchors {
  public static final String REFERENCE = "$dynamicRef";
  public static final String ANCHOR = "$dynamicAnchor";

  private final Document document;
  private final Map<String, List<JsonNode>> targets = new HashMap<>();

  public DynamicAnchors(Document document) {
    this.document = document;
  }

  /** The anchors that a schema declares, in itself or its {@code $defs}, or inherits through {@code $ref} and {@code allOf}. The outermost wins. */
  public Map<String, JsonNode> declaredBy(JsonNode schema) {
    Map<String, JsonNode> anchors = new LinkedHashMap<>();
    List<JsonNode> layers = new ArrayList<>(List.of(schema));
    Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < layers.size(); i++) {
      JsonNode layer = layers.get(i);
      if (seen.add(layer)) {
        declare(layer, anchors);
        layer.path("$defs").forEach(definition -> declare(definition, anchors));
        if (layer.path("$ref").isTextual()) {
          layers.add(document.target(layer.get("$ref").asText()));
        }
        layer.path("allOf").forEach(layers::add);
      }
    }
    return anchors;
  }

  private static void declare(JsonNode schema, Map<String, JsonNode> anchors) {
    if (schema.path(ANCHOR).isTextual()) {
      anchors.putIfAbsent("#" + schema.get(ANCHOR).asText(), schema);
    }
  }

  /** Whether the schema itself has the anchor that a reference names. */
  public boolean isOwn(String reference, JsonNode schema) {
    return names(reference, document.schema(schema));
  }

  /** Without its anchor, a target that only refers to a component is reported under that component's name. */
  public static JsonNode withoutAnchor(JsonNode target) {
    return target instanceof ObjectNode schema ? schema.deepCopy().without(ANCHOR) : target;
  }

  /** The schemas of this document that a reference can select: the target of a JSON pointer, or those that declare the anchor. */
  public List<JsonNode> candidates(String reference) {
    return targets.computeIfAbsent(reference, this::find);
  }

  private List<JsonNode> find(String reference) {
    if (reference.startsWith("#/")) {
      return document.target(reference).isMissingNode() ? List.of() : List.of(Reference.to(reference));
    }
    List<JsonNode> found = new ArrayList<>();
    collect(document.root(), reference, found);
    return found;
  }

  /** Whether a reference names the schema's own anchor, dynamic or plain. */
  static boolean names(String reference, JsonNode schema) {
    return Stream.of(ANCHOR, "$anchor").map(schema::path).anyMatch(anchor -> anchor.isTextual() && reference.equals("#" + anchor.asText()));
  }

  private static void collect(JsonNode node, String reference, List<JsonNode> found) {
    if (names(reference, node)) {
      found.add(node);
    }
    node.forEach(member -> collect(member, reference, found));
  }
}
