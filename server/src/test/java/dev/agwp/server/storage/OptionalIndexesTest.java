package dev.agwp.server.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.SearchIndexes;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.queue.fair.FairMapper;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.OldSchemas;
import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.io.InputStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The optional indexes survive an upgrade, and stay complete without triggers. */
final class OptionalIndexesTest {

  @EveryDatabase
  void an_upgraded_database_keeps_its_optional_indexes(TestDatabase like) throws IOException, SQLException {
    try (TestDatabase database = OldSchemas.migrate(like.empty(), OldSchemas.RELEASE_1_10)) {
      createIndexesOfRelease110(database);
      database.change("insert into queue (name, created_at, limited) values ('q', 1, true)");
      database.change("insert into queue_fairness values ('q', null, 1, null, null)");
      database.change("insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, payload, summary) "
          + "values ('old', 'q', 'succeeded', false, 0, 1, 5, 1, 1, '{}', 'broken links')");

      Api api = database.serve();
      String jobId = api.aClaimedJob("w");
      api.call("fail", jobId, "w", "\"retry_delay_seconds\": 0, \"message\": \"broken pipe\"").ok();

      assertThat(found(api, "broken")).containsExactly(jobId, "old");
      try (Database opened = AgwpDatabase.openToRead(database.url())) {
        assertThat(opened.<Boolean>read(tx -> SearchMapper.of(tx).hasSearchIndexes())).isTrue();
        assertThat(opened.<Boolean>read(tx -> FairMapper.of(tx).hasIndex())).isTrue();
      }
    }
  }

  @Test
  void the_sqlite_text_index_follows_changes_and_deletions() {
    try (TestDatabase database = TestDatabase.sqlite(); Database opened = AgwpDatabase.open(database.url())) {
      Api api = database.serve();
      new SearchIndexes(opened, database.url()).create();
      String expired = api.aClaimedJob("w", "\"max_attempts\": 1");
      database.expireLease(expired);
      String retried = api.aClaimedJob("w");
      for (String message : List.of("first", "second")) {
        api.call("fail", retried, "w", "\"retry_delay_seconds\": 0, \"message\": \"" + message + "\"").ok();
        api.claim("w");
      }
      api.post("/v1/jobs/" + retried + "/complete", "{\"worker\": \"w\", \"outcome\": \"passed\", \"summary\": \"repaired\"}").ok();

      await().untilAsserted(() -> assertThat(found(api, "lease_expired")).containsExactly(expired));
      assertThat(found(api, "second")).containsExactly(retried);
      assertThat(found(api, "repaired")).containsExactly(retried);
      assertThat(database.rows("select rowid from job_text('first')")).isEmpty();
      assertThat(database.rows("select name from sqlite_schema where type = 'trigger' and tbl_name like 'job%'")).isEmpty();

      api.patch("/v1/queues/q", "{\"retain_succeeded_seconds\": 1}").ok();
      database.change("update job set finished_at = 1 where state = 'succeeded'");
      database.serve();
      await().until(() -> database.rows("select rowid from job_text('repaired')").isEmpty());
    }
  }

  private static void createIndexesOfRelease110(TestDatabase database) throws IOException, SQLException {
    try (InputStream script = OptionalIndexesTest.class.getResourceAsStream("indexes-1.10/" + DatabaseKind.of(database.url()).databaseId() + ".sql");
        Connection connection = database.connect();
        Statement statement = connection.createStatement()) {
      for (String sql : new String(script.readAllBytes(), UTF_8).split("\n\n", -1)) {
        statement.execute(sql);
      }
      statement.execute("create index job_by_key on job ((queue || ''), (coalesce(concurrency_key, '')), priority desc, run_at, seq) "
          + "where claimable and queue || '' is not null");
    }
  }

  private static List<String> found(Api api, String text) {
    return api.get("/v1/jobs?text=" + text).ok().findValuesAsText("job_id");
  }
}
