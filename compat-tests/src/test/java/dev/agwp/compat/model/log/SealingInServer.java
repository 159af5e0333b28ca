package dev.agwp.compat.model.log;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.model.Spy;
import dev.agwp.compat.model.Step;
import dev.agwp.server.audit.EventRow;
import dev.agwp.server.audit.PendingRow;
import dev.agwp.server.audit.VerifyLog;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A behaviour of {@code SealingBehaviours.tla}. The sealer {@code b} compresses. */
final class SealingInServer implements InServer.Played {
  private final InServer server;
  /** Sealers by their names, and open transactions by their jobs. */
  private final Map<String, Held> held = new HashMap<>();

  SealingInServer(InServer server) {
    this.server = server;
  }

  @Override
  public void take(Step step) throws Exception {
    switch (step.call()) {
      case "write" -> write(step);
      case "commit" -> assertThat(held.remove(step.by()).finish()).isEqualTo(step.of());
      case "read head" -> {
        held.put(step.by(), new Held(() -> server.seal(step.by().equals("b"))));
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
    held.put(step.by(), new Held(() -> server.write(step.of())));
    assertThat(held.get(step.by()).runTo(Held.COMMIT)).isEqualTo(Held.COMMIT);
  }

  private void readRows(Step step) throws Exception {
    List<PendingRow> read = new ArrayList<>();
    Held sealer = held.get(step.by()).with((statement, arguments, real) -> {
      if (!statement.equals("pending")) {
        return real.call();
      }
      if (step.on().equals("oldest")) {
        // As if there were more than it takes at a time.
        arguments[0] = (int) step.of();
      }
      ((List<?>) real.call()).stream().map(PendingRow.class::cast).forEach(read::add);
      return read;
    });
    assertThat(sealer.runTo(Held.CLOSED)).isEqualTo(Held.CLOSED);
    assertThat(read.stream().map(row -> InServer.number(row.preimages()[0]))).as("rows read").isEqualTo(unsealedIn(step).limit(step.of()).toList());
  }

  private void isAsAfter(Step step) throws Exception {
    assertThat(unsealed()).as("unsealed").isEqualTo(unsealedIn(step).toList());
    List<Long> sealed = InServer.numbers(step, "head");
    assertThat(log()).as("log").isEqualTo(sealed);
    assertThat(new VerifyLog(server.database(), List.of(), (seq, of) -> {}).run()).isEqualTo(new VerifyLog.Verdict(sealed.size(), null, null));
  }

  private static Stream<Long> unsealedIn(Step step) {
    return step.rows("unsealed").stream().map(row -> Long.valueOf(row.get("event"))).sorted();
  }

  private List<Long> unsealed() throws SQLException {
    return server.rows("select preimages[1] from audit_segment order by event_id").stream()
        .map(row -> InServer.number((byte[]) row.get(0))).toList();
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
  }
}
