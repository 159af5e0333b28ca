package dev.agwp.server.http;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** However long the calls of others take, a thread and a connection are left for holders. A lock makes them long, for up to 5 s. */
@Timed
@Isolated("all is to happen before PostgreSQL gives up a lock")
final class LongCallsTest {
  private static final int MORE_THAN_THREADS = HttpListener.WORKERS + 10;

  private final TestDatabase database = TestDatabase.postgresql();
  private final Api api = database.serve();
  private final String held = api.aClaimedJob("w");

  @AfterEach
  void close() {
    database.close();
  }

  @ParameterizedTest
  @CsvSource({"/v1/schedules, schedule", "/v1/webhooks, webhook", "/v1/leases?repo=r, lease", "/v1/integrations?repo=r, integration"})
  void a_heartbeat_passes_lists_that_take_long(String path, String table) throws SQLException {
    heartbeatPasses("lock table " + table, () -> api.getLater(path));
  }

  @ParameterizedTest
  @CsvSource({"200, 1", "1, 70000"})
  void a_heartbeat_passes_large_enqueues_that_take_long(int jobs, int bytes) throws SQLException {
    String job = "{\"queue\": \"other\", \"payload\": {\"a\": \"" + "x".repeat(bytes) + "\"}}";
    String batch = "{\"jobs\": [" + String.join(",", Collections.nCopies(jobs, job)) + "]}";

    heartbeatPasses("insert into queue (name, created_at) values ('other', 0)", () -> api.postLater("/v1/jobs/batch", batch));
  }

  private void heartbeatPasses(String hindrance, Supplier<CompletableFuture<Api.Answer>> call) throws SQLException {
    try (Connection other = database.connect(); Statement statement = other.createStatement()) {
      statement.execute("begin; " + hindrance);
      List<CompletableFuture<Api.Answer>> calls = Stream.generate(call).limit(MORE_THAN_THREADS).toList();
      // The lock holds up what a scrape reads of the database too.
      HttpRequest scrape = api.request("/metrics").header("X-Prometheus-Scrape-Timeout-Seconds", "0.01").build();
      await().pollInterval(ofMillis(20)).until(() -> api.send(scrape).text().contains("agwp_requests_waiting 10.0"));

      api.call("heartbeat", held, "w").ok();

      assertThat(calls).noneMatch(CompletableFuture::isDone);
      statement.execute("rollback");
      assertThat(calls.stream().map(CompletableFuture::join)).as("they were good calls").anyMatch(answer -> answer.status() < 300);
    }
  }

  @Test
  void of_many_scrapes_a_few_wait_for_a_slow_database_and_the_others_go_without_it() throws SQLException {
    try (Connection other = database.connect(); Statement statement = other.createStatement()) {
      statement.execute("begin; lock table attestation_fault");
      List<CompletableFuture<Api.Answer>> scrapes = Stream.generate(() -> api.getLater("/metrics")).limit(MORE_THAN_THREADS).toList();
      List<CompletableFuture<Api.Answer>> patient =
          await().until(() -> scrapes.stream().filter(scrape -> !scrape.isDone()).toList(), waiting -> waiting.size() <= 4);

      api.call("heartbeat", held, "w").ok();

      statement.execute("rollback");
      assertThat(patient).hasSize(4).allSatisfy(scrape -> assertThat(scrape.join().text()).contains("agwp_queue_depth{"));
      assertThat(scrapes).allSatisfy(scrape -> assertThat(scrape.join().text()).contains("agwp_claims_waiting 0"));
    }
  }
}
