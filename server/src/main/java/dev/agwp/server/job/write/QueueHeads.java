package dev.agwp.server.job.write;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.RepeatedWork;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Where the claimable jobs of a queue began a moment ago, while somebody holds an old snapshot of PostgreSQL. All jobs that were claimed since are
 * still in the index then, and a claim that began at its head would read each of them (ADR-0059). Until it is started it knows of none.
 */
public final class QueueHeads implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(QueueHeads.class);
  private static final long EVERY_MS = 1_000;
  /** One that is gone sooner was that of a slow statement. */
  private static final int HELD_AFTER_LOOKS = 5;
  /** For jobs that were being enqueued meanwhile. */
  private static final long MARGIN_MS = 200;
  /** Each look at a queue takes as long as a claim would without it. */
  private static final int QUEUES_MAX = 100;
  /** Since its last claim. */
  private static final Duration WATCHED_FOR = Duration.ofSeconds(30);

  private final Database database;
  private final Cache<String, Boolean> asked = Caffeine.newBuilder().maximumSize(QUEUES_MAX).expireAfterAccess(WATCHED_FOR).build();
  private final RepeatedWork repeated = new RepeatedWork("agwp-queue-heads", EVERY_MS, last -> look());
  private volatile Map<String, Long> runAtMin = Map.of();
  private volatile int heldForLooks;
  private String snapshot;

  public QueueHeads(Database database) {
    this.database = database;
  }

  public void start() {
    repeated.start();
  }

  boolean isSnapshotHeld() {
    return heldForLooks >= HELD_AFTER_LOOKS;
  }

  /** The {@code run_at} before which these queues had no claimable job a second ago; null where a claim is to begin at the head. */
  Long runAtMin(List<String> queues) {
    queues.forEach(queue -> asked.get(queue, first -> true));
    Map<String, Long> known = runAtMin;
    return known.keySet().containsAll(queues) ? queues.stream().map(known::get).min(Long::compare).orElse(null) : null;
  }

  /** How many queues are not claimed from their heads now. */
  public int relaxed() {
    return runAtMin.size();
  }

  private void look() {
    Map<String, Long> found = new HashMap<>();
    try {
      lookAtSnapshots();
      if (isSnapshotHeld()) {
        asked.asMap().keySet().forEach(queue -> lookAt(queue, found));
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not look where queues begin, trying again: {}", databaseFailed.getMessage());
    }
    runAtMin = found;
  }

  private void lookAtSnapshots() {
    String oldest = database.read(tx -> JobMapper.of(tx).costlySnapshot());
    heldForLooks = oldest != null && oldest.equals(snapshot) ? heldForLooks + 1 : 0;
    snapshot = oldest;
  }

  private void lookAt(String queue, Map<String, Long> found) {
    Long runAt = database.read(tx -> JobMapper.of(tx).earliestClaimable(queue));
    if (runAt != null) {
      found.put(queue, runAt - MARGIN_MS);
    }
  }

  @Override
  public void close() {
    repeated.close();
  }
}
