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
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Puts the copy of a rerun job into the dependency graph. The transaction must have locked the original. */
public final class GraphRerun {
  private final DependencyMapper dependencies;
  private final String originalId;
  private final String copyId;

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
   * @param requeue queues the cancelled jobs with these IDs again
   */
  public void moveDependents(@Nullable String parentId, Consumer<String[]> requeue) {
    List<Dependent> level = blockedDependents(new String[] {originalId}).stream()
        .filter(each -> !each.job().jobId().equals(parentId) && !originalId.equals(each.parentId())).toList();
    if (level.isEmpty()) {
      return;
    }
    String[] direct = level.stream().map(each -> each.job().jobId()).toArray(String[]::new);
    dependencies.link(new String[] {copyId});
    dependencies.moveEdges(direct, originalId, copyId);
    dependencies.replaceInAfter(direct, originalId, copyId);
    dependencies.touch(direct);

    // Each level is read after the previous one is requeued, so it includes the jobs that BlockedJobs cancelled concurrently.
    List<String> requeued = new ArrayList<>();
    Set<UniqueKey> usedKeys = new HashSet<>();
    for (String[] jobIds = toRequeue(level, usedKeys); jobIds.length > 0; jobIds = toRequeue(blockedDependents(jobIds), usedKeys)) {
      requeue.accept(jobIds);
      requeued.addAll(List.of(jobIds));
    }
    // BlockedJobs cancels a job again if another of its dependencies has failed too.
    dependencies.unsettleFailed(requeued.toArray(String[]::new));
  }

  /** Omits a dependent that was itself rerun, because its copy has replaced it and the work would otherwise run twice. */
  private List<Dependent> blockedDependents(String[] jobIds) {
    List<Dependent> all = dependencies.lockDependents(jobIds);
    Set<String> replaced = all.stream().map(Dependent::rerunOf).filter(Objects::nonNull).collect(Collectors.toSet());
    return all.stream().filter(each -> each.job().blockedBy() != null && !replaced.contains(each.job().jobId())).toList();
  }

  /** Of several cancelled jobs with one unique key, only the first can be queued. */
  private static String[] toRequeue(List<Dependent> dependents, Set<UniqueKey> usedKeys) {
    List<String> jobIds = new ArrayList<>();
    for (Dependent each : dependents) {
      if (each.cancelledByDependency() && (each.uniqueKey() == null || usedKeys.add(new UniqueKey(each.job().queue(), each.uniqueKey())))) {
        jobIds.add(each.job().jobId());
      }
    }
    return jobIds.toArray(String[]::new);
  }
}
