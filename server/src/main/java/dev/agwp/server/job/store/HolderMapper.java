package dev.agwp.server.job.store;

import static java.util.stream.Collectors.groupingBy;

import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** Heartbeat, complete, fail and release. Each returns the changed jobs in any order, and skips jobs that another transaction has locked. */
public interface HolderMapper {
  static HolderMapper of(Transaction tx) {
    return tx.mapper(HolderMapper.class);
  }

  /** Null when the job is not claimed by this holder. */
  Long awaitHeld(@Param("jobId") String jobId, @Param("holder") String holder);

  /** In two statements where only some want the payload: it is read for those alone. */
  default List<JobRow> heartbeat(List<Heartbeat> heartbeats) {
    return heartbeats.stream().collect(groupingBy(Heartbeat::withPayload)).entrySet().stream()
        .flatMap(alike -> heartbeat(alike.getValue(), alike.getKey()).stream()).toList();
  }

  List<JobRow> heartbeat(@Param("rows") List<Heartbeat> heartbeats, @Param("withPayload") boolean withPayload);

  /** Skips the passed completions in queues with a contract, unless their results have been validated. */
  default List<JobRow> complete(List<Completion> completions, boolean resultsValid) {
    return complete(completions, completions.stream().anyMatch(Completion::returnsJob), resultsValid);
  }

  /** The returned rows have their payloads, options and labels only if {@code withDefinition} is true. */
  List<JobRow> complete(@Param("rows") List<Completion> completions, @Param("withDefinition") boolean withDefinition,
      @Param("resultsValid") boolean resultsValid);

  List<JobRow> fail(@Param("rows") List<Failure> failures);

  List<JobRow> release(@Param("rows") List<Release> releases);

  /** Of those that are there, in any order. None where PostgreSQL is read-only: a standby may not know of a claim yet. */
  List<JobStatus> statuses(@Param("rows") List<HolderCall> calls);
}
