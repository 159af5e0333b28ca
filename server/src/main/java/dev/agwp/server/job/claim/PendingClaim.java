package dev.agwp.server.job.claim;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.storage.Transaction;
import java.util.ArrayList;
import java.util.List;

/** A request, and the jobs that the current transaction has found for it so far. */
final class PendingClaim {
  private final Claiming request;
  private final List<JobRow> jobs = new ArrayList<>();

  PendingClaim(Claiming request) {
    this.request = request;
  }

  static List<Claiming> requests(List<PendingClaim> claims) {
    return claims.stream().map(PendingClaim::request).toList();
  }

  /** Adds newly claimed jobs to their requests. The jobs must be in the statement's order, in which the numbering restarts for each request. */
  static void distribute(Transaction tx, JobWrites writes, List<PendingClaim> claims, List<JobRow> jobs) {
    int next = 0;
    for (PendingClaim claim : claims) {
      int first = next;
      while (next < jobs.size() && jobs.get(next).claimPosition() == claim.size() + 1) {
        JobRow job = jobs.get(next++);
        claim.request().memory().addRow(job.jobId(), job.bytes());
        claim.add(job);
      }
      writes.claimed(tx, claim.request(), jobs.subList(first, next));
    }
  }

  Claiming request() {
    return request;
  }

  List<JobRow> jobs() {
    return List.copyOf(jobs);
  }

  int size() {
    return jobs.size();
  }

  boolean isEmpty() {
    return jobs.isEmpty();
  }

  void add(JobRow job) {
    jobs.add(job);
  }
}
