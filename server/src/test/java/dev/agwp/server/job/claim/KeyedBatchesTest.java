package dev.agwp.server.job.claim;

import static dev.agwp.server.job.claim.FairQueuesTest.enqueue;
import static dev.agwp.server.job.claim.FairQueuesTest.keys;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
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
    database.change("update job_definition set payload = '{\"v\": \"" + "x".repeat(250_000) + "\"}'");

    assertThat(keys(api.claim("w", "\"max_jobs\": 40"))).isEqualTo(IntStream.range(0, 33).mapToObj(key -> "k" + key).toList());
  }
}
