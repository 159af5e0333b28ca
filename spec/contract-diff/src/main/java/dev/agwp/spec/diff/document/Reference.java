package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;

/**
 * A schema that is written elsewhere, alone or as the one element of allOf, or of oneOf or anyOf beside null.
 *
 * @param to as the document writes it
 * @param beside what is said of it where it is used, in one form: whether it may be null, a default, words
 */
public record Reference(String to, ObjectNode beside) {
  private static final List<String> LISTS = List.of("allOf", "oneOf", "anyOf");

  /** The last part: the name of a component, or of a file. */
  public String name() {
    String last = to.substring(to.lastIndexOf('/') + 1);
    if (!last.contains(".") && !last.contains("~")) {
      return last;
    }
    String name = last.replace("~1", "/").replace("~0", "~");
    boolean isFile = name.endsWith(".yaml") || name.endsWith(".yml") || name.endsWith(".json");
    return isFile ? name.substring(name.lastIndexOf('/') + 1, name.lastIndexOf('.')) : name;
  }

  /** The schema as if nothing were said beside it. */
  public JsonNode alone() {
    return to(to);
  }

  /** A schema that says nothing but where another is. */
  public static JsonNode to(String reference) {
    return JsonNodeFactory.instance.objectNode().put("$ref", reference);
  }

  static Reference of(JsonNode schema, boolean aloneOnly) {
    if (schema.path("$ref").isTextual()) {
      ObjectNode beside = aloneOnly ? JsonNodeFactory.instance.objectNode() : shallowCopy(schema);
      beside.remove("$ref");
      return onlyTells(beside) ? new Reference(schema.get("$ref").asText(), SchemaForm.of(beside)) : null;
    }
    if (!schema.isObject()) {
      return null;
    }
    List<String> lists = LISTS.stream().filter(schema::has).toList();
    if (lists.size() != 1) {
      return null;
    }
    ObjectNode beside = shallowCopy(schema);
    beside.remove(lists.get(0));
    JsonNode referring = null;
    List<JsonNode> parts = new ArrayList<>();
    schema.get(lists.get(0)).forEach(parts::add);
    if (!lists.get(0).equals("allOf") && parts.removeIf(Alternatives::isNull)) {
      beside.put("nullable", true);
    }
    for (JsonNode part : parts) {
      if (part.has("$ref") && referring == null) {
        referring = part;
      } else if (lists.get(0).equals("allOf") && part instanceof ObjectNode words && onlyTells(words)) {
        beside.setAll(words);
      } else {
        return null;
      }
    }
    if (referring == null || referring.size() > 1 && !aloneOnly || !onlyTells(beside)) {
      return null;
    }
    ObjectNode said = SchemaForm.of(beside);
    // That it is an object stands in the schema itself.
    said.remove("type");
    return new Reference(referring.get("$ref").asText(), said);
  }

  private static ObjectNode shallowCopy(JsonNode schema) {
    return JsonNodeFactory.instance.objectNode().setAll((ObjectNode) schema);
  }

  private static boolean onlyTells(ObjectNode beside) {
    return beside.properties().stream().allMatch(member -> SchemaForm.isNote(member.getKey())
        || (member.getKey().equals("required") && member.getValue().isBoolean())
        || (member.getKey().equals("type") && member.getValue().asText("object").equals("object")));
  }
}
