package dev.agwp.server.storage;

import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What takes long has only a part of the connections. */
@Timed
final class BulkheadsTest {
  private static final int MANY = 12;

  private final CompletableFuture<Void> mayEnd = new CompletableFuture<>();
  private final AtomicInteger begun = new AtomicInteger();

  private Void takeLong() {
    begun.incrementAndGet();
    return mayEnd.join();
  }

  @EveryDatabase
  void while_lists_take_long_the_next_is_refused_in_time_and_all_else_goes_on(TestDatabase stored) {
    try (Database database = AgwpDatabase.open(stored.url())) {
      int places = stored.isPostgresql() ? 5 : 4;
      Stream.generate(() -> new Thread(() -> database.browse(tx -> takeLong()))).limit(places).forEach(Thread::start);
      await().until(() -> begun.get() == places);

      assertThatThrownBy(() -> database.browse(tx -> "list")).hasMessageContaining("busy with other").hasMessageContaining("nothing was done");

      assertThat(database.<String>read(tx -> "token")).isEqualTo("token");
      assertThat(database.<String>inTransaction(tx -> "heartbeat")).isEqualTo("heartbeat");
      assertThat(database.<String>inTurn(tx -> "batch")).isEqualTo("batch");
      mayEnd.complete(null);
      assertThat(database.<String>browse(tx -> "list")).isEqualTo("list");
    }
  }

  @Test
  void on_postgresql_lists_and_batches_have_seven_connections_together() {
    try (TestDatabase stored = TestDatabase.postgresql(); Database database = AgwpDatabase.open(stored.url())) {
      Stream.generate(() -> new Thread(() -> database.browse(tx -> takeLong()))).limit(4).forEach(Thread::start);
      Stream.generate(() -> new Thread(() -> database.inTurn(tx -> takeLong()))).limit(3).forEach(Thread::start);
      await().until(() -> begun.get() == 7);

      assertThatThrownBy(() -> database.inTurn(tx -> "batch")).hasMessageContaining("busy with other");

      assertThat(database.<String>inTransaction(tx -> "heartbeat")).isEqualTo("heartbeat");
      mayEnd.complete(null);
      assertThat(database.<String>inTurn(tx -> "batch")).isEqualTo("batch");
    }
  }

  @Test
  void on_sqlite_a_write_waits_for_few_of_the_large_ones_that_came_before_it() throws InterruptedException {
    try (TestDatabase stored = TestDatabase.sqlite(); Database database = AgwpDatabase.open(stored.url())) {
      AtomicInteger before = new AtomicInteger(MANY);
      List<Thread> large = Stream.generate(() -> waiting(() -> database.inTurn(tx -> takeLong()))).limit(MANY).toList();
      Thread small = waiting(() -> before.set(database.inTransaction(tx -> begun.get())));

      mayEnd.complete(null);

      small.join();
      assertThat(before.get()).isLessThan(MANY / 2);
      for (Thread each : large) {
        each.join();
      }
      assertThat(begun).hasValue(MANY);
    }
  }

  private static Thread waiting(Runnable work) {
    Thread thread = new Thread(work);
    thread.start();
    await().pollInterval(ofMillis(5)).until(() -> thread.getState() == Thread.State.WAITING || thread.getState() == Thread.State.TIMED_WAITING);
    return thread;
  }
}
