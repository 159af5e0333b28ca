package dev.agwp.server.http.message;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.std.PrimitiveArrayDeserializers;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import java.io.IOException;

/**
 * Reads bytes as Jackson does. What is no base64 Jackson asks its parser for again, which has the rest of it alone: a wrong value to show, and
 * half of a surrogate pair where there was none.
 */
final class Base64Bytes extends StdScalarDeserializer<byte[]> {
  private final JsonDeserializer<?> jackson = PrimitiveArrayDeserializers.forType(byte.class);

  Base64Bytes() {
    super(byte[].class);
  }

  @Override
  public byte[] deserialize(JsonParser parser, DeserializationContext context) throws IOException {
    if (!parser.hasToken(JsonToken.VALUE_STRING)) {
      return (byte[]) jackson.deserialize(parser, context);
    }
    try {
      return parser.getBinaryValue(context.getBase64Variant());
    } catch (JsonProcessingException malformed) {
      if (malformed.getOriginalMessage().contains("base64")) {
        throw context.weirdStringException("", byte[].class, "not base64");
      }
      throw malformed;
    }
  }
}
