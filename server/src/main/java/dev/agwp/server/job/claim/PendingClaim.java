package dev.agwp.server.job.claim;

import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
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
