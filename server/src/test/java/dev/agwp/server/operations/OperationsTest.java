package dev.agwp.server.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.DatabaseLine;
import dev.agwp.spec.Contract;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class OperationsTest {

  @EveryDatabase
  void a_server_that_can_work_is_alive_and_ready(TestDatabase database) {
    Api api = database.serve();

    assertThat(api.get("/healthz").status()).isEqualTo(200);
    assertThat(api.get("/readyz").status()).isEqualTo(200);
  }

  @Test
  void a_scrape_is_answered_in_its_time_while_the_database_blocks() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      api.aQueuedJob();
      assertThat(metrics(api)).contains("agwp_queue_depth{");
      try (Connection other = database.connect(); Statement locks = other.createStatement()) {
        locks.execute("begin; lock table job in access exclusive mode");

        // Sooner than PostgreSQL gives up a lock.
        Api.Answer scraped =
            api.send(api.request("/metrics").header("X-Prometheus-Scrape-Timeout-Seconds", "0.5").timeout(Duration.ofSeconds(4)).build());

        assertThat(text(scraped)).contains("agwp_claims_waiting 0").doesNotContain("agwp_queue_depth{");
      }
      for (String noLimit : List.of("0", "soon", "-1", "9".repeat(400))) {
        assertThat(text(api.send(api.request("/metrics").header("X-Prometheus-Scrape-Timeout-Seconds", noLimit).build())))
            .contains("agwp_queue_depth{");
      }
    }
  }

  @Test
  void the_port_for_probes_serves_nothing_else_and_ends_with_its_server() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      Api probes = Api.at(api.server().serveProbes(0));

      await().until(() -> probes.get("/readyz").status() == 200);
      assertThat(probes.get("/healthz").status()).isEqualTo(200);
      RawHttp raw = new RawHttp(probes.base());
      for (String path : List.of("/v1/jobs", "/metrics", "/healthz/../v1/jobs", "/healthz;/../v1/jobs")) {
        assertThat(raw.send("GET " + path + " HTTP/1.1", "", new byte[0])).startsWith("HTTP/1.1 404").contains("only /healthz and /readyz");
      }
      assertThatThrownBy(() -> database.serve().server().serveProbes(probes.base().getPort())).hasMessageContaining("is that port in use?");

      api.server().close();
      assertThatThrownBy(() -> probes.get("/healthz")).hasCauseInstanceOf(ConnectException.class);
    }
  }

  @EveryDatabase
  void a_server_whose_database_is_gone_is_alive_but_not_ready(TestDatabase database) {
    Api api = database.serve();
    database.change("drop table attestation");
    database.change("alter table queue rename to not_queue");

    assertThat(api.get("/healthz").status()).isEqualTo(200);
    Api.Answer notReady = api.get("/readyz");
    notReady.refused(503, "unavailable");
    await().until(() -> api.get("/readyz").text().contains("the database lacks tables or privileges that this server needs"));
    assertThat(notReady.json().toString()).doesNotContainIgnoringCase("select").doesNotContain("relation");
  }

  @Test
  void a_postgresql_that_refuses_connections_makes_the_server_unavailable_and_comes_back() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String jobId = api.aQueuedJob();

      // Every connection is cut at once, as in a failover; the next call may fail, later ones must not.
      database.rows("select pg_terminate_backend(pid) from pg_stat_activity "
          + "where datname = current_database() and pid <> pg_backend_pid()");

      await().until(() -> api.get("/v1/jobs/" + jobId).status() == 200);
      assertThat(api.get("/readyz").status()).isEqualTo(200);
      assertThat(api.job(jobId).get("state").asText()).isEqualTo("queued");
      assertThat(api.claim("w", "\"wait_seconds\": 5")).hasSize(1);
    }
  }

  @Test
  @Thorough
  void a_supervisor_is_answered_soon_though_the_database_does_not_answer_and_all_workers_wait_for_it() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection holds = database.connect(); Statement statement = holds.createStatement()) {
      Api api = database.serve();
      String jobId = api.aQueuedJob();
      holds.setAutoCommit(false);
      statement.execute("lock table job, queue in access exclusive mode");
      List<CompletableFuture<Api.Answer>> waiting = IntStream.range(0, 200).mapToObj(i -> api.postLater("/v1/jobs", "{\"queue\": \"q\"}")).toList();
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event_type = 'Lock' and query like '%job%'") > 0);

      long begun = System.nanoTime();
      assertThat(api.get("/healthz").status()).isEqualTo(200);
      Api.Answer notReady = api.get("/readyz");
      // Those who wait for the lock are refused after 5 s.
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(4));
      notReady.refused(503, "unavailable");
      assertThat(notReady.json().get("detail").asText()).isEqualTo("the database does not respond");

      holds.rollback();
      await().until(() -> api.get("/readyz").status() == 200);
      waiting.forEach(CompletableFuture::join);
      assertThat(api.job(jobId).get("state").asText()).isEqualTo("queued");
    }
  }

  @Test
  void a_server_is_ready_while_it_has_connections_though_the_database_gives_no_more() throws IOException {
    try (TestDatabase database = TestDatabase.postgresql(); DatabaseLine line = new DatabaseLine(database)) {
      Api api = line.serve(CallLimits.DEFAULT);
      line.leaveNoConnection();

      await().until(() -> api.get("/readyz").status() == 200);
      api.aQueuedJob();

      line.cut();
      await().atMost(Duration.ofSeconds(30)).until(() -> api.get("/readyz").text().contains("the database has no connection left"));
    }
  }

  @Test
  @Thorough
  void while_the_database_is_away_one_call_waits_for_it_and_all_after_it_are_refused_at_once() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      String jobId = api.aQueuedJob();
      database.goAway();

      long begun = System.nanoTime();
      for (int i = 0; i < 20; i++) {
        api.get("/v1/jobs/" + jobId).refused(503, "unavailable");
        api.call("complete", jobId, "w").refused(503, "unavailable");
      }

      // One that waits takes 10 s.
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(25));
      database.comeBack();
      await().atMost(Duration.ofSeconds(30)).until(() -> api.get("/v1/jobs/" + jobId).status() == 200);
    }
  }

  @Test
  void metrics_that_the_server_knows_by_itself_are_told_while_the_database_is_away() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      api.aQueuedJob();
      assertThat(metrics(api)).contains("agwp_queue_depth{", "agwp_database_bytes{");

      database.goAway();
      await().atMost(Duration.ofSeconds(30)).until(() -> api.get("/readyz").text().contains("the database cannot be reached"));

      assertThat(metrics(api)).contains("agwp_operation_seconds_count{operation=\"enqueueJob\"").doesNotContain("agwp_queue_depth",
          "agwp_database_bytes");
    }
  }

  @EveryDatabase
  void metrics_tell_operations_depth_age_and_expired_leases(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1");
    api.call("heartbeat", jobId, "w2").refused(404, "not_found");
    database.expireLease(jobId);
    await().until(() -> metrics(api).contains("agwp_leases_expired_total 1.0"));

    String text = metrics(api);

    assertThat(text).contains("agwp_queue_depth{queue=\"q\",state=\"claimed\"} 1.0");
    assertThat(text).contains("agwp_operation_seconds_count{operation=\"enqueueJob\",outcome=\"ok\"} 1");
    assertThat(text).contains("agwp_operation_seconds_count{operation=\"heartbeatJob\",outcome=\"not_found\"} 1");
    assertThat(text).contains("agwp_operation_seconds_bucket{operation=\"claimJob\",outcome=\"ok\",le=");
    Matcher age = Pattern.compile("agwp_queue_oldest_claimable_age_seconds\\{queue=\"q\"} ([0-9.E]+)").matcher(text);
    assertThat(age.find()).isTrue();
    assertThat(Double.parseDouble(age.group(1))).isGreaterThan(1e9);
  }

  @Test
  void a_prepared_transaction_is_an_old_one() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      database.change("begin; create table prepared (a integer); prepare transaction 'forgotten'");
      try {
        await().until(() -> metrics(api).lines().filter(line -> line.startsWith("agwp_database_oldest_transaction_age_seconds "))
            .anyMatch(line -> Double.parseDouble(line.split(" ")[1]) > 2));
      } finally {
        database.change("rollback prepared 'forgotten'");
      }
    }
  }

  @Test
  void a_prompt_that_has_written_and_was_forgotten_is_an_old_transaction() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      typed.execute("begin; create table forgotten (a integer)");

      await().until(() -> metrics(api).lines().filter(line -> line.startsWith("agwp_database_oldest_transaction_age_seconds "))
          .anyMatch(line -> Double.parseDouble(line.split(" ")[1]) > 2));
    }
  }

  @EveryDatabase
  void metrics_tell_what_the_database_takes_of_the_disk_and_what_of_that_is_free(TestDatabase database) {
    Api api = database.serve();
    api.aClaimedJob("w1");

    String text = metrics(api);

    assertThat(text).containsPattern("agwp_database_bytes\\{table=\"" + (database.isPostgresql() ? "job" : "all") + "\"} [1-9]");
    if (database.isPostgresql()) {
      assertThat(text).containsPattern("agwp_database_dead_rows\\{table=\"job\"} [0-9]")
          .containsPattern("agwp_database_oldest_transaction_age_seconds [0-9]").doesNotContain("agwp_database_free_bytes");
    } else {
      assertThat(text).containsPattern("agwp_database_free_bytes [0-9]").doesNotContain("agwp_database_dead_rows", "agwp_database_oldest");
    }
  }

  @EveryDatabase
  void the_contract_and_its_reference_are_served_as_they_are(TestDatabase database) {
    Api api = database.serve();

    assertThat(text(api.get("/openapi.yaml"))).isEqualTo(Contract.load().yaml());
    assertThat(text(api.get("/agwp.proto"))).contains("message ClaimJobRequest {");
    assertThat(text(api.get("/docs"))).contains("\"/docs/swagger-ui-bundle.js\"");
    assertThat(api.get("/docs/swagger-ui-bundle.js").http().body().length).isGreaterThan(100_000);
    assertThat(api.get("/docs/swagger-ui.css").header("Content-Type")).startsWith("text/css");
    assertThat(text(api.get("/docs/start.js"))).contains("SwaggerUIBundle");
    assertThat(api.get("/docs/openapi.json").json().get("servers").toString()).isEqualTo("[{\"url\":\"/\"}]");
    assertThat(api.get("/docs/nothing").status()).isEqualTo(404);
  }

  @Test
  void the_reference_opens_with_a_short_introduction_and_collapses_the_whole_description() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      String[] visibleAndCollapsed = database.serve().get("/docs/openapi.json").json().at("/info/description").asText().split("<details>");

      assertThat(visibleAndCollapsed[0]).hasSizeBetween(100, 400);
      assertThat(visibleAndCollapsed[1]).contains(Contract.load().document().at("/info/description").asText()).endsWith("</details>");
    }
  }

  @Test
  void the_reference_shows_the_scopes_and_error_causes_of_each_operation() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      JsonNode paths = database.serve().get("/docs/openapi.json").json().get("paths");

      assertThat(Contract.load().operations()).allSatisfy(operation -> {
        JsonNode shown = paths.get(operation.path()).get(operation.method());
        JsonNode scope = operation.node().at("/x-scopes/0");
        assertThat(shown.get("description").asText()).startsWith("**Required scope:** " + (scope.isTextual() ? "`" + scope.asText() + "`" : "any"))
            .endsWith(operation.node().get("description").asText());
        // The page derives these statuses from the server's ErrorCode, so a wrong status in the contract adds one.
        assertThat(shown.get("responses").fieldNames()).toIterable().containsExactlyElementsOf(operation.node().get("responses")::fieldNames);
      });
      assertThat(paths.at("/~1v1~1jobs/post/responses/409/description").asText())
          .contains("`already_exists`: A `request_id` was used", "`failed_precondition`: A `sequence_version` is outdated");
    }
  }

  @Test
  void what_stands_beside_the_contract_answers_whatever_is_accepted_and_head() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      RawHttp raw = new RawHttp(api.base());
      for (String path : List.of("/healthz", "/readyz", "/metrics", "/openapi.yaml", "/docs", "/docs/start.js", "/docs/openapi.json",
          "/docs/swagger-ui.css", "/agwp.proto", "/ui", "/ui/main.js")) {
        String type = api.get(path).header("Content-Type");
        for (String accept : List.of("application/json", "text/html", "image/*", "nonsense", ",,", ";;;", "",
            "a/b;q=x", "a/b;c=\"", "*/*;q=0", "\u00e4")) {
          for (String method : List.of("GET", "HEAD")) {
            // A probe may send what it pleases.
            String answer = raw.send(method + " " + path + " HTTP/1.1", "Accept: " + accept + "\r\nContent-Type: nonsense\r\n", new byte[0]);

            assertThat(answer).as("%s %s, Accept: %s", method, path, accept).startsWith("HTTP/1.1 200")
                .contains("\r\nContent-Type: " + type + "\r\n");
          }
        }
      }
    }
  }

  @Test
  void a_browser_at_the_root_is_sent_to_a_page_and_others_are_told_where_the_api_is() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      RawHttp raw = new RawHttp(api.base());
      for (String accept : List.of("text/html", "text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8",
          "application/json;q=0.5, text/html")) {
        assertThat(raw.send("GET / HTTP/1.1", "Accept: " + accept + "\r\n", new byte[0])).as(accept)
            .startsWith("HTTP/1.1 302").contains("\r\nLocation: /ui\r\n").contains("\r\nVary: Accept\r\n");
        assertThat(raw.send("HEAD / HTTP/1.1", "Accept: " + accept + "\r\n", new byte[0])).startsWith("HTTP/1.1 302");
      }
      for (String accept : List.of("*/*", "application/json", "application/json, text/html;q=0.5", "text/html;q=0, */*", "nonsense",
          "a/b;q=x", "image/png")) {
        assertThat(raw.send("GET / HTTP/1.1", "Accept: " + accept + "\r\n", new byte[0])).as(accept)
            .startsWith("HTTP/1.1 200").contains("\r\nContent-Type: application/json\r\n").contains("\r\nVary: Accept\r\n");
        assertThat(raw.send("HEAD / HTTP/1.1", "Accept: " + accept + "\r\n", new byte[0])).startsWith("HTTP/1.1 200");
      }
      JsonNode told = api.get("/").json();
      assertThat(told.get("version").asText()).isEqualTo(Contract.load().version());
      assertThat(api.get(told.get("docs").asText()).status()).isEqualTo(200);
      assertThat(text(api.get(told.get("contract").asText()))).isEqualTo(Contract.load().yaml());
      assertThat(api.get(told.get("api").asText() + "/jobs").status()).isEqualTo(200);
    }
  }

  private static String metrics(Api api) {
    return text(api.get("/metrics"));
  }

  private static String text(Api.Answer answer) {
    assertThat(answer.status()).isEqualTo(200);
    return new String(answer.http().body(), StandardCharsets.UTF_8);
  }
}
