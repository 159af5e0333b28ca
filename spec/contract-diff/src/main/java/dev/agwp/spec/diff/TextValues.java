package dev.agwp.spec.diff;

import static dev.agwp.spec.diff.Serialisation.SCALARS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.List;

/** The values of a parameter or header as the text that is sent, in which {@code 20} and {@code "20"} are the same. */
record TextValues(Document document, ObjectNode schema) {
  static TextValues of(Document document, JsonNode parameter) {
    return new TextValues(document, document.schema(parameter.path("schema")));
  }

  /** Whether two values, or lists of values, are written as the same text. */
  static boolean areSame(JsonNode one, JsonNode other) {
    List<String> texts = texts(one);
    return !texts.isEmpty() && texts.equals(texts(other));
  }

  /** Empty unless the value is a scalar or a list of scalars. */
  private static List<String> texts(JsonNode value) {
    List<JsonNode> items = value.isArray() ? value.valueStream().toList() : List.of(value);
    return items.stream().allMatch(item -> item.isValueNode() && !item.isNull()) ? items.stream().map(JsonNode::asText).toList() : List.of();
  }

  String type() {
    return schema.path("type").asText();
  }

  /** The type, with that of a list's items. */
  String typeWithItems() {
    return isList() ? "array of " + items().type() : type();
  }

  boolean isList() {
    return type().equals("array");
  }

  /**
   * Whether this schema has another type than {@code narrow}, but accepts every text of it. False if that cannot be shown.
   *
   * @param plainLists whether a list of one item is written like that item
   */
  boolean includesRetyped(TextValues narrow, boolean plainLists) {
    if (isList() && narrow.isList()) {
      return SchemaForm.areEquivalent(withoutItems(), narrow.withoutItems()) && items().includesRetypedScalar(narrow.items());
    }
    if (isList()) {
      return plainLists && SCALARS.contains(narrow.type()) && schema.path("minItems").asInt() < 2
          && (SchemaForm.areEquivalent(items().schema(), narrow.schema()) || items().isAnyText() || items().includesRetypedScalar(narrow));
    }
    return includesRetypedScalar(narrow);
  }

  boolean isAnyText() {
    return type().equals("string") && hasOnly("type");
  }

  private boolean includesRetypedScalar(TextValues narrow) {
    // A number includes an integer in JSON too, so the comparison of schemas handles that pair.
    if (!SCALARS.contains(type()) || !SCALARS.contains(narrow.type()) || TypeDiff.holds(type(), narrow.type())
        || TypeDiff.holds(narrow.type(), type())) {
      return false;
    }
    List<String> listed = narrow.listed();
    return isAnyText() || (!listed.isEmpty() && hasOnly("type", "enum") && listed.stream().allMatch(this::accepts));
  }

  /** Empty if the values are not listed. */
  private List<String> listed() {
    return !schema.has("enum") && type().equals("boolean") ? List.of("true", "false") : texts(schema.path("enum"));
  }

  private boolean accepts(String text) {
    List<String> listed = listed();
    return listed.isEmpty() ? !schema.has("enum") && text.matches("0|-?[1-9]\\d{0,8}") : listed.contains(text);
  }

  private boolean hasOnly(String... keywords) {
    return !schema.has("x-extensible-enum")
        && schema.propertyStream().allMatch(member -> List.of(keywords).contains(member.getKey()) || SchemaForm.isNote(member.getKey()));
  }

  private TextValues items() {
    return new TextValues(document, document.schema(schema.path("items")));
  }

  private ObjectNode withoutItems() {
    return schema.deepCopy().without(List.of("items", "default"));
  }
}
