package dev.agwp.server.worker;

import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of WorkerMapper.xml. */
public interface WorkerMapper {
  static WorkerMapper of(Transaction tx) {
    return tx.mapper(WorkerMapper.class);
  }

  /** A contact that was {@code ageMs} ago. Null {@code queues} keeps the stored queues. */
  record Contact(String holder, @Nullable List<String> queues, long ageMs) {}

  /** Skips a worker that any replica has written within the interval, unless the worker's queues have changed. */
  int store(@Param("rows") List<Contact> contacts, @Param("intervalMs") long intervalMs);

  int deleteOlderThan(@Param("ageMs") long ageMs);

  /** A listed worker. {@code queues} is comma-separated, unsorted and may have duplicates. */
  record Row(String holder, @Nullable String queues, long lastSeenAt, long claims) {}

  /** Returns the workers after a holder name, in order. Queues and claims that match none of the {@code patterns} are left out. */
  List<Row> list(@Param("queue") @Nullable String queue, @Param("patterns") @Nullable List<String> patterns,
      @Param("afterHolder") String afterHolder, @Param("ageMs") long ageMs, @Param("workersMax") int workersMax);
}
