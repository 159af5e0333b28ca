package dev.agwp.spec.diff.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.generated.Model.Constants;
import dev.agwp.spec.diff.generated.Model.Property;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Maps the schemas of a document to Java types, and collects the models that they need. It reads schemas as they are written, because the
 * generator treats equivalent notations differently. Equal inline schemas share the class of the first, so the order of the calls matters.
 */
final class Models {
  private static final int REFERENCES_MAX = 50;
  private static final Map<String, String> SCALARS = Map.ofEntries(Map.entry("boolean", "Boolean"), Map.entry("file", "File"),
      Map.entry("integer", "Integer"), Map.entry("integer int64", "Long"),
      Map.entry("number", "BigDecimal"), Map.entry("number float", "Float"), Map.entry("number double", "Double"),
      Map.entry("string", "String"), Map.entry("string byte", "byte[]"), Map.entry("string binary", "File"),
      Map.entry("string date", "LocalDate"), Map.entry("string date-time", "OffsetDateTime"), Map.entry("string time-local", "LocalTime"),
      Map.entry("string date-time-local", "LocalDateTime"), Map.entry("string uuid", "UUID"), Map.entry("string uri", "URI"),
      Map.entry("string number", "BigDecimal"), Map.entry("string decimal", "BigDecimal"));

  /** A property as a schema declares it, directly or through allOf. */
  record Declaration(JsonNode schema, String className, String place) {}

  private final Document document;
  private final Map<String, Model> models = new LinkedHashMap<>();
  private final IdentityHashMap<JsonNode, String> componentNames = new IdentityHashMap<>();
  private final Set<String> reservedNames = new HashSet<>();
  private final IdentityHashMap<JsonNode, JavaType> named = new IdentityHashMap<>();
  private final Map<JsonNode, JavaType> inline = new HashMap<>();
  private final Set<JsonNode> forms = Collections.newSetFromMap(new IdentityHashMap<>());
  /** The schemas of named models whose members are not known yet. */
  private final Map<Model, JsonNode> pending = new LinkedHashMap<>();

  Models(Document document) {
    this.document = document;
    document.schemas().forEach((name, schema) -> {
      reservedNames.add(JavaNames.type(name));
      componentNames.put(schema, name);
    });
    document.schemas().forEach((name, schema) -> componentNames.putIfAbsent(follow(schema), name));
  }

  /** All models by name, including those that no operation uses. A schema that only describes a form has no class. */
  Map<String, Model> complete() {
    document.schemas().forEach((name, schema) -> {
      if (!forms.contains(follow(schema))) {
        Optional.ofNullable(models.get(namedType(follow(schema), name).name())).ifPresent(this::fillPending);
      }
    });
    while (!pending.isEmpty()) {
      fillPending(pending.keySet().iterator().next());
    }
    return models;
  }

  private void fillPending(Model model) {
    JsonNode schema = pending.remove(model);
    if (schema != null) {
      fill(model, schema);
    }
  }

  /** Unlike {@link Document#follow}, this tolerates a broken reference, which may be in a part that no rule compares. */
  JsonNode follow(JsonNode node) {
    JsonNode found = node;
    for (int i = 0; found.path("$ref").isTextual(); i++) {
      found = i == REFERENCES_MAX ? MissingNode.getInstance() : document.target(found.get("$ref").asText());
    }
    return found;
  }

  /** @param className the name of the class if the schema is inline and needs one */
  JavaType type(JsonNode written, String className, String place) {
    JsonNode schema = unwrapped(written);
    if (schema.path("$ref").isTextual()) {
      return namedType(follow(schema), Document.nameOf(schema.get("$ref").asText()));
    }
    if (!isClass(schema, 0)) {
      return plainType(schema, className, place);
    }
    JavaType type = inline.get(schema);
    if (type == null) {
      Model model = add(JavaNames.type(schema.path("title").asText(className)), place, false);
      type = new JavaType(model.name, model.name, place);
      inline.put(schema, type);
      fill(model, schema);
    }
    return type;
  }

