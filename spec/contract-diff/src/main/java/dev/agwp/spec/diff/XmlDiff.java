package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Reference;

/** Compares how a value is written as XML: its name and namespace, and whether it is an attribute or is wrapped. */
final class XmlDiff {
  private static final String NAME = "name";

  private final Document before;
  private final Document after;
  private final Changes changes;

  XmlDiff(Document before, Document after, Changes changes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
  }

  /** The root element is named after its component by default. An inline schema has no default name. */
  void root(String place, JsonNode old, JsonNode now) {
    String was = componentName(before, old);
    String is = componentName(after, now);
    compare(place, layout(before, old, was.isEmpty() ? is : was), layout(after, now, is.isEmpty() ? was : is));
  }

  /** A property and its items are named after the property by default, which is the last part of their place. */
  void nested(String place, JsonNode old, JsonNode now) {
    String last = place.substring(place.lastIndexOf('.') + 1).replace("[]", "");
    String name = last.contains(" ") ? "" : last;
    compare(place, layout(before, old, name), layout(after, now, name));
  }

  private void compare(String place, ObjectNode old, ObjectNode now) {
    if (!old.equals(now)) {
      if (old.path(NAME).equals(now.path(NAME))) {
        old.remove(NAME);
        now.remove(NAME);
      }
      changes.add(Rule.ENCODING_CHANGED, place + " xml", text(old), text(now));
    }
  }

  private static String text(ObjectNode layout) {
    return layout.isEmpty() ? "" : Change.text(layout);
  }

  private static ObjectNode layout(Document document, JsonNode schema, String defaultName) {
    ObjectNode layout = JsonNodeFactory.instance.objectNode();
    if (!defaultName.isEmpty()) {
      layout.put(NAME, defaultName);
    }
    document.intendedSchema(schema).path("xml").forEachEntry(layout::set);
    layout.properties().removeIf(field -> field.getValue().isBoolean() && !field.getValue().asBoolean());
    return layout;
  }

  private static String componentName(Document document, JsonNode schema) {
    Reference reference = document.reference(schema);
    return reference == null ? "" : reference.name();
  }
}
