package dev.agwp.server.job.claim;

import static dev.agwp.server.job.claim.FairQueuesTest.enqueue;
import static dev.agwp.server.job.claim.FairQueuesTest.keys;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Parking changes what a claim costs, and nothing that a client can see. */
@Execution(ExecutionMode.CONCURRENT)
final class ParkedJobsTest {
  private static final String PARKED = "select count(*) from job where recheck_at = 9000000000000000000";
  private static final long YEAR_SECONDS = 31_536_000;

  @EveryDatabase
  void parked_jobs_keep_their_place_in_the_claim_order(TestDatabase database) {
    Api api = database.serve();
    String before = api.aQueuedJob("\"delay_seconds\": 3600");
    List<String> backlog = parkBacklog(database, api);
    String later = api.aQueuedJob("\"concurrency_key\": \"a\"");
    String keyless = api.aQueuedJob();
    database.change("update job set run_at = 1, claimable = true, recheck_at = null where job_id = '" + before + "'");
    api.cancel(backlog.get(1)).ok();
    api.call("complete", backlog.get(0), "w").ok();

    assertThat(claim(api, 9)).containsExactly(before, backlog.get(2), keyless);

    String urgent = api.aQueuedJob("\"concurrency_key\": \"a\"", "\"priority\": 1");
    api.patch("/v1/queues/q", "{\"concurrency_limit_per_key\": 3}").ok();
    assertThat(claim(api, 9)).containsExactly(urgent, backlog.get(3));
    api.patch("/v1/queues/q", "{\"concurrency_limit_per_key\": 100}").ok();
    assertThat(claim(api, 100)).startsWith(backlog.subList(4, 50).toArray(String[]::new)).endsWith(later).hasSize(47);
    assertThat(claim(api, 1)).isEmpty();
    assertThat(database.rows("select * from parked_key")).isEmpty();
  }

  @EveryDatabase
  void parked_jobs_count_as_waiting_and_obey_the_queue(TestDatabase database) {
    Api api = database.serve();
    List<String> backlog = parkBacklog(database, api);
    database.change("update job set run_at = seq");
    assertThat(api.job(backlog.get(1)).get("waiting_for").asText()).isEqualTo("concurrency_key");
    assertThat(queue(api).get("oldest_claimable_age_seconds").asLong()).isGreaterThan(YEAR_SECONDS);
    assertThat(queue(api).has("oldest_ready_age_seconds")).isFalse();

    JsonNode wider = api.patch("/v1/queues/q", "{\"concurrency_limit_per_key\": 5}").ok();
    assertThat(wider.get("demand").asInt()).isEqualTo(5);
    assertThat(wider.get("oldest_ready_age_seconds").asLong()).isGreaterThan(YEAR_SECONDS);

    api.patch("/v1/queues/q", "{\"paused\": true}").ok();
    assertThat(claim(api, 9)).isEmpty();
    api.patch("/v1/queues/q", "{\"paused\": false, \"concurrency_limit\": 2}").ok();
    assertThat(claim(api, 9)).containsExactly(backlog.get(1));
    api.patch("/v1/queues/q", "{\"fair\": true, \"concurrency_limit\": 0}").ok();
    assertThat(claim(api, 9)).isEqualTo(backlog.subList(2, 5));
  }

  @EveryDatabase
  void a_long_poll_on_32_queues_gets_a_parked_job_when_its_kept_key_expires(TestDatabase database) {
    Api api = database.serve();
    List<String> backlog = parkBacklog(database, api);
    api.cancel(backlog.get(0)).ok();
    database.change("update kept_key set expires_at = " + (System.currentTimeMillis() + 500));
    String others = IntStream.range(1, 32).mapToObj(i -> ", \"q" + i + "\"").collect(joining());

    JsonNode response = api.post("/v1/jobs/claim", "{\"queues\": [\"q\"" + others + "], \"worker\": \"w\", " + Api.SOON + "}").ok();

    assertThat(response.findValuesAsText("job_id")).containsExactly(backlog.get(1));
  }

  /** The trigger ends the key's first claim after the claim has counted it, as a completion on another replica can. */
  @Test
  void a_key_that_is_freed_during_a_claim_keeps_its_order() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      List<String> backlog = parkBacklog(database, api);
      api.aQueuedJob("\"concurrency_key\": \"a\"");
      database.change("insert into parked_key values ('q', 'empty', 0)");
      database.change("create function free_key() returns trigger language plpgsql as $$ begin update job set state = 'dead', recheck_at = null "
          + "where state = 'claimed'; return null; end $$");
      database.change("create trigger free_key after delete on parked_key for each row execute function free_key()");

      assertThat(claim(api, 1)).isEmpty();
      assertThat(claim(api, 1)).containsExactly(backlog.get(1));
    }
  }

  @EveryDatabase
  void rate_limited_keys_get_their_turns_when_their_windows_open_or_the_limit_changes(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"fair\": true, \"concurrency_limit_per_key\": 9, \"rate_limit_per_key\": 1, "
        + "\"rate_limit_per_key_period_seconds\": 3600}").ok();
    List<String> keys = IntStream.range(10, 30).mapToObj(key -> "k" + key).toList();
    List<List<String>> rounds = IntStream.range(0, 3).mapToObj(round -> enqueue(api, keys)).toList();
    assertThat(claim(api, 99)).isEqualTo(rounds.get(0));
    assertThat(claim(api, 99)).isEmpty();
    assertThat(database.number(PARKED)).isEqualTo(40);
    assertThat(queue(api).get("demand").asInt()).isEqualTo(20);
    List<String> unparked = enqueue(api, keys);

    database.change("update key_claims set claimed_at = claimed_at - 3600000");
    database.change("update parked_key set opens_at = opens_at - 3600000");
    assertThat(queue(api).get("demand").asInt()).isEqualTo(40);
    assertThat(claim(api, 99)).isEqualTo(rounds.get(1));
    assertThat(claim(api, 99)).isEmpty();

    api.patch("/v1/queues/q", "{\"rate_limit_per_key\": 2}").ok();
    assertThat(claim(api, 99)).isEqualTo(rounds.get(2));
    api.patch("/v1/queues/q", "{\"rate_limit_per_key\": 0}").ok();
    unparked.subList(0, 19).forEach(jobId -> api.cancel(jobId).ok());
    assertThat(keys(api.claim("w"))).containsExactly("k29");
  }

  /** Returns 50 jobs of one key, of which the first is claimed. */
  private static List<String> parkBacklog(TestDatabase database, Api api) {
    List<String> backlog = enqueue(api, Collections.nCopies(50, "a"));
    assertThat(claim(api, 1)).containsExactly(backlog.get(0));
    assertThat(database.number(PARKED)).isEqualTo(49);
    return backlog;
  }

  private static List<String> claim(Api api, int maxJobs) {
    return api.claim("w", "\"max_jobs\": " + maxJobs).findValuesAsText("job_id");
  }

  private static JsonNode queue(Api api) {
    return api.get("/v1/queues/q").ok();
  }
}
