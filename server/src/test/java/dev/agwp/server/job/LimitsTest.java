package dev.agwp.server.job;

import static dev.agwp.server.job.ClaimTest.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** How many jobs are claimed at once, and how often (ADR-0048). */
@Execution(ExecutionMode.CONCURRENT)
final class LimitsTest {
  private static final String TEN = "\"max_jobs\": 10";

  @EveryDatabase
  void no_more_jobs_are_claimed_at_once_than_their_queue_lets(TestDatabase database) {
    Api api = database.serve();
    limit(api, "\"concurrency_limit\": 2");
    List<String> jobs = jobs(api, 4);

    List<String> first = ids(api.claim("w1", TEN));
    List<String> none = ids(api.claim("w2", TEN));
    api.call("complete", jobs.get(0), "w1").ok();
    List<String> next = ids(api.claim("w2", TEN));

    assertThat(first).isEqualTo(jobs.subList(0, 2));
    assertThat(none).isEmpty();
    assertThat(next).containsExactly(jobs.get(2));
    limit(api, "\"concurrency_limit\": 0");
    assertThat(ids(api.claim("w2", TEN))).as("once there is no limit").containsExactly(jobs.get(3));
  }

  @Test
  void a_queue_whose_row_somebody_holds_is_waited_for_once_and_then_holds_up_no_other() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api first = database.serve();
      limit(first, "\"concurrency_limit\": 2");
      String running = first.aClaimedJob("w");
      String ofOther = first.post("/v1/jobs", "{\"queue\": \"r\"}").ok().get("job_id").asText();
      typed.execute("begin; update queue set paused = false where name = 'q'");
      Api api = database.serve();

      String ofHeld = api.aQueuedJob();
      Api.Answer claimed = api.post("/v1/jobs/claim", "{\"queues\": [\"q\", \"r\"], \"worker\": \"w\", " + TEN + "}");

