package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Compares an object with a union that has one variant for each kind of that object. A tag property holds the kind. The values of the tag are
 * compared once, and each variant is compared with the object as it is for the variant's kind.
 */
record SplitObjectDiff(Document before, Document after, Changes changes, SchemaDiff schemas) {
  private static final String PROPERTIES = "properties";
  private static final String DISCRIMINATOR = "discriminator";

  /** A variant together with the keywords beside the union, and the values of the tag that select it. */
  private record Kind(ObjectNode schema, List<JsonNode> values) {}

  /** Returns false, and reports nothing, unless an object was split or merged in this way. */
  boolean compare(String place, JsonNode oldWritten, ObjectNode old, JsonNode newWritten, ObjectNode now, Direction direction) {
    boolean split = now.has(SchemaForm.VARIANTS);
    Values single = split ? new Values(before, old) : new Values(after, now);
    Values union = split ? new Values(after, now) : new Values(before, old);
    if (union.schema().path(SchemaForm.VARIANTS).size() != 1 || single.schema().has(SchemaForm.VARIANTS) || single.schema().has(DISCRIMINATOR)
        || isVariant(split ? oldWritten : newWritten, single, union)) {
      return false;
    }
    for (Map.Entry<String, JsonNode> property : single.schema().path(PROPERTIES).properties()) {
      Values tag = single.of(property.getValue());
      List<Kind> kinds = tag.schema().has("nullable") ? List.of() : kinds(union, property.getKey());
      if (kinds.stream().filter(kind -> !common(tag, kind).isEmpty()).count() > 1) {
        changes.add(Rule.GENERATED_TYPE_CHANGED, place, split ? "object" : "union", split ? "union" : "object");
        compare(place, single, property.getKey(), kinds, split, direction);
        return true;
      }
    }
    return false;
  }

  private void compare(String place, Values single, String name, List<Kind> kinds, boolean split, Direction direction) {
    Values tag = single.property(name);
    ObjectNode singleTag = tag.schema().deepCopy().retain("type", "enum");
    ObjectNode unionTag = singleTag.deepCopy();
    ArrayNode all = unionTag.putArray("enum");
    kinds.forEach(kind -> all.addAll(kind.values()));
    schemas.compare(place + "." + name, split ? singleTag : unionTag, split ? unionTag : singleTag, direction);
    Set<String> kept = kinds.stream().flatMap(kind -> kind.schema().path(PROPERTIES).propertyStream()).map(Map.Entry::getKey)
        .collect(Collectors.toSet());
    for (Kind kind : kinds) {
      List<JsonNode> values = common(tag, kind);
      if (values.isEmpty()) {
        continue;
      }
      ObjectNode part = narrowed(single.schema(), name, values).without("nullable");
      ObjectNode variant = narrowed(kind.schema(), name, values);
      if (split && direction == Direction.RESPONSE) {
        // An optional property that moved to the variants that have it was not removed.
        part.withObjectProperty(PROPERTIES).properties().removeIf(property -> kept.contains(property.getKey())
            && !variant.path(PROPERTIES).has(property.getKey()) && single.required().noneMatch(property.getKey()::equals));
      }
      schemas.compare(place, split ? part : variant, split ? variant : part, direction);
    }
  }

  /** An object that is one of the variants was not split: the other variants were added to it. */
  private static boolean isVariant(JsonNode written, Values single, Values union) {
    String name = VariantDiff.name(single.document(), written);
    return VariantDiff.list(union.schema(), 0).stream().anyMatch(
        variant -> VariantDiff.name(union.document(), variant).equals(name) || SchemaForm.areEquivalent(union.of(variant).schema(), single.schema()));
  }

  /** Empty unless every variant has its own values of this property. */
  private static List<Kind> kinds(Values union, String tag) {
    boolean discriminates = union.schema().path(DISCRIMINATOR).path("propertyName").asText().equals(tag);
    List<Kind> kinds = new ArrayList<>();
    Set<JsonNode> seen = new HashSet<>();
    for (JsonNode variant : VariantDiff.list(union.schema(), 0)) {
      ObjectNode own = union.of(variant).property(tag).schema();
      List<JsonNode> values = discriminates ? selecting(union, variant) : List.of();
      if (values.isEmpty()) {
        values = own.path("enum").valueStream().toList();
      }
      if (own.has("nullable") || values.isEmpty() || !values.stream().allMatch(seen::add)) {
        return List.of();
      }
      ObjectNode whole = union.schema().objectNode();
      whole.putArray("allOf").add(union.schema().deepCopy().<ObjectNode>without(List.of(SchemaForm.VARIANTS, "nullable"))).add(variant);
      kinds.add(new Kind(union.document().schema(whole), values));
    }
    return kinds;
  }

  private static List<JsonNode> selecting(Values union, JsonNode variant) {
    return DiscriminatorDiff.values(union.document(), union.schema(), variant).stream().sorted().<JsonNode>map(union.schema()::textNode).toList();
  }

  private static List<JsonNode> common(Values tag, Kind kind) {
    return kind.values().stream().filter(value -> tag.listed().isEmpty() || tag.listed().contains(JsonValues.canonical(value))).toList();
  }

  /** A copy in which the tag has only these values. */
  private static ObjectNode narrowed(ObjectNode schema, String tag, List<JsonNode> values) {
    ObjectNode copy = schema.deepCopy().without(List.of(DISCRIMINATOR, "description"));
    ObjectNode property = copy.objectNode();
    property.putArray("allOf").add(schema.path(PROPERTIES).has(tag) ? schema.path(PROPERTIES).get(tag) : copy.objectNode());
    property.put("description", "").putArray("enum").addAll(values);
    copy.withObjectProperty(PROPERTIES).set(tag, property);
    return copy;
  }
}
