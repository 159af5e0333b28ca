package dev.agwp.server.job.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.net.http.HttpRequest.BodyPublishers;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Operators change many jobs at once. */
@Execution(ExecutionMode.CONCURRENT)
final class JobChangesTest {

  @EveryDatabase
  void all_jobs_that_are_described_are_changed_and_no_others(TestDatabase database) {
    Api api = database.serve();
    enqueue(api, 250, "\"labels\": [\"wrong\"]");
    String claimed = api.aClaimedJob("w", "\"labels\": [\"wrong\"]", "\"priority\": 1");
    String other = api.aQueuedJob();

    assertThat(done(api, "cancel", "\"labels\": [\"wrong\"]", "\"dry_run\": true")).isEqualTo("found 251, changed 0, refused 0");
    assertThat(done(api, "cancel", "\"labels\": [\"wrong\"]")).isEqualTo("found 251, changed 251, refused 0");
    assertThat(database.number("select count(*) from job where state = 'cancelled'")).isEqualTo(251);
    assertThat(api.job(other).get("state").asText()).isEqualTo("queued");
    api.call("heartbeat", claimed, "w").refused(404, "not_found");
    assertThat(AuditRows.kinds(database)).filteredOn("job_cancelled"::equals).hasSize(251);

    assertThat(done(api, "retry", "\"state\": \"dead\"")).startsWith("found 0,");
    assertThat(done(api, "retry", "\"queue\": \"q\"")).isEqualTo("found 251, changed 251, refused 0");
    assertThat(api.claim("w")).hasSize(1);
  }

