package dev.agwp.server.retention;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.job.artifact.ArtifactCalls;
import dev.agwp.server.job.log.LogCalls;
import dev.agwp.server.job.step.StepCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.Signer;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

final class DeletedJobRowsTest {
  /** The tables whose rows belong to no job. */
  private static final String OTHER_TABLES = "audit_.*|queue.*|job_count.*|worker.*|attestation_key|late_job_watch|removed_up_to|restore_guard"
      + "|retention_turn|schema_history|unfenced_call";

  @EveryDatabase
  void no_table_keeps_a_row_of_a_deleted_job(TestDatabase database) {
    Signer signer = Signer.ed25519().addedFor("local", database);
    Api api = database.serve();
    new GateCalls(api, 1).passRunCheck("unit", "ci", signer);
    ArtifactCalls build = ArtifactCalls.ofClaimedJob(api, "build");
    build.upload("app.jar", "content");
    build.complete();
    LogCalls logged = LogCalls.ofClaimedJob(api);
    logged.append(0, "output").ok();
    api.call("fail", logged.jobId(), "w", "\"retry_delay_seconds\": 0").ok();
    new StepCalls(api, logged.jobId(), 1).resume().fanOut("split", 1);
    String waiting = api.aQueuedJob("\"after\": [\"" + logged.jobId() + "\"]", "\"sequence_key\": \"k\", \"sequence_mode\": \"cancel\"",
        "\"start_by\": \"" + Instant.now().plus(Duration.ofDays(1)).truncatedTo(ChronoUnit.SECONDS) + "\"");
    api.post("/v1/signals", "{\"job_id\": \"" + waiting + "\", \"name\": \"approval\"}").ok();
    assertThat(tablesWithRowsOfJobs(database)).contains("attestation", "job_artifact", "job_artifact_chunk", "job_attempt_error", "job_child",
        "job_deadline", "job_definition", "job_dependency", "job_label", "job_log_chunk", "job_sequence", "job_step", "reusable_result",
        "sequence_member", "job_signal");
    api.cancel(waiting).ok();
    api.cancel(logged.jobId()).ok();
    await().until(() -> database.number("select count(*) from job where finished_at is null") == 0);
    database.change("update job set created_at = 1, finished_at = 1");

    Duration day = Duration.ofDays(1);
    database.serve(new Retention(day, day, day, null, null, null, null, null));

    await().untilAsserted(() -> assertThat(tablesWithRowsOfJobs(database)).isEmpty());
  }

  private static List<String> tablesWithRowsOfJobs(TestDatabase database) {
    return database.rows(database.isPostgresql() ? "select tablename from pg_tables where schemaname = current_schema"
        : "select name from sqlite_schema where type = 'table' and name not like 'sqlite%'").stream()
        .filter(table -> !table.matches(OTHER_TABLES) && database.number("select count(*) from " + table) > 0).toList();
  }
}
