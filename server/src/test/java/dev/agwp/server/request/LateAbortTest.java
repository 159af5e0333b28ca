package dev.agwp.server.request;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** The connection of a call that is past its time is ended by another thread, which may come late. */
final class LateAbortTest {
  private static final Duration TIME = Duration.ofSeconds(2);

  @Test
  void a_call_whose_work_has_ended_by_itself_meanwhile_does_not_cost_the_next_its_connection() {
    CompletableFuture<Runnable> abort = new CompletableFuture<>();
    try (TestDatabase stored = TestDatabase.postgresql(); Database database = AgwpDatabase.open(stored.url());
        Deadlines deadlines = new Deadlines(TIME, abort::complete)) {
      try (Deadlines.Running deadline = deadlines.start(System.nanoTime(), (refusal, at) -> {})) {
        database.read(deadline, tx -> abort.join());
      }

      // The pool gives a thread the connection that it had last.
      long now = database.read(tx -> {
        abort.join().run();
        return AuditMapper.of(tx).now();
      });

      assertThat(now).isPositive();
    }
  }
}
