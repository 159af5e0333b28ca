package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.job.HotStatements;
import dev.agwp.server.job.store.JobSearch;
import dev.agwp.server.job.store.JobSearch.LookUp;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** Searches by type and by the end of an ID do not scan the jobs. */
final class IdentifierIndexesTest {
  private static final int PAGE = 10;

  @EveryDatabase
  void the_first_page_has_an_old_job_with_a_rare_type_or_id_suffix(TestDatabase database) throws SQLException {
    Api api = database.serve();
    String old = api.aQueuedJob("\"type\": \"rare\"");
    // The newer jobs are spread over several blocks of the suffix index, after a large gap.
    database.insertJobs("""
        with recursive numbers (n) as (select 1 union all select n + 1 from numbers where n <= %d)
        insert into job (seq, job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at) %s
        select 1000000000000 + 20 * n, 'job' || n || 'x', 'q', 'cancelled', false, 0, n, 5, n, n from numbers"""
        .formatted(JobSearch.LOOKED_AT_MAX, database.isPostgresql() ? "overriding system value" : ""));
    database.change("update job_definition set options = '{\"type\": \"common\"}' where options is null");

    for (String filter : List.of("type=rare", "queue=q&type=rare", "id_suffix=" + old.substring(28), "id_suffix=" + old.substring(32))) {
      assertThat(listed(api, filter)).as(filter).containsExactly(old);
    }
    assertThat(listed(api, "id_suffix=0000x")).containsExactly("job10000x");
    assertThat(listed(api, "type=common&page_size=2")).containsExactly("job10001x", "job10000x");
    assertUsesIndex(database, new LookUp("type", "rare"));
    assertUsesIndex(database, new LookUp("type", "common"));
    assertUsesIndex(database, new LookUp("id_end", old.substring(32)));
  }

  private static void assertUsesIndex(TestDatabase database, LookUp lookUp) throws SQLException {
    HotStatement statement = new HotStatement(database.url(), HotStatements.id("searchedTo"),
        Map.of("lookUp", lookUp, "fromSeq", 0L, "beforeSeq", Long.MAX_VALUE, "jobsMax", PAGE), List.of("job", "job_definition"));
    if (database.isPostgresql()) {
      assertThat(statement.rowsRead()).as(lookUp.toString()).isLessThanOrEqualTo(2 * PAGE);
    } else {
      assertThat(statement.explained("explain query plan ")).as(lookUp.toString())
          .anyMatch(step -> step.matches("SEARCH job_definition USING .*INDEX job_definition_" + lookUp.by() + ".*"))
          .noneMatch(step -> step.startsWith("SCAN job"));
    }
  }

  private static List<String> listed(Api api, String query) {
    return api.get("/v1/jobs?" + query).ok().findValuesAsText("job_id");
  }
}
