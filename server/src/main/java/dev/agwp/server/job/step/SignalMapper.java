package dev.agwp.server.job.step;

import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The signals of jobs. A transaction that writes must have locked the job. */
public interface SignalMapper {
  static SignalMapper of(Transaction tx) {
    return tx.mapper(SignalMapper.class);
  }

  /** The totals of a job's signals. */
  record Usage(int signals, long bytes) {}

  @Nullable
  SignalRow find(@Param("jobSeq") long jobSeq, @Param("name") String name);

  @Nullable
  SignalRow findByRequest(@Param("principal") String principal, @Param("requestId") String requestId);

  /** Returns the signals that no step has received, oldest first and without their values. */
  List<SignalRow> pending(@Param("jobSeq") long jobSeq);

  Usage usage(@Param("jobSeq") long jobSeq);

  void add(@Param("jobSeq") long jobSeq, @Param("signal") SignalRow signal, @Param("requestId") @Nullable String requestId);
}
