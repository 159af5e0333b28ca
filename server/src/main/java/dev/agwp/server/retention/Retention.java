package dev.agwp.server.retention;

import dev.agwp.server.storage.Transaction;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/**
 * How long jobs are kept after they ended, where their queue says nothing else, and all else.
 *
 * @param succeeded null for ever, as are the others
 * @param attestations after their jobs ended; null for as long as these
 * @param leases after they ended
 * @param integrations after their jobs ended, or after they came where they have none
 * @param audit events of the audit log
 * @param archive where all that is removed is written before; null for nowhere
 * @param unarchived whether to remove without an archive though a server of the database has had one (ADR-0066)
 */
public record Retention(Duration succeeded, Duration dead, Duration cancelled, Duration attestations, Duration leases, Duration integrations,
    Duration audit, Path archive, boolean unarchived) {
  public static final Retention FOR_EVER = new Retention(null, null, null, null, null, null, null, null);

  /** Without an archive it removes only where no server has had one. */
  public Retention(Duration succeeded, Duration dead, Duration cancelled, Duration attestations, Duration leases, Duration integrations,
      Duration audit, Path archive) {
    this(succeeded, dead, cancelled, attestations, leases, integrations, audit, archive, false);
  }

  /** Whether jobs are deleted even if their queue sets no retention period. */
  public boolean deletesJobs() {
    return succeeded != null || dead != null || cancelled != null;
  }

  /** The ended jobs that are not kept for ever, by this or by their queues. */
  List<Shelf> shelves(Transaction tx) {
    return RetentionMapper.of(tx).shelves(seconds(succeeded), seconds(dead), seconds(cancelled), seconds(attestations));
  }

  static Long seconds(Duration duration) {
    return duration == null ? null : Long.valueOf(duration.toSeconds());
  }
}
