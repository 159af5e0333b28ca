package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.Holder;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Claims with max_jobs_ahead. */
@Execution(ExecutionMode.CONCURRENT)
final class ClaimAheadTest {
  private static final String ONE_AND_TEN = "\"max_jobs\": 1, \"max_jobs_ahead\": 10";
  private static final String ONLY_AHEAD = "\"max_jobs_ahead\": 10, \"wait_seconds\": 60";

  @EveryDatabase
  void jobs_are_claimed_ahead_in_order_and_a_retry_returns_them_again(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = enqueue(api, "q", 25);

    assertThat(claim(api, "q", ONE_AND_TEN + ", \"request_id\": \"r\"")).isEqualTo(jobs.subList(0, 11));
    assertThat(claim(api, "q", "\"request_id\": \"r\"")).isEqualTo(jobs.subList(0, 11));
    assertThat(claim(api, "q", ONLY_AHEAD)).isEqualTo(jobs.subList(11, 21));
    assertThat(claim(api, "q", ONLY_AHEAD)).isEqualTo(jobs.subList(21, 25));
    assertThat(claim(api, "q", ONLY_AHEAD)).as("without waiting").isEmpty();
  }

  @EveryDatabase
  void claiming_ahead_stops_at_a_job_that_must_start_immediately(TestDatabase database) {
    Api api = database.serve();
    List<String> options = List.of("\"max_attempts\": 1", "\"timeout_seconds\": 600", "\"unique_key\": \"k\"", "\"sequence_key\": \"k\"",
        "\"start_by\": \"2999-01-01T00:00:00Z\"");
    for (String option : options) {
      List<String> before = enqueue(api, "q", 3);
      String urgent = api.aQueuedJob(option);
      List<String> after = enqueue(api, "q", 2);

      assertThat(claim(api, "q", ONE_AND_TEN)).as(option).isEqualTo(before);
      assertThat(claim(api, "q", ONLY_AHEAD)).as(option).isEmpty();
      assertThat(claim(api, "q", ONE_AND_TEN)).as(option).containsExactly(urgent);
      assertThat(claim(api, "q", ONLY_AHEAD)).as(option).isEqualTo(after);
    }
  }

  /** Other claims can move the head of the queue after the jobs that may wait were counted. */
  @EveryDatabase
  void the_claim_statement_stops_by_itself(TestDatabase database) {
    Api api = database.serve();
    List<String> before = enqueue(api, "q", 3);
    api.aQueuedJob("\"max_attempts\": 1");
    enqueue(api, "q", 3);
    Claiming request = Claiming.of(new Holder("local", "w"), List.of("q"), null, 1, null, "call", TestRequests.memory()).withJobsAhead(9);

    try (Database opened = AgwpDatabase.open(database.url())) {
      List<JobRow> claimed = opened.inTransaction(tx -> ClaimMapper.of(tx).claim("q", List.of(request), 10, 10));

      assertThat(claimed).extracting(JobRow::jobId).containsExactlyInAnyOrderElementsOf(before);
    }
  }

  @EveryDatabase
  void a_retried_job_is_claimed_ahead_until_its_last_attempt(TestDatabase database) {
    Api api = database.serve();
    String job = api.aQueuedJob("\"max_attempts\": 3");

    for (int attempt = 1; attempt < 3; attempt++) {
      assertThat(claim(api, "q", ONLY_AHEAD)).containsExactly(job);
      api.call("fail", job, "w", "\"retry_delay_seconds\": 0").ok();
    }

    assertThat(claim(api, "q", ONLY_AHEAD)).isEmpty();
    assertThat(claim(api, "q", ONE_AND_TEN)).containsExactly(job);
  }

  @EveryDatabase
  void several_queues_are_claimed_ahead_in_one_order(TestDatabase database) {
    Api api = database.serve();
    List<String> before = enqueue(api, "other", 15);
    String urgent = api.aQueuedJob("\"max_attempts\": 1");
    List<String> after = enqueue(api, "other", 5);
    String both = "q\", \"other";

    assertThat(claim(api, both, ONE_AND_TEN)).isEqualTo(before.subList(0, 11));
    assertThat(claim(api, both, ONE_AND_TEN)).isEqualTo(before.subList(11, 15));
    assertThat(claim(api, both, ONLY_AHEAD)).isEmpty();
    assertThat(claim(api, both, ONE_AND_TEN)).containsExactly(urgent);
    assertThat(claim(api, both, ONLY_AHEAD)).isEqualTo(after);
  }

  @EveryDatabase
  void no_job_is_claimed_ahead_from_a_queue_with_a_limit_or_concurrency_keys(TestDatabase database) {
    Api api = database.serve();
    List<String> limited = enqueue(api, "limited", 5);
    api.patch("/v1/queues/limited", "{\"concurrency_limit\": 100}").ok();
    List<String> keyed = IntStream.range(0, 5).mapToObj(i -> api.aQueuedJob("\"concurrency_key\": \"k" + i + "\"")).toList();

    assertThat(claim(api, "limited", ONLY_AHEAD)).isEmpty();
    assertThat(claim(api, "limited", ONE_AND_TEN)).isEqualTo(limited.subList(0, 1));
    assertThat(claim(api, "q", ONLY_AHEAD)).isEmpty();
    assertThat(claim(api, "q", ONE_AND_TEN)).isEqualTo(keyed.subList(0, 1));
  }

  @EveryDatabase
  void a_claim_that_has_waited_claims_nothing_ahead(TestDatabase database) {
    Api api = database.serve();
    CompletableFuture<Api.Answer> poll = api.postLater("/v1/jobs/claim", request("q", ONE_AND_TEN + ", " + Api.SOON));
    LongPollTest.awaitWaiting(api, 1);
    // The first attempt of the poll is complete once a later claim has been written.
    assertThat(api.claim("other")).isEmpty();

    List<String> jobs = enqueue(api, "q", 5);

    assertThat(poll.join().ok().findValuesAsText("job_id")).isEqualTo(jobs.subList(0, 1));
  }

  @EveryDatabase
  void a_response_has_at_most_1000_jobs(TestDatabase database) {
    Api api = database.serve();
    List<String> jobs = enqueue(api, "q", 1_000);
    enqueue(api, "q", 10);

    assertThat(claim(api, "q", "\"max_jobs\": 5, \"max_jobs_ahead\": 1000")).isEqualTo(jobs);
  }

  private static List<String> enqueue(Api api, String queue, int count) {
    String job = "{\"queue\": \"" + queue + "\"}";
    return api.post("/v1/jobs/batch", "{\"jobs\": [" + (job + ",").repeat(count - 1) + job + "]}").ok().findValuesAsText("job_id");
  }

  private static List<String> claim(Api api, String queue, String fields) {
    return api.post("/v1/jobs/claim", request(queue, fields)).ok().findValuesAsText("job_id");
  }

  private static String request(String queue, String fields) {
    return "{\"queues\": [\"" + queue + "\"], \"worker\": \"w\", " + fields + "}";
  }
}
