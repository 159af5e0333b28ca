package dev.agwp.server.audit;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.List;

/** An audit log without a server, for tests that write, seal and check it step by step. */
public final class ALog implements AutoCloseable {
  private final Database database;
  private final Counter sealed = new SimpleMeterRegistry().counter("sealed");
  private final Sequencer sequencer;
  private int written;

  public ALog(TestDatabase database) {
    this.database = AgwpDatabase.open(database.url());
    sequencer = new Sequencer(this.database, sealed, () -> {}, false);
  }

  public Database database() {
    return database;
  }

  Sequencer sequencer() {
    return sequencer;
  }

  double sealed() {
    return sealed.count();
  }

  /** Each in a transaction of its own. */
  ALog write(int events) {
    for (int i = 0; i < events; i++) {
      writeTogether(1);
    }
    return this;
  }

  /** All in one transaction. */
  ALog writeTogether(int events) {
    database.inTransaction(tx -> {
      for (int i = 0; i < events; i++) {
        AuditLog.add(tx, next());
      }
      return null;
    });
    return this;
  }

  /** The jobs that are named j1, j2 and so on, in the order of the writing. */
  private Event next() {
    return Event.of(EventKind.JOB_CANCELLED, 1_000).with(Field.JOB_ID, "j" + ++written);
  }

  public ALog seal() {
    sequencer.sealAll();
    return this;
  }

  ALog sealCompressed() {
    new Sequencer(database, sealed, () -> {}, true).sealAll();
    return this;
  }

  Checkpoint checkpoint() {
    return database.read(tx -> AuditMapper.of(tx).head()).checkpoint();
  }

  public VerifyLog.Verdict verify(Checkpoint... kept) {
    return new VerifyLog(database, List.of(kept), (seq, of) -> {}).run();
  }

  @Override
  public void close() {
    database.close();
  }
}
