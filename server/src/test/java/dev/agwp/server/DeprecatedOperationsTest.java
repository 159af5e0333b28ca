package dev.agwp.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.cli.AuditOptions;
import dev.agwp.server.cli.ServerOptions;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.webhook.Destinations;
import dev.agwp.spec.Contract;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What the contract marks as deprecated is told to its callers, byte by byte; nothing of this release is. */
final class DeprecatedOperationsTest {
  private static final String DEPRECATION = "\r\nDeprecation: @1820102400\r\n";
  private static final String SUNSET = "\r\nSunset: Tue, 05 Sep 2028 00:00:00 GMT\r\n";
  private static final String LINK =
      "\r\nLink: <https://agwp.example/jobs>; rel=\"deprecation\", <https://agwp.example/jobs>; rel=\"sunset\"\r\n";
  private static final String JSON = "Content-Type: application/json\r\n";
  private static final String ENQUEUE = "{\"queue\": \"q\"}";

  @EveryDatabase
  void every_answer_of_a_deprecated_operation_says_since_when_it_is_and_until_when_it_works(TestDatabase database) throws IOException {
    try (database; AgwpServer server = start(database, marking("getJob", "listJobs", "claimJob", "enqueueJob"))) {
      RawHttp http = new RawHttp(server.uri());
      told(call(http, "POST /v1/jobs", JSON, ENQUEUE), "201");
      told(call(http, "POST /v1/jobs", "Content-Type: application/x-protobuf\r\n", "\n\001q"), "201");
      told(call(http, "POST /v1/jobs", JSON, "{"), "400");
      told(call(http, "POST /v1/jobs", "Content-Type: text/plain\r\n", ENQUEUE), "415");
      told(call(http, "POST /v1/jobs", JSON + "Content-Encoding: gzip\r\n", ENQUEUE), "415");
      told(http.send("POST /v1/jobs HTTP/1.1", "Content-Length: 5000000\r\n", new byte[0]), "413");
      told(call(http, "GET /v1/jobs?state=queued", "", ""), "200");
      told(call(http, "HEAD /v1/jobs", "", ""), "200");
      told(call(http, "GET /v1/jobs?page_size=0", "Accept: application/x-protobuf\r\n", ""), "400");
      told(call(http, "GET /v1/jobs/none", "", ""), "404");
      told(call(http, "GET /v1/jobs/none/", "", ""), "404");
      told(call(http, "GET /v1/jobs/batch", "", ""), "404");
      told(call(http, "GET /v1/jobs/%zz", "", ""), "400");
      told(call(http, "GET /v1/jobs/none;a=b", "", ""), "404");
      told(call(http, "GET /v1/jobs;a=b", "", ""), "200");
      told(call(http, "GET http://agwp/v1/jobs/none", "", ""), "404");
      told(call(http, "GET /v1/jobs/none", "Accept: text/html\r\n", ""), "406");
      String waited = "{\"queues\": [\"other\"], \"worker\": \"w\", \"wait_seconds\": 1}";
      told(call(http, "POST /v1/jobs/claim", JSON, waited), "200");
    }
  }

  @EveryDatabase
  void a_caller_without_a_credential_is_told_too(TestDatabase database) throws IOException {
    database.aToken("p", Scope.READ);
    try (database; AgwpServer server = start(database, marking("getJob"))) {
      told(call(new RawHttp(server.uri()), "GET /v1/jobs/none", "", ""), "401");
    }
  }

