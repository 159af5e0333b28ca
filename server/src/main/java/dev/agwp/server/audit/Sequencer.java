package dev.agwp.server.audit;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.RepeatedFailure;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.storage.UniqueViolation;
import dev.agwp.server.waiting.RepeatedWork;
import dev.agwp.spec.audit.Chain;
import io.micrometer.core.instrument.Counter;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Seals the audit log: gives the events that transactions left their places in one order and chains them (ADR-0020). Every replica runs one;
 * whoever locks the head is the one at work, and the others step aside.
 */
public final class Sequencer extends RepeatedWork {
  private static final Logger LOG = LoggerFactory.getLogger(Sequencer.class);
  private static final int EVENTS_MAX = 2_000;
  /** Events that come meanwhile share one commit. Far below the 5 seconds that are promised. */
  private static final long LOOK_EVERY_MS = 500;

  private final Database database;
  private final RepeatedFailure failure = new RepeatedFailure(Sequencer.class, "seal the audit log");
  private final Counter sealed;
  private final Runnable grown;
  private final int eventsARow;

  /**
   * @param grown is told when this server has sealed events
   * @param compress whether they are sealed as {@link Segment}s
   */
  public Sequencer(Database database, Counter sealed, Runnable grown, boolean compress) {
    super("agwp-audit-sequencer", LOOK_EVERY_MS);
    this.database = database;
    this.sealed = sealed;
    this.grown = grown;
    eventsARow = compress ? Segment.EVENTS_MAX : 1;
  }

  /** Seals what is there; not what another server is sealing. */
  void sealAll() {
    int events;
    do {
      events = sealSome();
      sealed.increment(events);
      if (events > 0) {
        grown.run();
      }
    } while (events >= EVENTS_MAX);
  }

  /** How many events were sealed; none when another server is at it. */
  private int sealSome() {
    // Read and hashed before anything is locked: on SQLite there is one writer, and PostgreSQL waits without end for a server that
    // stops in the middle of reading many.
    Seals seals = database.read(tx -> Seals.of(AuditMapper.of(tx).head(), AuditMapper.of(tx).pending(EVENTS_MAX), eventsARow));
    if (seals.pending().isEmpty()) {
      return 0;
    }
    try {
      return database.inTransaction(tx -> AuditMapper.of(tx).lockHead(seals.head().seq()) == null ? 0 : seals.write(tx));
    } catch (Overtaken byAnother) {
      LOG.debug("leaving the sealing to another server: {}", byAnother.getMessage());
      return 0;
    }
  }

  /** What was to be sealed has been sealed by another server. */
  static final class Overtaken extends RuntimeException {
    private static final long serialVersionUID = 1;

    private Overtaken(HeadRow head) {
      super("another server has sealed the events after event " + head.seq());
    }
  }

  /**
   * Events with what gives them their places in the log.
   *
   * @param head after which they are
   * @param rows what the log is to hold for them
   * @param chainHashes of all of the rows, one after the other
   */
  record Seals(HeadRow head, List<PendingRow> pending, int events, int eventsARow, byte[][] rows, byte[] chainHashes) {
    static Seals of(HeadRow head, List<PendingRow> pending, int eventsARow) {
      List<byte[]> preimages = pending.stream().flatMap(row -> Stream.of(row.preimages())).toList();
      byte[][] rows = new byte[(preimages.size() + eventsARow - 1) / eventsARow][];
      ByteBuffer hashes = ByteBuffer.allocate(rows.length * Chain.HASH_BYTES);
      byte[] chain = head.chainHash();
      long seq = head.seq();
      for (int i = 0; i < rows.length; i++) {
        List<byte[]> ofRow = preimages.subList(i * eventsARow, Math.min(preimages.size(), (i + 1) * eventsARow));
        rows[i] = Segment.pack(chain, ofRow);
        for (byte[] preimage : ofRow) {
          chain = Chain.next(chain, ++seq, Chain.leaf(preimage));
        }
        hashes.put(chain);
      }
      return new Seals(head, pending, preimages.size(), eventsARow, rows, hashes.array());
    }

    /** @throws Overtaken when the head has moved on since it was read, or an event is gone: nothing may be sealed after it any more */
    int write(Transaction tx) {
      AuditMapper audit = AuditMapper.of(tx);
      Long[] eventIds = pending.stream().map(PendingRow::eventId).toArray(Long[]::new);
      byte[] chainHash = Arrays.copyOfRange(chainHashes, chainHashes.length - Chain.HASH_BYTES, chainHashes.length);
      if (audit.moveHead(head.seq(), head.seq() + events, chainHash) != 1
          || audit.seal(head.seq(), head.seq() + events, eventsARow, rows, chainHashes) != rows.length
          || audit.dropSegments(eventIds) != eventIds.length) {
        throw new Overtaken(head);
      }
      return events;
    }
  }

  /** Also seals on the last run, so that a single server leaves nothing unsealed when it stops. */
  @Override
  protected void runOnce(boolean last) {
    try {
      sealAll();
    } catch (ApiException | PersistenceException | UniqueViolation | IllegalStateException failed) {
      failure.log(failed);
    }
  }
}
