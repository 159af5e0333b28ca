package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** OpenAPI documents that nobody wrote, of all that the comparison knows; the same seed gives the same document. */
final class AnyDocument {
  private static final int SCHEMAS = 4;
  private static final int DEPTH_MAX = 3;
  private static final List<String> NAMES = List.of("a", "b", "c", "d");

  private final Random random;
  private final String variants;

  AnyDocument(long seed) {
    random = new Random(seed);
    variants = oneOf(List.of("oneOf", "anyOf"));
  }

  private static ObjectNode object() {
    return JsonNodeFactory.instance.objectNode();
  }

  private boolean oneIn(int times) {
    return random.nextInt(times) == 0;
  }

  private <T> T oneOf(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  ObjectNode document() {
    ObjectNode document = object().put("openapi", "3.1.0");
    document.putObject("info").put("title", "Any").put("version", "1.0.0");
    ObjectNode paths = document.putObject("paths");
    for (String name : NAMES) {
      operation(paths.putObject("/" + name + "/{id}").putObject(oneOf(List.of("post", "put"))));
    }
    operation(document.putObject("webhooks").putObject("told").putObject("post"));
    ObjectNode schemas = document.putObject("components").putObject("schemas");
    for (int i = 0; i < SCHEMAS; i++) {
      schemas.set("S" + i, schema(0));
    }
    return document;
  }

  private void operation(ObjectNode operation) {
    ArrayNode parameters = operation.putArray("parameters");
    parameters.addObject().put("name", "id").put("in", "path").put("required", true).set("schema", schema(DEPTH_MAX));
    for (String name : some(NAMES)) {
      parameters.addObject().put("name", name).put("in", oneOf(List.of("query", "header"))).put("required", oneIn(3)).set("schema",
          schema(DEPTH_MAX));
    }
    content(operation.putObject("requestBody").put("required", oneIn(2)));
    ObjectNode answers = operation.putObject("responses");
    for (String status : some(List.of("200", "201", "400", "default"))) {
      ObjectNode answer = answers.putObject(status).put("description", status);
      content(answer);
      some(NAMES).forEach(name -> answer.withObject("/headers").putObject("X-" + name).set("schema", schema(DEPTH_MAX)));
    }
  }

  private void content(ObjectNode message) {
    some(List.of("application/json", "text/plain")).forEach(type -> message.withObject("/content").putObject(type).set("schema", schema(1)));
  }

  private List<String> some(List<String> all) {
    List<String> some = new ArrayList<>(all);
    some.removeIf(each -> oneIn(2));
    return some;
  }

  private ObjectNode schema(int depth) {
    ObjectNode schema = object();
    switch (random.nextInt(depth < DEPTH_MAX ? 10 : 4)) {
      case 0 -> text(schema);
      case 1 -> number(schema);
      case 2 -> some(List.of("x", "y", "z")).forEach(schema.put("type", "string").putArray("enum").add("w")::add);
      case 3 -> schema.put("type", "boolean");
      case 4 -> schema.put("type", "array").set("items", schema(depth + 1));
      case 5 -> {
        if (depth > 0) {
          return schema.put("$ref", "#/components/schemas/S" + random.nextInt(SCHEMAS));
        }
      }
      case 6 -> several(schema.putArray(variants), depth);
      case 7 -> several(schema.putArray("allOf"), depth);
      default -> properties(schema.put("type", "object"), depth);
    }
    if (schema.path("type").isTextual() && oneIn(5)) {
      schema.putArray("type").add(oneOf(List.of("string", "object"))).add("null");
    }
    if (oneIn(4)) {
      schema.put("description", "Words " + random.nextInt(9));
    }
    return schema;
  }

  private void text(ObjectNode schema) {
    schema.put("type", "string");
    if (oneIn(2)) {
      schema.put(oneOf(List.of("minLength", "maxLength")), random.nextInt(9));
    }
    if (oneIn(3)) {
      schema.put("format", oneOf(List.of("uuid", "date-time", "byte", "own")));
    }
    if (oneIn(4)) {
      schema.put("default", "x");
    }
  }

  private void number(ObjectNode schema) {
    schema.put("type", oneOf(List.of("integer", "number")));
    if (oneIn(2)) {
      schema.put(oneOf(List.of("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf")), 1 + random.nextInt(9));
    }
  }

  private void several(ArrayNode list, int depth) {
    for (int i = random.nextInt(3); i >= 0; i--) {
      list.add(schema(depth + 1));
    }
  }

  private void properties(ObjectNode schema, int depth) {
    for (String name : some(NAMES)) {
      ObjectNode property = schema(depth + 1);
      schema.withObject("/properties").set(name, oneIn(8) ? property.put(oneOf(List.of("readOnly", "writeOnly")), true) : property);
    }
    some(some(NAMES)).forEach(schema.putArray("required")::add);
    if (oneIn(4)) {
      schema.set("additionalProperties", oneIn(2) ? schema(depth + 1) : JsonNodeFactory.instance.booleanNode(oneIn(2)));
    }
  }

  /** Another schema in the place of one. */
  ObjectNode changed(ObjectNode document) {
    ObjectNode changed = document.deepCopy();
    List<ObjectNode> around = new ArrayList<>(changed.findParents("schema").stream().map(ObjectNode.class::cast).toList());
    changed.findValues("properties").forEach(properties -> around.add((ObjectNode) properties));
    around.add((ObjectNode) changed.at("/components/schemas"));
    ObjectNode one = oneOf(around);
    List<String> names = new ArrayList<>();
    one.fieldNames().forEachRemaining(name -> {
      if (one.has("schema") == name.equals("schema")) {
        names.add(name);
      }
    });
    one.set(oneOf(names), schema(0));
    return changed;
  }

  /** With more that may be called, sent or answered, and nothing that must be. */
  ObjectNode grown(ObjectNode document) {
    ObjectNode grown = document.deepCopy();
    grown.findValues("parameters").forEach(
        list -> ((ArrayNode) list).addObject().put("name", "new").put("in", "query").set("schema", schema(DEPTH_MAX)));
    operation(grown.withObject("/paths/~1new~1{id}/get"));
    operation(grown.withObject("/webhooks/new/post"));
    grown.withObject("/components/schemas").set("New", schema(0));
    return grown;
  }

  /** With some schemas written where they were referred to. */
  JsonNode inlined(JsonNode node, JsonNode schemas) {
    JsonNode written = node.deepCopy();
    for (ObjectNode parent : List.copyOf(written.findParents("$ref").stream().map(ObjectNode.class::cast).toList())) {
      if (oneIn(2)) {
        parent.setAll((ObjectNode) schemas.get(parent.remove("$ref").asText().replaceFirst(".*/", "")).deepCopy());
      }
    }
    return written;
  }

  /** The same with the members of each object in another order, but for formats of a body, of which the first is the one that clients send. */
  JsonNode shuffled(JsonNode node) {
    if (node instanceof ObjectNode object) {
      List<String> names = new ArrayList<>();
      object.fieldNames().forEachRemaining(names::add);
      Collections.shuffle(names, random);
      ObjectNode shuffled = object();
      names.forEach(name -> shuffled.set(name, name.equals("content") ? object.get(name) : shuffled(object.get(name))));
      return shuffled;
    }
    if (node.isArray()) {
      ArrayNode list = JsonNodeFactory.instance.arrayNode();
      node.forEach(each -> list.add(shuffled(each)));
      return list;
    }
    return node;
  }

  static Contract contract(JsonNode document) {
    return Contract.of((ObjectNode) document);
  }
}
