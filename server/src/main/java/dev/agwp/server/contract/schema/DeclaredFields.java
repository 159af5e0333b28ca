package dev.agwp.server.contract.schema;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.path.NodePath;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The field names that a schema declares at one position of a payload, and below it. JSON Schema allows any other field, so a misspelt optional
 * field would pass unnoticed. Names are collected from all branches of the schema, whichever of them the payload fits.
 *
 * @param others describes the values of fields that neither a name nor a pattern declares
 * @param items describes the items of an array after the prefix
 */
record DeclaredFields(Openness openness, Map<String, DeclaredFields> named, List<Patterned> patterned, @Nullable DeclaredFields others,
    List<DeclaredFields> prefix, @Nullable DeclaredFields items) {
  static final DeclaredFields ANY = new DeclaredFields(Openness.FREE_FORM, Map.of(), List.of(), null, List.of(), null);

  /** What a schema says about undeclared fields. When schemas are merged, the highest rank wins. */
  enum Openness {
    NO_OBJECT(1, 0), FREE_FORM(0, 2), CLOSED(2, 1), OPEN(3, 3);

    private final int rankAmongParts;
    private final int rankAmongAlternatives;

    Openness(int rankAmongParts, int rankAmongAlternatives) {
      this.rankAmongParts = rankAmongParts;
      this.rankAmongAlternatives = rankAmongAlternatives;
    }
  }

  record Patterned(PositionAutomaton pattern, DeclaredFields value) {}

  /** Collects the fields of an inlined schema. */
  static DeclaredFields of(JsonNode schema, Patterns patterns) {
    Function<JsonNode, DeclaredFields> collect = subschema -> of(subschema, patterns);
    List<DeclaredFields> parts = new ArrayList<>(List.of(own(schema, patterns)));
    Stream.of("allOf", "dependentSchemas").flatMap(keyword -> schema.path(keyword).valueStream()).map(collect).forEach(parts::add);
    Stream.of("then", "else").filter(schema::has).map(schema::get).filter(JsonNode::isObject).map(collect).forEach(parts::add);
    Stream.of("anyOf", "oneOf").filter(schema::has).forEach(union -> parts.add(merge(schema.get(union).valueStream().map(collect).toList(), true)));
    return merge(parts, false);
  }

  /** Returns false if the types or the values that an inlined schema lists exclude every object. */
  static boolean allowsObject(JsonNode schema) {
    if (schema.isBoolean()) {
      return schema.booleanValue();
    }
    return (!schema.has("type") || hasType(schema, "object")) && (!schema.has("const") || schema.get("const").isObject())
        && (!schema.has("enum") || schema.get("enum").valueStream().anyMatch(JsonNode::isObject))
        && schema.path("allOf").valueStream().allMatch(DeclaredFields::allowsObject)
        && Stream.of("anyOf", "oneOf").filter(schema::has).allMatch(union -> schema.get(union).valueStream().anyMatch(DeclaredFields::allowsObject));
  }

  /** Reports the undeclared fields of closed objects. */
  void check(JsonNode value, NodePath location, Validation validation) {
    if (value.isArray()) {
      for (int i = 0; i < value.size(); i++) {
        DeclaredFields item = itemAt(i);
        if (item != null && value.get(i).isContainerNode()) {
          item.check(value.get(i), location.append(i), validation);
        }
      }
    } else if (openness == Openness.CLOSED || openness == Openness.OPEN) {
      for (Map.Entry<String, JsonNode> field : value.properties()) {
        checkField(field.getKey(), field.getValue(), value, location, validation);
      }
    }
  }

  private void checkField(String name, JsonNode value, JsonNode object, NodePath location, Validation validation) {
    DeclaredFields declared = named.get(name);
    if (declared == null && openness == Openness.CLOSED) {
      List<String> absent = named.keySet().stream().filter(candidate -> !object.has(candidate)).toList();
      validation.report("", location.append(name), () -> Violations.UNKNOWN_FIELD + Wording.didYouMean(name, absent));
    } else if (value.isContainerNode()) {
      DeclaredFields below = declared == null ? unnamed(name, validation.budget()) : declared;
      below.check(value, location.append(name), validation);
    }
  }

  private DeclaredFields unnamed(String name, Budget budget) {
    List<Patterned> matching = patterned.stream().filter(each -> each.pattern().find(name, budget)).toList();
    if (matching.isEmpty()) {
      return Objects.requireNonNullElse(others, ANY);
    }
    // With several patterns, each can declare only some of the fields.
    return matching.size() == 1 ? matching.get(0).value() : ANY;
  }

  @Nullable
  private DeclaredFields itemAt(int index) {
    return index < prefix.size() ? prefix.get(index) : items;
  }

  private static DeclaredFields own(JsonNode schema, Patterns patterns) {
    Map<String, DeclaredFields> named = new LinkedHashMap<>();
    schema.path("properties").forEachEntry((name, subschema) -> named.put(name, of(subschema, patterns)));
    List<Patterned> patterned = schema.path("patternProperties").propertyStream()
        .map(each -> new Patterned(patterns.get(each.getKey()), of(each.getValue(), patterns))).toList();
    DeclaredFields others = firstOf(schema, patterns, "additionalProperties", "unevaluatedProperties");
    DeclaredFields items = firstOf(schema, patterns, "items", "unevaluatedItems");
    Openness openness = others != null || !patterned.isEmpty() ? Openness.OPEN : schema.has("properties") ? Openness.CLOSED : Openness.FREE_FORM;
    // A required name is declared too, or no object could fit.
    schema.path("required").forEach(name -> named.putIfAbsent(name.textValue(), ANY));
    return new DeclaredFields(allowsObject(schema) ? openness : Openness.NO_OBJECT, named, patterned, others,
        schema.path("prefixItems").valueStream().map(item -> of(item, patterns)).toList(), items == null && hasType(schema, "array") ? ANY : items);
  }

  @Nullable
  private static DeclaredFields firstOf(JsonNode schema, Patterns patterns, String... keywords) {
    return Stream.of(keywords).filter(schema::has).map(schema::get).findFirst().filter(subschema -> subschema.isObject() || subschema.booleanValue())
        .map(subschema -> of(subschema, patterns)).orElse(null);
  }

  private static boolean hasType(JsonNode schema, String name) {
    return schema.has("type") && Assertions.typeNames(schema.get("type")).contains(name);
  }

  private static DeclaredFields merge(List<DeclaredFields> all, boolean areAlternatives) {
    if (all.size() == 1) {
      return all.get(0);
    }
    Openness openness = all.stream().map(DeclaredFields::openness)
        .max(Comparator.comparingInt(each -> areAlternatives ? each.rankAmongAlternatives : each.rankAmongParts)).orElseThrow();
    Map<String, List<DeclaredFields>> byName = new LinkedHashMap<>();
    all.forEach(each -> each.named.forEach((name, below) -> byName.computeIfAbsent(name, none -> new ArrayList<>()).add(below)));
    Map<String, DeclaredFields> named = new LinkedHashMap<>();
    byName.forEach((name, below) -> named.put(name, merge(below, areAlternatives)));
    List<DeclaredFields> tuples = all.stream().filter(each -> !each.prefix.isEmpty()).toList();
    List<DeclaredFields> prefix = IntStream.range(0, tuples.stream().mapToInt(each -> each.prefix.size()).max().orElse(0))
        .mapToObj(i -> merge(tuples.stream().filter(each -> i < each.prefix.size()).map(each -> each.prefix.get(i)).toList(), areAlternatives))
        .toList();
    return new DeclaredFields(openness, named, all.stream().flatMap(each -> each.patterned.stream()).toList(),
        mergePresent(all.stream().map(each -> each.others), areAlternatives), prefix,
        mergePresent(all.stream().map(each -> each.items), areAlternatives));
  }

  @Nullable
  private static DeclaredFields mergePresent(Stream<DeclaredFields> some, boolean areAlternatives) {
    List<DeclaredFields> present = some.filter(Objects::nonNull).toList();
    return present.isEmpty() ? null : merge(present, areAlternatives);
  }
}
