package dev.agwp.server.lease;

import static dev.agwp.server.lease.LeaseWaitTest.WAIT;
import static dev.agwp.server.lease.LeaseWaitTest.awaitTickets;
import static dev.agwp.server.lease.LeaseWaitTest.granted;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Who waits for paths, or for a job that validates a change, is woken at once, and not when the server next looks for itself. */
@Isolated("half a second is for the server, not for tests beside it")
@Thorough
final class PromptAcquireTest {
  @EveryDatabase
  void a_waiting_acquire_gets_its_lease_the_moment_the_paths_are_released(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode held = leases.given("w0", "a/");
    // The server looks for itself each second: a single release could be found by luck, five in a row hardly.
    for (int i = 1; i <= 5; i++) {
      CompletableFuture<Api.Answer> waiting = leases.acquireLater("w" + i, List.of("a/", "free"), WAIT);
      awaitTickets(database, 1);

      long released = System.nanoTime();
      leases.release(held).ok();

      held = granted(waiting);
      assertThat(Duration.ofNanos(System.nanoTime() - released)).isLessThan(Duration.ofMillis(500));
      awaitTickets(database, 0);
    }
  }

  @EveryDatabase
  void a_validation_wakes_a_waiting_worker(TestDatabase database) {
    Leases leases = Leases.of(database.serve());
    ObjectNode lease = leases.given("alice", "a");
    for (int i = 1; i <= 5; i++) {
      var claim = leases.api().postLater("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w1\", \"wait_seconds\": 30}");
      await().until(() -> new String(leases.api().get("/metrics").http().body(), StandardCharsets.UTF_8).contains("agwp_claims_waiting 1.0"));

      long began = System.nanoTime();
      ObjectNode integration = leases.integrate(lease, List.of("a"), "\"validation\": {\"queue\": \"q\"}").ok();

      assertThat(claim.join().ok().at("/jobs/0/job_id").asText()).isEqualTo(integration.get("job_id").asText());
      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofMillis(500));
    }
  }

  @Test
  void a_release_at_one_replica_wakes_who_waits_at_another_within_500_ms() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Leases here = Leases.of(database.serve());
      Leases there = Leases.of(database.serve());
      await().until(() -> database.number("select count(*) from pg_stat_activity "
          + "where datname = current_database() and query like '%listen agwp_claimable%'") >= 2);
      ObjectNode held = here.given("w0", "a");
      // Once a replica looks for itself each second: a single release could be found by luck, ten in a row cannot.
      for (int i = 1; i <= 10; i++) {
        CompletableFuture<Api.Answer> waiting = there.acquireLater("w" + i, List.of("a"), WAIT);
        awaitTickets(database, 1);

        long released = System.nanoTime();
        here.release(held).ok();

        held = granted(waiting);
        assertThat(Duration.ofNanos(System.nanoTime() - released)).isLessThan(Duration.ofMillis(500));
      }
    }
  }
}
