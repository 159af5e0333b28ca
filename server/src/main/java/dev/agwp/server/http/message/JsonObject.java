package dev.agwp.server.http.message;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.PAYLOAD_TOO_LARGE;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializable;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import dev.agwp.server.problem.ApiException;
import java.io.IOException;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;

/**
 * A free JSON object of a caller ({@code payload}, {@code result}) between the wire and its column. It is text all the way: as maps and lists it
 * could take fifty times its bytes. It is a Map because the generated messages have one, and shows no entries.
 */
public final class JsonObject extends AbstractMap<String, Object> implements JsonSerializable {
  /** Bytes of UTF-8 JSON. */
  public static final int BYTES_MAX = 256 * 1024;
  public static final int DEPTH_MAX = 64;

  private final String text;
  private final boolean tooDeep;

  private JsonObject(String text, boolean tooDeep) {
    this.text = text;
    this.tooDeep = tooDeep;
  }

  /** The object a column holds, null for null. */
  public static Map<String, Object> read(String text) {
    return text == null ? null : new JsonObject(text, false);
  }

  /**
   * The text to store, null for null.
   *
   * @throws ApiException {@code payload_too_large} or {@code invalid_argument} naming the field when it is over a limit
   */
  public static String text(String field, Map<String, Object> object) {
    return text(field, object, BYTES_MAX);
  }

  /** Like {@link #text(String, Map)}, with another limit on the bytes of UTF-8 JSON. */
  public static String text(String field, Map<String, Object> object, int maxBytes) {
    if (object == null) {
      return null;
    }
    JsonObject json = (JsonObject) (object instanceof JsonObject ? object : Json.MAPPER.convertValue(object, Map.class));
    if (json.tooDeep) {
      throw new ApiException(INVALID_ARGUMENT, field + " must be nested at most " + DEPTH_MAX + " deep").at(field);
    }
    if (json.text.getBytes(StandardCharsets.UTF_8).length > maxBytes) {
      throw new ApiException(PAYLOAD_TOO_LARGE,
          field + " must be at most " + maxBytes + " bytes of JSON; store larger data elsewhere and send its URL")
          .at(field);
    }
    return json.text;
  }

  /** Whether two stored texts say the same, in whatever order their keys are. */
  public static boolean same(String one, String other) {
    if (one.equals(other)) {
      return true;
    }
    ObjectMapper maps = new ObjectMapper(Json.MAPPER.getFactory().copy()).enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);
    try {
      return maps.readValue(one, Map.class).equals(maps.readValue(other, Map.class));
    } catch (JsonProcessingException unreadable) {
      // Not all that was taken can be read again: 10e2147483647 is written with an exponent that is one greater.
      return false;
    }
  }

  @Override
  public Set<Map.Entry<String, Object>> entrySet() {
    return Set.of();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof JsonObject json && text.equals(json.text);
  }

  @Override
  public int hashCode() {
    return text.hashCode();
  }

  @Override
  public void serialize(JsonGenerator to, SerializerProvider provider) throws IOException {
    to.writeRawValue(text);
  }

  @Override
  public void serializeWithType(JsonGenerator to, SerializerProvider provider, TypeSerializer type) throws IOException {
    serialize(to, provider);
  }

  /** Writes what it reads without blanks, and its numbers with all their digits. */
  static final class Reader extends JsonDeserializer<JsonObject> {
    @Override
    public JsonObject deserialize(JsonParser from, DeserializationContext context) throws IOException {
      if (!from.isExpectedStartObjectToken()) {
        return (JsonObject) context.handleUnexpectedToken(JsonObject.class, from);
      }
      StringWriter text = new StringWriter();
      boolean tooDeep = false;
      try (JsonGenerator to = Json.MAPPER.getFactory().createGenerator(text)) {
        do {
          copy(from, to);
          tooDeep |= to.getOutputContext().getNestingDepth() > DEPTH_MAX;
        } while (!to.getOutputContext().inRoot() && from.nextToken() != null);
      }
      return new JsonObject(text.toString(), tooDeep);
    }

    private static void copy(JsonParser from, JsonGenerator to) throws IOException {
      switch (from.currentToken()) {
        // CheckedParser looks at a text as it is taken so.
        case VALUE_STRING -> to.writeString(from.getText());
        case VALUE_NUMBER_FLOAT -> to.writeNumber(decimal(from));
        default -> to.copyCurrentEvent(from);
      }
    }

    private static BigDecimal decimal(JsonParser from) throws IOException {
      try {
        return from.getDecimalValue();
      } catch (NumberFormatException tooGreat) {
        throw FieldRules.refusal(CheckedParser.path(from.getParsingContext()), "has an exponent that is out of range; send it as a string");
      }
    }
  }
}
