package dev.agwp.server.gate.resource;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.UncheckedIOException;

/** Turns messages into the trees that {@code agwp gate} would parse from a response, with numbers that keep their spelling. */
final class JsonTrees {
  private static final ObjectMapper EXACT = JsonMapper.builder(JsonFactory.builder()
      .streamReadConstraints(StreamReadConstraints.builder().maxNameLength(Integer.MAX_VALUE).maxNumberLength(Integer.MAX_VALUE).build()).build())
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
      .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
      .build();

  private JsonTrees() {}

  static JsonNode parse(String json) {
    try {
      try {
        return EXACT.readTree(json);
      } catch (NumberFormatException exponentOutOfRange) {
        return EXACT.reader().without(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).readTree(json);
      }
    } catch (JsonProcessingException writtenByThisServer) {
      throw new UncheckedIOException(writtenByThisServer);
    }
  }
}
