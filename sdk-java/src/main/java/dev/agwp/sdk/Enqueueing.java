package dev.agwp.sdk;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.StreamSupport;

/** Adds request IDs to the jobs of an enqueue call, and warns if the server has ignored a field. Works on JSON, so it also serves the Kotlin SDK. */
@NullMarked
final class Enqueueing {
  private static final String REQUEST_ID = "request_id";
  /** A server that supports one of these fields returns it in the job. */
  private static final List<String> ECHOED = List.of("type", REQUEST_ID, "sequence_key", "start_by", "delay_seconds");
  private static final TypeReference<Map<String, @Nullable Object>> OBJECT = new TypeReference<>() {};

  private final boolean generatesIds;
  private final ThrottledWarning ignored = new ThrottledWarning("the server ignored the {} of job {}; upgrade every replica to 1.10.0 or later");

  Enqueueing(boolean generatesIds) {
    this.generatesIds = generatesIds;
  }

  <T> T carry(Call<T> call, Function<Call<T>, T> send) {
    Call<T> sent = generatesIds ? call.withBody(withRequestIds(call.requestBody())) : call;
    T response = send.apply(sent);
    List<JsonNode> requests = jobsIn(sent.requestBody());
    if (requests.stream().anyMatch(request -> ECHOED.stream().anyMatch(request::hasNonNull))) {
      List<JsonNode> jobs = jobsIn(response);
      for (int i = 0; i < Math.min(requests.size(), jobs.size()); i++) {
        checkEcho(requests.get(i), jobs.get(i));
      }
    }
    return response;
  }

  /** Returns a copy, because a caller who reuses a request means another job. */
  @SuppressWarnings("unchecked")
  private static Object withRequestIds(@Nullable Object request) {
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

  private static List<JsonNode> jobsIn(@Nullable Object message) {
    JsonNode json = Transport.JSON.valueToTree(message);
    return json.has("jobs") ? StreamSupport.stream(json.path("jobs").spliterator(), false).toList() : List.of(json);
  }

  private void checkEcho(JsonNode request, JsonNode job) {
    // With a unique key, the response may be an existing job that has other fields.
    if (!request.hasNonNull("unique_key")) {
      ECHOED.stream().filter(field -> request.hasNonNull(field) && !job.hasNonNull(field)).findFirst()
          .ifPresent(field -> ignored.log(field, job.path("job_id").asText()));
    }
  }
}