  @Test
  void a_step_that_takes_long_ends_early_and_the_next_goes_on_behind_it() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection older = database.connect(); Connection newer = database.connect()) {
      Api api = database.serve();
      for (String repo : List.of("older", "newer")) {
        String paths = "\"repo\": \"" + repo + "\", \"holder\": \"h\", \"paths\": [\"a\"]";
        api.post("/v1/leases", "{" + paths + "}").ok();
        api.post("/v1/integrations", "{" + paths + ", \"fencing_tokens\": [1], \"change_digest\": \"sha256:" + "a".repeat(64)
            + "\", \"validation\": {\"queue\": \"q\"}}").ok();
      }
      done(api, "cancel", "\"queue\": \"q\"");
      older.createStatement().execute("begin; select from lease_repo where repo = 'older' for update");
      newer.createStatement().execute("begin; select from lease_repo where repo = 'newer' for update");

      String path = "/v1/job-changes/" + api.post("/v1/job-changes", "{\"change\": \"retry\", \"queue\": \"q\"}").ok().get("job_change_id").asText();
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock' "
          + "and query like '%lease_repo%' and query_start < now() - interval '0.6 seconds'") > 0);
      newer.createStatement().execute("rollback");

      await().until(() -> api.get(path).ok().get("changed").asInt() == 1);
      older.createStatement().execute("rollback");
      JsonNode done = await().until(() -> api.get(path).ok(), change -> change.has("finished_at"));
      assertThat(done.toString()).contains("\"found\":2", "\"changed\":2", "\"refused\":0");
    }
  }

  @EveryDatabase
  void claims_are_taken_back_and_queued_jobs_moved(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("gone", "\"max_attempts\": 1");

    assertThat(done(api, "release", "\"worker\": \"gone\"")).isEqualTo("found 1, changed 1, refused 0");
    api.call("complete", jobId, "gone", "\"fencing_token\": 1").refused(409, "failed_precondition");

    assertThat(done(api, "move", "\"queue\": \"q\"", "\"run_at\": \"2100-01-01T00:00:00Z\"", "\"priority\": 7")).startsWith("found 1, changed 1");
    assertThat(api.job(jobId).get("priority").asInt()).isEqualTo(7);
    assertThat(api.claim("w")).isEmpty();
    assertThat(done(api, "move", "\"queue\": \"q\"", "\"run_at\": \"2026-01-01T00:00:00Z\"")).startsWith("found 1, changed 1");
    assertThat(api.claim("w").get(0).get("attempts").asInt()).isEqualTo(2);
  }

  @EveryDatabase
  void a_job_whose_unique_key_is_taken_is_not_retried(TestDatabase database) {
    Api api = database.serve();
    for (int i = 0; i < 2; i++) {
      api.cancel(api.aQueuedJob("\"unique_key\": \"k\"")).ok();
    }

    assertThat(done(api, "retry", "\"queue\": \"q\"")).isEqualTo("found 2, changed 1, refused 1");
  }

  @EveryDatabase
  void a_change_goes_on_on_another_server_and_changes_no_job_twice(TestDatabase database) {
    Api first = database.serve();
    String id = aChangeThatStandsHalfway(database, first);
    first.server().close();
    database.change("drop index two_are_too_many");

    Api second = database.serve();

    await().until(() -> change(second, id).get("state").asText().equals("done"));
    assertThat(told(change(second, id))).isEqualTo("found 150, changed 150, refused 0");
    assertThat(AuditRows.kinds(database)).filteredOn("job_moved"::equals).hasSize(150);
  }

  @EveryDatabase
  void a_change_that_is_stopped_changes_no_more_jobs(TestDatabase database) {
    Api api = database.serve();
    String id = aChangeThatStandsHalfway(database, api);

    assertThat(stop(api, id).ok().get("state").asText()).isEqualTo("stopped");
    assertThat(AuditRows.kinds(database)).endsWith("jobs_changed");
    stop(api, id).ok();
    database.change("drop index two_are_too_many");

    assertThat(done(api, "cancel", "\"queue\": \"q\"", "\"dry_run\": true")).startsWith("found 150");
    assertThat(database.number("select count(*) from job where priority = 7")).isEqualTo(100);
    assertThat(AuditRows.kinds(database)).as("its beginning and its stop").filteredOn("jobs_changed"::equals).hasSize(2);
    stop(api, "unknown").refused(404, "not_found");
  }

  /** On SQLite what it held would be the one writer. */
  @Test
  void a_change_holds_nothing_while_it_searches_and_what_it_finds_after_a_stop_stays_as_it_is() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect()) {
      Api api = database.serve();
      enqueue(api, 1, "\"labels\": [\"wrong\"]");
      other.createStatement().execute("begin; lock table job_label");
      String id = begin(api, "cancel", "\"labels\": [\"wrong\"]").ok().get("job_change_id").asText();
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock' "
          + "and query like '%job_label%'") > 0);

      assertThat(database.rows("select job_change_id from job_change for update skip locked")).containsExactly(id);
      stop(api, id).ok();
      other.createStatement().execute("rollback");

      assertThat(done(api, "cancel", "\"queue\": \"q\"", "\"dry_run\": true")).startsWith("found 1,");
      assertThat(change(api, id).get("state").asText()).isEqualTo("stopped");
    }
  }

  /** Its first hundred jobs are changed; the database refuses the others for as long as the index is there. */
  private static String aChangeThatStandsHalfway(TestDatabase database, Api api) {
    enqueue(api, 150, "\"priority\": 1");
    database.change("create unique index two_are_too_many on job (queue) where priority = 7 and seq <= 2");
    String id = begin(api, "move", "\"queue\": \"q\"", "\"priority\": 7").ok().get("job_change_id").asText();
    await().until(() -> change(api, id).get("changed").asInt() == 100);
    return id;
  }

  @EveryDatabase
  void a_change_that_is_asked_for_again_begins_once_and_its_id_is_for_no_other(TestDatabase database) {
    Api api = database.serve();
    String fields = "\"queue\": \"q\", \"request_id\": \"r\"";
    JsonNode id = begin(api, "cancel", fields, "\"dry_run\": true").ok().get("job_change_id");

    assertThat(begin(api, "cancel", fields, "\"dry_run\": true").ok().get("job_change_id")).isEqualTo(id);
    begin(api, "cancel", fields).refused(409, "already_exists");
    assertThat(database.number("select count(*) from job_change")).isEqualTo(1);
  }

  @Test
  void a_job_that_goes_to_another_worker_meanwhile_is_not_taken_from_it() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection claim = database.connect(); Statement sql = claim.createStatement()) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("gone");
      claim.setAutoCommit(false);
      sql.executeUpdate("update job set claimed_by = 'local|next', attempts = 2");
      String id = begin(api, "release", "\"worker\": \"gone\"").ok().get("job_change_id").asText();
      await().until(() -> database.waitingForLocks() > 0);

      claim.commit();

      await().until(() -> told(change(api, id)).equals("found 1, changed 0, refused 1"));
      api.call("complete", jobId, "next", "\"fencing_token\": 2").ok();
    }
  }

  @EveryDatabase
  void what_would_change_everything_or_nothing_is_refused(TestDatabase database) {
    Api api = database.serve();
    assertThat(begin(api, "cancel").json().get("detail").asText()).contains("at least one filter is required");
    assertThat(begin(api, "cancel", "\"queue\": \"q\"", "\"priority\": 1").json().get("detail").asText())
        .contains("other changes accept neither");
    assertThat(begin(api, "move", "\"queue\": \"q\"").json().get("detail").asText()).contains("move requires priority or run_at");
    assertThat(begin(api, "retry", "\"state\": \"queued\"").json().get("detail").asText()).startsWith("state must be one of dead, cancelled");
    assertThat(begin(api, "cancel", "\"queue\": \"q\"", "\"label\": \"x\"").json().get("detail").asText()).startsWith("label is not a known field");
    begin(api, "explode", "\"queue\": \"q\"").refused(400, "invalid_argument");

    Api some = api.as(database.aToken("ci", new NamePatterns(List.of("mine")), Scope.OPERATE, Scope.READ));
    begin(some, "cancel", "\"queue\": \"q\"").refused(403, "permission_denied");
    begin(some, "cancel", "\"labels\": [\"a\"]").refused(403, "permission_denied");
    begin(some, "cancel", "\"queue\": \"mine\"").ok();
    assertThat(database.number("select count(*) from job_change")).isEqualTo(1);
  }

  @EveryDatabase
  void a_change_that_has_ended_is_kept_and_shown_to_credentials_that_are_for_its_jobs(TestDatabase database) {
    Api api = database.serve();
    Api all = api.as(database.aToken("all", Scope.values()));
    Api some = api.as(database.aToken("ci", new NamePatterns(List.of("mine")), Scope.values()));
    List<Integer> shown = new ArrayList<>();

    for (String jobs : List.of("\"queue\": \"mine\"", "\"queue\": \"q\"", "\"labels\": [\"a\"]")) {
      String id = begin(all, "cancel", jobs).ok().get("job_change_id").asText();
      await().until(() -> change(all, id).get("state").asText().equals("done"));
      shown.add(some.get("/v1/job-changes/" + id).status());
    }

    assertThat(shown).containsExactly(200, 404, 404);
    assertThat(database.number("select count(*) from job_change")).isEqualTo(3);
  }

  @Test
  @CiTier
  void a_change_that_needs_a_held_job_keeps_no_other_waiting_and_goes_on_when_that_is_free() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      done(api, "cancel", "\"queue\": \"q\"");
      database.change("update job_change set finished_at = 1");
      api.post("/v1/jobs", "{\"queue\": \"held\"}").ok();
      api.aQueuedJob();
      typed.execute("begin; select from job where queue = 'held' for update; select from job_change for update");

      String stuck = begin(api, "cancel", "\"queue\": \"held\"").ok().get("job_change_id").asText();
      String other = begin(api, "cancel", "\"queue\": \"q\"").ok().get("job_change_id").asText();

      await().atMost(Duration.ofSeconds(30)).until(() -> change(api, other).get("changed").asInt() == 1);
      typed.execute("rollback");
      await().until(() -> change(api, stuck).get("changed").asInt() == 1);
    }
  }

  private static void enqueue(Api api, int jobs, String fields) {
    String batch = String.join(",", Collections.nCopies(jobs, "{\"queue\": \"q\", " + fields + "}"));
    api.post("/v1/jobs/batch", "{\"jobs\": [" + batch + "]}").ok();
  }

  private static Api.Answer begin(Api api, String change, String... fields) {
    String more = fields.length == 0 ? "" : ", " + String.join(", ", fields);
    return api.post("/v1/job-changes", "{\"change\": \"" + change + "\"" + more + "}");
  }

  private static String done(Api api, String change, String... fields) {
    String id = begin(api, change, fields).ok().get("job_change_id").asText();
    return told(await().until(() -> change(api, id), each -> each.get("state").asText().equals("done")));
  }

  private static String told(JsonNode change) {
    return "found " + change.get("found") + ", changed " + change.get("changed") + ", refused " + change.get("refused");
  }

  private static JsonNode change(Api api, String id) {
    return api.get("/v1/job-changes/" + id).ok();
  }

  private static Api.Answer stop(Api api, String id) {
    return api.send(api.request("/v1/job-changes/" + id + "/stop").POST(BodyPublishers.noBody()).build());
  }
}