  private JavaType namedType(JsonNode schema, String referenceName) {
    JavaType type = named.get(schema);
    if (type != null) {
      return type;
    }
    String name = componentNames.getOrDefault(schema, referenceName);
    if (isClass(schema, 0) || !constants(schema).values().isEmpty()) {
      Model model = add(JavaNames.type(name), name, componentNames.containsKey(schema));
      pending.put(model, schema);
      type = new JavaType(model.name, model.name, name);
    } else {
      // An alias, such as an array, can contain itself.
      named.put(schema, new JavaType("Object", "", name));
      type = type(schema, JavaNames.type(name), name);
    }
    named.put(schema, type);
    return type;
  }

  private Model add(String name, String place, boolean isComponent) {
    String unique = name;
    for (int i = 1; models.containsKey(unique) || (reservedNames.contains(unique) && !(isComponent && i == 1)); i++) {
      unique = name + i;
    }
    Model model = new Model(unique, place);
    models.put(unique, model);
    return model;
  }

  private JavaType plainType(JsonNode schema, String className, String place) {
    String type = typeKeyword(schema);
    JsonNode values = schema.path("additionalProperties");
    if (type.equals("array")) {
      return type(schema.path("items"), className + "Inner", place + "[]").inside(collection(schema));
    }
    if (values.isObject() || values.asBoolean()) {
      return type(values, className + "Value", place + ".*").inside("Map<String, ");
    }
    return new JavaType(scalar(schema, type), "", place);
  }

  private static String collection(JsonNode array) {
    return array.path("uniqueItems").asBoolean() ? "Set<" : "List<";
  }

  private static String scalar(JsonNode schema, String type) {
    boolean binary = schema.path("contentMediaType").asText().equals("application/octet-stream");
    return SCALARS.getOrDefault(type + " " + schema.path("format").asText(binary ? "binary" : ""), SCALARS.getOrDefault(type, "Object"));
  }

  /** The first type other than null, of the schema or else of its alternatives. */
  private static String typeKeyword(JsonNode schema) {
    JsonNode type = schema.path("type");
    if (type.isTextual()) {
      return type.asText();
    }
    for (JsonNode each : type.isArray() ? type : alternatives(schema)) {
      String name = each.isTextual() ? each.asText() : each.path("type").asText("null");
      if (!name.equals("null")) {
        return name;
      }
    }
    return "";
  }

  private static JsonNode alternatives(JsonNode schema) {
    return schema.path(schema.has("oneOf") ? "oneOf" : "anyOf");
  }

  /** The members of a oneOf, an anyOf or a list of types that describe a type other than null. */
  private static List<JsonNode> variants(JsonNode schema) {
    List<JsonNode> variants = new ArrayList<>();
    for (JsonNode each : alternatives(schema)) {
      if (hasType(each) && !each.has("const") && !each.path("type").asText().equals("null")) {
        variants.add(each);
      }
    }
    if (schema.path("type").size() > 1 && variants.isEmpty()) {
      schema.get("type").valueStream().filter(type -> !type.asText().equals("null"))
          .forEach(type -> variants.add(JsonNodeFactory.instance.objectNode().set("type", type)));
      return variants.size() > 1 ? variants : List.of();
    }
    return variants;
  }

  private static boolean hasType(JsonNode schema) {
    return schema.has("$ref") || schema.has("type") || schema.has("properties") || schema.has("allOf") || !alternatives(schema).isEmpty();
  }

  /** The schema inside an allOf, oneOf or anyOf that only adds null, limits or documentation to it. */
  private JsonNode unwrapped(JsonNode schema) {
    if (schema.has("$ref") || !schema.path("properties").isEmpty() || (!schema.has("allOf") && alternatives(schema).isEmpty())) {
      return schema;
    }
    List<JsonNode> parts = new ArrayList<>(variants(schema));
    schema.path("allOf").valueStream().filter(Models::hasType).forEach(parts::add);
    boolean wraps = parts.size() == 1 || (parts.size() > 1 && schema.has("allOf") && !isClass(schema, 0));
    return wraps ? unwrapped(parts.get(0)) : schema;
  }

  private boolean isClass(JsonNode schema, int depth) {
    if (!schema.path("properties").isEmpty()) {
      return !SCALARS.containsKey(typeKeyword(schema)) && !typeKeyword(schema).equals("array");
    }
    for (JsonNode part : schema.path("allOf")) {
      if (depth < 3 ? isClass(follow(part), depth + 1) : follow(part).isObject()) {
        return true;
      }
    }
    return variants(schema).size() > 1 && constants(schema).values().isEmpty();
  }

