package dev.agwp.server.job.step;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.PAYLOAD_TOO_LARGE;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.job.graph.DependencyMapper;
import dev.agwp.server.job.graph.DependencyMapper.Edge;
import dev.agwp.server.job.step.StepMapper.Child;
import dev.agwp.server.job.step.StepMapper.Usage;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobQueueRow;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Writes the steps of one held job, which the transaction must have locked through the fencing guard. */
final class StepWriter {
  static final int MAX_STEPS = 1_000;
  private static final int MAX_BYTES = 1024 * 1024;
  private static final int MAX_CHILDREN = 25_000;

  private final Transaction tx;
  private final StepMapper steps;
  private final JobWrites writes;
  private final HolderCall call;
  private final JobRow job;

  StepWriter(Transaction tx, JobWrites writes, HolderCall call, JobRow job) {
    this.tx = tx;
    this.steps = StepMapper.of(tx);
    this.writes = writes;
    this.call = call;
    this.job = job;
  }

  /** Returns the stored step. Only the first call for a name calls {@code enqueueChildren}. */
  StepRow save(NewStep step, Function<Transaction, List<JobRow>> enqueueChildren) {
    StepRow stored = steps.find(job.seq(), step.name());
    if (stored != null && stored.wakeAt() != null) {
      throw stored.nameInUse();
    }
    if (stored != null && stored.waits() != step.waits()) {
      throw new ApiException(INVALID_ARGUMENT, "wait must be " + stored.waits() + ", as in the stored step " + step.name() + "; use another name")
          .at("wait");
    }
    if (stored != null && stored.revision() >= step.revision()) {
      return stored;
    }
    Usage usage = steps.usage(job.seq());
    checkLimit(usage.bytes() + StepRow.bytes(step.value()) - StepRow.bytes(stored == null ? null : stored.value()), MAX_BYTES,
        "bytes of step values");
    if (stored == null) {
      checkLimit(usage.steps() + 1L, MAX_STEPS, "steps");
      checkLimit((long) usage.children() + step.children(), MAX_CHILDREN, "children");
    }
    StepRow saved = steps.save(job, step, usage.steps() + 1);
    String detail = "step=" + saved.name() + " revision=" + saved.revision() + " children=" + saved.children();
    AuditLog.add(tx, JobEvents.stepSaved(call, job.header(), saved.value(), detail, saved.savedAt()));
    if (stored == null && step.children() > 0) {
      List<JobRow> children = enqueue(enqueueChildren);
      steps.addChildren(saved, IntStream.range(0, children.size()).mapToObj(place -> new Child(place, children.get(place).jobId())).toList());
    }
    return saved;
  }

  static void checkLimit(long total, int limit, String unit) {
    if (total > limit) {
      throw new ApiException(PAYLOAD_TOO_LARGE, "a job can have at most " + limit + " " + unit + "; move part of the work into child jobs");
    }
  }

  private List<JobRow> enqueue(Function<Transaction, List<JobRow>> enqueueChildren) {
    try {
      return enqueueChildren.apply(tx);
    } catch (ApiException rejected) {
      // The SDKs would report the status 409 as a lost claim.
      throw rejected.code() == FAILED_PRECONDITION
          ? new ApiException(INVALID_ARGUMENT, rejected.getMessage(), rejected.errors()).because(rejected.reason()) : rejected;
    }
  }

  /** Releases the claim until the step's children have finished. Returns false if they have already. */
  boolean awaitChildren(StepRow step) {
    if (!steps.hasUnfinishedChild(step)) {
      return false;
    }
    // Locks the children, so that each finishes either before the next check or after the commit, when it finds the edge of the blocked parent.
    List<JobQueueRow> children = DependencyMapper.of(tx).link(steps.childIds(step).toArray(String[]::new));
    if (!steps.hasUnfinishedChild(step)) {
      return false;
    }
    // The step waits a second time only if an operator has retried a child. Its edges then exist.
    if (step.releasedAttempts() == null) {
      DependencyMapper.of(tx).add(children.stream().map(child -> new Edge(job.jobId(), child.jobId())).toList());
    }
    List<Release> release = List.of(new Release(call, 0));
    writes.applied(tx, release, JobRow.byId(HolderMapper.of(tx).release(release)));
    steps.block(job.seq());
    steps.markReleased(job, step.name());
    return true;
  }
}
