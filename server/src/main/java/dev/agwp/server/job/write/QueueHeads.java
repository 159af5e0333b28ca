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
  /** However long the next look takes: no job is to be passed over for longer. */
  private static final long GOOD_FOR_NANOS = Duration.ofSeconds(2).toNanos();
  /** Since its last claim. */
  private static final Duration WATCHED_FOR = Duration.ofSeconds(30);

  private final Database database;
  private final Cache<String, Boolean> asked = Caffeine.newBuilder().maximumSize(QUEUES_MAX).expireAfterAccess(WATCHED_FOR).build();
  private final RepeatedWork repeated = new RepeatedWork("agwp-queue-heads", EVERY_MS, last -> look());
  private volatile Map<String, Head> heads = Map.of();
  private volatile int heldForLooks;
  private String snapshot;

  private record Head(long runAtMin, long lookedNanos) {}

  public QueueHeads(Database database) {
    this.database = database;
  }

  public void start() {
    repeated.start();
  }

  boolean isSnapshotHeld() {
    return heldForLooks >= HELD_AFTER_LOOKS;
  }

  /** The {@code run_at} before which these queues had no claimable job a moment ago; null where a claim is to begin at the head. */
  Long runAtMin(List<String> queues) {
    queues.forEach(queue -> asked.get(queue, first -> true));
    List<Head> known = queues.stream().map(heads::get).toList();
    long nowNanos = System.nanoTime();
    boolean areFresh = known.stream().allMatch(head -> head != null && nowNanos - head.lookedNanos() < GOOD_FOR_NANOS);
    return areFresh ? known.stream().map(Head::runAtMin).min(Long::compare).orElse(null) : null;
  }

  /** How many queues are not claimed from their heads now. */
  public int relaxed() {
    return heads.size();
  }

  private void look() {
    Map<String, Head> found = new HashMap<>();
    try {
      lookAtSnapshots();
      if (isSnapshotHeld()) {
        asked.asMap().keySet().forEach(queue -> lookAt(queue, found));
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not look where queues begin, trying again: {}", databaseFailed.getMessage());
    }
    heads = found;
  }

  private void lookAtSnapshots() {
    String oldest = database.read(tx -> JobMapper.of(tx).costlySnapshot());
    heldForLooks = oldest != null && oldest.equals(snapshot) ? heldForLooks + 1 : 0;
    snapshot = oldest;
  }

  private void lookAt(String queue, Map<String, Head> found) {
    long nowNanos = System.nanoTime();
    Long runAt = database.read(tx -> JobMapper.of(tx).earliestClaimable(queue));
    if (runAt != null) {
      found.put(queue, new Head(runAt - MARGIN_MS, nowNanos));
    }
  }

  @Override
  public void close() {
    repeated.close();
  }
}
