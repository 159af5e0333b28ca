package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Adds request IDs to the jobs of an enqueue call. Works on JSON, so it also serves the Kotlin SDK. */
@NullMarked
final class Enqueueing {
  private static final String REQUEST_ID = "request_id";
  private static final TypeReference<Map<String, @Nullable Object>> OBJECT = new TypeReference<>() {};

  private Enqueueing() {}

  /** Returns a copy, because a caller who reuses a request means another job. */
  @SuppressWarnings("unchecked")
  static Object withRequestIds(@Nullable Object request) {
    try {
      Map<String, @Nullable Object> copy = VerbatimDecimals.JSON.readValue(toJson(request), OBJECT);
      for (Object job : copy.get("jobs") instanceof List<?> batch ? batch : List.of(copy)) {
        ((Map<String, @Nullable Object>) job).putIfAbsent(REQUEST_ID, UUID.randomUUID().toString());
      }
      return copy;
    } catch (JsonProcessingException unreadable) {
      throw new IllegalArgumentException("the request is not valid JSON: " + unreadable.getOriginalMessage(), unreadable);
    }
  }

  /** @throws IllegalArgumentException if the request cannot be written as JSON */
  static String toJson(@Nullable Object request) {
    try {
      return Transport.JSON.writeValueAsString(request);
    } catch (JsonProcessingException unwritable) {
      throw new IllegalArgumentException("the request cannot be written as JSON: " + unwritable.getOriginalMessage(), unwritable);
    }
  }
}
