package dev.agwp.server.http.grizzly;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Thorough;
import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** However long the calls of others take, a thread and a connection are left for holders. A lock makes them long, for up to 5 s. */
@Timed
@Isolated("all is to happen before PostgreSQL gives up a lock")
@Thorough
final class LongCallsTest {
  private static final int LEFT_WAITING = 10;

  private final TestDatabase database = TestDatabase.postgresql();
  private final Api api = database.serve();
  private final String held = api.aClaimedJob("w");

  @AfterEach
  void close() {
    database.close();
  }

  @ParameterizedTest
  @CsvSource({"/v1/schedules, schedule", "/v1/webhooks, webhook", "/v1/leases?repo=r, lease", "/v1/integrations?repo=r, integration",
      "/v1/jobs?labels=a, job_label", "/v1/job-counts?labels=a, job_label", "/v1/queues, job_count", "/v1/queues/release, attestation_fault",
      "/v1/audit/events, audit_cut", "/v1/events?after=0, audit_cut"})
  void a_heartbeat_passes_lists_that_take_long(String path, String table) throws SQLException {
    api.post("/v1/jobs", "{\"queue\": \"release\"}").ok();

    heartbeatPasses("lock table " + table, () -> api.getLater(path));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{\"queue\": \"other\"}", "{\"queue\": \"other\", \"name\": \"a\"}, {\"queue\": \"other\", \"after\": [\"a\"]}"})
  void a_heartbeat_passes_batches_that_take_long(String jobs) throws SQLException {
    heartbeatPasses("insert into queue (name, created_at) values ('other', 0)",
        () -> api.postLater("/v1/jobs/batch", "{\"jobs\": [" + jobs + "]}"));
  }

  @Test
  void a_heartbeat_passes_acquires_that_take_long() throws SQLException {
    AtomicInteger files = new AtomicInteger();

    heartbeatPasses("lock table lease",
        () -> api.postLater("/v1/leases", "{\"repo\": \"r\", \"holder\": \"h\", \"paths\": [\"f" + files.incrementAndGet() + "\"]}"));
  }

  @Test
  void a_heartbeat_passes_scrapes_that_take_long() throws SQLException {
    // No scrape can tell that all threads are taken.
    Callable<Boolean> othersWait = () -> api.getLater("/").completeOnTimeout(null, 500, TimeUnit.MILLISECONDS).join() == null;

    heartbeatPasses("lock table attestation_fault", () -> api.getLater("/metrics"), othersWait);
  }

  private void heartbeatPasses(String hindrance, Supplier<CompletableFuture<Api.Answer>> call) throws SQLException {
    // The lock holds up what it reads of the database too.
    HttpRequest scrape = api.request("/metrics").header("X-Prometheus-Scrape-Timeout-Seconds", "0.01").build();
    // More than go first at once: each gives its place back.
    IntStream.range(0, 5).forEach(each -> api.send(scrape));

    heartbeatPasses(hindrance, call, () -> api.send(scrape).text().contains("agwp_requests_waiting " + LEFT_WAITING + ".0"));
  }

  private void heartbeatPasses(String hindrance, Supplier<CompletableFuture<Api.Answer>> call, Callable<Boolean> othersWait) throws SQLException {
    try (Connection other = database.connect(); Statement statement = other.createStatement()) {
      statement.execute("begin; " + hindrance);
      List<CompletableFuture<Api.Answer>> calls = Stream.generate(call).limit(Admission.ORDINARY_THREADS + LEFT_WAITING).toList();
      await().pollInterval(ofMillis(20)).until(othersWait);

      api.call("heartbeat", held, "w").ok();

      assertThat(calls).noneMatch(CompletableFuture::isDone);
      statement.execute("rollback");
      assertThat(calls.stream().map(CompletableFuture::join)).as("they were good calls").anyMatch(answer -> answer.status() < 300);
    }
  }
}
