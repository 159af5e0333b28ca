package dev.agwp.compat.model.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.model.Spy;
import dev.agwp.compat.model.Step;
import dev.agwp.server.audit.EventRow;
import dev.agwp.server.audit.PendingRow;
import dev.agwp.server.audit.VerifyLog;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A behaviour of {@code SealingBehaviours.tla}. {@code new2} compresses. A server from before 1.7.0 is its insert, and today's sequencer, which
 * is shown only the table that it knows.
 */
final class SealingInServer implements InServer.Played {
  private final InServer server;
  /** Sealers by their names, and open transactions by their jobs. */
  private final Map<String, Held> held = new HashMap<>();
  private final Map<String, Connection> older = new HashMap<>();

  SealingInServer(InServer server) {
    this.server = server;
  }

  @Override
  public void take(Step step) throws Exception {
    switch (step.call()) {
      case "write" -> write(step);
      case "commit" -> commit(step);
      case "read head" -> {
        held.put(step.by(), new Held(() -> server.seal(step.by().equals("new2"))));
        assertThat(held.get(step.by()).runTo("pending")).isEqualTo("pending");
      }
      case "read rows" -> readRows(step);
      case "seal" -> assertThat(held.remove(step.by()).finish()).as("events sealed").isEqualTo((int) step.of());
      case "is broken off" -> {
        assertThat(held.get(step.by()).runTo(Held.COMMIT)).isEqualTo(Held.COMMIT);
        held.remove(step.by()).kill();
      }
      case "dies" -> held.remove(step.by()).kill();
      default -> throw new IllegalArgumentException(step.call());
    }
    isAsAfter(step);
  }

  private void write(Step step) throws Exception {
    if (step.on().equals("segment")) {
      held.put(step.by(), new Held(() -> server.write(step.of())));
      assertThat(held.get(step.by()).runTo(Held.COMMIT)).isEqualTo(Held.COMMIT);
      return;
    }
    Connection connection = DriverManager.getConnection(server.url() + "&options=-c%20lock_timeout=5s");
    older.put(step.by(), connection);
    connection.setAutoCommit(false);
    try (PreparedStatement insert = connection.prepareStatement("insert into audit_pending (created_at, preimage) values (1, ?)")) {
      insert.setBytes(1, InServer.event(step.of()).preimage());
      insert.execute();
    }
  }

  private void commit(Step step) throws Exception {
    if (step.on().equals("segment")) {
      assertThat(held.remove(step.by()).finish()).isEqualTo(step.of());
      return;
    }
    try (Connection connection = older.remove(step.by())) {
      connection.commit();
    }
  }

  private void readRows(Step step) throws Exception {
    List<Long> known = server.column("select event_id from audit_pending order by event_id limit " + step.of());
    List<PendingRow> read = new ArrayList<>();
    Held sealer = held.get(step.by()).with((statement, arguments, real) -> {
      if (!statement.equals("pending")) {
        return real.call();
      }
      boolean isOld = step.by().equals("old");
      if (!isOld && step.on().equals("oldest")) {
        // As if there were more than it takes at a time.
        arguments[0] = (int) step.of();
      }
      ((List<?>) real.call()).stream().map(PendingRow.class::cast).filter(row -> !isOld || known.contains(row.eventId())).forEach(read::add);
      return read;
    });
    assertThat(sealer.runTo(Held.CLOSED)).isEqualTo(Held.CLOSED);
    assertThat(read.stream().map(row -> InServer.number(row.preimages()[0]))).as("rows read").isEqualTo(step.rows("unsealed").stream()
        .filter(row -> !step.by().equals("old") || row.get("table").equals("pending"))
        .map(row -> Long.valueOf(row.get("event"))).sorted().limit(step.of()).toList());
  }

  private void isAsAfter(Step step) throws Exception {
    assertThat(unsealed()).as("unsealed").isEqualTo(step.rows("unsealed").stream()
        .sorted(Comparator.comparing(row -> Long.valueOf(row.get("event")))).map(row -> row.get("table") + " " + row.get("event")).toList());
    List<Long> sealed = InServer.numbers(step, "head");
    assertThat(log()).as("log").isEqualTo(sealed);
    assertThat(new VerifyLog(server.database(), List.of(), (seq, of) -> {}).run()).isEqualTo(new VerifyLog.Verdict(sealed.size(), null, null));
  }

  private List<String> unsealed() throws SQLException {
    return server.rows("select 'segment', preimages[1], event_id from audit_segment union all "
        + "select 'pending', preimage, event_id from audit_pending order by event_id").stream()
        .map(row -> row.get(0) + " " + InServer.number((byte[]) row.get(1))).toList();
  }

  private List<Long> log() throws Exception {
    List<Long> events = new ArrayList<>();
    for (List<Object> row : server.rows("select seq, preimage, chain_hash from audit_event order by seq")) {
      EventRow packed = new EventRow((Long) row.get(0), (byte[]) row.get(1), (byte[]) row.get(2));
      for (Object event : (List<?>) Spy.call(Class.forName("dev.agwp.server.audit.Segment"), "unpack", packed)) {
        events.add(InServer.number(((EventRow) event).preimage()));
      }
    }
    return events;
  }

  @Override
  public void end() throws Exception {
    for (Held each : held.values()) {
      each.kill();
    }
    for (Connection connection : older.values()) {
      connection.rollback();
      connection.close();
    }
  }
}
