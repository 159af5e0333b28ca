package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Retention keeps a finished job for as long as an unfinished job needs it. */
@Execution(ExecutionMode.CONCURRENT)
final class NeededJobsTest {
  private static final Retention ONE_DAY = new Retention(Duration.ofDays(1), null, Duration.ofDays(1), null, null, null, null, null);

  @EveryDatabase
  void dependency_is_kept_until_its_dependent_has_finished(TestDatabase database) {
    Api api = database.serve();
    String build = api.aClaimedJob("w");
    String unneeded = api.aClaimedJob("w");
    String ship = api.aQueuedJob("\"after\": [\"" + build + "\"]");
    api.call("complete", build, "w", "\"result\": {\"version\": 7}").ok();
    api.call("complete", unneeded, "w").ok();

    runRetentionUntilDeleted(database, api, unneeded);

    assertThat(api.get("/v1/jobs/" + ship + "/dependencies").ok().at("/jobs/0/result/version").asInt()).isEqualTo(7);
    await().until(() -> !api.claim("w").isEmpty());
    api.call("complete", ship, "w").ok();
    runRetentionUntilDeleted(database, api, build);
  }

  @EveryDatabase
  void predecessor_in_a_sequence_is_not_kept_for_its_successor(TestDatabase database) {
    Api api = database.serve();
    String first = api.aClaimedJob("w", "\"sequence_key\": \"k\"");
    api.aQueuedJob("\"sequence_key\": \"k\"");
    api.call("complete", first, "w").ok();

    runRetentionUntilDeleted(database, api, first);
  }

  @EveryDatabase
  void sequence_keeps_its_version_while_any_of_its_jobs_is_unfinished(TestDatabase database) {
    Api api = database.serve();
    String version = "\"sequence_key\": \"k\", \"sequence_version\": ";
    String running = api.aClaimedJob("w", version + 5);
    String middle = api.aQueuedJob(version + 6);
    String last = api.aQueuedJob(version + 7);
    api.cancel(middle).ok();
    api.cancel(last).ok();

    runRetentionUntilDeleted(database, api, middle);

    Api.Answer late = api.post("/v1/jobs", "{\"queue\": \"q\", \"sequence_mode\": \"cancel\", " + version + "4}");
    late.refused(409, "failed_precondition");
    assertThat(late.json().path("reason").asText()).isEqualTo("superseded");
    api.call("complete", running, "w").ok();
    runRetentionUntilDeleted(database, api, last);
    assertThat(database.rows("select sequence_key from job_sequence")).isEmpty();
  }

  @EveryDatabase
  void halting_job_is_kept_until_it_is_skipped(TestDatabase database) {
    Api api = database.serve();
    String halting = api.aClaimedJob("w", "\"sequence_key\": \"k\"");
    api.post("/v1/jobs/" + halting + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\"}").ok();
    String unneeded = api.aClaimedJob("w");
    api.call("complete", unneeded, "w").ok();
    String successor = api.aQueuedJob("\"sequence_key\": \"k\"");

    runRetentionUntilDeleted(database, api, unneeded);

    assertThat(api.job(halting).path("halts_sequence").asBoolean()).isTrue();
    api.send(api.request("/v1/jobs/" + halting + "/skip").POST(BodyPublishers.noBody()).build()).ok();
    runRetentionUntilDeleted(database, api, halting);
    assertThat(api.claim("w", Api.SOON).findValuesAsText("job_id")).containsExactly(successor);
  }

  /** Ages all jobs and starts a server, whose first run deletes the jobs of one state in one transaction. */
  private static void runRetentionUntilDeleted(TestDatabase database, Api api, String jobId) {
    long ageMs = Duration.ofDays(2).toMillis();
    database.change("update job set created_at = created_at - " + ageMs + ", finished_at = finished_at - " + ageMs);
    database.serve(ONE_DAY);
    await().until(() -> api.get("/v1/jobs/" + jobId).status() == 404);
  }
}
