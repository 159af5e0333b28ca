package dev.agwp.server.job.claim;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class FairQueuesTest {
  private static final String NO_KEY = "-";
  private static final String WIDE = "\"concurrency_limit_per_key\": 1000";

  @EveryDatabase
  void keys_and_the_jobs_without_one_take_turns_in_single_and_batch_claims(TestDatabase database) {
    Api api = database.serve();
    enqueue(api, "a", 30);
    enqueue(api, "b", 3);
    enqueue(api, NO_KEY, 2);
    enqueue(api, "c", 1);
    makeFair(api, WIDE);

    assertThat(IntStream.range(0, 3).mapToObj(i -> keys(claim(api, 1)).get(0))).containsExactly(NO_KEY, "a", "b");
    assertThat(keys(claim(api, 9))).containsExactly("c", NO_KEY, "a", "b", "a", "b", "a", "a", "a");
    assertThat(claim(api, 100)).hasSize(24);
  }

  @EveryDatabase
  void priority_applies_within_a_key_only(TestDatabase database) {
    Api api = fair(database, WIDE);
    String low = api.aQueuedJob("\"concurrency_key\": \"a\"");
    String high = api.aQueuedJob("\"concurrency_key\": \"a\"", "\"priority\": 9");
    String lowest = api.aQueuedJob("\"concurrency_key\": \"b\"", "\"priority\": -9");

    assertThat(claim(api, 3).findValuesAsText("job_id")).containsExactly(high, lowest, low);
  }

  @EveryDatabase
  void every_key_gets_the_same_share_within_the_limit_of_the_queue(TestDatabase database) {
    Api api = fair(database, WIDE, "\"concurrency_limit\": 2");
    IntStream.range(0, 7).forEach(key -> enqueue(api, "k" + key, 10));

    List<String> served = new ArrayList<>();
    for (int i = 0; i < 14; i++) {
      JsonNode jobs = claim(api, 5);
      assertThat(claim(api, 5)).isEmpty();
      served.addAll(keys(jobs));
      jobs.forEach(job -> api.call("complete", job.get("job_id").asText(), "w").ok());
    }

    assertThat(served.stream().collect(groupingBy(Function.identity(), counting())).values()).hasSize(7).containsOnly(4L);
  }

  @EveryDatabase
  void a_stream_of_new_keys_after_the_cursor_starves_no_key_before_it(TestDatabase database) {
    Api api = fair(database);
    enqueue(api, "order-100", 1);
    claim(api, 1);
    enqueue(api, "a", 1);

    List<String> served = new ArrayList<>();
    for (int order = 101; order < 104; order++) {
      enqueue(api, "order-" + order, 1);
      served.addAll(keys(claim(api, 1)));
    }

    assertThat(served).containsExactly("a", "order-101", "order-102");
  }

  @EveryDatabase
  void a_full_key_hides_neither_its_expired_claim_nor_other_keys(TestDatabase database) {
    Api api = fair(database);
    enqueue(api, "a", 3);
    String expired = claim(api, 9).get(0).get("job_id").asText();
    enqueue(api, "b", 2);
    assertThat(keys(claim(api, 9))).containsExactly("b");

    database.expireLease(expired);

    assertThat(claim(api, 9).findValuesAsText("job_id")).containsExactly(expired);
  }

  @EveryDatabase
  void a_pause_a_kept_key_and_the_rate_of_the_queue_apply(TestDatabase database) {
    Api api = fair(database, "\"keep_key_after_cancel\": true", "\"rate_limit\": 3", "\"rate_limit_period_seconds\": 3600");
    enqueue(api, "a", 2);
    api.cancel(claim(api, 1).get(0).get("job_id").asText()).ok();
    List.of("b", "c", "d").forEach(key -> enqueue(api, key, 1));
    api.patch("/v1/queues/q", "{\"paused\": true}").ok();
    assertThat(claim(api, 9)).isEmpty();
    api.patch("/v1/queues/q", "{\"paused\": false}").ok();

    assertThat(keys(claim(api, 9))).containsExactly("b", "c");
    assertThat(claim(api, 9)).isEmpty();
  }

  @EveryDatabase
  void the_rate_limit_counts_each_claim_of_a_key_and_none_without_one(TestDatabase database) {
    Api api = fair(database, WIDE, "\"rate_limit_per_key\": 2", "\"rate_limit_per_key_period_seconds\": 3600");
    List<String> ofA = enqueue(api, "a", 3);
    enqueue(api, NO_KEY, 3);

    assertThat(keys(claim(api, 9))).containsExactly(NO_KEY, "a", NO_KEY, "a", NO_KEY);
    assertThat(api.job(ofA.get(2)).get("waiting_for").asText()).isEqualTo("rate_limit_per_key");
    database.expireLease(ofA.get(0));
    enqueue(api, "b", 1);
    assertThat(keys(claim(api, 9))).containsExactly("b");

    database.change("update key_claims set claimed_at = claimed_at - 3600000");
    assertThat(claim(api, 9).findValuesAsText("job_id")).containsExactly(ofA.get(0), ofA.get(2));
    assertThat(database.rows("select concurrency_key, jobs from key_claims")).containsExactly("a|2");
  }

  @EveryDatabase
  void a_long_poll_gets_a_job_once_the_window_of_its_key_opens(TestDatabase database) {
    Api api = fair(database, WIDE, "\"rate_limit_per_key\": 1");
    enqueue(api, "a", 2);

    List<Instant> times = Stream.of(1, 2).map(i -> Instant.parse(api.claim("w", Api.SOON).at("/0/claimed_at").asText())).toList();

    assertThat(Duration.between(times.get(0), times.get(1))).isGreaterThanOrEqualTo(Duration.ofSeconds(1));
  }

  @EveryDatabase
  void a_claim_skips_more_than_a_thousand_keys_at_their_rate(TestDatabase database) {
    Api api = fair(database, "\"rate_limit_per_key\": 1", "\"rate_limit_per_key_period_seconds\": 3600");
    for (int from : List.of(1000, 1600)) {
      enqueue(api, IntStream.range(from, from + 600).mapToObj(key -> "k" + key).toList());
    }
    database.change("insert into key_claims select queue, concurrency_key, created_at, 1 from job");
    enqueue(api, "z", 1);

    assertThat(api.get("/v1/queues/q").ok().get("demand").asInt()).isOne();
    assertThat(keys(claim(api, 1))).containsExactly("z");
  }

  @EveryDatabase
  void a_claim_from_several_queues_keeps_the_turns_and_the_priority_of_the_others(TestDatabase database) {
    Api api = fair(database, WIDE);
    enqueue(api, "a", 9);
    api.post("/v1/jobs/batch", "{\"jobs\": [" + Stream.of("x\", \"priority\": 1", "x\", \"priority\": 1", "y\", \"priority\": -1")
        .map(job -> "{\"queue\": \"other\", \"concurrency_key\": \"" + job + "}").collect(joining(", ")) + "]}").ok();
    enqueue(api, "b", 1);
    Function<Integer, List<String>> claim =
        maxJobs -> keys(api.post("/v1/jobs/claim", "{\"queues\": [\"q\", \"other\"], \"worker\": \"w\", \"max_jobs\": " + maxJobs + "}").ok());

    assertThat(claim.apply(3)).containsExactly("x", "a", "b");
    assertThat(claim.apply(20)).isEqualTo(Stream.concat(Collections.nCopies(8, "a").stream(), Stream.of("y")).toList());
  }

  @EveryDatabase
  void a_job_of_low_priority_does_not_block_other_keys_beside_a_busy_queue(TestDatabase database) {
    Api api = fair(database);
    String expired = api.aClaimedJob("w", "\"concurrency_key\": \"z\"", "\"priority\": -1");
    api.aQueuedJob("\"concurrency_key\": \"a\"", "\"priority\": -1");
    api.aQueuedJob("\"concurrency_key\": \"b\"", "\"priority\": 100");
    IntStream.range(0, 4).forEach(i -> api.post("/v1/jobs", "{\"queue\": \"other\"}").ok());
    database.expireLease(expired);

    assertThat(
        IntStream.range(0, 4).mapToObj(i -> keys(api.post("/v1/jobs/claim", "{\"queues\": [\"q\", \"other\"], \"worker\": \"w\"}").ok()).get(0)))
        .containsExactly(NO_KEY, "z", "b", NO_KEY);
  }

  @Test
  void a_locked_job_does_not_block_other_keys() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect(); Statement lock = other.createStatement()) {
      Api api = fair(database);
      enqueue(api, List.of("a", "b"));
      other.setAutoCommit(false);
      lock.execute("select 1 from job where concurrency_key = 'a' for update");

      assertThat(keys(api.claim("w", Api.SOON))).containsExactly("b");
    }
  }

  @Test
  void concurrent_claims_on_two_replicas_stay_within_the_limit_of_each_key() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api first = fair(database, "\"concurrency_limit_per_key\": 3");
      List<Api> replicas = List.of(first, database.serve());
      IntStream.range(0, 10).forEach(key -> enqueue(first, "k" + key, 10));

      List<String> served = IntStream.range(0, 24).mapToObj(i -> CompletableFuture.supplyAsync(() -> keys(claim(replicas.get(i % 2), 1 + i % 3))))
          .toList().stream().flatMap(keys -> keys.join().stream()).toList();

      assertThat(served.stream().collect(groupingBy(Function.identity(), counting())).values()).hasSize(10).containsOnly(3L);
    }
  }

  @EveryDatabase
  void a_rate_limit_per_key_requires_a_fair_queue(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"rate_limit_per_key\": 5}").refused(409, "failed_precondition");
    JsonNode queue = makeFair(api, "\"rate_limit_per_key\": 5");
    assertThat(Stream.of("fair", "rate_limit_per_key", "rate_limit_per_key_period_seconds").map(field -> queue.get(field).asText()))
        .containsExactly("true", "5", "1");
    api.patch("/v1/queues/q", "{\"fair\": false}").refused(409, "failed_precondition");

    assertThat(api.patch("/v1/queues/q", "{\"fair\": false, \"rate_limit_per_key\": 0}").ok().has("fair")).isFalse();

    List.of("b", "a").forEach(key -> enqueue(api, key, 1));
    assertThat(keys(claim(api, 2))).containsExactly("b", "a");
  }

  private static Api fair(TestDatabase database, String... settings) {
    Api api = database.serve();
    makeFair(api, settings);
    return api;
  }

  private static JsonNode makeFair(Api api, String... settings) {
    return api.patch("/v1/queues/q", Stream.concat(Stream.of("\"fair\": true"), Stream.of(settings)).collect(joining(", ", "{", "}"))).ok();
  }

  private static List<String> enqueue(Api api, String key, int count) {
    return enqueue(api, Collections.nCopies(count, key));
  }

  static List<String> enqueue(Api api, List<String> keys) {
    return api.post("/v1/jobs/batch", keys.stream().map(key -> key.equals(NO_KEY) ? "" : ", \"concurrency_key\": \"" + key + "\"")
        .map(field -> "{\"queue\": \"q\"" + field + "}").collect(joining(", ", "{\"jobs\": [", "]}"))).ok().findValuesAsText("job_id");
  }

  private static JsonNode claim(Api api, int maxJobs) {
    return api.claim("w", "\"max_jobs\": " + maxJobs);
  }

  static List<String> keys(JsonNode jobs) {
    return jobs.findParents("job_id").stream().map(job -> job.path("concurrency_key").asText(NO_KEY)).toList();
  }
}
