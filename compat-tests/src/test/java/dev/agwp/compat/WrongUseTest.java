package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.sdk.testing.PrivateAuthority;
import dev.agwp.sdk.testing.RecordingServer;
import dev.agwp.sdk.testing.RecordingServer.Answer;
import dev.agwp.sdk.testing.ServerProcess;
import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Wrong use is told in the same words in every language, and they say what to do. */
@Thorough
final class WrongUseTest {
  private static final String CHECK_THE_URL = "; check that the URL points to an AGWP server, and check any proxy in front of it";
  private static final Map<String, Driver> DRIVERS = new ConcurrentHashMap<>();

  @BeforeAll
  static void start() {
    Driver.languages().parallelStream().forEach(language -> DRIVERS.put(language, Driver.of(language)));
  }

  @AfterAll
  static void stop() {
    DRIVERS.values().forEach(Driver::close);
  }

  @Test
  void a_missing_server_is_told_alike_in_every_language() {
    assertThat(told(enqueue("http://127.0.0.1:2"))).allSatisfy((language, said) -> assertThat(said).as(language).startsWith(
        "no response from http://127.0.0.1:2: the connection was refused, or the host is unknown; check the URL and that the server is running"));
  }

  @Test
  void a_certificate_that_is_not_trusted_or_http_in_place_of_https_is_told_alike_in_every_language(@TempDir Path folder) throws IOException {
    PrivateAuthority own = PrivateAuthority.in(folder);
    try (ServerProcess server = ServerProcess.startWith(folder, "--tls-cert", own.certificate().toString(), "--tls-key", own.key().toString())) {
      assertThat(told(enqueue(server.uri().toString()))).allSatisfy((language, said) -> assertThat(said).as(language).startsWith(
          "no response from " + server.uri()
              + ": its certificate is not trusted, or is for another host; check the URL, or configure the client with the CA file ("));
      assertTheSchemeIsSuspected(server.uri().toString().replace("https:", "http:"));
    }
  }

  @Test
  void the_url_of_something_else_is_told_alike_in_every_language() {
    Map.of(200, "an invalid API response: ", 302, "an invalid API response: status 302;", 404, "HTTP 404;").forEach((status, what) -> {
      try (RecordingServer other = new RecordingServer(seen -> new Answer(status, "<html></html>"))) {
        assertThat(told(enqueue(other.uri().toString()))).allSatisfy(
            (language, said) -> assertThat(said).as(language).startsWith(other.uri() + " returned " + what).endsWith(CHECK_THE_URL));
      }
    });
  }

  @Test
  void a_url_that_is_none_or_has_too_much_is_told_alike_in_every_language() {
    assertThat(told(enqueue("localhost:8080"))).allSatisfy(
        (language, said) -> assertThat(said).as(language).contains("the server must be an http or https URL such as http://127.0.0.1:8080, got "));
    assertThat(wordings(enqueue(SharedServer.uri() + "/v1"))).singleElement().asString().contains("the server URL without /v1");
  }

  @Test
  void https_in_place_of_http_is_told_alike_in_every_language() {
    assertTheSchemeIsSuspected(SharedServer.uri().toString().replace("http:", "https:"));
  }

  @Test
  void an_unknown_queue_is_told_in_the_words_of_the_server_in_every_language() {
    ObjectNode order = call(SharedServer.uri().toString(), "getQueue");
    order.withArray("/path").add("nowhere");
    order.withObject("/path_parameters").put("queue", "nowhere");

    assertThat(wordings(order)).singleElement().asString().contains("nowhere", "check the name");
  }

  /** The second is refused before it has been read. */
  @ParameterizedTest
  @CsvSource({"300000, store larger data elsewhere", "5000000, the request body must be at most"})
  void a_payload_that_is_too_large_is_told_in_the_words_of_the_server_in_every_language(int bytes, String words) {
    ObjectNode order = enqueue(SharedServer.uri().toString());
    order.withObject("/request/payload").put("text", "x".repeat(bytes));

    assertThat(wordings(order)).singleElement().asString().contains(words);
  }

  @Test
  void a_token_that_has_expired_or_is_missing_is_told_in_the_words_of_the_server_in_every_language(@TempDir Path folder) {
    String token = ServerProcess.command("token", "create", "--db", "jdbc:sqlite:" + folder.resolve("agwp.db"), "--principal", "ci",
        "--scope", "enqueue", "--expires", "1s").orThrow().lines().filter(line -> line.startsWith("agwp_")).findFirst().orElseThrow();
    try (ServerProcess server = ServerProcess.start(folder)) {
      ObjectNode order = enqueue(server.uri().toString());

      assertThat(wordings(order)).singleElement().asString().startsWith("a credential is required");
      order.put("token", token);
      await().atMost(Duration.ofSeconds(30)).untilAsserted(
          () -> assertThat(wordings(order)).singleElement().asString().endsWith("has expired; ask for a new one").doesNotContain(token));
    }
  }

  private static void assertTheSchemeIsSuspected(String server) {
    assertThat(told(enqueue(server))).allSatisfy((language, said) -> assertThat(said).as(language).startsWith("no response from " + server
        + ": the connection failed; if this persists, check whether the URL needs http or https, and check any proxy in front of the server ("));
  }

  private static List<String> wordings(ObjectNode order) {
    return told(order).values().stream().distinct().toList();
  }

  private static Map<String, String> told(ObjectNode order) {
    return DRIVERS.keySet().parallelStream()
        .collect(Collectors.toMap(language -> language, language -> words(DRIVERS.get(language).ask(order.deepCopy()))));
  }

  private static String words(JsonNode told) {
    return told.path(told.has("detail") ? "detail" : "message").asText();
  }

  private static ObjectNode enqueue(String server) {
    ObjectNode order = call(server, "enqueueJob").put("request_message", "EnqueueJobRequest");
    order.putObject("request").put("queue", "q");
    return order;
  }

  private static ObjectNode call(String server, String operation) {
    ObjectNode order = Driver.order("call").put("server", server).put("operation", operation);
    order.putArray("path");
    order.putObject("path_parameters");
    order.putObject("query");
    order.putArray("query_parameters");
    return order;
  }
}
