package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What it costs to read a long audit log, as lists, streams, verification and retention do, told by the rows that are read. */
@Thorough
final class ManyEventsTest {
  @Test
  void a_page_of_the_audit_log_reads_its_events_and_not_those_behind_them() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql()) {
      database.change("insert into audit_event (seq, preimage, chain_hash) select n, 'e', sha256('e') from generate_series(1, 20000) as n");

      HotStatement page = new HotStatement(database.url(), "dev.agwp.server.audit.AuditMapper.rows",
          Map.of("after", 100L, "rowsMax", 10, "places", 1_000), List.of("audit_event"));

      assertThat(page.rowsRead()).isBetween(10L, 20L);
    }
  }
}
