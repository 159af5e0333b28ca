package dev.agwp.server.gate.resource;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import org.flywaydb.core.Flyway;

/** Migration 0054, for gates that 1.10 derived from the labels of jobs. */
final class ConvertedGatesTest {
  private static final String COMMIT = "c".repeat(40);
  private static final String PAYLOAD = "{\"v\":1.20,\"a\":\"é\"}";

  @EveryDatabase
  void derived_gates_keep_their_checks_and_decisions(TestDatabase migrated) {
    try (TestDatabase database = migrated.empty()) {
      Flyway.configure().dataSource(database.url(), null, null)
          .locations("classpath:dev/agwp/server/storage/migrations/" + (database.isPostgresql() ? "postgresql" : "sqlite"))
          .sqlMigrationPrefix("").sqlMigrationSeparator("_").table("schema_history").target("0052").load().migrate();
      database.change("insert into queue (name, created_at) values ('ci', 1), ('debug', 1)");
      insert(database, 1, "gate-checks=3", "lint1", "ci", "failed", ", \"type\": \"t\"");
      insert(database, 1, "gate-checks=3,gate-optional=true", "docs1", "debug", "failed", "");
      insert(database, 1, "gate-checks=3", "lint2", "ci", "passed", ", \"type\": \"t\"");
      insert(database, 1, "gate-checks=3", "unit1", "ci", "passed",
          ", \"after\": [\"docs1\", \"unknown\", \"lint2\"], \"on_dependency_failure\": \"run\"");
      insert(database, 1, "gate-checks=3", "unit2", "debug", "failed", "");
      insert(database, 2, "gate-checks=3", "pack1", "ci", "passed", "");
      insert(database, 3, "gate-checks=1", "gone1", "ci", "passed", "");
      database.change("delete from job where job_id = 'gone1'");
      database.change("update job set subject_digest = '" + GateCalls.INPUT_DIGEST + "' where job_id = 'unit1'");

      Api api = database.serve();

      GateCalls whole = new GateCalls(api, 1);
      assertThat(whole.state()).isEqualTo("passed: passed failed passed");
      assertThat(whole.get().get("summary").asText()).endsWith("2 checks passed. Optional and not passed: docs. Flaky: lint.");
      assertThat(whole.get().at("/checks/2/after").toString()).isEqualTo("[\"docs\",\"lint\"]");
      assertThat(database.rows("select queues from gate where gate_id = '" + whole.id() + "'").get(0).split(",")).containsOnly("ci", "debug");
      JsonNode incomplete = new GateCalls(api, 2).get();
      assertThat(incomplete.get("decision").asText()).isEqualTo("undecided");
      assertThat(incomplete.get("check_count").asInt()).isEqualTo(3);
      assertThat(incomplete.get("summary").asText()).endsWith("Checks that were deleted or not enqueued: 2.");
      new GateCalls(api, 3).tryGet().refused(404, "not_found");
      assertThat(api.get("/v1/gates").ok().get("gates")).hasSize(2);

      api.post("/v1/gates", "{\"gate_id\": \"%032x\", \"commit\": \"%s\", \"checks\": [{\"name\": \"pack\", \"queue\": \"ci\", \"payload\": %s}]}"
          .formatted(2, COMMIT, PAYLOAD)).ok();
      assertThat(new GateCalls(api, 2).state()).isEqualTo("passed: passed");
    }
  }

  /** Inserts a finished job, whose name is its ID without the digit. */
  private static void insert(TestDatabase database, int gate, String labels, String jobId, String queue, String outcome, String moreOptions) {
    database.change("""
        insert into job (job_id, queue, state, claimable, priority, run_at, attempts, max_attempts, created_at, updated_at, finished_at, outcome,
                         payload, labels, options)
        values ('%s', '%s', 'succeeded', false, 0, 1, 1, 5, 1, 1, 1, '%s', '%s', 'gate=%032x,source=gate,%s',
                '{"name": "%s", "subject": "gitCommit:%s"%s}')
        """.formatted(jobId, queue, outcome, PAYLOAD, gate, labels, jobId.replaceAll("\\d", ""), COMMIT, moreOptions));
  }
}
