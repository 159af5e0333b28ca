package dev.agwp.server.contract.schema;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.path.NodePath;
import dev.agwp.server.problem.ApiException;
import dev.agwp.spec.SplitDocument;
import java.util.List;
import java.util.stream.IntStream;

/** A node of a contract, which can be missing, and its position in the document as written. */
record Place(JsonNode document, JsonNode node, NodePath path) {
  static final String REF = "$ref";

  static Place root(JsonNode document) {
    return new Place(document, document, Wording.ROOT);
  }

  /** Returns the key or index under which the parent holds this node. */
  String name() {
    return path.getName(-1);
  }

  boolean exists() {
    return !node.isMissingNode();
  }

  boolean isExtension() {
    return name().startsWith("x-");
  }

  Place member(String key) {
    return new Place(document, node.path(key), path.append(key));
  }

  /** Returns the members of an object, or the elements of an array. */
  List<Place> children() {
    return node.isArray() ? IntStream.range(0, node.size()).mapToObj(this::element).toList()
        : node.propertyStream().map(member -> member(member.getKey())).toList();
  }

  /** Returns the target of the reference that this node's string is. */
  Place target() {
    require(node.isTextual(), "must be a string");
    return target(node.textValue());
  }

  /** Returns the target of a reference that is written at this place. Only the document itself is searched. */
  Place target(String reference) {
    require(reference.startsWith("#"), "must not point outside the document; copy the target into components");
    String pointer = SplitDocument.decoded(reference.substring(1));
    require(pointer.isEmpty() || pointer.startsWith("/"), "must be a JSON pointer, such as #/components/schemas/Name");
    Place found = root(document);
    for (JsonPointer rest = JsonPointer.compile(pointer); !rest.matches(); rest = rest.tail()) {
      Place parent = found;
      found = parent.node.isArray() ? parent.element(rest.getMatchingIndex()) : parent.member(rest.getMatchingProperty());
      if (!found.exists()) {
        List<String> names = parent.children().stream().map(Place::name).toList();
        throw invalid("points to a target that does not exist" + Wording.didYouMean(rest.getMatchingProperty(), names));
      }
    }
    return found;
  }

  void require(boolean holds, String rule) {
    if (!holds) {
      throw invalid(rule);
    }
  }

  ApiException invalid(String rule) {
    String field = Wording.field("document", path);
    return new ApiException(INVALID_ARGUMENT, field + " " + rule).at(field);
  }

  private Place element(int index) {
    return new Place(document, node.path(index), path.append(Integer.toString(index)));
  }
}
