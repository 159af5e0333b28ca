package dev.agwp.server.webhook;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.standardwebhooks.Webhook;
import com.standardwebhooks.exceptions.WebhookVerificationException;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.message.Json;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.ContractCheck;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.spec.Contract;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Queue;
import java.util.Scanner;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.hc.client5.http.utils.DateUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Events are sent to a receiver that runs, and verified as its users would. */
@Execution(ExecutionMode.CONCURRENT)
final class WebhooksTest {
  static final String PATH = "/v1/webhooks/ci";

  private final List<Received> received = new CopyOnWriteArrayList<>();
  /** What the receiver answers before it answers 204. */
  private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
  private HttpServer receiver;

  private record Received(String path, HttpHeaders headers, String body) {
    String id() {
      return headers.firstValue("webhook-id").orElseThrow();
    }
  }

  @BeforeEach
  void listen() throws IOException {
    receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    receiver.createContext("/", call -> {
      received.add(new Received(call.getRequestURI().toString(), HttpHeaders.of(call.getRequestHeaders(), (name, value) -> true),
          new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
      call.getResponseHeaders().add("Location", "/elsewhere");
      call.sendResponseHeaders(Objects.requireNonNullElse(statuses.poll(), 204), -1);
      call.close();
    });
    receiver.start();
  }

  @AfterEach
  void stop() {
    receiver.stop(0);
  }

  @EveryDatabase
  void events_are_sent_signed_and_in_their_order_and_again_when_somebody_asks(TestDatabase database) throws Exception {
    Api api = database.serve(Webhooks.LOOPBACK);
    if (database.isPostgresql()) {
      database.serve(Webhooks.LOOPBACK);
    }
    assertThat(make(api, url("http", "127.0.0.1")).ok().toString()).doesNotContain(Webhooks.SECRET);
    api.post("/v1/jobs", "{\"queue\": \"other\"}").ok();
    List<String> jobs = List.of(api.aClaimedJob("w"), api.aQueuedJob());
    await().until(() -> api.get(PATH).ok().get("after").asInt() == 5);
    assertThat(received).zipSatisfy(jobs,
        (call, job) -> assertThat(call.body()).startsWith("{\"type\":\"job_enqueued\",\"timestamp\":\"").contains(job));
    String next = "whsec_" + "B".repeat(32);
    verify(Webhooks.SECRET, 0);
    assertThatThrownBy(() -> verify(next, 0)).isInstanceOf(WebhookVerificationException.class);

    api.patch(PATH, "{\"after\": 0, \"secret\": \"" + next + "\"}").ok();

    await().until(() -> received.size() == 4);
    assertThat(received.get(2).id()).isEqualTo(received.get(0).id()).isNotEqualTo(received.get(1).id());
    verify(next, 2);
    verify(Webhooks.SECRET, 2);
    assertThat(api.get("/v1/audit/events").text()).contains("host=127.0.0.1").doesNotContain("whsec_", "key=1");
  }

  @Test
  void a_delivery_matches_the_callback_in_the_contract() throws IOException {
    Contract contract = Contract.load();
    JsonNode callback = contract.document().at("/paths/~1v1~1webhooks~1{webhook}/patch/callbacks/delivery/{$request.body#~1url}/post");
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, url("http", "127.0.0.1")).ok();
      api.aQueuedJob();
      await().until(() -> !received.isEmpty());
    }
    HttpHeaders headers = received.get(0).headers();
    String body = received.get(0).body();

    assertThat(headers.map().keySet().stream().map(name -> name.toLowerCase(Locale.ROOT)).filter(name -> name.startsWith("webhook-")))
        .containsExactlyInAnyOrderElementsOf(callback.path("parameters").findValuesAsText("name"));
    assertThat(callback.get("parameters")).allSatisfy(header -> assertThat(headers.allValues(header.get("name").asText())).singleElement()
        .asString().matches(header.at("/schema/type").asText().equals("integer") ? "[0-9]+" : ".+"));
    JsonNode mediaType = callback.at("/requestBody/content").required(headers.firstValue("Content-Type").orElseThrow().split(";", 2)[0]);
    assertThat(ContractCheck.violations(mediaType, body)).isEmpty();
    JsonNode delivery = Json.MAPPER.readTree(body);
    assertThat(delivery.fieldNames()).toIterable().hasSameElementsAs(contract.schema("WebhookDelivery").get("properties")::fieldNames);
    assertThat(delivery.get("type")).isEqualTo(delivery.at("/data/kind"));
    assertThat(delivery.get("timestamp")).isEqualTo(delivery.at("/data/at"));
  }