  @Test
  void other_operations_of_the_same_path_or_of_one_like_it_say_nothing() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); AgwpServer server = start(database, marking("getJob", "enqueueJob"))) {
      RawHttp http = new RawHttp(server.uri());
      silent(call(http, "GET /v1/jobs", "", ""), "200");
      silent(call(http, "POST /v1/jobs/batch", JSON, "{\"jobs\": [" + ENQUEUE + "]}"), "201");
      silent(call(http, "POST /v1/jobs/none", JSON, "{}"), "405");
      silent(call(http, "GET /v1/jobs/none/attestation", "", ""), "404");
      silent(call(http, "GET /v1/jobs//", "", ""), "404");
      silent(call(http, "GET /v1/jobs%2Fnone", "", ""), "404");
      silent(call(http, "GET /readyz", "", ""), "200");
    }
  }

  @Test
  void nothing_is_told_of_an_end_that_nobody_has_set() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite();
        AgwpServer server = start(database, d -> operation(d, "getJob").put("deprecated", true).put("x-deprecated-since", "2023-07-01"))) {
      assertThat(call(new RawHttp(server.uri()), "GET /v1/jobs/none", "", ""))
          .contains("\r\nDeprecation: @1688169600\r\n").doesNotContain("\r\nSunset:").doesNotContain("\r\nLink:");
    }
  }

  @Test
  void the_operation_of_a_path_with_most_letters_of_its_own_is_the_one_that_is_told() throws IOException {
    Consumer<ObjectNode> another = document -> {
      ObjectNode paths = (ObjectNode) document.get("paths");
      ObjectNode any = operation(document, "listQueues").deepCopy();
      ObjectNode all = paths.deepCopy();
      paths.removeAll().putObject("/v1/{anything}").set("get", any.put("operationId", "any"));
      paths.setAll(all);
      marking("any").accept(document);
    };
    try (TestDatabase database = TestDatabase.sqlite(); AgwpServer server = start(database, another)) {
      silent(call(new RawHttp(server.uri()), "GET /v1/queues", "", ""), "200");
    }
  }

  @Test
  void an_operation_that_the_contract_does_not_mark_says_nothing() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); AgwpServer server = start(database, d -> operation(d, "getJob").remove("deprecated"))) {
      silent(call(new RawHttp(server.uri()), "GET /v1/jobs/none", "", ""), "404");
    }
  }

  @Test
  void a_contract_that_does_not_say_since_when_keeps_the_server_from_starting() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      assertThatThrownBy(() -> start(database, d -> operation(d, "getJob").put("deprecated", true)))
          .isInstanceOf(IllegalStateException.class).hasMessage("getJob is deprecated, but its x-deprecated-since is not a date");
      assertThatThrownBy(() -> start(database, d -> marking("getJob").andThen(more -> operation(more, "getJob").put("x-sunset", "soon")).accept(d)))
          .isInstanceOf(IllegalStateException.class).hasMessage("getJob is deprecated, but its x-sunset is not a date");
    }
  }

  private static void told(String answer, String status) {
    assertThat(answer).startsWith("HTTP/1.1 " + status + " ").contains(DEPRECATION).contains(SUNSET).contains(LINK);
  }

  private static void silent(String answer, String status) {
    assertThat(answer).startsWith("HTTP/1.1 " + status + " ").doesNotContain("Deprecation:").doesNotContain("Sunset:").doesNotContain("Link:");
  }

  private static String call(RawHttp http, String call, String headers, String body) {
    byte[] bytes = body.getBytes(java.nio.charset.StandardCharsets.UTF_8);
    return http.send(call + " HTTP/1.1", headers + (body.isEmpty() ? "" : "Content-Length: " + bytes.length + "\r\n"), bytes);
  }

  private static Consumer<ObjectNode> marking(String... operationIds) {
    return document -> List.of(operationIds).forEach(id -> operation(document, id).put("deprecated", true)
        .put("x-deprecated-since", "2027-09-05").put("x-sunset", "2028-09-05").put("x-deprecation-page", "https://agwp.example/jobs"));
  }

  private static ObjectNode operation(ObjectNode document, String id) {
    for (JsonNode path : document.get("paths")) {
      for (JsonNode operation : path) {
        if (operation.path("operationId").asText().equals(id)) {
          return (ObjectNode) operation;
        }
      }
    }
    throw new IllegalArgumentException(id);
  }

  private static AgwpServer start(TestDatabase database, Consumer<ObjectNode> change) throws IOException {
    ObjectNode document = Contract.load().document().deepCopy();
    change.accept(document);
    return AgwpServer.start(new ServerOptions("127.0.0.1", 0, database.url(), false, AccessOptions.DEFAULTS,
        Limits.of(Limits.CONNECTIONS_MAX_DEFAULT, Limits.CONNECTIONS_MAX_DEFAULT), CallLimits.DEFAULT, null, AuditOptions.NONE, Retention.FOR_EVER,
        Destinations.NONE, false, null, AllowedOrigins.NONE),
        CompletableFuture.completedFuture(Contract.parse(document.toString())));
  }
}
