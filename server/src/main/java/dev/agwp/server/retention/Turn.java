package dev.agwp.server.retention;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Who of the replicas removes something: one at a time, not all the time, and none without an archive where another has had one. */
final class Turn {
  private static final Logger LOG = LoggerFactory.getLogger(Turn.class);
  /** From when on another replica takes over from one that died. */
  private static final long MS = 300_000;
  /** Most have it for a moment. */
  private static final long TAKEN_FOR_MS = 5_000;
  private static final long KEPT_EVERY_MS = 30_000;
  private static final long MINUTE_MS = 60_000;
  private static final long HOUR_MS = 3_600_000;

  private final Database database;
  private final Retention retention;
  private final long everyMs;
  private long afterFailureMs = MINUTE_MS;
  private long nextNanos = System.nanoTime();
  private long takenNanos;
  private long keptNanos;
  private boolean mine;
  private volatile boolean failing;

  private Turn(Database database, Retention retention, long everyMs) {
    this.database = database;
    this.retention = retention;
    this.everyMs = everyMs;
  }

  /** Once a minute; with an archive once an hour, so that there are not a thousand files a day. */
  static Turn eachMinute(Database database, Retention retention) {
    return new Turn(database, retention, retention.archive() == null ? MINUTE_MS : HOUR_MS);
  }

  static Turn eachHour(Database database, Retention retention) {
    return new Turn(database, retention, HOUR_MS);
  }

  /** Asked between turns. Who still has it was broken off by a failure that nobody foresaw, and rests now. */
  boolean isTime() {
    if (mine) {
      rest(true);
    }
    return System.nanoTime() - nextNanos >= 0;
  }

  /** Tells servers without an archive of this one's, if it has one. Again and again, since a backup from before may have been restored. */
  void tellOfArchive() {
    if (retention.archive() != null && !isArchived()) {
      database.inTransaction(tx -> RetentionMapper.of(tx).noteArchived());
    }
  }

  private boolean isArchived() {
    return database.read(tx -> RetentionMapper.of(tx).isArchived());
  }

  /** Whether this server would pass by no archive. To be asked between removals too: the first server with one may have started since. */
  boolean mayRemove() {
    return retention.archive() != null || retention.unarchived() || !isArchived();
  }

  /** False while another has it, here or on another replica; then it is soon time again. And false unless it {@link #mayRemove}. */
  boolean take() {
    if (!mayRemove()) {
      failing = true;
      waitFor(HOUR_MS);
      LOG.warn("this server deletes nothing: it has no archive, but a server of this database has used one. Start it with --archive DIRECTORY, "
          + "or with --no-archive to delete records permanently");
      return false;
    }
    // On SQLite it is a turn that a server had when it was killed.
    boolean taken = database.inTransaction(tx -> RetentionMapper.of(tx).takeTurn(MS)) != 0 || !database.hasReplicas();
    if (!taken) {
      waitFor(TAKEN_FOR_MS);
    }
    mine = taken;
    takenNanos = System.nanoTime();
    keptNanos = takenNanos;
    return taken;
  }

  private void waitFor(long ms) {
    nextNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
  }

  /** To be called again and again; it is written now and then. */
  void keep() {
    if (System.nanoTime() - keptNanos > TimeUnit.MILLISECONDS.toNanos(KEPT_EVERY_MS)) {
      database.inTransaction(tx -> RetentionMapper.of(tx).keepTurn(MS));
      keptNanos = System.nanoTime();
    }
  }

  /** Until it is time again. */
  void release() {
    // Soon where it took longer than that, but not before who else waits for the turn has asked for it again.
    waitFor(Math.max(2 * TAKEN_FOR_MS, everyMs - TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - takenNanos)));
    giveBack();
    afterFailureMs = MINUTE_MS;
    failing = false;
  }

  /** Whether the last one failed, or was not allowed. Any thread may ask. */
  boolean isFailing() {
    return failing;
  }

  private void giveBack() {
    if (mine) {
      mine = false;
      database.inTransaction(tx -> RetentionMapper.of(tx).keepTurn(0));
    }
  }

  /** For a minute: there is nothing to do, or it cannot be done. */
  void rest() {
    rest(false);
  }

  private void rest(boolean afterFailure) {
    failing = afterFailure;
    waitFor(MINUTE_MS);
    try {
      giveBack();
    } catch (ApiException | PersistenceException databaseAway) {
      LOG.debug("could not release the retention lock, which will expire: {}", databaseAway.getMessage());
    }
  }

  /** Twice as long each time, up to the usual time between turns: each try may write the same to the archive once more. @return how long */
  Duration restAfterFailure() {
    long ms = afterFailureMs;
    afterFailureMs = Math.min(2 * ms, everyMs);
    rest(true);
    waitFor(ms);
    return Duration.ofMillis(ms);
  }
}
