package dev.agwp.server.job.idempotency;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import dev.agwp.attestation.Sha256;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.message.EnqueueJobRequest;
import java.util.List;
import java.util.Map;

/** Identifies the content of a request, regardless of its format, its key order and its trace. Replicas of all releases must agree on it. */
final class RequestDigest {
  private static final ObjectMapper SORTING = new ObjectMapper(Json.MAPPER.getFactory().copy())
      .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).enable(SerializationFeature.ORDER_MAP_ENTRIES_BY_KEYS);

  private RequestDigest() {}

  static String of(EnqueueJobRequest request) {
    return Sha256.of(normalize(Json.write(request)).getBytes(UTF_8));
  }

  private static String normalize(String json) {
    try {
      Map<?, ?> fields = SORTING.readValue(json, Map.class);
      fields.remove("traceparent");
      // Protobuf cannot distinguish an empty list from an absent one.
      fields.values().removeIf(List.of()::equals);
      return SORTING.writeValueAsString(fields);
    } catch (JsonProcessingException | NumberFormatException exponentTooLarge) {
      return json;
    }
  }
}
