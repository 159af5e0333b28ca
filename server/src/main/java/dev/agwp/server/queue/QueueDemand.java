package dev.agwp.server.queue;

import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.message.Queue;
import dev.agwp.server.queue.fair.Candidate;
import dev.agwp.server.queue.fair.FairMapper;
import dev.agwp.server.queue.fair.FairMapper.KeyInUse;
import dev.agwp.server.queue.fair.FairQueue;
import dev.agwp.server.queue.fair.ParkedJobs;
import dev.agwp.server.queue.fair.Turns;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A queue's load, and how much of it waits for workers rather than for concurrency keys.
 *
 * @param demand how many jobs could be running now
 * @param readyAgeMs how long the oldest job whose key has room has been claimable, or null if there is none
 */
public record QueueDemand(QueueLoad load, int demand, @Nullable Long readyAgeMs) {
  private static final int MAX_READY_JOBS = 1_000;
  /** In a queue that is not fair, the backlog of a full key is in the claim order until a claim parks it. */
  private static final int MAX_SCANNED_JOBS = 10_000;

  /** A queue's limits, and its claimable jobs if it is not limited. */
  public record Backlog(String name, boolean paused, boolean limited, @Nullable Long concurrencyLimit, long keyLimit, long jobs) {}

  /** The claimable jobs of one key, and the age of the oldest. */
  public record KeyBacklog(@Nullable String concurrencyKey, long jobs, long ageMs) {}

  private record Ready(long jobs, @Nullable Long ageMs) {}

  /** Returns one for each name. The names must be in the database's order. */
  static List<QueueDemand> of(Transaction tx, List<String> names) {
    List<QueueLoad> loads = QueueLoad.of(tx, names);
    String[] waiting = loads.stream().filter(load -> load.ageMs() != null).map(QueueLoad::queue).toArray(String[]::new);
    Map<String, Backlog> backlogs = waiting.length == 0 ? Map.of()
        : QueueMapper.of(tx).backlogs(waiting, MAX_READY_JOBS).stream().collect(toMap(Backlog::name, Function.identity()));
    String[] limited = backlogs.values().stream().filter(Backlog::limited).map(Backlog::name).toArray(String[]::new);
    Map<String, FairQueue> fair = limited.length == 0 ? Map.of()
        : FairMapper.of(tx).find(limited).stream().collect(toMap(FairQueue::name, Function.identity()));
    return loads.stream().map(load -> backlogs.containsKey(load.queue())
        ? of(tx, load, requireNonNull(backlogs.get(load.queue())), fair.get(load.queue())) : new QueueDemand(load, (int) load.claimed(), null))
        .toList();
  }

  private static QueueDemand of(Transaction tx, QueueLoad load, Backlog backlog, @Nullable FairQueue fair) {
    Ready ready =
        fair != null ? inTurn(tx, load, fair) : backlog.limited() ? inClaimOrder(tx, load, backlog) : new Ready(backlog.jobs(), load.ageMs());
    long room = backlog.paused() ? 0 : Math.max(0, requireNonNullElse(backlog.concurrencyLimit(), Long.MAX_VALUE) - load.claimed());
    return new QueueDemand(load, (int) (load.claimed() + Math.min(Math.min(ready.jobs(), MAX_READY_JOBS), room)), ready.ageMs());
  }

  private static Ready inTurn(Transaction tx, QueueLoad load, FairQueue queue) {
    Turns turns = Turns.peek(tx, queue, MAX_READY_JOBS);
    Long ageMs = turns.jobs().stream().map(job -> queue.nowMs() - job.claimableSince()).max(Long::compare).orElse(null);
    return new Ready(turns.jobs().stream().filter(Candidate::isQueued).count(), turns.skippedFullKey() ? ageMs : load.ageMs());
  }

  private static Ready inClaimOrder(Transaction tx, QueueLoad load, Backlog backlog) {
    Map<String, Long> claims = FairMapper.of(tx).keysInUse(load.queue()).stream().collect(toMap(KeyInUse::concurrencyKey, KeyInUse::claims));
    List<ParkedJobs> parked = ParkedJobs.of(tx, List.of(load.queue()));
    List<KeyBacklog> keys = new ArrayList<>(QueueMapper.of(tx).firstJobsByKey(load.queue(), MAX_SCANNED_JOBS));
    for (ParkedJobs jobs : parked) {
      jobs.peek(MAX_READY_JOBS).forEach(job -> keys.add(new KeyBacklog(job.concurrencyKey(), 1, jobs.queue().nowMs() - job.runAt())));
    }
    Map<String, Long> counted = new HashMap<>(claims);
    long jobs = 0;
    Long ageMs = null;
    boolean sawFullKey = !parked.isEmpty();
    for (KeyBacklog key : keys) {
      String name = key.concurrencyKey();
      if (name == null) {
        jobs += key.jobs();
      } else if (claims.getOrDefault(name, 0L) < backlog.keyLimit()) {
        long ready = Math.min(key.jobs(), backlog.keyLimit() - counted.getOrDefault(name, 0L));
        counted.merge(name, ready, Long::sum);
        jobs += ready;
      } else {
        sawFullKey = true;
        continue;
      }
      ageMs = Math.max(requireNonNullElse(ageMs, 0L), key.ageMs());
    }
    return new Ready(jobs, sawFullKey ? ageMs : load.ageMs());
  }

  Queue addTo(Queue queue) {
    return queue.depth(load.depth()).oldestClaimableAgeSeconds(load.oldestClaimableAgeSeconds()).demand(demand)
        .oldestReadyAgeSeconds(oldestReadyAgeSeconds()).haltedSequences(load.haltedSequences() == 0 ? null : load.haltedSequences());
  }

  /** Returns {@link #readyAgeMs} in seconds. */
  @Nullable
  public Long oldestReadyAgeSeconds() {
    return readyAgeMs == null ? null : readyAgeMs / 1000;
  }
}
