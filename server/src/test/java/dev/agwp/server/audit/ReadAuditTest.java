package dev.agwp.server.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import org.junit.jupiter.api.Test;

/** ADR-0058: a page of the log holds memory, so that the answers of others are shorter. */
final class ReadAuditTest {
  private static final int EVENTS = 1_000;

  @Test
  void a_page_takes_from_the_room_of_others_what_its_events_say_twice() {
    try (TestDatabase database = TestDatabase.sqlite(); ALog log = new ALog(database)) {
      log.writeTogether(EVENTS).seal();
      long said = log.database().read(tx -> AuditMapper.of(tx).events(0, EVENTS)).stream().mapToLong(row -> row.preimage().length).sum();

      long reserved = TestRequests.reservedBy(context -> new ReadAudit(log.database(), null).page(context, null, EVENTS));

      assertThat(reserved).isPositive().isEqualTo(TestRequests.reservedBy(context -> context.memory().addRow("as much", 2 * said)));
    }
  }
}
