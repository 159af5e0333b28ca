package dev.agwp.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.WireFormat;
import dev.agwp.spec.Contract;
import dev.agwp.spec.WireSchema;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The real server as a later release might answer: more fields in every object, and in every open set of the contract a value nobody knows
 * yet, in JSON and in Protobuf.
 */
public final class TomorrowServer implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final Contract CONTRACT = Releases.contract(Releases.CURRENT);
  private static final List<Operation> OPERATIONS = Operation.of(CONTRACT);
  private static final int UNKNOWN_FIELD = 1000;
  private static final int BAD_REQUEST = 400;

  private final Between between;
  private final Set<String> grew = ConcurrentHashMap.newKeySet();

  public TomorrowServer(URI real) {
    between = new Between(real, this::ofTomorrow);
  }

  public URI uri() {
    return between.uri();
  }

  /** The open sets that it has invented a value for. */
  Set<String> grew() {
    return Set.copyOf(grew);
  }

  private byte[] ofTomorrow(Between.Said said, byte[] body) throws IOException {
    if (said.isRequest()) {
      return body;
    }
    String type = said.type();
    String message = said.status() < BAD_REQUEST ? message(said) : type.equals("application/problem+json") ? "Problem" : "Error";
    if (message == null) {
      return body;
    }
    return type.contains("json") ? JSON.writeValueAsBytes(inJson(message, JSON.readTree(body))) : inProtobuf(message, body);
  }

  private static String message(Between.Said said) {
    // A path in words goes before one with a parameter in its place.
    return OPERATIONS.stream().filter(operation -> operation.method().equals(said.method()))
        .filter(operation -> said.path().matches(operation.path().replaceAll("\\{[a-z_]+}", "[^/]+")))
        .min((one, other) -> one.pathParameters().size() - other.pathParameters().size()).orElseThrow().answer();
  }

  /** Whether later releases may add values: the contract says so, or says that the property is as another one. */
  static boolean isOpen(String message, String name, JsonNode property) {
    return property.has("x-extensible-enum") || property.path("description").asText().contains("Later releases may add values")
        || property.path("description").asText().equals("As in `Problem`.") && isOpen("Problem", name, properties("Problem").path(name));
  }

  private static JsonNode properties(String message) {
    return CONTRACT.schema(message).path("properties");
  }

  private static String nested(JsonNode property) {
    String referred = WireSchema.referred(property.has("items") ? property.get("items") : property);
    return referred != null && CONTRACT.schema(referred).has("properties") ? referred : null;
  }

  private JsonNode inJson(String message, JsonNode json) {
    ObjectNode object = (ObjectNode) json;
    for (Map.Entry<String, JsonNode> property : properties(message).properties()) {
      JsonNode value = object.path(property.getKey());
      if (value.isTextual() && isOpen(message, property.getKey(), property.getValue())) {
        object.put(property.getKey(), "tomorrow_" + value.asText());
        grew.add(message + "." + property.getKey());
      }
      String nested = nested(property.getValue());
      if (nested != null && !value.isMissingNode()) {
        (value.isArray() ? value : List.of(value)).forEach(each -> inJson(nested, each));
      }
    }
    object.put("tomorrow_text", "☃").put("tomorrow_number", Long.MAX_VALUE).put("tomorrow_flag", true);
    object.putObject("tomorrow_object").putArray("deep").add(1).addNull();
    return object;
  }

  private byte[] inProtobuf(String message, byte[] bytes) throws IOException {
    ByteArrayOutputStream written = new ByteArrayOutputStream();
    CodedOutputStream out = CodedOutputStream.newInstance(written);
    CodedInputStream in = CodedInputStream.newInstance(bytes);
    for (int tag = in.readTag(); tag != 0; tag = in.readTag()) {
      int number = WireFormat.getTagFieldNumber(tag);
      Map.Entry<String, JsonNode> property = properties(message).properties().stream()
          .filter(each -> each.getValue().path("x-protobuf-index").asInt() == number).findFirst().orElseThrow();
      String nested = nested(property.getValue());
      boolean isOpen = isOpen(message, property.getKey(), property.getValue());
      if (nested != null) {
        out.writeByteArray(number, inProtobuf(nested, in.readByteArray()));
      } else if (isOpen && property.getValue().has("x-protobuf-enum")) {
        out.writeEnum(number, ProtoForm.TOMORROW + in.readEnum());
      } else if (isOpen) {
        out.writeString(number, "tomorrow_" + in.readString());
      } else {
        copy(tag, in, out);
      }
    }
    out.writeString(UNKNOWN_FIELD, "☃");
    out.writeUInt64(UNKNOWN_FIELD + 1, -1);
    out.writeBytes(UNKNOWN_FIELD + 2, ByteString.copyFromUtf8("\0"));
    out.flush();
    return written.toByteArray();
  }

  private static void copy(int tag, CodedInputStream in, CodedOutputStream out) throws IOException {
    int number = WireFormat.getTagFieldNumber(tag);
    switch (WireFormat.getTagWireType(tag)) {
      case WireFormat.WIRETYPE_VARINT -> out.writeUInt64(number, in.readRawVarint64());
      case WireFormat.WIRETYPE_LENGTH_DELIMITED -> out.writeByteArray(number, in.readByteArray());
      default -> throw new IOException("the contract has no wire type " + WireFormat.getTagWireType(tag));
    }
  }

  @Override
  public void close() {
    between.close();
  }
}
