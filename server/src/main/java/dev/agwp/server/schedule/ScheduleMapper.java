package dev.agwp.server.schedule;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import java.util.Set;
import org.apache.ibatis.annotations.Param;

/** The statements of ScheduleMapper.xml. */
public interface ScheduleMapper {
  static ScheduleMapper of(Transaction tx) {
    return tx.mapper(ScheduleMapper.class);
  }

  /** Null when there is none of this name. Nobody else changes it until the end of the transaction. */
  ScheduleRow lock(@Param("name") String name);

  ScheduleRow find(@Param("name") String name);

  /** @param patterns of the names of their queues; null for all */
  List<ScheduleRow> list(@Param("patterns") List<String> patterns, @Param("afterName") String afterName, @Param("schedulesMax") int schedulesMax);

  /** The bytes of the jobs of those that {@link #list} has. */
  List<Long> sizes(@Param("patterns") List<String> patterns, @Param("afterName") String afterName, @Param("schedulesMax") int schedulesMax);

  /** 0 when there is one of its name. */
  int add(@Param("row") ScheduleRow row);

  /** Stores what a caller may set. */
  int change(@Param("row") ScheduleRow row);

  /** Stores its last run and its next. */
  int moveOn(@Param("row") ScheduleRow row);

  int remove(@Param("name") String name);

  /**
   * The names of those whose next time has come, the oldest first; no other server runs them until the end of the transaction.
   *
   * @param behindMsMax not those that make up for all they missed and are further behind; null for those too
   */
  List<String> due(@Param("notInZones") Set<String> notInZones, @Param("notNamed") Set<String> notNamed, @Param("behindMsMax") Long behindMsMax,
      @Param("schedulesMax") int schedulesMax);
}
