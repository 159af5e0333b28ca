package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Reads whatever payload a server has taken. One that could not be read would cost all jobs of its claim their attempt. */
final class Answers {
  /** No key and no number is longer than its payload may be. */
  private static final int PAYLOAD_BYTES_MAX = 256 * 1024;
  private static final JsonFactory PARSERS = new JsonFactoryBuilder()
      // A table of the keys that were read would keep thousands for good, and refuse a payload with many of one hash.
      .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES)
      .streamReadConstraints(StreamReadConstraints.builder().maxNumberLength(PAYLOAD_BYTES_MAX).maxNameLength(PAYLOAD_BYTES_MAX).build())
      .build();

  private Answers() {}

  static <T> T read(ObjectMapper mapper, byte[] json, Class<T> type) throws IOException {
    try (JsonParser parser = PARSERS.createParser(new String(json, StandardCharsets.UTF_8))) {
      parser.setCodec(mapper);
      return mapper.readValue(parser, type);
    }
  }
}
