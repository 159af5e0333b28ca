package dev.agwp.server.job.store;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.toMap;

import dev.agwp.server.job.store.DeadlineMapper.StartDeadline;
import dev.agwp.server.job.store.EnqueueMapper.Label;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.ibatis.annotations.Param;

/** Deletes what belongs to deleted jobs. */
public interface RemovalMapper {
  static RemovalMapper of(Transaction tx) {
    return tx.mapper(RemovalMapper.class);
  }

  /** The parts of a definition by which other tables refer to its job. */
  record Definition(long seq, String jobId, @Nullable String labels, @Nullable String sequenceKey, @Nullable Long startBy) {}

  /** A sequence, if this job is its last. */
  record LastJob(String queue, String key, long seq) {}

  /** Deletes everything but the attestations of these jobs, whose rows in job the transaction has deleted. */
  default void deleteRest(List<JobHeader> jobs) {
    Long[] seqs = JobHeader.seqs(jobs);
    Map<Long, String> queues = jobs.stream().collect(toMap(JobHeader::seq, JobHeader::queue));
    List<Label> labels = new ArrayList<>();
    List<StartDeadline> deadlines = new ArrayList<>();
    List<LastJob> sequences = new ArrayList<>();
    for (Definition job : deleteDefinitions(seqs)) {
      Label.of(job.seq(), job.labels()).forEach(labels::add);
      if (job.startBy() != null) {
        deadlines.add(new StartDeadline(job.jobId(), job.startBy()));
      }
      if (job.sequenceKey() != null) {
        sequences.add(new LastJob(requireNonNull(queues.get(job.seq())), job.sequenceKey(), job.seq()));
      }
    }
    deleteLabels(labels);
    deleteDeadlines(deadlines);
    deleteSequences(sequences);
    deleteEdges(JobHeader.ids(jobs.stream().filter(JobHeader::linked).toList()));
    deleteLogs(seqs);
    deleteAttemptErrors(seqs);
    deleteArtifactChunks(seqs);
    deleteArtifacts(seqs);
    deleteSteps(seqs);
    deleteChildren(seqs);
    deleteSignals(seqs);
    deleteReusableResults(seqs);
  }

  List<Definition> deleteDefinitions(@Param("ids") Long[] seqs);

  void deleteLabels(@Param("rows") List<Label> labels);

  void deleteDeadlines(@Param("rows") List<StartDeadline> deadlines);

  void deleteSequences(@Param("rows") List<LastJob> sequences);

  void deleteEdges(@Param("names") String[] jobIds);

  void deleteLogs(@Param("ids") Long[] seqs);

  void deleteAttemptErrors(@Param("ids") Long[] seqs);

  void deleteArtifactChunks(@Param("ids") Long[] seqs);

  void deleteArtifacts(@Param("ids") Long[] seqs);

  void deleteSteps(@Param("ids") Long[] seqs);

  void deleteSignals(@Param("ids") Long[] seqs);

  void deleteChildren(@Param("ids") Long[] seqs);

  void deleteReusableResults(@Param("ids") Long[] seqs);
}
