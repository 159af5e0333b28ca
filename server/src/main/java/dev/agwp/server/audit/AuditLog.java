package dev.agwp.server.audit;

import dev.agwp.server.storage.Participant;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import java.util.ArrayList;
import java.util.List;

/** The events that one transaction leaves in the audit log (ADR-0020): they are stored with all that it changes, or not at all. */
public final class AuditLog implements Participant {
  /** After every other participant, because its statement commits. */
  public static final int ORDER = Integer.MAX_VALUE;

  private final List<byte[]> preimages = new ArrayList<>();

  public static void add(Transaction tx, Event event) {
    tx.participant(AuditLog.class).preimages.add(event.preimage());
  }

  /** Removes and returns the events, for a participant that appends them with its own last statement. */
  public static byte[][] drain(Transaction tx) {
    List<byte[]> preimages = tx.participant(AuditLog.class).preimages;
    byte[][] drained = preimages.toArray(byte[][]::new);
    preimages.clear();
    return drained;
  }

  @Override
  public int order() {
    return ORDER;
  }

  /** One statement for all of them, and the last one: who changes the same rows after this transaction gets a later place in the log. */
  @Override
  public void beforeCommit(Transaction tx) {
    if (!preimages.isEmpty()) {
      AuditMapper.of(tx).append(preimages.toArray(byte[][]::new));
    }
  }
}
