package dev.agwp.server.job.step;

import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of StepMapper.xml. A transaction that writes must have locked the job. */
public interface StepMapper {
  static StepMapper of(Transaction tx) {
    return tx.mapper(StepMapper.class);
  }

  /** A job that has steps. */
  record Owner(long seq, String jobId) {}

  /** The totals of a job's steps. */
  record Usage(int steps, long bytes, int children) {}

  /** A child, and its place in the step, from 0. */
  record Child(int place, String jobId) {}

  /** A child's size, which is null if retention has deleted the child. */
  record ChildSize(String childId, @Nullable Long bytes) {}

  @Nullable
  StepRow find(@Param("jobSeq") long jobSeq, @Param("name") String name);

  List<StepRow> list(@Param("jobSeq") long jobSeq, @Param("afterNumber") long afterNumber, @Param("maxRows") int maxRows);

  List<Owner> jobsWithSteps(@Param("ids") Long[] jobSeqs);

  Usage usage(@Param("jobSeq") long jobSeq);

  /** Inserts the step with this number, or replaces the revision and value of the existing step. */
  StepRow save(@Param("job") JobRow job, @Param("step") NewStep step, @Param("number") int number);

  /** Inserts a step that sleeps, or that waits for a signal if {@code signal} is not null. */
  void addWait(@Param("job") JobRow job, @Param("name") String name, @Param("number") int number, @Param("savedAt") long savedAt,
      @Param("wakeAt") long wakeAt, @Param("signal") @Nullable String signal);

  void setSignal(@Param("step") StepRow step, @Param("signal") String signal);

  /** Makes a released job wait until a time. */
  JobRow delay(@Param("jobSeq") long jobSeq, @Param("wakeAt") long wakeAt);

  int addChildren(@Param("step") StepRow step, @Param("rows") List<Child> children);

  List<String> childIds(@Param("step") StepRow step);

  List<ChildSize> childSizes(@Param("step") StepRow step, @Param("fromPlace") long fromPlace);

  boolean hasUnfinishedChild(@Param("step") StepRow step);

  /** Makes a released job wait for its edges. */
  int block(@Param("jobSeq") long jobSeq);

  /** Records that the job's claim, as the row has it, was released to wait in this step. */
  int markReleased(@Param("job") JobRow job, @Param("name") String name);
}
