package dev.agwp.server.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.spi.ILoggingEvent;
import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.Test;

final class QueueLocksTest {
  private static final List<String> BOTH = List.of("beside", "prompted");

  @Test
  void a_queue_that_was_waited_for_in_vain_is_passed_over_and_warned_of_until_it_was_seen_free() throws SQLException {
    try (TestDatabase test = TestDatabase.postgresql(); Connection prompt = test.connect(); Statement typed = prompt.createStatement();
        Database database = AgwpDatabase.open(test.url()); LogLines log = LogLines.of(QueueLocks.class)) {
      test.change("insert into queue (name, created_at) values ('beside', 1), ('prompted', 1)");
      typed.execute("begin; update queue set paused = false where name = 'prompted'");
      QueueLocks locks = new QueueLocks();
      assertThatThrownBy(() -> database.inTransaction(tx -> locks.lock(tx, BOTH))).isInstanceOf(ApiException.class);

      assertThat(database.<List<String>>inTransaction(tx -> locks.lock(tx, BOTH))).containsExactly("prompted");
      assertThat(locks.freed(database)).containsExactly("beside");
      assertThat(log.lines()).map(ILoggingEvent::getFormattedMessage).anyMatch(line -> line.startsWith("no jobs can be claimed from [prompted]: "));

      typed.execute("rollback");
      assertThat(locks.freed(database)).containsExactly("prompted");
      assertThat(locks.freed(database)).isEmpty();
    }
  }
}
