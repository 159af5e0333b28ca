package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class HaltedSequencesTest {
  private static final String KEY = "\"sequence_key\": \"order\"";

  @EveryDatabase
  void a_dead_job_halts_its_key_until_its_retry_has_passed(TestDatabase database) {
    Api api = database.serve();
    String charge = api.aClaimedJob("w", KEY);
    String ship = api.aQueuedJob(KEY);
    String other = api.aQueuedJob("\"sequence_key\": \"other\"");

    kill(api, charge);

    assertHalts(database, api, charge, ship);
    assertThat(claim(api)).containsExactly(other);
    assertThat(api.get("/v1/jobs?halts_sequence=false").ok().findValuesAsText("job_id")).containsExactly(other, ship);
    api.retry(charge).ok();
    assertNothingHalts(api);
    assertThat(claim(api)).containsExactly(charge);
    complete(api, charge, "passed");
    assertThat(claim(api)).containsExactly(ship);
  }

  @EveryDatabase
  void the_rerun_of_a_failed_job_takes_its_place_despite_its_lower_version(TestDatabase database) {
    Api api = database.serve();
    String charge = api.aClaimedJob("w", KEY, "\"sequence_version\": 1");
    complete(api, charge, "failed");
    String ship = api.aQueuedJob(KEY, "\"sequence_version\": 2");
    assertHalts(database, api, charge, ship);

    String copy = api.rerun(charge).ok().get("job_id").asText();

    assertThat(claim(api)).containsExactly(copy);
    kill(api, copy);
    assertHalts(database, api, copy, ship);
    api.retry(copy).ok();
    assertThat(claim(api)).containsExactly(copy);
    complete(api, copy, "passed");
    assertThat(claim(api)).containsExactly(ship);
  }

  @EveryDatabase
  void a_skipped_job_lets_its_successors_run_and_cannot_return(TestDatabase database) {
    Api api = database.serve();
    String charge = api.aClaimedJob("w", KEY);
    String ship = api.aQueuedJob(KEY);
    skip(api, charge).refused(409, "failed_precondition");
    kill(api, charge);

    assertThat(skip(api, charge).ok().get("state").asText()).isEqualTo("dead");

    assertThat(claim(api)).containsExactly(ship);
    assertNothingHalts(api);
    skip(api, charge).refused(409, "failed_precondition");
    api.retry(charge).refused(409, "failed_precondition");
    assertThat(AuditRows.kinds(database)).containsOnlyOnce("job_skipped");
  }

  @EveryDatabase
  void a_superseding_job_clears_a_halt_and_prevents_one_by_the_claimed_job(TestDatabase database) {
    Api api = database.serve();
    kill(api, api.aClaimedJob("w", KEY));
    String afterHalt = api.aQueuedJob(KEY, "\"sequence_mode\": \"cancel\"");
    assertThat(claim(api)).containsExactly(afterHalt);
    kill(api, afterHalt);
    String running = api.aQueuedJob(KEY);
    assertThat(claim(api)).containsExactly(running);

    String latest = api.aQueuedJob(KEY, "\"sequence_mode\": \"replace\"");
    kill(api, running);

    assertThat(claim(api)).containsExactly(latest);
    assertNothingHalts(api);
  }

  @EveryDatabase
  void a_job_that_misses_its_start_halts_only_the_jobs_after_it(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w", KEY);
    String second = api.aQueuedJob(KEY);
    String late = api.aQueuedJob(KEY, "\"start_by\": \"2020-01-01T00:00:00Z\"");
    String last = api.aQueuedJob(KEY);
    assertHalts(database, api, late, last);
    assertThat(api.job(second).get("waiting_for").asText()).isEqualTo("sequence");

    api.retry(late).ok();

    complete(api, first, "passed");
    for (String next : List.of(second, late, last)) {
      assertThat(claim(api)).containsExactly(next);
      complete(api, next, "passed");
    }
  }

  @EveryDatabase
  void a_job_in_the_mode_wait_retries_for_an_hour_even_with_the_most_jitter(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w", KEY, "\"retry_jitter_percent\": 0");
    Duration delays = Duration.ZERO;

    for (JsonNode job = api.call("fail", jobId, "w").ok(); !job.has("finished_at"); job = api.call("fail", jobId, "w").ok()) {
      delays = delays.plus(Duration.between(Instant.parse(job.get("updated_at").asText()), Instant.parse(job.get("run_at").asText())));
      database.makeDue(jobId);
      assertThat(claim(api)).containsExactly(jobId);
    }

    assertThat(delays.dividedBy(2)).isBetween(Duration.ofMinutes(60), Duration.ofMinutes(70));
  }

  @EveryDatabase
  void scheduled_runs_continue_with_five_attempts_unless_they_ask_to_halt(TestDatabase database) {
    Api api = database.serve();

    assertThat(Stream.of("", ", \"halt_on_failure\": true").map(option -> {
      api.patch("/v1/schedules/s", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\", " + KEY + option + "}}").ok();
      JsonNode run = api.post("/v1/schedules/s/run", "").ok();
      return run.get("halt_on_failure") + " " + run.get("max_attempts");
    })).containsExactly("false 5", "true 14");
  }

  @EveryDatabase
  void the_attempts_of_a_queue_come_first_and_only_the_mode_wait_can_halt(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"max_attempts\": 3}").ok();

    assertThat(api.job(api.aQueuedJob(KEY)).get("max_attempts").asInt()).isEqualTo(3);
    for (String others : List.of("", ", " + KEY + ", \"sequence_mode\": \"replace\"")) {
      assertThat(api.post("/v1/jobs", "{\"queue\": \"q\", \"halt_on_failure\": true" + others + "}").json().at("/errors/0/field").asText())
          .isEqualTo("halt_on_failure");
    }
  }

  private static void assertHalts(TestDatabase database, Api api, String halting, String successor) {
    await().until(() -> database.number("select count(*) from sequence_member where status = 'finished'") == 0);
    assertThat(api.job(halting).path("halts_sequence").asBoolean()).isTrue();
    assertThat(api.job(successor).path("waiting_for").asText()).isEqualTo("halted");
    assertThat(api.get("/v1/jobs?halts_sequence=true").ok().findValuesAsText("job_id")).containsExactly(halting);
    assertThat(api.get("/v1/queues/q").ok().path("halted_sequences").asInt()).isOne();
  }

  private static void assertNothingHalts(Api api) {
    assertThat(api.get("/v1/jobs?halts_sequence=true").ok().get("jobs")).isEmpty();
    assertThat(api.get("/v1/queues/q").ok().has("halted_sequences")).isFalse();
  }

  private static List<String> claim(Api api) {
    return api.claim("w", "\"max_jobs\": 10", Api.SOON).findValuesAsText("job_id");
  }

  private static void kill(Api api, String jobId) {
    api.call("fail", jobId, "w", "\"terminal\": true").ok();
  }

  private static void complete(Api api, String jobId, String outcome) {
    api.post("/v1/jobs/" + jobId + "/complete", "{\"worker\": \"w\", \"outcome\": \"" + outcome + "\"}").ok();
  }

  private static Api.Answer skip(Api api, String jobId) {
    return api.post("/v1/jobs/" + jobId + "/skip", "");
  }
}
