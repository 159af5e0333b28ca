package dev.agwp.compat.matrix;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.WireSchema;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Set;
import java.util.TreeSet;

/** Messages as a contract knows them: what it says nothing of is left out, and the forms of one value are one. */
final class Reading {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final Contract contract;

  Reading(Contract contract) {
    this.contract = contract;
  }

  Contract contract() {
    return contract;
  }

  /** The schema a property stands for. */
  JsonNode schema(JsonNode property) {
    String referred = WireSchema.referred(property);
    return referred == null ? property : contract.schema(referred);
  }

  JsonNode known(String message, JsonNode json) {
    return known(contract.schema(message), json);
  }

  private JsonNode known(JsonNode schema, JsonNode json) {
    ObjectNode known = NODES.objectNode();
    schema.get("properties").properties().forEach(property -> {
      JsonNode value = json.path(property.getKey());
      // An empty list and none are one in Protobuf, and an empty object and none to what is generated with stock options for Java.
      if (!value.isMissingNode() && !value.isNull() && !(value.isContainerNode() && value.isEmpty())) {
        known.set(property.getKey(), value(property.getKey(), property.getValue(), value));
      }
    });
    return known;
  }

  private JsonNode value(String name, JsonNode property, JsonNode value) {
    if (value.isArray()) {
      ArrayNode list = NODES.arrayNode();
      value.forEach(item -> list.add(value(name, property.path("items"), item)));
      return list;
    }
    if (schema(property).has("properties")) {
      return known(schema(property), value);
    }
    if (property.path("format").asText().equals("date-time")) {
      return NODES.textNode(Instant.parse(value.asText()).toString());
    }
    // It goes on while one looks.
    if (name.endsWith("_age_seconds")) {
      return NODES.numberNode(0);
    }
    return freeForm(value);
  }

  /** A number is what it is worth: 1 and 1.0 are one. */
  private static JsonNode freeForm(JsonNode value) {
    if (value.isObject()) {
      ObjectNode object = NODES.objectNode();
      value.properties().forEach(member -> object.set(member.getKey(), freeForm(member.getValue())));
      return object;
    }
    if (value.isArray()) {
      ArrayNode list = NODES.arrayNode();
      value.forEach(item -> list.add(freeForm(item)));
      return list;
    }
    return value.isNumber() ? NODES.numberNode(new BigDecimal(value.asText()).stripTrailingZeros()) : value;
  }

  /** Which fields there are in a message, and of an open or closed set which word. */
  Set<String> shape(String message, JsonNode json) {
    Set<String> shape = new TreeSet<>();
    shape(contract.schema(message), known(message, json), "", shape);
    return shape;
  }

  private void shape(JsonNode schema, JsonNode json, String at, Set<String> shape) {
    json.properties().forEach(member -> {
      JsonNode property = schema.get("properties").get(member.getKey());
      String here = at + member.getKey();
      JsonNode items = property.has("items") ? property.get("items") : property;
      Iterable<JsonNode> values = member.getValue().isArray() ? member.getValue() : Set.of(member.getValue());
      for (JsonNode value : values) {
        if (schema(items).has("properties")) {
          shape(schema(items), value, here + ".", shape);
        } else {
          boolean isWord = schema(items).has("enum") || items.has("x-extensible-enum");
          shape.add(isWord ? here + "=" + value.asText() : here);
        }
      }
    });
  }
}
