package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.testing.CiTier;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Execution(ExecutionMode.CONCURRENT)
final class LeaseExpiryTest {

  @EveryDatabase
  void a_claim_whose_lease_ran_out_goes_to_the_next_claimer(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1");
    assertThat(api.claim("w2")).isEmpty();

    database.expireLease(jobId);

    JsonNode job = api.claim("w2", Api.SOON).get(0);
    assertThat(job.get("job_id").asText()).isEqualTo(jobId);
    assertThat(job.get("claimed_by").asText()).isEqualTo("local|w2");
    assertThat(job.get("attempts").asInt()).isEqualTo(2);
  }

  @EveryDatabase
  void a_lease_that_ran_out_but_was_not_claimed_again_is_still_its_holders(TestDatabase database) {
    Api api = database.serve();
    for (String operation : new String[] {"heartbeat", "complete", "fail", "release"}) {
      String jobId = api.aClaimedJob("w1");
      database.expireLease(jobId);

      api.call(operation, jobId, "w1").ok();
      api.cancel(jobId);
    }
  }

  @EveryDatabase
  void a_heartbeat_after_the_lease_ran_out_takes_the_job_back_from_the_next_claimer(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1");
    database.expireLease(jobId);
    await().until(() -> database.number("select count(*) from job where claimable") == 1);

    api.call("heartbeat", jobId, "w1").ok();

    assertThat(api.claim("w2")).isEmpty();
  }

  @EveryDatabase
  void a_lease_that_runs_out_on_the_last_attempt_ends_dead_though_nobody_claims(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1", "\"max_attempts\": 1");

    database.expireLease(jobId);

