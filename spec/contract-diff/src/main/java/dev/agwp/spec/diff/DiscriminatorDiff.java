package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Reference;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares which schema each discriminator value selects. Only the value is sent, so a compatible schema may replace the selected one. */
final class DiscriminatorDiff {
  private static final String DISCRIMINATOR = "discriminator";

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;

  DiscriminatorDiff(Document before, Document after, Changes changes, SchemaDiff schemas) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
  }

  /** A compatible schema that a value selects instead of another, with the names of both. */
  record Rename(String from, String to) {}

  /** Returns the renamed schemas, whose contents it has compared. */
  List<Rename> compare(String owner, ObjectNode old, ObjectNode now, Direction direction) {
    String place = owner + " " + DISCRIMINATOR;
    changes.changed(old.has(DISCRIMINATOR) ? Rule.VARIANTS_CHANGED : Rule.VARIANTS_HARMLESS, place, old.path(DISCRIMINATOR).path("propertyName"),
        now.path(DISCRIMINATOR).path("propertyName"));
    if (!old.has(DISCRIMINATOR) || !now.has(DISCRIMINATOR)) {
      return List.of();
    }
    Map<String, String> was = mapping(old);
    Map<String, String> is = mapping(now);
    List<Rename> renames = new ArrayList<>();
    was.forEach((value, from) -> {
      String to = is.getOrDefault(value, "");
      // A variant that is gone altogether is reported as such.
      if (to.equals(from) || (to.isEmpty() && !is.containsValue(from))) {
        return;
      }
      JsonNode oldTarget = target(before, old, from);
      JsonNode newTarget = target(after, now, to);
      // Between two schemas that both stay, the value changes its meaning even if their structure is the same.
      boolean renamed = !(is.containsValue(from) && was.containsValue(to)) && oldTarget.isObject() && newTarget.isObject()
          && (direction == Direction.REQUEST ? keepsValues(from, was, is) : keepsValues(to, is, was))
          && schemas.isCompatible(oldTarget, newTarget, direction);
      changes.add(renamed ? Rule.DISCRIMINATOR_TARGET_RENAMED : Rule.VARIANTS_CHANGED, place + " " + value, from, to);
      if (renamed) {
        schemas.compare(place + " " + value, oldTarget, newTarget, direction);
        renames.add(new Rename(from, to));
      }
    });
    if (direction == Direction.RESPONSE && now.has(SchemaForm.VARIANTS)) {
      // A new variant, and a value that replaces another, are reported as such.
      is.forEach((value, target) -> {
        if (!was.containsKey(value) && !value.equals("defaultMapping") && was.containsValue(target) && keepsValues(target, was, is)) {
          changes.added(Rule.RESPONSE_VARIANT_ADDED, place, value);
        }
      });
    }
    return renames;
  }

  /** Whether different discriminator values select two variants of these unions. Clients then distinguish them, however similar they are. */
  boolean distinguishes(JsonNode oldUnion, JsonNode oldVariant, JsonNode newUnion, JsonNode newVariant) {
    Set<String> was = values(before, oldUnion, oldVariant);
    Set<String> is = values(after, newUnion, newVariant);
    return !was.isEmpty() && !is.isEmpty() && Collections.disjoint(was, is);
  }

  /** The values that select a variant, through the union's discriminator or an inherited one; empty if they are unknown. */
  static Set<String> values(Document document, JsonNode union, JsonNode variant) {
    Reference reference = document.reference(variant);
    if (reference == null) {
      return Set.of();
    }
    ObjectNode schema = document.schema(variant);
    JsonNode discriminator = (union.has(DISCRIMINATOR) ? union : schema).path(DISCRIMINATOR);
    if (!discriminator.isObject() || Document.nameOf(discriminator.path("defaultMapping").asText()).equals(reference.name())) {
      return Set.of();
    }
    Set<String> mapped = discriminator.path("mapping").propertyStream()
        .filter(entry -> Document.nameOf(entry.getValue().asText()).equals(reference.name())).map(Map.Entry::getKey).collect(Collectors.toSet());
    Set<String> selecting = mapped.isEmpty() ? Set.of(reference.name()) : mapped;
    // Many documents omit the mapping and fix the value in the variant instead.
    Set<String> listed = document.schema(schema.path("properties").path(discriminator.path("propertyName").asText())).path("enum").valueStream()
        .map(JsonNode::asText).collect(Collectors.toSet());
    return !listed.isEmpty() && Collections.disjoint(listed, selecting) ? listed : selecting;
  }

  /** Whether the reader knows every value with which the writer selects this schema. */
  private static boolean keepsValues(String name, Map<String, String> writer, Map<String, String> reader) {
    return writer.entrySet().stream().allMatch(entry -> !entry.getValue().equals(name) || reader.containsKey(entry.getKey()));
  }

  /** A reference to the variant or subtype with this name; a missing node if there is none. */
  private static JsonNode target(Document document, ObjectNode schema, String name) {
    if (!schema.has(SchemaForm.VARIANTS) && document.schemas().containsKey(name)) {
      return Document.toSchema(name);
    }
    Stream<String> references = schema.has(SchemaForm.VARIANTS) ? variants(schema)
        : schema.at("/discriminator/mapping").valueStream().map(JsonNode::asText);
    return references.filter(to -> Document.nameOf(to).equals(name) && !document.target(to).isMissingNode()).findFirst().map(Reference::to)
        .orElse(MissingNode.getInstance());
  }

  /** Schema names by value. A variant that the mapping omits is selected by its own name. */
  private static Map<String, String> mapping(ObjectNode schema) {
    Map<String, String> mapping = new LinkedHashMap<>();
    schema.at("/discriminator/mapping").forEachEntry((value, target) -> mapping.put(value, Document.nameOf(target.asText())));
    variants(schema).map(Document::nameOf).filter(name -> !mapping.containsValue(name)).forEach(name -> mapping.putIfAbsent(name, name));
    JsonNode fallback = schema.at("/discriminator/defaultMapping");
    if (fallback.isTextual()) {
      mapping.putIfAbsent("defaultMapping", Document.nameOf(fallback.asText()));
    }
    return mapping;
  }

  private static Stream<String> variants(ObjectNode schema) {
    return schema.path(SchemaForm.VARIANTS).valueStream().flatMap(JsonNode::valueStream).flatMap(JsonNode::valueStream)
        .filter(variant -> variant.has("$ref")).map(variant -> variant.get("$ref").asText());
  }
}