      assertThat(ids(claimed.ok().get("jobs"))).containsExactly(ofOther);
      // One that waited for the row would be refused.
      assertThat(api.call("complete", running, "w", "\"claim_next\": {\"queues\": [\"q\"]}").ok().has("next_job")).isFalse();
      CompletableFuture<Api.Answer> waits = api.postLater("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\", " + Api.SOON + "}");
      typed.execute("rollback");
      assertThat(ids(waits.join().ok().get("jobs"))).containsExactly(ofHeld);
    }
  }

  @EveryDatabase
  void a_claim_may_name_as_many_queues_as_any_though_one_is_limited(TestDatabase database) {
    Api api = database.serve();
    limit(api, "\"concurrency_limit\": 2");
    List<String> jobs = jobs(api, 3);
    String others = IntStream.range(1, 32).mapToObj(i -> "\"other" + i + "\", ").collect(Collectors.joining());

    Api.Answer claimed = api.post("/v1/jobs/claim", "{\"queues\": [" + others + "\"q\"], \"worker\": \"w\", " + TEN + "}");

    assertThat(ids(claimed.ok().get("jobs"))).isEqualTo(jobs.subList(0, 2));
  }

  @EveryDatabase
  void in_a_claim_from_several_queues_each_has_its_own_limits_and_keys(TestDatabase database) {
    Api api = database.serve();
    limit(api, "\"concurrency_limit\": 2");
    api.patch("/v1/queues/r", "{\"concurrency_limit\": 3, \"concurrency_limit_per_key\": 2}").ok();
    List<String> keys = List.of("a", "a", "a", "b", "c");
    List<String> ofQ = keys.stream().map(each -> api.aQueuedJob(key(each))).toList();
    List<String> ofR = keys.stream().map(each -> api.post("/v1/jobs", "{\"queue\": \"r\", " + key(each) + "}").ok().get("job_id").asText()).toList();

    Api.Answer claimed = api.post("/v1/jobs/claim", "{\"queues\": [\"q\", \"r\"], \"worker\": \"w\", " + TEN + "}");

    assertThat(ids(claimed.ok().get("jobs"))).containsExactly(ofQ.get(0), ofQ.get(3), ofR.get(0), ofR.get(1), ofR.get(3));
  }

  @EveryDatabase
  void jobs_with_the_same_key_are_claimed_one_at_a_time_and_hold_up_nobody(TestDatabase database) {
    Api api = database.serve();
    String a1 = api.aQueuedJob(key("a"));
    String a2 = api.aQueuedJob(key("a"));
    String b = api.aQueuedJob(key("b"));
    String any = api.aQueuedJob();

    assertThat(ids(api.claim("w"))).containsExactly(a1);
    assertThat(ids(api.claim("w"))).containsExactly(b);
    assertThat(ids(api.claim("w", TEN))).containsExactly(any);
    assertThat(ids(api.claim("w", TEN))).isEmpty();
    api.call("fail", a1, "w", "\"terminal\": true").ok();
    assertThat(ids(api.claim("w", TEN))).containsExactly(a2);
  }

  @EveryDatabase
  void a_queue_may_let_more_than_one_job_of_a_key_be_claimed(TestDatabase database) {
    Api api = database.serve();
    limit(api, "\"concurrency_limit_per_key\": 2");
    List<String> jobs = IntStream.range(0, 3).mapToObj(i -> api.aQueuedJob(key("a"))).toList();

    assertThat(ids(api.claim("w", TEN))).isEqualTo(jobs.subList(0, 2));
    assertThat(ids(api.claim("w", TEN))).isEmpty();
  }

  @EveryDatabase
  void a_claim_whose_lease_ran_out_is_counted_until_its_job_is_claimed_again_or_has_ended(TestDatabase database) {
    Api api = database.serve();
    limit(api, "\"concurrency_limit\": 1");
    String job = api.aClaimedJob("w1", "\"max_attempts\": 2");
    String urgent = api.aQueuedJob("\"priority\": 1");

    database.expireLease(job);
    assertThat(ids(api.claim("w2", TEN))).as("its holder may still be at it").containsExactly(job);
    database.expireLease(job);
    await().untilAsserted(() -> assertThat(ids(api.claim("w2", TEN))).as("it had no attempt left").containsExactly(urgent));
  }

  @EveryDatabase
  void a_claim_that_waits_gets_a_job_as_soon_as_another_has_ended(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w1", key("a"));
    String second = api.aQueuedJob(key("a"));
    CompletableFuture<Api.Answer> waits =
        api.postLater("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w2\", " + Api.SOON + "}");
    await().until(() -> api.get("/metrics").text().contains("agwp_claims_waiting 1"));

    api.cancel(first).ok();
    api.call("release", first, "w1").refused(404, "not_found");

    assertThat(ids(waits.join().ok().get("jobs"))).containsExactly(second);
  }

  @EveryDatabase
  void no_more_jobs_are_claimed_in_a_period_than_their_queue_lets(TestDatabase database) {
    Api api = database.serve();
    limit(api, "\"rate_limit\": 3, \"rate_limit_period_seconds\": 3600");
    List<String> jobs = jobs(api, 5);

    assertThat(ids(api.claim("w", "\"max_jobs\": 2"))).isEqualTo(jobs.subList(0, 2));
    assertThat(ids(api.claim("w", TEN))).containsExactly(jobs.get(2));
    assertThat(ids(api.claim("w", TEN))).isEmpty();
    assertThat(api.job(jobs.get(3)).get("waiting_for").asText()).isEqualTo("rate_limit");
    database.change("update queue_claims set claimed_at = claimed_at - 3600000");
    assertThat(ids(api.claim("w", TEN))).as("an hour later").isEqualTo(jobs.subList(3, 5));
    assertThat(database.number("select sum(jobs) from queue_claims")).as("claims that are remembered").isEqualTo(2);
  }

  @EveryDatabase
  void a_job_says_what_it_waits_for(TestDatabase database) {
    Api api = database.serve();
    String claimed = api.aClaimedJob("w", key("a"));
    String ofKey = api.aQueuedJob(key("a"));
    String later = api.aQueuedJob("\"run_at\": \"9999-01-01T00:00:00Z\"");
    String free = api.aQueuedJob();

    assertThat(waitingFor(api, claimed)).isNull();
    assertThat(waitingFor(api, ofKey)).isEqualTo("concurrency_key");
    assertThat(waitingFor(api, later)).isEqualTo("run_at");
    assertThat(waitingFor(api, free)).isNull();
    limit(api, "\"concurrency_limit\": 1");
    assertThat(waitingFor(api, free)).isEqualTo("concurrency_limit");
    api.patch("/v1/queues/q", "{\"paused\": true}").ok();
    assertThat(waitingFor(api, free)).isEqualTo("paused");
  }

  @EveryDatabase
  void a_claim_from_limited_queues_and_others_takes_the_first_jobs_of_all(TestDatabase database) {
    Api api = database.serve();
    limit(api, "\"concurrency_limit\": 1");
    api.aQueuedJob("\"priority\": 1");
    String first = api.post("/v1/jobs", "{\"queue\": \"free\", \"priority\": 2}").ok().get("job_id").asText();

    JsonNode jobs = api.post("/v1/jobs/claim", "{\"queues\": [\"q\", \"free\"], \"worker\": \"w\"}").ok().get("jobs");

    assertThat(ids(jobs)).containsExactly(first);
  }

  /** On PostgreSQL by two servers. */
  @EveryDatabase
  void never_is_one_more_job_claimed_than_may_be_however_many_claim_at_once(TestDatabase database) {
    List<Api> servers = database.isPostgresql() ? List.of(database.serve(), database.serve()) : List.of(database.serve());
    Api api = servers.get(0);
    limit(api, "\"concurrency_limit\": 3");
    List<String> jobs = IntStream.range(0, 100).mapToObj(i -> api.aQueuedJob(key("k" + i % 2))).toList();
    AtomicLong most = new AtomicLong();
    AtomicInteger done = new AtomicInteger();

    List<CompletableFuture<Void>> workers = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      String worker = "w" + i;
      Api server = servers.get(i % servers.size());
      workers.add(CompletableFuture.runAsync(() -> {
        while (done.get() < jobs.size()) {
          for (String job : ids(server.claim(worker, "\"max_jobs\": 2"))) {
            most.accumulateAndGet(database.number("select count(*) from job where state = 'claimed'"), Math::max);
            server.call("complete", job, worker).ok();
            done.incrementAndGet();
          }
        }
      }));
    }
    workers.forEach(CompletableFuture::join);

    assertThat(most.get()).as("two keys, each with one job at a time").isEqualTo(2);
  }

  @EveryDatabase
  @Extended
  void of_those_who_race_for_the_places_of_a_queue_exactly_so_many_get_one(TestDatabase database) {
    race(database, "\"concurrency_limit\": 2", () -> {});
  }

  private static void race(TestDatabase database, String limitOfTwo, Runnable afterEachRound, String... ofJobs) {
    List<Api> servers = database.isPostgresql() ? List.of(database.serve(), database.serve()) : List.of(database.serve());
    servers.forEach(server -> limit(server, limitOfTwo));
    IntStream.range(0, 8).forEach(i -> servers.get(0).aQueuedJob(ofJobs));

    for (int round = 0; round < (Thorough.ASKED ? 1_000 : 20); round++) {
      List<CompletableFuture<Api.Answer>> claims = IntStream.range(0, 6)
          .mapToObj(i -> servers.get(i % servers.size()).postLater("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\"}")).toList();
      List<String> given = claims.stream().flatMap(claim -> ids(claim.join().ok().get("jobs")).stream()).toList();

      assertThat(given).as("round %d", round).hasSize(2);
      given.forEach(job -> servers.get(0).call("release", job, "w").ok());
      afterEachRound.run();
    }
  }

  @EveryDatabase
  @Extended
  void of_those_who_race_for_the_starts_of_a_period_exactly_so_many_get_one(TestDatabase database) {
    race(database, "\"rate_limit\": 2, \"rate_limit_period_seconds\": 600", () -> database.change("delete from queue_claims"));
  }

  @EveryDatabase
  @Extended
  void of_those_who_race_for_the_places_of_a_key_exactly_so_many_get_one(TestDatabase database) {
    race(database, "\"concurrency_limit_per_key\": 2", () -> {}, key("k"));
  }

  private static List<String> jobs(Api api, int count) {
    return IntStream.range(0, count).mapToObj(i -> api.aQueuedJob()).toList();
  }

  private static String key(String key) {
    return "\"concurrency_key\": \"" + key + "\"";
  }

  private static String waitingFor(Api api, String jobId) {
    JsonNode reason = api.job(jobId).get("waiting_for");
    return reason == null ? null : reason.asText();
  }

  @EveryDatabase
  void a_server_that_has_just_started_gives_jobs_of_a_limited_queue(TestDatabase database) {
    Api before = database.serve();
    limit(before, "\"concurrency_limit\": 1");
    String jobId = before.aQueuedJob();
    before.server().close();

    assertThat(ClaimTest.ids(database.serve().claim("w"))).containsExactly(jobId);
  }

  @Test
  void a_replica_soon_gives_jobs_of_a_queue_that_another_has_limited() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api here = database.serve();
      Api there = database.serve();
      limit(here, "\"concurrency_limit\": 1");
      String jobId = here.aQueuedJob();

      assertThat(ClaimTest.ids(await().until(() -> there.claim("w"), jobs -> !jobs.isEmpty()))).containsExactly(jobId);
    }
  }

  @EveryDatabase
  void a_rate_that_this_server_has_not_heard_of_holds_for_a_claim_that_names_a_limited_queue_too(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/known", "{\"concurrency_limit\": 1}").ok();
    List<String> jobs = jobs(api, 3);
    String claim = "{\"queues\": [\"known\", \"q\"], \"worker\": \"w\"}";

    // As another replica would.
    database.change("update queue set limited = true, rate_limit = 1, rate_limit_period_seconds = 3600 where name = 'q'");

    assertThat(api.post("/v1/jobs/claim", claim).ok().findValuesAsText("job_id")).containsExactly(jobs.get(0));
    assertThat(api.post("/v1/jobs/claim", claim).ok().findValuesAsText("job_id")).isEmpty();
  }

  private static void limit(Api api, String limits) {
    api.patch("/v1/queues/q", "{" + limits + "}").ok();
  }
}
