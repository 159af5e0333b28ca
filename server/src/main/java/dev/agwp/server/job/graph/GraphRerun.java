package dev.agwp.server.job.graph;

import dev.agwp.server.job.graph.DependencyMapper.Dependent;
import dev.agwp.server.job.store.JobMapper.UniqueKey;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Puts the copy of a rerun job into the dependency graph. The transaction must have locked the original. */
public final class GraphRerun {
  private final DependencyMapper dependencies;
  private final String originalId;
  private final String copyId;

  /** A dependent job that was cancelled and is queued again. */
  public record Requeued(String jobId, String queue, long attempts, long updatedAt) {}

  public GraphRerun(Transaction tx, String originalId, String copyId) {
    this.dependencies = DependencyMapper.of(tx);
    this.originalId = originalId;
    this.copyId = copyId;
  }

  /** Makes the copy wait for the original's dependencies. The original's edges have the results of those that retention has deleted. */
  public void copyDependencies(List<String> after) {
    if (!after.isEmpty()) {
      dependencies.link(after.toArray(String[]::new));
      dependencies.copyEdges(originalId, copyId, after.toArray(String[]::new));
    }
  }

  /**
   * Makes the original's blocked dependents wait for the copy, and requeues the jobs that its failure cancelled, directly or indirectly. The
   * original's own children are left alone, because the copy enqueues new ones.
   *
   * @param parentId the original's parent, which does not wait for the copy, because its step names the original
   */
  public List<Requeued> moveDependents(@Nullable String parentId) {
    List<Dependent> level = blockedDependents(new String[] {originalId}).stream()
        .filter(job -> !job.jobId().equals(parentId) && !originalId.equals(job.parentId())).toList();
    if (level.isEmpty()) {
      return List.of();
    }
    String[] direct = level.stream().map(Dependent::jobId).toArray(String[]::new);
    dependencies.link(new String[] {copyId});
    dependencies.moveEdges(direct, originalId, copyId);
    dependencies.replaceInAfter(direct, originalId, copyId);

    // Each level is read after the previous one is requeued, so it includes the jobs that BlockedJobs cancelled concurrently.
    List<Requeued> requeued = new ArrayList<>();
    Set<UniqueKey> usedKeys = new HashSet<>();
    for (String[] jobIds = toRequeue(level, usedKeys); jobIds.length > 0; jobIds = toRequeue(blockedDependents(jobIds), usedKeys)) {
      requeued.addAll(dependencies.requeue(jobIds));
    }
    // BlockedJobs cancels a job again if another of its dependencies has failed too.
    dependencies.unsettleFailed(requeued.stream().map(Requeued::jobId).toArray(String[]::new));
    return requeued;
  }

  /** Omits a dependent that was itself rerun, because its copy has replaced it and the work would otherwise run twice. */
  private List<Dependent> blockedDependents(String[] jobIds) {
    List<Dependent> all = dependencies.lockDependents(jobIds);
    Set<String> replaced = all.stream().map(Dependent::rerunOf).filter(Objects::nonNull).collect(Collectors.toSet());
    return all.stream().filter(job -> job.blocked() && !replaced.contains(job.jobId())).toList();
  }

  /** Of several cancelled jobs with one unique key, only the first can be queued. */
  private static String[] toRequeue(List<Dependent> dependents, Set<UniqueKey> usedKeys) {
    List<String> jobIds = new ArrayList<>();
    for (Dependent job : dependents) {
      if (job.cancelledByDependency() && (job.uniqueKey() == null || usedKeys.add(new UniqueKey(job.queue(), job.uniqueKey())))) {
        jobIds.add(job.jobId());
      }
    }
    return jobIds.toArray(String[]::new);
  }
}
