package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds all that parts of a document lead to: by references, and from a base to its subtypes. */
final class Reach {
  /** Values of the users of an API stand there, in which {@code $ref} may be a name like any other. */
  private static final Set<String> DATA = Set.of("example", "examples", "const", "enum");

  /** What a node is to that which it stands in. */
  private enum Role {
    USE,
    /** It says what a schema inherits, which leads to none of its siblings. */
    DEFINITION,
    /** Its keys are names of properties, and no keywords. */
    NAMES,
    DATA
  }

  private final Document document;
  private final Set<String> reached = new HashSet<>();
  private final Set<String> bases = new HashSet<>();

  private Reach(Document document) {
    this.document = document;
  }

  /** @throws IllegalArgumentException when one of the references cannot be followed */
  static Set<String> references(Document document, List<JsonNode> parts) {
    Reach reach = new Reach(document);
    parts.forEach(part -> reach.visit(part, Role.USE));
    return reach.reached;
  }

  private void visit(JsonNode node, Role role) {
    String reference = node.path("$ref").textValue();
    if (reference != null && !(role == Role.DATA && document.target(reference).isMissingNode()) && reached.add(reference)) {
      // For its errors: each step on the way may have something beside it.
      document.follow(node);
      visit(document.target(reference), role == Role.DATA ? role : Role.DEFINITION);
    }
    for (Reference base : role == Role.USE ? document.subtypes().basesOf(node) : List.<Reference>of()) {
      if (bases.add(base.to())) {
        document.subtypes().of(base.to()).forEach(subtype -> visit(Reference.to(subtype), Role.USE));
      }
    }
    if (role != Role.DATA && node.path(DynamicAnchors.REFERENCE).isTextual()) {
      dynamicTargets(node.get(DynamicAnchors.REFERENCE).asText());
    }
    node.forEachEntry((key, member) -> visit(member, roleUnder(key, role)));
    if (node.isArray()) {
      node.forEach(each -> visit(each, role));
    }
  }

  /** Anchors in {@code $defs} are reached with the schema that declares them. */
  private void dynamicTargets(String reference) {
    if (!document.target(reference).isMissingNode()) {
      visit(Reference.to(reference), Role.DEFINITION);
    }
    document.schemas().forEach((name, schema) -> {
      if (DynamicAnchors.names(reference, schema)) {
        visit(Document.toSchema(name), Role.DEFINITION);
      }
    });
  }

  private static Role roleUnder(String key, Role around) {
    if (around == Role.NAMES) {
      return Role.USE;
    }
    if (around == Role.DATA || DATA.contains(key)) {
      return Role.DATA;
    }
    return key.equals("allOf") ? Role.DEFINITION : key.equals("properties") ? Role.NAMES : Role.USE;
  }
}
