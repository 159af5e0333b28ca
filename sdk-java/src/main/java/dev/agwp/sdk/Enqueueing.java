package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import dev.agwp.sdk.internal.DecodingRules;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Adds request IDs to the jobs of an enqueue call. Works on JSON, so it also serves the Kotlin SDK. */
@NullMarked
final class Enqueueing {
  private static final String REQUEST_ID = "request_id";
  private static final TypeReference<Map<String, @Nullable Object>> OBJECT = new TypeReference<>() {};

  private Enqueueing() {}

  /** Gives each job of a request an ID unless it has one, and returns whether all IDs are generated. */
  @SuppressWarnings("unchecked")
  static boolean addRequestIds(Map<String, @Nullable Object> request) {
    boolean allGenerated = true;
    for (Object job : request.get("jobs") instanceof List<?> batch ? batch : List.of(request)) {
      allGenerated &= ((Map<String, @Nullable Object>) job).putIfAbsent(REQUEST_ID, UUID.randomUUID().toString()) == null;
    }
    return allGenerated;
  }

  /** Returns a message as plain JSON values, with its decimals as they are written. */
  static Map<String, @Nullable Object> throughJson(@Nullable Object message) {
    try (JsonParser parser = Answers.PARSERS.createParser(toJson(message))) {
      return VerbatimDecimals.JSON.readValue(parser, OBJECT);
    } catch (IOException unreadable) {
      throw new IllegalArgumentException(DecodingRules.describe("request", unreadable));
    }
  }

  /** @throws IllegalArgumentException if the request cannot be written as JSON */
  static String toJson(@Nullable Object request) {
    try {
      return Transport.JSON.writeValueAsString(request);
    } catch (JsonProcessingException unwritable) {
      throw new IllegalArgumentException(DecodingRules.describeUnwritable("request", unwritable));
    }
  }
}
