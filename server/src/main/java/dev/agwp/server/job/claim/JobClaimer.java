package dev.agwp.server.job.claim;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import dev.agwp.server.job.store.ClaimMapper;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.Stretch;
import dev.agwp.server.job.write.Bookmarks;
import dev.agwp.server.job.write.Claimer;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The claim algorithm. Requests for the same queues and the same number of jobs form a group, which shares its statements. */
public final class JobClaimer implements Claimer {
  private final JobWrites writes;
  private final LimitedQueues limited;
  private final Bookmarks bookmarks;

  public JobClaimer(JobWrites writes, LimitedQueues limited, Bookmarks bookmarks) {
    this.writes = writes;
    this.limited = limited;
    this.bookmarks = bookmarks;
  }

  /** @param claimsAhead the group's only request if that claims ahead, and otherwise null */
  private record Group(List<String> queues, int maxJobs, @Nullable PendingClaim claimsAhead) {
    static Group of(PendingClaim claim) {
      Claiming request = claim.request();
      return new Group(request.queues(), request.maxJobsNow(), request.maxJobsAhead() > 0 ? claim : null);
    }
  }

  @Override
  public List<List<JobRow>> claim(Transaction tx, List<Claiming> requests) {
    List<PendingClaim> claims = requests.stream().map(PendingClaim::new).toList();
    addHeldJobs(tx, claims.stream().filter(claim -> claim.request().requestId() != null).toList());
    Map<Group, List<PendingClaim>> groups = claims.stream().filter(PendingClaim::isEmpty)
        .collect(groupingBy(Group::of, LinkedHashMap::new, toList()));
    if (!groups.isEmpty()) {
      writes.due().settleBeforeClaim(tx);
    }
    claimNewJobs(tx, groups);
    return claims.stream().map(PendingClaim::jobs).toList();
  }

  /** Returns whether any of the queues has a limit or concurrency keys. */
  boolean isLimited(Collection<String> queues) {
    return limited.isAmong(queues);
  }

  /** Sorts the jobs of one request into the order of its first response. */
  private static List<JobRow> byPosition(List<JobRow> jobs) {
    return jobs.stream().sorted(Comparator.comparing(JobRow::claimPosition)).toList();
  }

  /** Adds to each retried request the jobs that it has already claimed. */
  private static void addHeldJobs(Transaction tx, List<PendingClaim> claims) {
    if (claims.isEmpty()) {
      return;
    }
    List<JobRow> held = ClaimMapper.of(tx).findClaimed(PendingClaim.requests(claims));
    for (PendingClaim claim : claims) {
      for (JobRow job : byPosition(held.stream().filter(claim.request()::gave).toList())) {
        claim.request().memory().requireRow(job.jobId(), job.bytes());
        claim.add(job);
      }
    }
  }

  private void claimNewJobs(Transaction tx, Map<Group, List<PendingClaim>> groups) {
    // Decided once, because a queue that becomes limited later in this transaction has not been locked.
    List<Group> limitedGroups = groups.keySet().stream().filter(group -> isLimited(group.queues())).toList();
    // Starts with the queues that another transaction has locked, and gains those that have no more jobs.
    Set<String> skipped = new HashSet<>();
    if (!limitedGroups.isEmpty()) {
      skipped.addAll(limited.lock(tx, limitedGroups.stream().flatMap(group -> group.queues().stream()).toList()));
    }
    groups.forEach((group, claims) -> {
      if (!limitedGroups.contains(group)) {
        claimUnlimited(tx, group, claims);
        return;
      }
      if (group.maxJobs() == 0) {
        return;
      }
      List<String> queues = group.queues().stream().filter(queue -> !skipped.contains(queue)).toList();
      if (queues.isEmpty() || !new LimitedClaim(tx, writes, limited, queues, group.maxJobs()).fill(claims)) {
        skipped.addAll(queues);
      }
    });
  }

  private void claimUnlimited(Transaction tx, Group group, List<PendingClaim> claims) {
    ClaimMapper mapper = ClaimMapper.of(tx);
    List<Claiming> requests = PendingClaim.requests(claims);
    Map<String, List<Stretch>> stretches = bookmarks.stretches(group.queues());
    int maxJobs = group.claimsAhead() == null ? group.maxJobs() : maxJobsWithThoseAhead(mapper, requests.get(0), stretches == null);
    if (maxJobs == 0) {
      return;
    }
    int total = claims.size() * maxJobs;
    List<JobRow> jobs;
    if (stretches != null) {
      jobs = mapper.claimFromBookmarks(stretches, requests, maxJobs, total);
    } else if (group.queues().size() == 1) {
      jobs = mapper.claim(group.queues().get(0), requests, maxJobs, total);
    } else {
      jobs = mapper.claimFromAny(group.queues(), requests, maxJobs, total);
    }
    bookmarks.claimed(group.queues(), jobs);
    PendingClaim.distribute(tx, writes, claims, jobs.stream().sorted(JobRow.CLAIM_ORDER).toList());
  }

  /**
   * The claim statement stops at a job that must not wait, but locks all its candidates. Counting first avoids 1,000 locks for one job.
   *
   * @param counts false while bookmarks are in use, because counting would read the dead index entries that they skip
   */
  private static int maxJobsWithThoseAhead(ClaimMapper mapper, Claiming request, boolean counts) {
    int room = request.memory().roomForRows(request.maxJobsInAll());
    Integer mayWait = counts ? mapper.countJobsThatMayWait(request.queues(), room) : null;
    return mayWait == null ? room : Math.max(request.maxJobsNow(), mayWait);
  }
}
