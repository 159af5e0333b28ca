package dev.agwp.app.relay;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.agwp.cli.client.Json;
import dev.agwp.server.http.message.BodyLimit;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.problem.Quoted;
import jakarta.annotation.Nullable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.Set;

/**
 * An unsent row of the outbox.
 *
 * @param key the column {@code id} in its stored type, which identifies the row even if it is not valid text
 * @param bytes the size of the column {@code request}
 * @param request null if the column is null or exceeds {@link #MAX_REQUEST_BYTES}
 * @param ageSeconds how long ago the row was inserted, by the database's clock
 */
@SuppressWarnings("ArrayRecordComponent") // A row only needs to equal itself.
record OutboxRow(long position, Object key, String id, long bytes, @Nullable byte[] request, Charset encoding, double ageSeconds) {
  static final int MAX_REQUEST_BYTES = BodyLimit.BYTES_MAX;

  /**
   * Returns the body that enqueues the row's job. Its values are the row's own text, so the server validates exactly what the application wrote, and
   * no value is expanded in memory.
   *
   * @throws IllegalArgumentException with the reason to set the row aside
   */
  ObjectNode toRequest(Set<String> knownFields) {
    if (bytes > MAX_REQUEST_BYTES) {
      throw new IllegalArgumentException(
          "request must be at most " + MAX_REQUEST_BYTES + " bytes, got " + bytes + "; store larger data elsewhere and send its URL");
    }
    try {
      ObjectNode fields = readFields(encoding.newDecoder().decode(ByteBuffer.wrap(request == null ? new byte[0] : request)), knownFields);
      return fields.hasNonNull("request_id") ? fields : fields.put("request_id", id);
    } catch (CharacterCodingException malformed) {
      throw new IllegalArgumentException("request is not valid " + encoding, malformed);
    } catch (StreamConstraintsException tooDeep) {
      throw new IllegalArgumentException("request is nested deeper than " + JsonObject.DEPTH_MAX + " levels", tooDeep);
    } catch (JsonProcessingException malformed) {
      throw new IllegalArgumentException("request is not valid JSON: " + malformed.getOriginalMessage(), malformed);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  private static ObjectNode readFields(CharBuffer json, Set<String> knownFields) throws IOException {
    ObjectNode fields = Json.MAPPER.createObjectNode();
    try (JsonParser parser = Json.MAPPER.createParser(json.array(), 0, json.limit())) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        throw new IllegalArgumentException("request must be a JSON object");
      }
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        if (!knownFields.contains(name)) {
          throw new IllegalArgumentException("request has the unknown field " + Quoted.bare(name));
        }
        if (fields.has(name)) {
          throw new IllegalArgumentException("request has the field " + name + " twice");
        }
        if (parser.nextToken() == JsonToken.VALUE_NULL) {
          fields.putNull(name);
        } else {
          int start = (int) parser.currentTokenLocation().getCharOffset();
          parser.skipChildren().finishToken();
          fields.putRawValue(name, new RawValue(json.subSequence(start, (int) parser.currentLocation().getCharOffset()).toString()));
        }
      }
      if (parser.nextToken() != null) {
        throw new IllegalArgumentException("request must be one JSON object, with nothing after it");
      }
    }
    return fields;
  }
}
