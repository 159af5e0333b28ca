package dev.agwp.server.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.TestDatabase;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** In which order the log is read for those that are far behind. */
final class EventWaitersTest {
  private final AtomicBoolean mayBegin = new AtomicBoolean();
  private final AtomicBoolean held = new AtomicBoolean(true);

  @Test
  void the_nearest_take_turns_with_those_that_waited_longest_and_a_heartbeat_costs_no_stream_its_place() {
    try (TestDatabase database = TestDatabase.sqlite(); Database opened = AgwpDatabase.open(database.url());
        EventWaiters waiters = new EventWaiters(opened)) {
      Api api = database.serve();
      String batch = "{\"jobs\": [" + String.join(",", Collections.nCopies(600, "{\"queue\": \"q\"}")) + "]}";
      api.post("/v1/jobs/batch", batch).ok();
      api.post("/v1/jobs/batch", batch).ok();
      AuditRows.awaitSealed(database);
      EventWaiters.Reader stream = reader();
      List<Long> told = new CopyOnWriteArrayList<>();
      for (long place = 2; place <= 9; place++) {
        long after = place;
        waiters.next(Deadline.NONE, reader(), after).thenRun(() -> told.add(after));
      }
      // As after a heartbeat: it came first, and waits anew.
      waiters.next(Deadline.NONE, stream, 1).thenRun(() -> told.add(1L));

      mayBegin.set(true);

      await().until(() -> told.size() == 9);
      assertThat(told).containsExactly(9L, 8L, 1L, 2L, 7L, 6L, 3L, 4L, 5L);
    }
  }

  private EventWaiters.Reader reader() {
    return new EventWaiters.Reader(new EventFilter(NamePatterns.ALL, null, null, List.of()), 60, this::isGone, held::get);
  }

  /** Asked of all before any is asked whether it is ready, so that all begin in one pass. */
  private boolean isGone() {
    held.set(!mayBegin.get());
    return false;
  }
}
