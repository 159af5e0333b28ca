package dev.agwp.server.queue.fair;

import static dev.agwp.server.queue.fair.ParkingMapper.MAX_PARKED;
import static dev.agwp.server.queue.fair.ParkingMapper.MIN_SKIPPED;

import dev.agwp.server.queue.fair.ParkingMapper.KeyedJob;
import dev.agwp.server.queue.fair.ParkingMapper.KeyedQueue;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The backlogs of full keys in a queue that is not fair. A claim parks them once, and later claims read only the first jobs of keys with room. */
public final class ParkedJobs {
  private final ParkingMapper mapper;
  private final KeyedQueue queue;
  private final Map<String, Long> claimsByKey = new HashMap<>();
  private List<String> parkedKeys = List.of();

  /** How many claims a key has, and how many it may have. */
  public record KeyUsage(String queue, String key, long claims, long keyLimit) {}

  private ParkedJobs(Transaction tx, KeyedQueue queue) {
    this.mapper = ParkingMapper.of(tx);
    this.queue = queue;
    FairMapper.of(tx).keysInUse(queue.name()).forEach(key -> claimsByKey.put(key.concurrencyKey(), key.claims()));
  }

  /** Returns one for each of the queues that has parked keys. */
  public static List<ParkedJobs> of(Transaction tx, List<String> queues) {
    return ParkingMapper.of(tx).withParkedKeys(queues).stream().map(queue -> new ParkedJobs(tx, queue)).toList();
  }

  /** Parks the backlogs that a claim of {@code count} jobs has just scanned. The transaction must have locked the queues. */
  public static void parkBacklogs(Transaction tx, List<String> queues, int count) {
    // If less than half of this window waits for full keys, a claim finds its jobs within the window.
    int window = 2 * Math.max(count, MIN_SKIPPED);
    ParkingMapper.of(tx).blockedByFullKeys(queues, window).forEach(queue -> new ParkedJobs(tx, queue).park(window));
  }

  public KeyedQueue queue() {
    return queue;
  }

  /** Locks and returns the first parked jobs that their keys have room for. The transaction must have locked the queue. */
  public List<Candidate> lockNext(int count) {
    return queue.paused() ? List.of() : next(count, true);
  }

  /** Like {@link #lockNext}, but writes nothing and ignores a pause. */
  public List<Candidate> peek(int count) {
    return next(count, false);
  }

  /** Counts a claim that this transaction has made. */
  public void claimed(String key) {
    claimsByKey.merge(key, 1L, Long::sum);
  }

  /** Returns the usage of the parked keys as {@link #lockNext} saw it, plus the claims counted since. */
  public List<KeyUsage> usage() {
    return parkedKeys.stream().filter(claimsByKey::containsKey)
        .map(key -> new KeyUsage(queue.name(), key, claimsByKey.getOrDefault(key, 0L), queue.keyLimit())).toList();
  }

  /** Parks growing windows of the claim order while at least half of a window waits, so that each job that is read pays for itself. */
  private void park(int firstWindow) {
    int total = 0;
    for (int window = firstWindow; total < MAX_PARKED; window = Math.min(4 * window, MAX_PARKED - total)) {
      List<KeyedJob> waiting = mapper.firstClaimable(queue.name(), window).stream().filter(job -> room(job.concurrencyKey()) <= 0).toList();
      mapper.addKeys(queue.name(), waiting.stream().map(KeyedJob::concurrencyKey).distinct().toArray(String[]::new));
      int parked = mapper.park(waiting.stream().map(KeyedJob::seq).toArray(Long[]::new));
      if (2 * parked < window) {
        return;
      }
      total += parked;
    }
  }

  private List<Candidate> next(int count, boolean lock) {
    parkedKeys = mapper.keys(queue.name());
    String[] open = parkedKeys.stream().filter(key -> room(key) > 0).toArray(String[]::new);
    if (open.length == 0) {
      return List.of();
    }
    List<String> byFirstJob = mapper.firstJobs(queue.name(), open, 1, false).stream().map(Candidate::concurrencyKey).toList();
    if (lock && byFirstJob.size() < open.length) {
      Set<String> empty = new HashSet<>(List.of(open));
      byFirstJob.forEach(empty::remove);
      mapper.deleteEmptyKeys(queue.name(), empty.toArray(String[]::new));
    }
    List<Candidate> jobs = new ArrayList<>();
    Map<String, Long> selected = new HashMap<>();
    String[] keys = byFirstJob.stream().limit(count).toArray(String[]::new);
    for (Candidate job : mapper.firstJobs(queue.name(), keys, (int) Math.min(count, queue.keyLimit()), lock)) {
      if (jobs.size() < count && selected.merge(job.concurrencyKey(), 1L, Long::sum) <= room(job.concurrencyKey())) {
        jobs.add(job);
      }
    }
    return jobs;
  }

  private long room(String key) {
    return key.equals(FairMapper.NO_KEY) ? Long.MAX_VALUE : queue.keyLimit() - claimsByKey.getOrDefault(key, 0L);
  }
}
