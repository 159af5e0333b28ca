package dev.agwp.compat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.WireSchema;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * Between the JSON of the contract and the JSON that Protobuf has of its own: there enums are constants, 64-bit numbers are texts, and
 * free-form objects are bytes.
 */
public final class ProtoForm {
  /** Numbers of enums from here on are those of {@link TomorrowServer}. */
  static final int TOMORROW = 1000;

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final Contract contract;

  public ProtoForm(Contract contract) {
    this.contract = contract;
  }

  public JsonNode toProto(String message, JsonNode json) {
    return object(contract.schema(message), json, this::scalarToProto);
  }

  public JsonNode toContract(String message, JsonNode json) {
    return object(contract.schema(message), json, this::scalarToContract);
  }

  private interface Scalar {
    JsonNode of(JsonNode property, JsonNode value);
  }

  private JsonNode object(JsonNode schema, JsonNode json, Scalar scalar) {
    ObjectNode object = NODES.objectNode();
    JsonNode properties = schema.path("properties");
    json.properties().forEach(member -> object.set(member.getKey(), value(properties.path(member.getKey()), member.getValue(), scalar)));
    return object;
  }

  private JsonNode value(JsonNode property, JsonNode value, Scalar scalar) {
    if (value.isArray()) {
      ArrayNode list = NODES.arrayNode();
      value.forEach(item -> list.add(value(property.path("items"), item, scalar)));
      return list;
    }
    String referred = WireSchema.referred(property);
    JsonNode schema = referred == null ? property : contract.schema(referred);
    return schema.has("properties") ? object(schema, value, scalar) : scalar.of(property, value);
  }

  private String enumName(JsonNode property) {
    String referred = WireSchema.referred(property);
    return referred != null ? referred : property.path("x-protobuf-enum-name").asText(null);
  }

  private JsonNode scalarToProto(JsonNode property, JsonNode value) {
    if (enumName(property) != null) {
      return NODES.textNode(WireSchema.constant(enumName(property), value.asText()));
    }
    return value.isObject() ? NODES.binaryNode(value.toString().getBytes(StandardCharsets.UTF_8)) : value;
  }

  private JsonNode scalarToContract(JsonNode property, JsonNode value) {
    String enumName = enumName(property);
    if (enumName != null) {
      return NODES.textNode(word(property, enumName, value));
    }
    if (property.path("type").asText().equals("integer")) {
      return NODES.numberNode(value.asLong());
    }
    if (!property.path("x-protobuf-data-type").asText().equals("bytes")) {
      return value;
    }
    try {
      return JSON.readTree(value.binaryValue());
    } catch (JsonProcessingException malformed) {
      return value;
    } catch (IOException malformed) {
      throw new UncheckedIOException(malformed);
    }
  }

  private String word(JsonNode property, String enumName, JsonNode value) {
    JsonNode words = property.has("x-protobuf-enum") ? property.get("x-protobuf-enum") : contract.schema(enumName).path("x-protobuf-enum");
    for (var word : words.properties()) {
      if (value.asText().equals(WireSchema.constant(enumName, word.getKey()))) {
        return word.getKey();
      }
      if (value.isNumber() && value.asInt() == TOMORROW + word.getValue().asInt()) {
        return "tomorrow_" + word.getKey();
      }
    }
    return value.asText();
  }
}
