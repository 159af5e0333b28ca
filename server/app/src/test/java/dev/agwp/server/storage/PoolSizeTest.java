package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.PgBouncer;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replica, including its readiness check, stays within {@code --db-pool-size}. */
@CiTier
final class PoolSizeTest {
  private static final Duration SOON = Duration.ofSeconds(30);

  @TempDir
  private Path directory;

  @Test
  void two_replicas_are_ready_behind_a_pool_of_20_while_requests_occupy_their_connections() throws IOException, SQLException {
    try (TestDatabase database = TestDatabase.emptyPostgresql();
        PgBouncer pooler = new PgBouncer(database, directory, "pool_mode = session", "default_pool_size = 20");
        Connection blocker = database.connect(); Statement statement = blocker.createStatement()) {
      List<Api> replicas = List.of(database.serveThrough(pooler), database.serveThrough(pooler));
      await().atMost(SOON).until(() -> areReady(replicas) && sessions(database) == 20);

      String cancel = "/v1/jobs/" + replicas.get(0).aQueuedJob() + "/cancel";
      statement.execute("begin; select from job for update");
      List<CompletableFuture<Api.Answer>> blocked =
          IntStream.range(0, 40).mapToObj(i -> replicas.get(i % 2).postLater(cancel, "{}")).toList();
      await().atMost(SOON).until(() -> database.waitingForLocks() >= 16);
      // A result is cached for a second.
      await().during(Duration.ofMillis(1_500)).atMost(SOON).until(() -> areReady(replicas) && database.waitingForLocks() >= 16);
      statement.execute("commit");

      blocked.forEach(CompletableFuture::join);
      await().atMost(SOON).until(() -> replicas.get(0).post("/v1/jobs", "{\"queue\": \"q\"}").status() < 300);
      replicas.forEach(replica -> replica.server().close());
    }
  }

  @Test
  void the_smallest_size_suffices_to_migrate_and_to_be_ready() throws IOException {
    try (TestDatabase database = TestDatabase.emptyPostgresql();
        PgBouncer pooler = new PgBouncer(database, directory, "pool_mode = session", "default_pool_size = " + PoolSize.MIN);
        Database opened = AgwpDatabase.open(pooler.url(), PoolSize.MIN);
        Probe probe = opened.probe(tx -> QueueMapper.of(tx).list(null, "", 1))) {
      await().atMost(SOON).until(() -> sessions(database) >= PoolSize.MIN - 1);

      await().atMost(SOON).until(() -> probe.fault() == null);
      assertThat(opened.<String>browse(tx -> "list")).isEqualTo("list");
    }
  }

  @Test
  void a_size_that_leaves_no_connection_for_requests_is_rejected() {
    assertThat(AgwpCommand.here("serve", "--db-pool-size", "4").err()).contains("--db-pool-size must be 5..1000, got 4");
  }

  private static boolean areReady(List<Api> replicas) {
    return replicas.stream().allMatch(replica -> replica.get("/readyz").status() == 200);
  }

  private static long sessions(TestDatabase database) {
    return database.number("select count(*) from pg_stat_activity where datname = current_database() and application_name like 'agwp-server%'");
  }
}
