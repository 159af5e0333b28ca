package dev.agwp.server.contract;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;

/** Contracts of the queue {@code q}. Its one type, {@code charge}, has one required integer in its payload and one in its result. */
final class Orders {
  static final String PATH = "/v1/queues/q/contract";

  private Orders() {}

  static String document(String payloadField, String resultField) {
    return """
        {"openapi": "3.1.0", "info": {"title": "Orders", "version": "1"}, "paths": {"/charge": {"post": {
          "requestBody": {"content": %s}, "responses": {"200": {"description": "Charged", "content": %s}}}}}}"""
        .formatted(content(payloadField), content(resultField));
  }

  private static String content(String field) {
    return """
        {"application/json": {"schema": {"type": "object", "required": ["%1$s"], "properties": {"%1$s": {"type": "integer"}}}}}""".formatted(field);
  }

  /** Replaces the current contract, if there is one. */
  static Api.Answer set(Api api, String payloadField, String resultField, boolean force) {
    int revision = api.get(PATH).json().path("revision").asInt();
    return api.post(PATH, "{\"document\": %s, \"expected_revision\": %d, \"force\": %b}"
        .formatted(document(payloadField, resultField), revision, force));
  }

  static Api serving(Api api) {
    set(api, "amount", "paid", false).ok();
    return api;
  }

  /** Returns the fields of a job. */
  static String charge(String payload) {
    return "\"type\": \"charge\", \"payload\": " + payload;
  }

  static String job(String payload, String... fields) {
    return "{\"queue\": \"q\", " + charge(payload) + (fields.length == 0 ? "" : ", " + String.join(", ", fields)) + "}";
  }

  static Api.Answer post(Api api, String path) {
    return api.send(api.request(path).POST(BodyPublishers.noBody()).build());
  }

  static void assertViolation(Api.Answer response, int status, String... fields) {
    assertThat(response.status()).as(response.text()).isEqualTo(status);
    assertThat(response.json().path("reason").asText()).isEqualTo("contract_violation");
    assertThat(fields(response.json())).containsExactlyInAnyOrder(fields);
  }

  static List<String> fields(JsonNode problem) {
    return problem.path("errors").findValuesAsText("field");
  }
}
