package dev.agwp.server.job.claim;

import static java.util.Comparator.comparing;

import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.ClaimMapper.Position;
import dev.agwp.server.job.store.ClaimMapper.Turn;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.fair.Candidate;
import dev.agwp.server.queue.fair.FairMapper;
import dev.agwp.server.queue.fair.ParkedJobs;
import dev.agwp.server.queue.fair.Turns;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Claims jobs for one group of requests from queues of which some are limited. The transaction must have locked the queues. */
final class LimitedClaim {
  private final Transaction tx;
  private final JobWrites writes;
  private final LimitedQueues limited;
  private final List<String> queues;
  private final int maxJobs;
  /** The queues that are not fair, whose jobs the statement finds in claim order. */
  private final List<String> scanned;
  /** The unclaimed candidates that the statement does not find itself, by seq: parked jobs, and those of the fair queues. */
  private final Map<Long, Turn> turns = new HashMap<>();
  private final Map<String, ParkedJobs> parked = new HashMap<>();
  private final Set<Long> claimed = new HashSet<>();

  LimitedClaim(Transaction tx, JobWrites writes, LimitedQueues limited, List<String> queues, int maxJobs) {
    this.tx = tx;
    this.writes = writes;
    this.limited = limited;
    this.queues = queues;
    this.maxJobs = maxJobs;
    this.scanned = new ArrayList<>(queues);
  }

  /** Fills the requests in order, and returns false if the queues have no more jobs to claim. */
  boolean fill(List<PendingClaim> claims) {
    int count = claims.size() * maxJobs;
    List<Turns> fair = FairMapper.of(tx).find(queues.toArray(String[]::new)).stream().map(queue -> Turns.lockNext(tx, queue, count)).toList();
    fair.forEach(this::addTurns);
    List<String> keyed = scanned.stream().filter(queue -> limited.isAmong(List.of(queue))).toList();
    if (!keyed.isEmpty()) {
      ParkedJobs.of(tx, keyed).forEach(jobs -> addParked(jobs, count));
    }
    boolean mayHaveMore = claim(claims);
    if (!keyed.isEmpty()) {
      ParkedJobs.parkBacklogs(tx, keyed, count);
    }
    fair.forEach(queue -> queue.claimed(claimed));
    return mayHaveMore;
  }

  /** A fair queue competes with other queues through its most urgent candidate, and its candidates keep the order of their turns. */
  private void addTurns(Turns fair) {
    scanned.remove(fair.queue().name());
    List<Candidate> jobs = fair.jobs();
    jobs.stream().map(job -> new Position(job.priority(), job.runAt(), job.seq())).min(Position.ORDER).ifPresent(first -> {
      for (int turn = 0; turn < jobs.size(); turn++) {
        Candidate job = jobs.get(turn);
        turns.put(job.seq(),
            new Turn(new Position(first.priority(), first.runAt() + turn, job.seq()), fair.queue().name(), null, job.bytes(), job.isQueued()));
      }
    });
  }

  private void addParked(ParkedJobs jobs, int count) {
    String queue = jobs.queue().name();
    parked.put(queue, jobs);
    for (Candidate job : jobs.lockNext(count)) {
      turns.put(job.seq(), new Turn(new Position(job.priority(), job.runAt(), job.seq()), queue, job.concurrencyKey(), job.bytes(), true));
    }
  }

  /**
   * Repeats the statement, because the candidates of one statement can exceed the limit of their key. Each repetition starts after the first job of
   * the previous one, so that the jobs that wait for their keys are read only once.
   */
  private boolean claim(List<PendingClaim> claims) {
    List<PendingClaim> waiting = claims;
    Position after = null;
    boolean lowerPriority = false;
    long bytesLeft = 0;
    while (!waiting.isEmpty()) {
      if (scanned.isEmpty() && turns.isEmpty()) {
        return false;
      }
      int filled = waiting.get(0).size();
      bytesLeft = filled == 0 ? waiting.get(0).request().payloadBytesMax() : bytesLeft;
      List<JobRow> jobs = ClaimMapper.of(tx).claimLimited(queues, scanned, turns.isEmpty() ? null : List.copyOf(turns.values()),
          parked.isEmpty() ? null : parked.values().stream().flatMap(queue -> queue.usage().stream()).toList(),
          PendingClaim.requests(waiting), maxJobs, waiting.size() * maxJobs - filled, filled, bytesLeft, after, lowerPriority)
          .stream().sorted(comparing(this::position, Position.ORDER)).toList();
      if (jobs.isEmpty()) {
        if (after == null || lowerPriority) {
          return false;
        }
        lowerPriority = true;
        continue;
      }
      after = position(jobs.get(0));
      lowerPriority = false;
      bytesLeft -= jobs.stream().mapToLong(JobRow::bytes).sum();
      // A partial batch continues only if a key can have cut it short, and its payload budget cannot have.
      boolean topsUp =
          bytesLeft >= JsonObject.BYTES_MAX && jobs.stream().anyMatch(job -> job.concurrencyKey() != null && scanned.contains(job.queue()));
      deliver(waiting, jobs);
      waiting = waiting.stream().filter(claim -> topsUp ? claim.size() < maxJobs : claim.isEmpty()).toList();
    }
    return true;
  }

  private Position position(JobRow job) {
    Turn turn = turns.get(job.seq());
    return turn == null ? Position.of(job) : turn.position();
  }

  private void deliver(List<PendingClaim> claims, List<JobRow> jobs) {
    PendingClaim.distribute(tx, writes, claims, jobs);
    limited.claimed(tx, jobs.stream().map(JobRow::queue).toList());
    for (JobRow job : jobs) {
      claimed.add(job.seq());
      turns.remove(job.seq());
      ParkedJobs ofQueue = parked.get(job.queue());
      if (ofQueue != null && job.concurrencyKey() != null) {
        ofQueue.claimed(job.concurrencyKey());
      }
    }
  }
}
