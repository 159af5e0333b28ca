package dev.agwp.server.contract;

import dev.agwp.server.storage.Columns;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.sql.SQLException;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The contracts of queues, and the jobs and schedules that are validated against them. */
public interface ContractMapper {
  static ContractMapper of(Transaction tx) {
    return tx.mapper(ContractMapper.class);
  }

  /** The current revision of a queue's contract. */
  record Current(String queue, int revision) {}

  /** What the producer of a job sent. */
  record StoredJob(long seq, String jobId, String queue, @Nullable String type, boolean deadLetter, String payload) {
    public StoredJob(Columns row) throws SQLException {
      this(row.count(), row.text(), row.text(), row.text(), row.bool(), row.text());
    }
  }

  /** A claimed job, with its queue's revision now and when the job was enqueued. */
  record ClaimedJob(String jobId, String queue, @Nullable String type, boolean deadLetter, int revision, @Nullable Integer enqueuedRevision) {
    public ClaimedJob(Columns row) throws SQLException {
      this(row.text(), row.text(), row.text(), row.bool(), row.int32(), row.int32());
    }
  }

  /** A schedule's job template, as JSON. */
  record Template(String schedule, String job) {}

  @Nullable
  ContractRow current(@Param("queue") String queue);

  /** Returns null for a revision that has been deleted. */
  @Nullable
  String document(@Param("queue") String queue, @Param("revision") int revision);

  /** Omits the queues that have no contract. */
  List<Current> revisions(@Param("names") String[] queues);

  /** Returns the highest revision that the queue has had, or 0. */
  int lastRevision(@Param("queue") String queue);

  void add(@Param("row") ContractRow row);

  void setCurrent(@Param("queue") String queue, @Param("revision") @Nullable Integer revision);

  void deleteUpTo(@Param("queue") String queue, @Param("revision") int revision);

  /** Returns the next queued and claimed jobs, oldest first. */
  List<StoredJob> unfinishedJobs(@Param("queue") String queue, @Param("afterSeq") long afterSeq, @Param("jobsMax") int jobsMax);

  /** Returns those of the jobs whose queue has a contract, other than the revision under which they were enqueued. */
  List<StoredJob> outdatedJobs(@Param("ids") Long[] seqs);

  /** Returns those of the jobs that are claimed and whose queue has a contract. */
  List<ClaimedJob> claimedJobs(@Param("names") String[] jobIds);

  List<Template> templates(@Param("queue") String queue, @Param("afterName") String afterName, @Param("schedulesMax") int schedulesMax);
}
