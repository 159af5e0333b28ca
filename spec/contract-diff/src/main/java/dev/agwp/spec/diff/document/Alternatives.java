package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The schemas of oneOf or anyOf, where some of them only say what a type, null or an open set of values says too. */
final class Alternatives {
  /** A schema may name itself among its own alternatives. */
  private static final int DEPTH_MAX = 5;

  private final String keyword;
  private final List<JsonNode> members = new ArrayList<>();
  private final UnaryOperator<JsonNode> follow;
  private boolean nullable;

  private Alternatives(String keyword, UnaryOperator<JsonNode> follow) {
    this.keyword = keyword;
    this.follow = follow;
  }

  static Alternatives of(JsonNode list, String keyword, UnaryOperator<JsonNode> follow) {
    Alternatives alternatives = new Alternatives(keyword, follow);
    alternatives.gather(list);
    return alternatives;
  }

  private void gather(JsonNode list) {
    for (JsonNode member : list) {
      if (isNull(member)) {
        nullable = true;
      } else if (member.size() == 1 && member.path(keyword).isArray()) {
        gather(member.get(keyword));
      } else if (!members.contains(member)) {
        members.add(member);
      }
    }
  }

  static boolean isNull(JsonNode member) {
    return member.path("type").asText().equals("null") || member.path("enum").size() == 1 && member.path("enum").get(0).isNull()
        || member.has("const") && member.get("const").isNull();
  }

  /** The one that is left when null is said by a word; null when there are several. */
  JsonNode only() {
    return members.size() == 1 ? members.get(0) : null;
  }

  void addTo(ObjectNode schema) {
    if (nullable) {
      schema.put("nullable", true).put(SchemaForm.NULL_LISTED, "alternative");
    }
    boolean anything = members.stream().anyMatch(member -> fitsAnything(member, 0));
    if (members.size() < 2 || anything || addAsTypes(schema) || addAsOpenSet(schema)) {
      return;
    }
    ArrayNode list = schema.withArray(SchemaForm.VARIANTS).addObject().putArray(keyword);
    members.forEach(list::add);
  }

  private boolean fitsAnything(JsonNode member, int depth) {
    JsonNode schema = follow.apply(member);
    List<String> says = new ArrayList<>();
    schema.fieldNames().forEachRemaining(says::add);
    says.removeIf(SchemaForm::isWords);
    return says.isEmpty() || depth < DEPTH_MAX && says.equals(List.of(keyword))
        && StreamSupport.stream(schema.get(keyword).spliterator(), false).anyMatch(each -> fitsAnything(each, depth + 1));
  }

  private boolean addAsTypes(ObjectNode schema) {
    Set<String> types = new TreeSet<>();
    for (JsonNode written : members) {
      JsonNode member = follow.apply(written);
      if (!hasOnlyType(member)) {
        return false;
      }
      types.add(member.get("type").asText());
    }
    if (schema.has("type")) {
      return false;
    }
    schema.put("type", String.join("|", types));
    return true;
  }

  /** Any string or integer, or one of some listed ones: an open set, of which some values are known. */
  private boolean addAsOpenSet(ObjectNode schema) {
    List<JsonNode> leaves = members.stream().flatMap(member -> leaves(member, 0)).toList();
    String type = leaves.isEmpty() ? "" : typeOf(leaves.get(0));
    if (!List.of("string", "integer").contains(type) || !schema.path("type").asText(type).equals(type)
        || leaves.stream().anyMatch(leaf -> !typeOf(leaf).equals(type) || leaf.has("allOf"))
        || leaves.stream().noneMatch(Alternatives::hasOnlyType)) {
      return false;
    }
    schema.put("type", type).putArray(SchemaForm.KNOWN).addAll(leaves.stream().flatMap(Alternatives::values).distinct().toList());
    leaves.stream().filter(leaf -> leaf.path("deprecated").asBoolean())
        .forEach(leaf -> values(leaf).forEach(value -> schema.withObjectProperty(SchemaForm.DEPRECATED_VALUES).set(value.asText(), leaf)));
    return true;
  }

  private static boolean hasOnlyType(JsonNode schema) {
    return schema.path("type").isTextual()
        && schema.propertyStream().allMatch(each -> each.getKey().equals("type") || SchemaForm.isWords(each.getKey()));
  }

  /** The declared type, or else the type of all listed values. */
  private static String typeOf(JsonNode schema) {
    if (schema.has("type") || values(schema).findAny().isEmpty()) {
      return schema.path("type").asText();
    }
    return values(schema).allMatch(JsonNode::isTextual) ? "string" : values(schema).allMatch(JsonNode::isIntegralNumber) ? "integer" : "";
  }

  private static Stream<JsonNode> values(JsonNode schema) {
    return Stream.concat(schema.path("enum").valueStream(), Stream.ofNullable(schema.get("const")));
  }

  /** A member that only lists further alternatives stands for those. */
  private Stream<JsonNode> leaves(JsonNode member, int depth) {
    JsonNode schema = follow.apply(member);
    boolean onlyLists = schema.has(keyword) && schema.propertyStream().allMatch(each -> each.getKey().equals(keyword)
        || SchemaForm.isWords(each.getKey()));
    return onlyLists && depth < DEPTH_MAX ? schema.get(keyword).valueStream().flatMap(each -> leaves(each, depth + 1)) : Stream.of(schema);
  }
}