  /** The generator merges alternatives that are all enums or constants. */
  private Constants constants(JsonNode schema) {
    if (!schema.has("enum") && !schema.has("const") && alternatives(schema).size() < 2) {
      return Constants.NONE;
    }
    String type = typeKeyword(schema);
    List<JsonNode> values = new ArrayList<>();
    for (JsonNode part : schema.has("enum") || schema.has("const") ? List.of(schema) : alternatives(schema)) {
      if (part.has("enum")) {
        part.get("enum").forEach(values::add);
      } else if (part.has("const") && !type.isEmpty()) {
        values.add(part.get("const"));
      } else if (!part.path("type").asText().equals("null")) {
        return Constants.NONE;
      }
    }
    values.removeIf(JsonNode::isNull);
    return values.isEmpty() || type.equals("boolean") || type.equals("array") || type.equals("object") ? Constants.NONE
        : new Constants(values, schema.path("x-enum-varnames").valueStream().toList(), scalar(schema, type.isEmpty() ? "string" : type));
  }

  private void fill(Model model, JsonNode schema) {
    model.constants = constants(schema);
    List<JsonNode> variants = variants(schema);
    if (variants.size() > 1 && model.constants.values().isEmpty()) {
      String keyword = schema.has("oneOf") ? "oneOf" : "anyOf";
      variants.forEach(variant -> model.variants.add(type(variant, model.name + JavaNames.type(keyword), model.place + " " + keyword)));
      return;
    }
    Map<String, Declaration> declarations = new LinkedHashMap<>();
    declare(schema, model.name, model.place, declarations, new HashSet<>(), new HashSet<>());
    declarations.forEach((name, declaration) -> model.properties.put(name, property(name, declaration)));
    for (JsonNode part : schema.path("allOf")) {
      if (part.has("$ref") && follow(part).has("discriminator")) {
        model.parents.add(type(part, model.name, model.place));
      }
    }
    model.isOpen = schema.path("additionalProperties").isObject() || schema.path("additionalProperties").asBoolean();
  }

  private Property property(String name, Declaration declaration) {
    JsonNode schema = unwrapped(declaration.schema());
    boolean isArray = typeKeyword(schema).equals("array");
    boolean isMap = schema.path("additionalProperties").isObject() && !schema.has("properties");
    Constants constants = constants(isArray || isMap ? unwrapped(schema.path(isArray ? "items" : "additionalProperties")) : schema);
    JavaType type;
    if (constants.values().isEmpty()) {
      type = type(schema, declaration.className(), declaration.place());
    } else {
      JavaType nested = new JavaType(JavaNames.type(name) + "Enum", "", declaration.place());
      type = isArray ? nested.inside(collection(schema)) : isMap ? nested.inside("Map<String, ") : nested;
    }
    boolean readOnly = declaration.schema().path("readOnly").asBoolean() || follow(schema).path("readOnly").asBoolean();
    return new Property(name, type, readOnly, declaration.place(), constants);
  }

  /** The fields of a form, whose required names are added to the given set. */
  Map<String, Declaration> fields(JsonNode schema, String className, String place, Set<String> required) {
    forms.add(follow(schema));
    Map<String, Declaration> fields = new LinkedHashMap<>();
    declare(schema, className, place, fields, required, new HashSet<>());
    return fields;
  }

  private void declare(JsonNode schema, String className, String place, Map<String, Declaration> found, Set<String> required, Set<String> seen) {
    if (schema.path("$ref").isTextual()) {
      String reference = schema.get("$ref").asText();
      if (seen.add(reference)) {
        String name = componentNames.getOrDefault(follow(schema), Document.nameOf(reference));
        declare(follow(schema), JavaNames.type(name), name, found, required, seen);
      }
      return;
    }
    schema.path("allOf").forEach(part -> declare(part, className + "AllOf", place, found, required, seen));
    variants(schema).forEach(part -> declare(part, className, place, found, required, seen));
    schema.path("required").forEach(name -> required.add(name.asText()));
    schema.path("properties").forEachEntry((name, property) -> {
      // A subtype can repeat a property only to document it.
      if (hasType(property) || property.has("enum") || !found.containsKey(name)) {
        found.put(name, new Declaration(property, className + JavaNames.type(name), place + "." + name));
      }
    });
  }
}
