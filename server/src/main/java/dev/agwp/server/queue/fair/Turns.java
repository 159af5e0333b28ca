package dev.agwp.server.queue.fair;

import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.agwp.server.queue.fair.FairMapper.Cursor;
import dev.agwp.server.queue.fair.FairMapper.Expired;
import dev.agwp.server.queue.fair.FairMapper.KeyClaims;
import dev.agwp.server.queue.fair.FairMapper.KeyInUse;
import dev.agwp.server.queue.fair.KeyWalk.OpenKey;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The next jobs of a fair queue: first its expired claims, and then one job of each key in turn. The cost does not depend on any key's backlog. */
public final class Turns {
  private final FairMapper mapper;
  private final ParkingMapper parking;
  private final FairQueue queue;
  private final boolean lock;
  private final Map<String, Long> claimsByKey = new HashMap<>();
  private final Map<String, Long> reclaimsByKey = new HashMap<>();
  private final KeyWalk walk;
  private final List<Turn> turns = new ArrayList<>();
  @Nullable
  private Cursor lastOffered;

  /** An expired claim has no cursor, because it does not use its key's turn. */
  private record Turn(Candidate job, @Nullable Cursor cursor) {}

  /** The job at this index, among those of the key. */
  private record Slot(OpenKey key, int index) {}

  private Turns(Transaction tx, FairQueue queue, boolean lock) {
    this.mapper = FairMapper.of(tx);
    this.parking = ParkingMapper.of(tx);
    this.queue = queue;
    this.lock = lock;
    this.walk = new KeyWalk(mapper, queue, lock, key -> Math.min(
        queue.keyClaimsLeft(key.concurrencyKey(), claimsByKey.getOrDefault(key.concurrencyKey(), 0L)),
        keyRateLeft(key.concurrencyKey(), key.recentClaims())));
  }

  /** Selects and locks the candidates for a claim of this many jobs. The transaction must have locked the queue. */
  public static Turns lockNext(Transaction tx, FairQueue queue, int count) {
    Turns turns = new Turns(tx, queue, true);
    if (!queue.paused()) {
      turns.openDueKeys();
      turns.select(Math.min(count, requireNonNullElse(queue.rateLeft(), Long.MAX_VALUE)), requireNonNullElse(queue.claimsLeft(), Long.MAX_VALUE));
    }
    return turns;
  }

  /** Like {@link #lockNext}, but locks nothing and ignores the limits of the queue. */
  public static Turns peek(Transaction tx, FairQueue queue, int count) {
    Turns turns = new Turns(tx, queue, false);
    turns.select(count, count);
    return turns;
  }

  public FairQueue queue() {
    return queue;
  }

  /** Returns the jobs in the order of their turns. */
  public List<Candidate> jobs() {
    return turns.stream().map(Turn::job).toList();
  }

  /** Returns whether the selection may have skipped a key that is at one of its limits. */
  public boolean skippedFullKey() {
    return walk.sawFullKey() || queue.hasParkedKeys();
  }

  /** Records that the jobs with these numbers were claimed. */
  public void claimed(Set<Long> seqs) {
    List<Turn> served = turns.stream().filter(turn -> seqs.contains(turn.job().seq())).toList();
    Cursor cursor = served.size() == turns.size() ? walk.stoppedAt().orElse(null) : null;
    for (int i = served.size() - 1; cursor == null && i >= 0; i--) {
      cursor = served.get(i).cursor();
    }
    // Keys whose jobs were locked, or less urgent than those of another queue, lose their turn. Otherwise they would block all other keys.
    if (cursor == null && served.isEmpty()) {
      cursor = lastOffered;
    }
    if (cursor != null) {
      mapper.moveCursor(queue.name(), cursor);
    }
    if (queue.keyRateLimit() != null && !served.isEmpty()) {
      mapper.addClaims(queue.name(), served.stream().collect(groupingBy(turn -> turn.job().concurrencyKey(), counting())).entrySet().stream()
          .map(claims -> new KeyClaims(claims.getKey(), claims.getValue())).toList());
      mapper.deleteOldClaims(queue);
    }
    parkSkippedKeys();
  }

  private void openDueKeys() {
    if (queue.hasParkedKeys() && queue.keyRateLimit() != null) {
      parking.openKeys(queue.name(), 1, queue.nowMs());
      // These were closed by a clock that was ahead.
      parking.openKeys(queue.name(), queue.windowEndMs(), Long.MAX_VALUE);
    }
  }

