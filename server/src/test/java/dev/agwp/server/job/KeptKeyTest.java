package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.OldSchemas;
import dev.agwp.server.testing.TestDatabase;

final class KeptKeyTest {
  private static final String KEY = "\"concurrency_key\": \"production\"";

  @EveryDatabase
  void cancelled_job_frees_its_key_immediately_if_its_queue_opts_out(TestDatabase database) {
    Api api = database.serve();
    api.patch("/v1/queues/q", "{\"keep_key_after_cancel\": false}").ok();
    assertThat(api.patch("/v1/queues/q", "{\"timeout_seconds\": 600}").ok().path("keep_key_after_cancel").asText()).isEqualTo("false");
    api.cancel(api.aClaimedJob("w", KEY)).ok();

    api.aQueuedJob(KEY);

    assertThat(api.claim("other")).hasSize(1);
  }

  @EveryDatabase
  void key_is_kept_until_the_holder_reports_that_it_has_stopped(TestDatabase database) {
    Api api = database.serve();
    String cancelled = api.aClaimedJob("w", KEY);
    String next = api.aQueuedJob(KEY);
    api.cancel(cancelled).ok();

    api.call("heartbeat", cancelled, "w", "\"fencing_token\": 1").refused(404, "not_found");
    api.call("release", cancelled, "w", "\"fencing_token\": 2").refused(404, "not_found");
    api.call("release", cancelled, "stranger").refused(404, "not_found");
    api.aClaimedJob("other", "\"concurrency_key\": \"staging\"");
    assertThat(api.job(next).get("waiting_for").asText()).isEqualTo("concurrency_key");

    api.call("release", cancelled, "w", "\"fencing_token\": 1").refused(404, "not_found");
    assertThat(api.claim("other").at("/0/job_id").asText()).isEqualTo(next);
  }

  @EveryDatabase
  void key_of_a_bulk_cancellation_is_kept_until_the_lease_expires(TestDatabase database) {
    Api api = database.serve();
    String cancelled = api.aClaimedJob("w", KEY);
    String leaseEnd = database.rows("select lease_expires_at from job").get(0);
    api.post("/v1/job-changes", "{\"change\": \"cancel\", \"queue\": \"q\"}").ok();
    await().until(() -> api.job(cancelled).get("state").asText().equals("cancelled"));
    api.aQueuedJob(KEY);

    assertThat(api.claim("other")).isEmpty();
    assertThat(database.rows("select expires_at from kept_key")).containsExactly(leaseEnd);
    database.change("update kept_key set expires_at = 1");
    String next = api.claim("other").at("/0/job_id").asText();

    api.cancel(next).ok();
    assertThat(database.rows("select job_id from kept_key")).as("expired keys are deleted").containsExactly(next);
  }

  @EveryDatabase
  void rejected_batch_frees_the_keys_of_its_jobs(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w", KEY);
    String second = api.aClaimedJob("w", "\"concurrency_key\": \"staging\"");
    api.cancel(first).ok();
    api.cancel(second).ok();
    assertThat(database.number("select count(*) from kept_key")).isEqualTo(2);

    String failure = "{\"job_id\": \"%s\", \"failure\": {\"worker\": \"w\"}}";
    api.post("/v1/jobs/fail", "{\"failures\": [" + failure.formatted(first) + ", " + failure.formatted(second) + "]}").ok();

    assertThat(database.number("select count(*) from kept_key")).isZero();
  }

  @EveryDatabase
  void upgrade_keeps_keys_unless_the_queue_opted_out(TestDatabase migrated) {
    try (TestDatabase database = OldSchemas.migrate(migrated.empty(), OldSchemas.RELEASE_1_10)) {
      database.change("insert into queue (name, created_at) values ('opted-out', 1), ('plain', 1), ('timeout', 1)");
      database.change("insert into queue_option values ('opted-out', null, false), ('timeout', 600, false)");

      assertThat(database.serve().get("/v1/queues").ok().findValuesAsText("keep_key_after_cancel")).containsExactly("false", "true", "true");
    }
  }

  @EveryDatabase
  void setting_a_timeout_does_not_turn_the_default_off(TestDatabase database) {
    Api api = database.serve();
    assertThat(api.patch("/v1/queues/q", "{\"timeout_seconds\": 600}").ok().path("keep_key_after_cancel").asBoolean()).isTrue();
    api.cancel(api.aClaimedJob("w", KEY)).ok();

    api.aQueuedJob(KEY);

    assertThat(api.claim("other")).isEmpty();
  }
}
