package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.SchemaForm;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * One name in a query string, declared as a parameter of its own or as a property of an object parameter.
 *
 * @param owner the parameter that declares the field
 * @param parameter the field, written as a parameter of its own
 */
record QueryField(JsonNode owner, JsonNode parameter) {
  private static final String FORM = "application/x-www-form-urlencoded";
  private static final Set<String> STRUCTURE = Set.of("type", "properties", "required");
  private static final List<String> ANNOTATIONS = List.of("description", "deprecated", "x-deprecated-since", "x-sunset", "x-since");

  String name() {
    return parameter.path("name").asText();
  }

  /** Whether every request must have the field. A required property of an optional object may be omitted together with the object. */
  boolean isAlwaysSent() {
    return Document.isRequired(owner) && Document.isRequired(parameter);
  }

  /** The fields of a parameter; none if it is outside the query string or has constraints that separate parameters cannot express. */
  static List<QueryField> of(Document document, JsonNode owner) {
    String in = owner.path("in").asText();
    if (in.equals("querystring")) {
      return owner.path("content").propertyStream().filter(type -> HttpNames.mediaType(type.getKey()).equals(FORM)).findFirst()
          .map(type -> document.follow(type.getValue())).map(form -> properties(document, owner, form)).orElse(List.of());
    }
    if (!in.equals("query")) {
      return List.of();
    }
    boolean exploded = isDeepObject(owner) || (owner.path("style").asText("form").equals("form") && owner.path("explode").asBoolean(true));
    return exploded && isObject(document.schema(owner.path("schema"))) ? properties(document, owner, owner) : List.of(new QueryField(owner, owner));
  }

  private static List<QueryField> properties(Document document, JsonNode owner, JsonNode form) {
    ObjectNode schema = document.schema(form.path("schema"));
    if (!schema.propertyStream().allMatch(each -> STRUCTURE.contains(each.getKey()) || SchemaForm.isNote(each.getKey())
        || (each.getKey().equals("additionalProperties") && each.getValue().isBoolean()))) {
      return List.of();
    }
    List<String> required = schema.path("required").valueStream().map(JsonNode::asText).toList();
    if (!required.stream().allMatch(schema.path("properties")::has)) {
      return List.of();
    }
    return schema.path("properties").propertyStream().filter(property -> !document.schema(property.getValue()).has("readOnly")).map(property -> {
      String name = property.getKey();
      ObjectNode parameter = form.path("encoding").path(name) instanceof ObjectNode encoding ? encoding.deepCopy() : schema.objectNode();
      parameter.put("name", isDeepObject(owner) ? owner.path("name").asText() + "[" + name + "]" : name).put("in", "query");
      parameter.put("required", required.contains(name));
      if (parameter.has("contentType")) {
        parameter.putObject("content").putObject(parameter.get("contentType").asText()).set("schema", property.getValue());
      } else {
        parameter.set("schema", property.getValue());
      }
      Stream.of("allowReserved", "allowEmptyValue").filter(owner::has).forEach(key -> parameter.set(key, owner.get(key)));
      ANNOTATIONS.stream().filter(property.getValue()::has).forEach(key -> parameter.set(key, property.getValue().get(key)));
      return new QueryField(owner, parameter);
    }).toList();
  }

  private static boolean isDeepObject(JsonNode parameter) {
    return parameter.path("style").asText().equals("deepObject");
  }

  private static boolean isObject(ObjectNode schema) {
    return schema.has("properties") || schema.path("type").asText().equals("object");
  }
}