  /** Removes the keys that the walk skipped from the path of later walks. */
  private void parkSkippedKeys() {
    String[] empty = walk.emptyKeys();
    if (empty.length > 0) {
      parking.deleteEmptyKeys(queue.name(), empty);
    }
    String[] rateLimited = walk.rateLimitedKeys();
    if (rateLimited.length >= ParkingMapper.MIN_SKIPPED) {
      parking.closeKeys(queue, rateLimited);
      parking.park(mapper.claimableOfKeys(queue, rateLimited, ParkingMapper.MAX_PARKED).toArray(Long[]::new));
    }
  }

  private void select(long maxJobs, long maxQueuedJobs) {
    if (maxJobs <= 0) {
      return;
    }
    List<KeyInUse> inUse = mapper.keysInUse(queue.name());
    inUse.forEach(key -> claimsByKey.put(key.concurrencyKey(), key.claims()));
    if (inUse.stream().anyMatch(key -> key.expired() > 0)) {
      addExpiredClaims(maxJobs);
    }
    // Also beside enough expired claims, so that one of low priority cannot make the queue lose against other queues forever.
    long wanted = Math.min(maxJobs, maxQueuedJobs);
    if (wanted > 0) {
      addQueuedJobs(walk.next((int) wanted), (int) wanted);
    }
  }

  /** An expired claim already counts against its key's concurrency, so only the rate limit applies. */
  private void addExpiredClaims(long maxJobs) {
    for (Expired job : mapper.expiredClaims(queue, lock)) {
      if (turns.size() < maxJobs && keyRateLeft(job.concurrencyKey(), job.recentClaims()) > 0) {
        turns.add(new Turn(job.toCandidate(), null));
        reclaimsByKey.merge(job.concurrencyKey(), 1L, Long::sum);
      }
    }
  }

  private long keyRateLeft(String key, long recentClaims) {
    return queue.keyRateLeft(key, recentClaims + reclaimsByKey.getOrDefault(key, 0L));
  }

  /** Deals the turns as if every key had enough jobs, and deals again after it has read which keys have fewer. */
  private void addQueuedJobs(KeyWalk.Order order, int wanted) {
    Map<String, List<Candidate>> jobs = new HashMap<>();
    Set<String> drained = new HashSet<>();
    while (true) {
      List<Slot> slots = deal(order, wanted, jobs, drained);
      lastOffered = slots.isEmpty() ? lastOffered : slots.get(slots.size() - 1).key().cursor();
      List<Slot> unread = slots.stream().filter(slot -> slot.index() >= jobsOf(jobs, slot.key().key()).size()).toList();
      if (unread.isEmpty()) {
        slots.forEach(slot -> turns.add(new Turn(jobsOf(jobs, slot.key().key()).get(slot.index()), slot.key().cursor())));
        return;
      }
      // Reading ahead keeps the number of statements logarithmic.
      int jobsPerKey = 2 * unread.stream().mapToInt(Slot::index).max().orElseThrow() + 1;
      String[] keys = unread.stream().map(slot -> slot.key().key()).distinct().toArray(String[]::new);
      Map<String, List<Candidate>> read = firstJobs(keys, jobsPerKey);
      for (String key : keys) {
        jobs.put(key, jobsOf(read, key).stream().limit(jobsPerKey).toList());
        if (jobsOf(read, key).size() < jobsPerKey) {
          drained.add(key);
        }
      }
    }
  }

  /** Merges the first claimable and the first parked jobs of each key, so only the first {@code jobsPerKey} are certain to have no gap. */
  private Map<String, List<Candidate>> firstJobs(String[] keys, int jobsPerKey) {
    List<Candidate> jobs = new ArrayList<>(mapper.firstJobs(queue, keys, jobsPerKey, lock));
    if (queue.hasParkedKeys()) {
      jobs.addAll(parking.firstJobs(queue.name(), keys, jobsPerKey, lock));
    }
    return jobs.stream().sorted(Candidate.CLAIM_ORDER).collect(groupingBy(Candidate::concurrencyKey));
  }

  private static List<Slot> deal(KeyWalk.Order order, int wanted, Map<String, List<Candidate>> jobs, Set<String> drained) {
    List<Slot> slots = new ArrayList<>();
    Map<String, Integer> dealt = new HashMap<>();
    List<OpenKey> round = new ArrayList<>(order.once());
    round.addAll(order.repeated());
    for (int before = -1; before < slots.size(); round = order.repeated()) {
      before = slots.size();
      for (OpenKey key : round) {
        int index = dealt.getOrDefault(key.key(), 0);
        if (slots.size() < wanted && index < key.room() && (index < jobsOf(jobs, key.key()).size() || !drained.contains(key.key()))) {
          slots.add(new Slot(key, index));
          dealt.put(key.key(), index + 1);
        }
      }
    }
    return slots;
  }

  private static List<Candidate> jobsOf(Map<String, List<Candidate>> jobs, String key) {
    return jobs.getOrDefault(key, List.of());
  }
}