  @EveryDatabase
  void more_events_than_a_turn_holds_are_sent_each_once_and_in_their_order(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    String ofTwoQueues = String.join(",", Collections.nCopies(60, "{\"queue\": \"q\"}, {\"queue\": \"q\"}, {\"queue\": \"other\"}"));
    JsonNode jobs = api.post("/v1/jobs/batch", "{\"jobs\": [" + ofTwoQueues + "]}").ok().get("jobs");
    AuditRows.awaitSealed(database);
    make(api, url("http", "127.0.0.1")).ok();

    api.patch(PATH, "{\"after\": 0}").ok();

    await().until(() -> api.get(PATH).ok().get("after").asInt() > jobs.size() && received.size() >= 120);
    assertThat(received).zipSatisfy(jobs.valueStream().filter(job -> job.get("queue").asText().equals("q")).toList(),
        (call, job) -> assertThat(call.body()).contains(job.get("job_id").asText()));
  }

  @EveryDatabase
  void what_is_not_taken_is_sent_again_and_a_receiver_that_is_gone_pauses_its_webhook(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    statuses.addAll(List.of(307, 410));
    make(api, url("http", "127.0.0.1")).ok();
    String first = api.aQueuedJob();
    String second = api.aQueuedJob();

    JsonNode paused = await().until(() -> api.get(PATH).ok(), webhook -> webhook.get("paused").asBoolean());
    assertThat(paused.toString()).contains("\"failures\":2", "event 2 failed with HTTP status 410");
    assertThat(api.get("/metrics").text()).contains("\nagwp_webhooks_failing 1");
    api.patch(PATH, "{\"paused\": false}").ok();

    await().until(() -> received.size() == 4);
    assertThat(received).zipSatisfy(List.of(first, first, first, second), (call, job) -> assertThat(call.body()).contains(job));
    assertThat(received).extracting(Received::path).as("no redirect is followed").containsOnly("/hook?key=1");
  }

  @EveryDatabase
  void a_status_counts_though_its_body_breaks_off_and_a_receiver_gets_the_rest_that_it_asks_for(TestDatabase database) {
    statuses.addAll(List.of(200, 429));
    receiver.createContext("/hook", call -> {
      call.getRequestBody().readAllBytes();
      call.getResponseHeaders().add("Retry-After", "86400");
      call.sendResponseHeaders(statuses.remove(), 5);
      call.getResponseBody().flush();
      throw new IOException("breaks off");
    });
    Api api = database.serve(Webhooks.LOOPBACK);
    make(api, url("http", "127.0.0.1")).ok();
    api.aQueuedJob();
    api.aQueuedJob();

    JsonNode waits = await().until(() -> api.get(PATH).ok(), webhook -> webhook.has("last_error"));

    assertThat(waits.get("last_error").asText()).isEqualTo("event 3 failed with HTTP status 429");
    assertThat(Duration.between(Instant.now(), Instant.parse(waits.get("next_attempt_at").asText())))
        .isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
    assertThat(api.get("/metrics").text()).contains("\nagwp_webhooks_failing 1");
  }

  @EveryDatabase
  void a_receiver_may_name_the_end_of_its_rest_as_a_date(TestDatabase database) {
    Instant until = Instant.now().plus(Duration.ofMinutes(30));
    receiver.createContext("/hook", call -> {
      call.getResponseHeaders().add("Retry-After", DateUtils.formatStandardDate(until));
      call.sendResponseHeaders(503, -1);
      call.close();
    });
    Api api = database.serve(Webhooks.LOOPBACK);
    make(api, url("http", "127.0.0.1")).ok();
    api.aQueuedJob();

    JsonNode waits = await().until(() -> api.get(PATH).ok(), webhook -> webhook.has("last_error"));

    assertThat(Instant.parse(waits.get("next_attempt_at").asText())).isBetween(until.minusSeconds(1), until.plusSeconds(15));
  }

