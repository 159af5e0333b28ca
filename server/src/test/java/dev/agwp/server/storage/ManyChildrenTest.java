package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.job.graph.DependencyMapper;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

/** The cost of a finished child does not depend on how many children its parent had in earlier steps. */
@Thorough
final class ManyChildrenTest {
  private static final int CHILDREN_PER_STEP = 1_000;

  @EveryDatabase
  void finished_child_costs_as_much_in_the_tenth_step_as_in_the_first(TestDatabase database) throws SQLException {
    database.insertJobs("insert into job (job_id, queue, state, claimable, priority, run_at, max_attempts, created_at, updated_at, blocked_by) "
        + "values ('parent', 'q', 'queued', false, 0, 1, 5, 1, 1, 'children')");
    startStep(database, 1);
    long first = costOfChild(database, 1);
    for (int step = 2; step <= 10; step++) {
      startStep(database, step);
    }

    assertThat(first).isPositive();
    assertThat(costOfChild(database, 10)).isLessThan(2 * first);
  }

  /** The children of the previous step have passed. The IDs of the new children sort after theirs. */
  private static void startStep(TestDatabase database, int step) {
    database.change("update job_dependency set ended_as = 'passed', unsettled = false where ended_as is null or unsettled");
    database.change("with recursive numbers (n) as (select 0 union all select n + 1 from numbers where n < " + (CHILDREN_PER_STEP - 1) + ") "
        + "insert into job_dependency (job_id, after_id, unsettled) select 'parent', 'child' || (" + childNumber(step) + " + n), false from numbers");
  }

  private static int childNumber(int step) {
    return 100_000 + step * CHILDREN_PER_STEP;
  }

  /** Returns the buffers (PostgreSQL) or instructions (SQLite) of the statements that follow the end of the step's first child. */
  private static long costOfChild(TestDatabase database, int step) throws SQLException {
    String child = "child" + childNumber(step);
    database.change("update job_dependency set ended_as = 'passed', unsettled = true where after_id = '" + child + "'");
    if (database.isPostgresql()) {
      database.change("vacuum analyze job_dependency");
    }
    return cost(database, "setResult", Map.of("names", new String[] {child}, "endedAs", "passed"))
        + cost(database, "takeUnsettled", Map.of("rowsMax", 100))
        + cost(database, "blockedAmong", Map.of("names", new String[] {"parent"}));
  }

  private static long cost(TestDatabase database, String name, Map<String, Object> parameters) throws SQLException {
    HotStatement statement = new HotStatement(database.url(), DependencyMapper.class.getName() + "." + name, parameters,
        List.of("job", "job_definition", "job_dependency"));
    return database.isPostgresql() ? statement.buffers() : statement.steps();
  }
}
