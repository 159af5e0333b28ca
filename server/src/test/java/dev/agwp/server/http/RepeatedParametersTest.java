package dev.agwp.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.Contract;
import dev.agwp.testing.Thorough;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A parameter of which two values come is refused by name: each of each operation of the contract. */
@Thorough
final class RepeatedParametersTest {
  private static final TestDatabase DATABASE = TestDatabase.sqlite();
  private static Api api;

  @BeforeAll
  static void serve() {
    api = DATABASE.serve();
  }

  @AfterAll
  static void stop() {
    DATABASE.close();
  }

  static Stream<Arguments> parameters() {
    return Contract.load().operations().stream().flatMap(operation -> inQuery(operation.node())
        .map(parameter -> Arguments.of(operation.path().replaceAll("\\{[^}]+}", "any"), parameter.get("name").asText(),
            required(operation.node(), parameter),
            URLEncoder.encode(parameter.get("example").asText(), StandardCharsets.UTF_8))));
  }

  private static Stream<JsonNode> inQuery(JsonNode operation) {
    return StreamSupport.stream(operation.path("parameters").spliterator(), false)
        .map(parameter -> parameter.has("$ref") ? Contract.load().document().at(parameter.get("$ref").asText().substring(1)) : parameter)
        .filter(parameter -> parameter.path("in").asText().equals("query"));
  }

  private static String required(JsonNode operation, JsonNode but) {
    return inQuery(operation).filter(other -> other.path("required").asBoolean() && !other.equals(but))
        .map(other -> other.get("name").asText() + "=" + other.get("example").asText() + "&").collect(Collectors.joining());
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("parameters")
  void a_parameter_that_comes_twice_is_refused_by_name(String path, String name, String required, String value) {
    List<String> before = DATABASE.everything();
    String once = path + "?" + required + name + "=" + value;
    String sameName = "%" + Integer.toHexString(name.charAt(0)) + name.substring(1);
    for (String twice : List.of(once + "&" + name + "=" + value, once + "&" + name + "=x", once + "&" + sameName + "=")) {
      Api.Answer answer = api.get(twice);

      answer.refused(400, "invalid_argument");
      assertThat(answer.json().get("errors")).as(twice).hasSize(1);
      assertThat(answer.json().at("/errors/0/field").asText()).isEqualTo(name);
      assertThat(answer.json().get("detail").asText()).isEqualTo(name + " must appear only once, but appeared 2 times");
    }
    assertThat(api.get(once).status() == 400 ? api.get(once).json().get("detail").asText() : "").doesNotContain("must appear only once");
    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  @Test
  void all_that_come_twice_are_told_at_once() {
    Api.Answer answer = api.get("/v1/jobs?page_size=1&queue=a&page_size=1&queue=a&queue=a");

    assertThat(answer.json().get("errors").findValuesAsText("field")).containsExactlyInAnyOrder("queue", "page_size");
  }

  @Test
  void newer_client_may_repeat_an_unknown_parameter() {
    // A parameter of another operation is none of this one.
    for (String path : List.of("/v1/jobs?later=1&later=2", "/v1/queues?queue=a&queue=b")) {
      assertThat(api.send(api.request(path).header("Agwp-Contract", "99.0.0").build()).status()).isEqualTo(200);
    }
  }
}
