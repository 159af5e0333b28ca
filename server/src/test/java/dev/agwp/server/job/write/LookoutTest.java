package dev.agwp.server.job.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.store.Stretch;
import dev.agwp.server.job.write.BookmarkMapper.Horizon;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** ADR-0059: when there are bookmarks. Looks are a second and 100 transactions apart. */
final class LookoutTest {
  private static final Long HELD = 0L;

  private final TestDatabase database = TestDatabase.postgresql();
  private final Database opened = AgwpDatabase.open(database.url());
  private final Lookout lookout = new Lookout(opened);
  private long nowMs = System.currentTimeMillis();
  private long next;

  @AfterEach
  void close() {
    try (database) {
      opened.close();
    }
  }

  @Test
  void snapshots_that_are_younger_than_three_looks_are_not_watched() {
    for (int i = 0; i < 10; i++) {
      assertThat(finds(next - 200)).isFalse();
    }

    assertThat(lookout.isSnapshotHeld()).isFalse();
    assertThat(database.number("select count(*) from late_job_watch")).isZero();
  }

  @Test
  void older_ones_are_though_one_follows_the_other() {
    assertThat(IntStream.range(0, 6).mapToObj(i -> finds(next - 201))).containsExactly(false, false, false, false, true, true);

    assertThat(finds(null)).isFalse();
  }

  @Test
  void each_minute_the_indexes_are_read_from_their_heads_and_meanwhile_the_last_bookmarks_stay() {
    untilItFinds();
    database.change("insert into queue (name, created_at) values ('q', 1);"
        + "insert into job (job_id, queue, state, claimable, priority, run_at, recheck_at, max_attempts, created_at, updated_at) "
        + "values ('by hand', 'q', 'queued', false, 0, 1, 1, 5, 1, 1)");

    assertThat(IntStream.range(0, 61).mapToObj(i -> finds(HELD))).containsOnly(true);

    assertThat(lookout.found().dueAtMin()).isEqualTo(1);
    assertThat(database.number("select count(*) from late_job_watch")).isEqualTo(2);
  }

  @Test
  void bookmarks_end_with_their_watch_where_the_next_one_cannot_begin() throws SQLException {
    untilItFinds();
    try (Connection writer = database.connect()) {
      writer.createStatement().execute("begin; update job set priority = 1");

      assertThat(IntStream.range(0, 125).filter(i -> finds(HELD))).hasSize(119);
    }
  }

  @Test
  void where_the_clock_is_set_back_by_more_than_bookmarks_stay_behind_it_they_are_found_anew() {
    untilItFinds();
    nowMs -= Watch.SET_BACK_MS_MAX;
    assertThat(finds(HELD)).isTrue();

    nowMs -= Watch.SET_BACK_MS_MAX + 1;

    assertThat(IntStream.range(0, 3).mapToObj(i -> finds(HELD))).containsExactly(false, false, true);
  }

  private void untilItFinds() {
    assertThat(IntStream.range(0, 10).anyMatch(i -> finds(HELD))).isTrue();
  }

  /** Whether there are bookmarks after the next look. */
  private boolean finds(Long oldest) {
    nowMs += 1_000;
    next += 100;
    lookout.look(new Horizon(nowMs, next, oldest), 1_000, List.of(Stretch.whole("q", 0, 0)));
    return lookout.found() != Found.NOTHING;
  }
}
