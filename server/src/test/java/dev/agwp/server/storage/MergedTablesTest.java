package dev.agwp.server.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.OldSchemas;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.EventKind;
import java.util.List;
import java.util.stream.IntStream;

/** The upgrade keeps the data of the side tables and marks that release 1.x used. */
final class MergedTablesTest {
  private static final String LEASE_ID = "01900000-0000-7000-8000-000000000001";

  @EveryDatabase
  void settings_marked_rows_and_unsealed_events_survive_the_upgrade(TestDatabase like) {
    try (TestDatabase database = OldSchemas.migrate(like.empty(), "0052")) {
      List<byte[]> events = IntStream.range(0, 4).mapToObj(i -> Event.of(EventKind.QUEUE_UPDATED, i).preimage()).toList();
      for (int i = 0; i < events.size(); i++) {
        writeUnsealed(database, events.get(i), i == 1);
      }
      database.change("insert into queue (name, created_at, limited) values ('fair', 1, true), ('timed', 1, false)");
      database.change("insert into queue_fairness values ('fair', 7, 30, null, null)");
      database.change("insert into queue_option values ('timed', 600, false)");
      database.change("insert into schedule (name, cron, time_zone, queue, job, principal, missed_runs, paused) "
          + "values ('s', '0 0 L 2 *', 'Europe/Berlin (needs AGWP 1.9)', 'q', '{\"queue\": \"q\"}', 'local', 'skip', true)");
      database.change("insert into job_change (job_change_id, state, request, principal, before_seq, found, changed, refused, created_at) "
          + "values ('c', 'running_by_type', '{\"change\": \"cancel\", \"queue\": \"q\", \"type\": \"t\"}', 'local', 1, 0, 0, 0, 4e12)");
      database.change("insert into lease_repo (repo, last_token, last_sequence) values ('r', 1, 0)");
      database.change("insert into lease (repo, fencing_token, lease_id, paths, holder, state, acquired_at, expires_at) "
          + "values ('r', 1, '" + LEASE_ID + "', '[\"a\"]', 'local|w', 'held', 1, 4e12)");
      database.change("insert into lease_ttl values ('" + LEASE_ID + "', 900)");

      Api api = database.serve();
      api.aQueuedJob();

      AuditRows.awaitSealed(database);
      assertThat(AuditRows.events(database)).extracting(Event::preimage).startsWith(events.toArray(byte[][]::new));
      JsonNode fair = api.get("/v1/queues/fair").ok();
      assertThat(List.of("fair", "rate_limit_per_key", "rate_limit_per_key_period_seconds", "keep_key_after_cancel"))
          .extracting(setting -> fair.path(setting).asText()).containsExactly("true", "7", "30", "true");
      JsonNode timed = api.get("/v1/queues/timed").ok();
      assertThat(List.of("fair", "timeout_seconds", "keep_key_after_cancel"))
          .extracting(setting -> timed.path(setting).asText()).containsExactly("", "600", "false");
      assertThat(api.get("/v1/schedules/s").ok().path("time_zone").asText()).isEqualTo("Europe/Berlin");
      assertThat(database.number("select ttl_seconds from lease")).isEqualTo(900);
      await().until(() -> database.rows("select state from job_change").equals(List.of("done")));
    }
  }

  /** Releases 1.4 to 1.6 wrote a row for each event, and later ones a segment. */
  private static void writeUnsealed(TestDatabase database, byte[] event, boolean asSegment) {
    String bytes = AuditRows.sql(database, event);
    String list = database.isPostgresql() ? "array[" + bytes + "]" : "json_array(hex(" + bytes + "))";
    database.change(asSegment ? "insert into audit_segment (created_at, preimages) values (1, " + list + ")"
        : "insert into audit_pending (created_at, preimage) values (1, " + bytes + ")");
  }
}
