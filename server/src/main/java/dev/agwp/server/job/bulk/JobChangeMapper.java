package dev.agwp.server.job.bulk;

import dev.agwp.server.storage.Transaction;
import org.apache.ibatis.annotations.Param;

/** The statements of JobChangeMapper.xml. */
public interface JobChangeMapper {
  static JobChangeMapper of(Transaction tx) {
    return tx.mapper(JobChangeMapper.class);
  }

  /** 0 when this principal has begun one under this request id before. */
  int add(@Param("row") JobChangeRow row);

  /** Null when there is none. */
  JobChangeRow find(@Param("jobChangeId") String jobChangeId);

  JobChangeRow findByRequest(@Param("principal") String principal, @Param("requestId") String requestId);

  /**
   * Of those that are running and that no other server is at, the one that has done least; null when there is none.
   *
   * @param onlyId null for any
   * @param passedOver the ids of those that it is not to be
   */
  JobChangeRow next(@Param("onlyId") String onlyId, @Param("names") String[] passedOver);

  int update(@Param("row") JobChangeRow row);

  /** 0 when it was not running any more. */
  int stop(@Param("jobChangeId") String jobChangeId);

  int forgetEndedBefore(@Param("time") long time);
}