  @Test
  void a_connection_is_used_again_until_its_receiver_has_sent_64_kib_and_no_event_fails_for_that() {
    List<Integer> ports = new CopyOnWriteArrayList<>();
    receiver.createContext("/hook", call -> {
      call.getRequestBody().readAllBytes();
      ports.add(call.getRemoteAddress().getPort());
      call.sendResponseHeaders(200, 25_000);
      call.getResponseBody().write(new byte[25_000]);
      call.close();
    });
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, url("http", "127.0.0.1")).ok();

      IntStream.range(0, 8).forEach(i -> api.aQueuedJob());

      await().until(() -> api.get(PATH).ok().get("after").asInt() == 9);
      assertThat(ports).hasSize(8);
      assertThat(ports.stream().distinct()).hasSize(2);
    }
  }

  /** With TLS they would be session tickets, which the JDK keeps. */
  @Test
  void a_receiver_that_sends_on_and_on_before_its_answer_is_cut_off() throws IOException {
    byte[] hint = ("HTTP/1.1 103 Early Hints\r\nLink: " + "x".repeat(1_000) + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII);
    try (TestDatabase database = TestDatabase.sqlite(); ServerSocket talker = listening()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + talker.getLocalPort()).ok();
      api.aQueuedJob();

      try (Socket call = talker.accept()) {
        assertThatThrownBy(() -> {
          while (true) {
            call.getOutputStream().write(hint);
          }
        }).isInstanceOf(IOException.class);
      }

      assertThat(await().until(() -> api.get(PATH).ok(), webhook -> webhook.has("last_error")).get("last_error").asText())
          .endsWith("the response has more than 65536 bytes");
    }
  }

  @EveryDatabase
  void a_webhook_that_is_changed_while_an_event_is_on_its_way_sends_nothing_beside_that(TestDatabase database) throws IOException {
    try (ServerSocket slow = listening()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + slow.getLocalPort()).ok();
      api.aQueuedJob();

      try (Socket call = slow.accept()) {
        readRequest(call);
        make(api, url("http", "127.0.0.1")).ok();
        api.patch(PATH, "{\"paused\": false}").ok();
        // Its turn comes after that of the first would have: it has failed no more often, and has waited no longer.
        api.patch("/v1/webhooks/other", "{\"url\": \"" + url("http", "127.0.0.1") + "2\", \"secret\": \"" + Webhooks.SECRET + "\"}").ok();
        api.post("/v1/jobs", "{\"queue\": \"other\"}").ok();
        await().until(() -> received.stream().anyMatch(each -> each.body().contains("job_enqueued")));
        assertThat(received).extracting(Received::path).containsOnly("/hook?key=12");

        answer(call, "500 Error");
      }

      await().atMost(Deliveries.turnLength(Destinations.NONE).dividedBy(2))
          .until(() -> received.stream().anyMatch(each -> each.path().equals("/hook?key=1")));
      assertThat(api.get(PATH).ok().has("last_error")).isFalse();
    }
  }

  @Test
  void a_second_answer_to_one_event_is_not_taken_for_that_to_the_next() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); ServerSocket stammerer = listening()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + stammerer.getLocalPort()).ok();
      api.aQueuedJob();
      String second = api.aQueuedJob();

      try (Socket call = stammerer.accept()) {
        readRequest(call);
        answer(call, "200 OK", "200 OK");

        try (Socket next = stammerer.accept()) {
          assertThat(readRequest(next)).contains(second);
          assertThat(api.get(PATH).ok().has("last_error")).isFalse();
        }
      }
    }
  }

  @Test
  void nothing_is_sent_on_a_connection_that_its_receiver_has_closed() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); ServerSocket curt = listening()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + curt.getLocalPort()).ok();

      for (int i = 0; i < 3; i++) {
        api.aQueuedJob();
        try (Socket call = curt.accept()) {
          readRequest(call);
          assertThat(api.get(PATH).ok().has("last_error")).isFalse();
          answer(call, "200 OK");
        }
      }
    }
  }

  @Test
  void a_status_that_there_cannot_be_is_a_failure_like_any_other() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); ServerSocket odd = listening()) {
      Api api = database.serve(Webhooks.LOOPBACK);
      make(api, "http://127.0.0.1:" + odd.getLocalPort()).ok();
      api.aQueuedJob();

      try (Socket call = odd.accept()) {
        readRequest(call);
        answer(call, "000 Odd");

        await().until(() -> api.get(PATH).ok().path("last_error").asText().startsWith("event 2 was not delivered"));
      }
    }
  }

  static ServerSocket listening() throws IOException {
    ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    socket.setSoTimeout(20_000);
    return socket;
  }

  /** Up to the end of its body. */
  static String readRequest(Socket call) throws IOException {
    return new Scanner(call.getInputStream(), StandardCharsets.UTF_8).findWithinHorizon("\\{.*?}}", 0);
  }

  static void answer(Socket call, String... statuses) throws IOException {
    String answers = Stream.of(statuses).map("HTTP/1.1 %s\r\nContent-Length: 0\r\n\r\n"::formatted).collect(Collectors.joining());
    call.getOutputStream().write(answers.getBytes(StandardCharsets.US_ASCII));
  }

  @Test
  void nothing_is_sent_where_the_operator_has_not_allowed_it() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(new Destinations(new NamePatterns(List.of("localhost")), List.of()));
      make(api, url("http", "127.0.0.1")).refused(403, "permission_denied");
      for (String url : List.of(url("http", "me@localhost"), url("ftp", "localhost"), "localhost", "http://localhost:70000", "http://local host")) {
        make(api, url).refused(400, "invalid_argument");
      }
      assertThat(api.patch(PATH, "{\"secret\": \"hunter2\"}").text()).contains("secret must be whsec_").doesNotContain("hunter2");
      assertThat(api.get("/v1/webhooks").ok().get("webhooks")).isEmpty();

      for (String scheme : List.of("http", "https")) {
        make(api, url(scheme, "localhost")).ok();
        api.aQueuedJob();
        await().until(() -> api.get(PATH).ok().path("last_error").asText().contains("outside this server's --webhook-network"));
      }
      assertThat(received).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({"127.0.0.2, false", "0.0.0.0, false", "169.254.169.254, false", "172.31.255.255, false", "100.64.0.1, false", "::1, false", "::, false",
      "::ffff:10.0.0.1, false", "64:ff9b::a00:1, false", "2002:a00:1::, false", "fd00::1, false", "fe80::1, false", "172.32.0.0, true",
      "2a00::1, true"})
  void no_way_into_a_private_network_passes_for_a_public_address(String address, boolean isPublic) throws IOException {
    assertThat(Network.isPublic(InetAddress.getByName(address))).isEqualTo(isPublic);
  }

  @EveryDatabase
  void a_credential_for_some_queues_has_nothing_to_do_with_webhooks_of_others(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    api.patch("/v1/webhooks/all", Webhooks.PAUSED).ok();
    Api some = api.as(database.aToken("ci", new NamePatterns(List.of("q")), Scope.OPERATE, Scope.READ));
    make(some, url("http", "127.0.0.1")).ok();
    List<String> before = database.everything();

    some.patch(PATH, "{\"queue\": \"\"}").refused(403, "permission_denied");
    some.patch("/v1/webhooks/new", Webhooks.PAUSED).refused(403, "permission_denied");
    some.patch("/v1/webhooks/all", "{\"queue\": \"q\"}").refused(403, "permission_denied");
    some.send(some.request("/v1/webhooks/all/remove").POST(BodyPublishers.noBody()).build()).refused(404, "not_found");

    assertThat(some.get("/v1/webhooks").ok().findValuesAsText("webhook")).containsExactly("ci");
    assertThat(database.everything()).isEqualTo(before);
  }

  private void verify(String secret, int call) throws Exception {
    new Webhook(secret).verify(received.get(call).body(), received.get(call).headers().map());
  }

  private String url(String scheme, String host) {
    return scheme + "://" + host + ":" + receiver.getAddress().getPort() + "/hook?key=1";
  }

  static Api.Answer make(Api api, String url) {
    return api.patch(PATH, "{\"url\": \"" + url + "\", \"secret\": \"" + Webhooks.SECRET + "\", \"queue\": \"q\", \"kinds\": \"job_enqueued\"}");
  }
}
