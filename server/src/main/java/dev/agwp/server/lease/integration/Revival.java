package dev.agwp.server.lease.integration;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.Reason.STALE_BASE;

import dev.agwp.server.lease.CoveredPath;
import dev.agwp.server.lease.LeaseRepo;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Transaction;
import java.util.List;

/** Whether a change that was rejected may be validated again, when its job is retried or rerun. */
public final class Revival {
  private Revival() {}

  /**
   * Nothing may have come in that counted on its rejection: a later change of the same paths that builds on one from before. Nor may
   * one from between its base and itself stand again, which was rejected when it came.
   *
   * @throws ApiException {@code failed_precondition} when something has
   */
  static void require(Transaction tx, List<String> jobIds) {
    for (IntegrationRow rejected : IntegrationMapper.of(tx).ofJobs(jobIds.toArray(String[]::new))) {
      String jobId = rejected.jobId();
      // So that nothing comes in between the question and the commit.
      LeaseRepo.lock(tx, rejected.repo());
      List<String> paths = rejected.pathList();
      List<CoveredPath.Range> ranges = CoveredPath.rangesOf(paths);
      IntegrationRow base = rejected.base() == null ? null : IntegrationMapper.of(tx).find(rejected.base());
      if (rejected.base() != null && base == null) {
        throw new ApiException(FAILED_PRECONDITION, "job " + jobId + " validates integration " + rejected.integrationId()
            + ", which was rejected, and its base is no longer kept; integrate the change again").because(STALE_BASE);
      }
      Changed changed = changed(tx, rejected, base, ranges);
      if (changed != null) {
        throw new ApiException(FAILED_PRECONDITION, "job " + jobId + " validates integration " + rejected.integrationId()
            + ", which was rejected, and integration " + changed.integrationId() + " has changed " + paths.get(changed.place())
            + " without building on it; integrate the change again").because(STALE_BASE);
      }
    }
  }

  private static Changed changed(Transaction tx, IntegrationRow rejected, IntegrationRow base, List<CoveredPath.Range> ranges) {
    IntegrationMapper integrations = IntegrationMapper.of(tx);
    Changed after = integrations.firstChangedWithout(rejected.repo(), ranges, rejected.sequence(), Long.MAX_VALUE);
    return after != null || base == null ? after
        : integrations.firstChangedBetween(rejected.repo(), ranges, base.sequence(), rejected.sequence());
  }
}
