package dev.agwp.app.direct;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.Thorough;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** What a move of the database leaves behind, and a clock of it that was ahead: docs/backup-and-restore.md, docs/troubleshooting.md. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(120)
@Thorough
final class MovedDatabaseTest {
  private static final long A_MONTH_MS = Duration.ofDays(30).toMillis();

  @Test
  void sequences_that_were_not_copied_are_told_of_and_raised() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      api.aQueuedJob();
      database.change("alter table job alter seq restart with 1000000000000");
      api.aQueuedJob();
      AuditRows.awaitSealed(database);
      assertThat(doctor(api, database)).doesNotContain("sequence");
      database.change("alter table job alter seq restart with 1");
      assertThat(doctor(api, database)).contains("a sequence is behind its table");
      api.server().close();
      database.change("insert into audit_segment (event_id, created_at, preimages) select 5e12, 1, array[preimage] from audit_event limit 1");
      database.change("insert into lease_ticket (seq, repo, holder, alive_until) overriding system value values (7, 'r', 'local|w', 1)");

      assertThat(here("restored", "--db", database.url()).out()).contains("2 jobs");

      assertThat(database.number("select last_value from audit_segment_event_id_seq")).isGreaterThan(5_000_000_000_000L);
      assertThat(database.number("select last_value from lease_ticket_seq_seq")).isEqualTo(7);
      Api moved = database.serve();
      String newest = moved.aQueuedJob();
      assertThat(moved.get("/v1/jobs").ok().at("/jobs/0/job_id").asText()).isEqualTo(newest);
      assertThat(doctor(moved, database)).doesNotContain("sequence");
    }
  }

  @EveryDatabase
  void jobs_and_schedules_that_wait_for_a_clock_that_was_ahead_are_told_of_until_they_are_seen_to(TestDatabase database) {
    Api api = database.serve();
    api.aQueuedJob("\"delay_seconds\": 86400");
    api.patch("/v1/schedules/yearly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"other\"}}").ok();
    assertThat(doctor(api, database)).doesNotContain("future timestamp");
    database.change("update job set created_at = created_at + " + A_MONTH_MS + ", updated_at = updated_at + " + A_MONTH_MS);
    database.change("update schedule set last_run_at = next_at + " + A_MONTH_MS + ", next_at = next_at + 2 * " + A_MONTH_MS);
    assertThat(doctor(api, database)).contains("2 jobs or schedules were written with a future timestamp");

    for (String command : List.of("schedules pause yearly", "schedules resume yearly",
        "jobs move --queue q --newer 1s --run-at 2020-01-01T00:00:00Z --yes")) {
      assertThat(here((command + " --server " + api.base()).split(" ")).status()).as(command).isZero();
    }

    assertThat(doctor(api, database)).doesNotContain("future timestamp");
    assertThat(api.claim("w", Api.SOON)).hasSize(1);
  }

  @EveryDatabase
  void claims_use_up_a_rate_after_a_small_step_of_the_clock_and_not_when_their_time_is_far_ahead(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"rate_limit\": 1, \"rate_limit_period_seconds\": 3600}").ok();
    api.aClaimedJob("w");
    api.aQueuedJob();

    database.change("update queue_claims set claimed_at = claimed_at + " + Duration.ofMinutes(10).toMillis());
    assertThat(api.claim("w")).isEmpty();

    database.change("update queue_claims set claimed_at = claimed_at + " + A_MONTH_MS);
    assertThat(api.claim("w")).hasSize(1);
  }

  @EveryDatabase
  void a_webhook_does_not_wait_for_a_time_that_a_clock_which_was_ahead_gave_it(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    api.patch("/v1/webhooks/hook", "{\"url\": \"http://127.0.0.1:1\", \"secret\": \"" + Webhooks.SECRET + "\", \"queue\": \"q\"}").ok();
    api.aQueuedJob();

    await().until(
        () -> database.change("update webhook set failures = 0, next_at = next_at + " + A_MONTH_MS + " where failures > 0 and turn is null") == 1);

    await().until(() -> database.number("select failures from webhook") > 0);
  }

  private static String doctor(Api api, TestDatabase database) {
    return here("doctor", "--server", api.base().toString(), "--db", database.url()).out();
  }
}
