package dev.agwp.server.worker;

import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.DatabaseWork;
import dev.agwp.server.worker.WorkerContacts.Unstored;
import java.time.Duration;
import java.util.List;

/** Stores this replica's {@link WorkerContacts} in the background, and deletes the workers that are no longer listed. */
public final class WorkerRecorder extends DatabaseWork {
  /** How long a worker is listed after its last contact. */
  static final Duration LISTED_FOR = Duration.ofMinutes(10);
  private static final long POLL_INTERVAL_MS = 1_000;
  private static final long CLEANUP_INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
  private static final int BATCH_SIZE = 500;

  private final Database database;
  private final WorkerContacts contacts;
  private long nextCleanupNanos = System.nanoTime();

  public WorkerRecorder(Database database, WorkerContacts contacts) {
    super("agwp-worker-recorder", POLL_INTERVAL_MS, "store the contacts of workers");
    this.database = database;
    this.contacts = contacts;
  }

  @Override
  protected void work(boolean last) {
    List<Unstored> due = contacts.due();
    // A server that stops does not wait for the database, because its workers continue on another replica.
    for (int from = 0; from < due.size() && !isStopping(); from += BATCH_SIZE) {
      store(due.subList(from, Math.min(from + BATCH_SIZE, due.size())));
    }
  }

  private void store(List<Unstored> batch) {
    database.inTransaction(tx -> WorkerMapper.of(tx).store(batch.stream().map(this::row).toList(), WorkerContacts.WRITE_INTERVAL.toMillis()));
    contacts.stored(batch);
    // The table grows only here, so a replica without workers need not write at all.
    if (System.nanoTime() - nextCleanupNanos >= 0) {
      database.inTransaction(tx -> WorkerMapper.of(tx).deleteOlderThan(LISTED_FOR.toMillis()));
      nextCleanupNanos = System.nanoTime() + CLEANUP_INTERVAL_NANOS;
    }
  }

  private WorkerMapper.Contact row(Unstored contact) {
    return new WorkerMapper.Contact(contact.holder().name(), contact.queues().isEmpty() ? null : contact.queues(), contacts.ageMs(contact));
  }
}
