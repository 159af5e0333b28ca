package dev.agwp.app.relay;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import jakarta.annotation.Nullable;
import java.io.IOException;
import java.io.Reader;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * The sequence of an outbox row.
 *
 * @param supersedes whether the mode is {@code replace} or {@code cancel}
 * @param haltsOnFailure whether later rows must wait if this row is invalid
 */
record RowSequence(String queue, String key, boolean supersedes, boolean haltsOnFailure) {
  private static final Set<String> FIELDS = Set.of("queue", "sequence_key", "sequence_mode", "halt_on_failure");
  /** Reads past a payload that is too deep for the server, in bounded memory. */
  private static final JsonFactory LENIENT = JsonFactory.builder()
      .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(100_000).maxStringLength(100_000).build()).build();

  /** Reads a request that may be invalid, up to its first syntax error. Returns null if that part has no queue or no sequence key. */
  static @Nullable RowSequence read(Reader request) throws IOException {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser parser = LENIENT.createParser(request)) {
      parser.nextToken();
      while (parser.nextToken() == JsonToken.FIELD_NAME) {
        String name = parser.currentName();
        JsonToken value = parser.nextToken();
        if (FIELDS.contains(name) && value.isScalarValue() && value != JsonToken.VALUE_NULL) {
          fields.put(name, parser.getText());
        }
        parser.skipChildren();
      }
    } catch (JsonProcessingException malformed) {
      return of(fields);
    }
    return of(fields);
  }

  private static @Nullable RowSequence of(Map<String, String> fields) {
    String queue = fields.getOrDefault("queue", "");
    String key = fields.getOrDefault("sequence_key", "");
    boolean supersedes = Set.of("replace", "cancel").contains(fields.getOrDefault("sequence_mode", "wait"));
    boolean halts = !supersedes && !"false".equals(fields.get("halt_on_failure"));
    return queue.isEmpty() || key.isEmpty() ? null : new RowSequence(queue, key, supersedes, halts);
  }

  /** Returns 16 hex digits that identify the queue and the key. They are stored in users' tables, so the hash must not change. */
  String id() {
    return HexFormat.of().toHexDigits(UUID.nameUUIDFromBytes((queue + " " + key).getBytes(UTF_8)).getLeastSignificantBits());
  }
}