    JsonNode job = await().until(() -> api.job(jobId), dead -> dead.get("state").asText().equals("dead"));
    assertThat(job.get("last_error").get("reason").asText()).isEqualTo("lease_expired");
    assertThat(job.get("attempts").asInt()).isEqualTo(1);
    assertThat(job.has("lease_expires_at")).isFalse();
    assertThat(api.claim("w2")).isEmpty();
    api.call("complete", jobId, "w1").refused(409, "failed_precondition");
  }

  @EveryDatabase
  void a_job_that_was_given_the_last_claim_number_there_is_ends_dead_and_gets_no_other(TestDatabase database) {
    Api api = database.serve();
    for (String end : new String[] {"fail", "release", "expiry"}) {
      String jobId = api.aClaimedJob("w1");
      database.change("update job set attempts = 4294967295 where job_id = '" + jobId + "'");
      api.call("heartbeat", jobId, "w1", "\"fencing_token\": 4294967295").ok();

      if (end.equals("expiry")) {
        database.expireLease(jobId);
      } else {
        api.call(end, jobId, "w1", "\"fencing_token\": 4294967295").ok();
      }

      JsonNode job = await().until(() -> api.job(jobId), dead -> dead.get("state").asText().equals("dead"));
      assertThat(job.get("last_error").get("reason").asText()).isEqualTo("no_claims_left");
      assertThat(job.get("attempts").asLong()).isEqualTo(4294967295L);
      api.retry(jobId).ok();
      assertThat(api.claim("w2")).isEmpty();
      await().until(() -> api.job(jobId).get("state").asText().equals("dead"));
    }
  }

  @EveryDatabase
  void a_lease_runs_out_by_the_clock_and_wakes_a_waiting_claim(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob();
    api.claim("w1", "\"lease_seconds\": 1");

    JsonNode job = api.claim("w2", "\"wait_seconds\": 20").get(0);

    assertThat(job.get("claimed_by").asText()).isEqualTo("local|w2");
    assertThat(job.get("attempts").asInt()).isEqualTo(2);
  }

  @EveryDatabase
  void a_heartbeat_gives_the_whole_new_lease_and_keeps_progress_not_given(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1");

    api.call("heartbeat", jobId, "w1", "\"progress\": 40", "\"status_message\": \"12 of 30\"").ok();
    JsonNode job = api.call("heartbeat", jobId, "w1", "\"lease_seconds\": 600", "\"progress\": null").ok();

    assertThat(job.get("progress").asInt()).isEqualTo(40);
    assertThat(job.get("status_message").asText()).isEqualTo("12 of 30");
    assertThat(Duration.between(Instant.parse(job.get("updated_at").asText()),
        Instant.parse(job.get("lease_expires_at").asText()))).isEqualTo(Duration.ofMinutes(10));
  }

  @EveryDatabase
  void a_shorter_lease_given_by_a_heartbeat_runs_out_when_it_says(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob();
    String jobId = api.claim("w1", "\"lease_seconds\": 86400").get(0).get("job_id").asText();

    api.call("heartbeat", jobId, "w1", "\"lease_seconds\": 1").ok();

    assertThat(ClaimTest.ids(api.claim("w2", "\"wait_seconds\": 20"))).containsExactly(jobId);
  }

  @Test
  void a_lease_counts_from_when_the_heartbeat_is_applied_not_from_before_a_lock_wait() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection blocker = database.connect();
        Statement statement = blocker.createStatement()) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("w1");
      blocker.setAutoCommit(false);
      statement.execute("select seq from job where job_id = '" + jobId + "' for update");

      CompletableFuture<Api.Answer> heartbeat =
          api.postLater("/v1/jobs/" + jobId + "/heartbeat", "{\"worker\": \"w1\", \"lease_seconds\": 1}");
      await().until(() -> database.waitingForLocks() == 1);
      // The lock is held for longer than the lease would last if it counted from before the wait.
      statement.execute("select pg_sleep(1.2)");
      long released = database.number("select (extract(epoch from clock_timestamp()) * 1000)::bigint");
      blocker.commit();

      JsonNode job = heartbeat.orTimeout(10, TimeUnit.SECONDS).join().ok();
      assertThat(Instant.parse(job.get("lease_expires_at").asText()).toEpochMilli()).isGreaterThanOrEqualTo(released + 1000);
    }
  }

  /** The trigger stands for a statement that runs out of time, as when thousands of jobs come after each. */
  @ParameterizedTest(name = "while others claim: {0}")
  @ValueSource(booleans = {false, true})
  @CiTier
  void jobs_that_cannot_be_ended_all_at_once_die_a_few_at_a_time(boolean othersClaim) {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      List.of("w1", "w2", "w3", "w4", "w5").forEach(api::aClaimedJob);
      database.change("create function too_slow() returns trigger language plpgsql as $$ begin "
          + "if (select count(*) from changed where state = 'dead') > 2 then perform pg_sleep(2); raise query_canceled; end if; return null; end $$");
      database.change("create trigger too_slow after update on job referencing new table as changed execute function too_slow()");

      database.change("update job set max_attempts = 1, recheck_at = created_at, lease_expires_at = created_at");

      await().atMost(Duration.ofMinutes(1)).until(() -> {
        if (othersClaim) {
          api.post("/v1/jobs/claim", "{\"worker\": \"w6\", \"queues\": [\"other\"]}");
        }
        return database.number("select count(*) from job where state = 'dead'") == 5;
      });
    }
  }

  @Test
  void so_do_those_whose_transaction_fails_only_at_its_end() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      List.of("w1", "w2", "w3", "w4", "w5").forEach(api::aClaimedJob);
      database.change("create function too_many() returns trigger language plpgsql as $$ begin if (select count(*) from job "
          + "where state = 'dead' and xmin = pg_current_xact_id()::xid) > 2 then raise query_canceled; end if; return null; end $$");
      database.change("create constraint trigger too_many after update on job initially deferred for each row execute function too_many()");

      database.change("update job set max_attempts = 1, recheck_at = created_at, lease_expires_at = created_at");

      await().until(() -> database.number("select count(*) from job where state = 'dead'") == 5);
    }
  }

  @Test
  @CiTier
  void after_a_failure_twice_as_many_die_each_time_and_all_at_once_again_when_none_was_left() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      database.change("create table portion (seq serial, jobs bigint); create sequence try");
      database.change("create function fail_once() returns trigger language plpgsql as $$ "
          + "declare dead bigint := (select count(*) from changed where state = 'dead'); begin if dead = 0 then return null; end if; "
          + "if nextval('try') = 1 then perform pg_sleep(1.1); raise query_canceled; end if; "
          + "insert into portion (jobs) values (dead); return null; end $$");
      database.change("create trigger fail_once after update on job referencing new table as changed execute function fail_once()");

      for (int jobs : List.of(6, 10)) {
        IntStream.range(0, jobs).forEach(each -> api.aClaimedJob("w" + each));
        database.change("update job set max_attempts = 1, recheck_at = created_at, lease_expires_at = created_at where state = 'claimed'");
        await().until(() -> database.number("select count(*) from job where state = 'claimed'") == 0);
      }

      assertThat(database.rows("select jobs from portion order by seq")).containsExactly("1", "2", "3", "10");
    }
  }

  /** On PostgreSQL a claim passes over a job that the server's own watch is seeing to. */
  @Test
  void a_claim_finds_by_itself_that_a_lease_ran_out_and_counts_it() {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("gone");
      String held = api.aClaimedJob("w");

      database.expireLease(jobId);
      assertThat(api.claim("next")).hasSize(1);
      database.expireLease(jobId);
      String alone = "\"result\": {\"a\": \"" + "x".repeat(70_000) + "\"}";
      assertThat(api.call("complete", held, "w", alone, "\"claim_next\": {\"queues\": [\"q\"]}").ok().has("next_job")).isTrue();

      await().until(() -> api.get("/metrics").text().contains("agwp_leases_expired_total 2.0"));
    }
  }

  @EveryDatabase
  void a_job_that_ends_for_want_of_a_claim_number_leaves_an_event(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w");
    database.change("update job set attempts = 4294967295");

    api.call("release", jobId, "w").ok();

    await().until(() -> api.job(jobId).get("state").asText().equals("dead"));
    assertThat(AuditRows.events(database)).last().satisfies(event -> assertThat(event.text(Field.OUTCOME)).isEqualTo("dead"));
  }
}
