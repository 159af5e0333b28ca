package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Equality as JSON Schema defines it: {@code 10}, {@code 10.0} and {@code 1e1} are one value, at any depth. Documents are not normalised when they
 * are read, because accepted breaks match the text of a number.
 */
public final class JsonValues {
  private JsonValues() {}

  /** Whether two trees are equal apart from the notation of their numbers. */
  public static boolean areEqual(JsonNode one, JsonNode other) {
    return one.equals((left, right) -> left.equals(right) || (right.isNumber() && canonical(left).equals(canonical(right))) ? 0 : 1, other);
  }

  /** A form of the value for use in sets, not for display. */
  public static JsonNode canonical(JsonNode value) {
    if (value instanceof ObjectNode object) {
      ObjectNode copy = object.objectNode();
      object.forEachEntry((key, member) -> copy.set(key, canonical(member)));
      return copy;
    }
    if (value instanceof ArrayNode list) {
      return list.arrayNode().addAll(list.valueStream().map(JsonValues::canonical).toList());
    }
    return value.isNumber() && Double.isFinite(value.doubleValue()) ? DecimalNode.valueOf(value.decimalValue().stripTrailingZeros()) : value;
  }

  /** The canonical elements of a list. */
  public static Set<JsonNode> setOf(JsonNode list) {
    return list.valueStream().map(JsonValues::canonical).collect(Collectors.toSet());
  }
}
