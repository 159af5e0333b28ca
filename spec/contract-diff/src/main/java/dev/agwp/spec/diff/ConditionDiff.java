package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Compares what few schemas say: conditions, and schemas of what a list contains, of names and of other parts. */
final class ConditionDiff {
  /** Of a part of what is sent or answered. */
  private static final List<String> PARTS =
      List.of("contains", "propertyNames", "unevaluatedProperties", "unevaluatedItems", "contentSchema", "then", "else");
  /** A schema for each name, or for each place of a list. */
  private static final List<String> LISTS = List.of("patternProperties", "dependentSchemas", "prefixItems", SchemaForm.ALSO);
  /** What holds for the names and places that those leave out. */
  private static final Map<String, String> OTHERS = Map.of("patternProperties", "additionalProperties", "prefixItems", "items");
  /** What fits them does not fit the whole: whatever changes in them tightens the one or the other. */
  private static final List<String> NEGATIONS = List.of("not", "if");
  private static final List<String> WHOLE = List.of("contentEncoding", "contentMediaType", "$dynamicRef", "dependencies");
  private static final String RECURSIVE_REFERENCE = "$recursiveRef";

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final SchemaDiff schemas;

  ConditionDiff(Document before, Document after, Changes changes, SchemaDiff schemas) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.schemas = schemas;
  }

  void compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    PARTS.stream().filter(keyword -> restricts(before, old, keyword) || restricts(after, now, keyword))
        .forEach(keyword -> part(place + " " + keyword, old.path(keyword), now.path(keyword), direction));
    for (String keyword : LISTS) {
      Set<String> names = new LinkedHashSet<>(names(old.path(keyword)));
      names.addAll(names(now.path(keyword)));
      // What took a sent value may be gone, and what describes an answered one may be new: the schema of all others counts in its place.
      names.forEach(name -> part(place + " " + keyword + " " + name, member(old, keyword, name, direction == Direction.RESPONSE),
          member(now, keyword, name, direction == Direction.REQUEST), direction));
    }
    for (String keyword : NEGATIONS) {
      if (old.has(keyword) && now.has(keyword)) {
        schemas.compare(place + " " + keyword, old.get(keyword), now.get(keyword), Direction.REQUEST);
        schemas.compare(place + " " + keyword, old.get(keyword), now.get(keyword), Direction.RESPONSE);
      } else {
        part(place + " " + keyword, old.path(keyword), now.path(keyword), direction);
      }
    }
    WHOLE.forEach(keyword -> changes.changed(Rule.VARIANTS_CHANGED, place + " " + keyword, old.path(keyword), now.path(keyword)));
    changes.changed(Rule.NOT_COMPARED, place + " " + RECURSIVE_REFERENCE, old.path(RECURSIVE_REFERENCE), now.path(RECURSIVE_REFERENCE));
    dependencies(place + " dependentRequired", old.path("dependentRequired"), now.path("dependentRequired"), direction);
  }

  /** Whether a keyword can reject a value. Even an empty {@code contains} requires an item, and every property name is a string. */
  private static boolean restricts(Document document, ObjectNode schema, String keyword) {
    return schema.has(keyword) && (keyword.equals("contains") || document.schema(schema.get(keyword)).propertyStream().anyMatch(
        member -> !SchemaForm.isWords(member.getKey())
            && !(keyword.equals("propertyNames") && member.getKey().equals("type") && member.getValue().asText().equals("string"))));
  }

  private void part(String place, JsonNode old, JsonNode now, Direction direction) {
    if (old.isObject() && now.isObject()) {
      schemas.compare(place, old, now, direction);
    } else if (!old.equals(now)) {
      boolean less = old.isMissingNode() || old.asBoolean() && !now.isEmpty() || now.isBoolean() && !now.asBoolean();
      tell(place, old, now, less, direction);
    }
  }

  private void tell(String place, JsonNode old, JsonNode now, boolean less, Direction direction) {
    changes.add(less == (direction == Direction.REQUEST) ? Rule.VARIANTS_CHANGED : Rule.VARIANTS_HARMLESS, place,
        Change.text(SchemaForm.withoutWords(old)), Change.text(SchemaForm.withoutWords(now)));
  }

  /** A name that must be there when another is. */
  private void dependencies(String place, JsonNode old, JsonNode now, Direction direction) {
    if (!old.equals(now)) {
      tell(place, old, now, direction == Direction.REQUEST ? requiresMore(now, old) : !requiresMore(old, now), direction);
    }
  }

  private static boolean requiresMore(JsonNode one, JsonNode other) {
    return one.properties().stream().anyMatch(name -> !elements(other.path(name.getKey())).containsAll(elements(name.getValue())));
  }

  private static Set<JsonNode> elements(JsonNode list) {
    Set<JsonNode> elements = new LinkedHashSet<>();
    list.forEach(elements::add);
    return elements;
  }

  private static List<String> names(JsonNode all) {
    if (all.isArray()) {
      return IntStream.range(0, all.size()).mapToObj(String::valueOf).toList();
    }
    return all.properties().stream().map(Map.Entry::getKey).toList();
  }

  private static JsonNode member(ObjectNode schema, String keyword, String name, boolean orOthers) {
    JsonNode all = schema.path(keyword);
    JsonNode member = all.isArray() ? all.path(Integer.parseInt(name)) : all.path(name);
    return member.isMissingNode() && orOthers && OTHERS.containsKey(keyword) ? schema.path(OTHERS.get(keyword)) : member;
  }
}
