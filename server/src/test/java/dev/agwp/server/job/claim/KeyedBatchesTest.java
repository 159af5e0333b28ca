package dev.agwp.server.job.claim;

import static dev.agwp.server.job.claim.FairQueuesTest.enqueue;
import static dev.agwp.server.job.claim.FairQueuesTest.keys;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Queues with concurrency keys that are not fair. */
@Execution(ExecutionMode.CONCURRENT)
final class KeyedBatchesTest {
  @EveryDatabase
  void a_batch_is_filled_across_keys_with_consecutive_jobs_and_its_retry_returns_the_same(TestDatabase database) {
    Api api = database.serve();
    List<String> keys = IntStream.range(0, 21).mapToObj(key -> "k" + key).toList();
    enqueue(api, keys.stream().flatMap(key -> Collections.nCopies(20, key).stream()).toList());
    database.change("update job set priority = -(seq / 100)");

    JsonNode jobs = api.claim("w", "\"max_jobs\": 20", "\"request_id\": \"r\"");

    assertThat(keys(jobs)).isEqualTo(keys.subList(0, 20));
    assertThat(api.claim("w", "\"max_jobs\": 20", "\"request_id\": \"r\"")).isEqualTo(jobs);
  }

  @EveryDatabase
  void a_batch_that_is_filled_across_keys_stays_within_8_mib(TestDatabase database) {
    Api api = database.serve();
    enqueue(api, IntStream.range(0, 80).mapToObj(job -> "k" + job / 2).toList());
    database.change("update job set payload = '{\"v\": \"" + "x".repeat(250_000) + "\"}'");

    assertThat(keys(api.claim("w", "\"max_jobs\": 40"))).isEqualTo(IntStream.range(0, 33).mapToObj(key -> "k" + key).toList());
  }

  @EveryDatabase
  void a_waiting_claim_is_repeated_only_after_a_change_that_can_let_it_succeed(TestDatabase database) {
    Api api = database.serve();
    enqueue(api, List.of("a", "a", "a"));
    api.claim("w");
    api.server().close();
    List<String> changes = List.of(
        "update job set state = 'dead', finished_at = 1 where state = 'claimed'",
        "insert into kept_key values ('q', 'j', 1, 'a', 'local|w', 99999999999999)",
        "update kept_key set expires_at = 1",
        "update queue set concurrency_limit_per_key = 2",
        "insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, payload) "
            + "values ('late', 'q', 'queued', false, 1, 1, 5, 1, 1, '{}')",
        "update job set claimable = true where job_id = 'late'",
        "update job set state = 'claimed', claimable = false where seq = 2",
        "update job set claimable = true where seq = 2");

    try (Database opened = AgwpDatabase.open(database.url())) {
      PolledQueues polled = new PolledQueues(opened);
      assertThat(polled.worthTrying(List.of("q"))).containsExactly("q");
      for (String change : changes) {
        assertThat(polled.worthTrying(List.of("q"))).isEmpty();
        database.change(change);
        assertThat(polled.worthTrying(List.of("q"))).as(change).containsExactly("q");
      }
    }
  }
}
