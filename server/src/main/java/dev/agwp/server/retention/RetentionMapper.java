package dev.agwp.server.retention;

import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.storage.Transaction;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** The statements of RetentionMapper.xml. */
public interface RetentionMapper {
  static RetentionMapper of(Transaction tx) {
    return tx.mapper(RetentionMapper.class);
  }

  /** 0 when another server has the turn. */
  int takeTurn(@Param("forMs") long forMs);

  int keepTurn(@Param("forMs") long forMs);

  /** Whether any server of this database has had an archive. */
  boolean isArchived();

  int noteArchived();

  /** What has to be looked through; null for ever. */
  List<Shelf> shelves(@Param("succeeded") Long succeededSeconds, @Param("dead") Long deadSeconds, @Param("cancelled") Long cancelledSeconds,
      @Param("attestations") Long attestationsSeconds);

  /** What {@link Shelf#policy} would be now. */
  String policy(@Param("queue") String queue);

  /** The first jobs of a shelf behind a place, in the order in which they were enqueued. */
  List<EndedRow> ended(@Param("shelf") Shelf shelf, @Param("afterSeq") long afterSeq, @Param("jobsMax") int jobsMax);

  /** The places of the first jobs behind a place that had ended by then, whatever is kept how long, and whoever needs them. */
  List<Long> everyEnded(@Param("queue") String queue, @Param("state") String state, @Param("until") long untilMs, @Param("afterSeq") long afterSeq,
      @Param("jobsMax") int jobsMax);

  /** Since when the first old job of a shelf that no integration needs could have been removed; 0 or less where none could. */
  long overdueMs(@Param("shelf") Shelf shelf);

  /** The jobs that were removed: not one that was retried meanwhile, or that an integration needs. */
  List<JobHeader> remove(@Param("shelf") Shelf shelf, @Param("ids") Long[] seqs);

  /** The children of deleted jobs that are in one queue and state. */
  record FreedChildren(String queue, String state, long firstSeq) {}

  /** Returns the children of jobs that {@link #remove} has deleted. Call it before the jobs' other rows are deleted. */
  List<FreedChildren> childrenOf(@Param("ids") Long[] parentSeqs);

  List<AttestationRow> attestations(@Param("jobIds") List<String> jobIds);

  int removeAttestations(@Param("names") String[] jobIds);

  /** Keeps them without their jobs. */
  int leaveAttestations(@Param("queue") String queue, @Param("names") String[] jobIds);

  /** How long attestations are kept where that is shortest; null for as long as their jobs everywhere. */
  Long shortestOfAttestations(@Param("attestations") Long seconds);

  /** The next attestations behind a job, up to another. */
  List<OldAttestations.Attested> attested(
      @Param("afterId") String afterId, @Param("endId") String endId, @Param("attestations") Long seconds, @Param("rowsMax") int rowsMax);

  int removeOldAttestations(@Param("jobIds") List<String> jobIds, @Param("storedUntil") long storedUntil, @Param("attestations") Long seconds);

  /** Whether retention has ever deleted a job, and there is a gate that may have lost its jobs. */
  boolean mayHaveOldGates();

  /** The next gates by ID. */
  List<OldGates.Candidate> gates(@Param("afterId") String afterId, @Param("updatedUntil") long updatedUntil, @Param("rowsMax") int rowsMax);

  /** Null if there is none. */
  OldGates.Stored gate(@Param("gateId") String gateId);

  /** Deletes those of the gates that have neither changed nor got a job since they were found. */
  int removeGates(@Param("names") String[] gateIds, @Param("updatedUntil") long updatedUntil);

  /** The next repos behind one. */
  List<String> repos(@Param("after") String after, @Param("reposMax") int reposMax);

  /** The next leases of a repo behind a token. */
  List<OldLeases.Ended> leases(
      @Param("repo") String repo, @Param("afterToken") long afterToken, @Param("endedUntil") long endedUntil, @Param("rowsMax") int rowsMax);

  /** Those of them that nobody has renewed meanwhile. */
  List<OldLeases.Gone> removeLeases(@Param("repo") String repo, @Param("tokens") List<Long> tokens, @Param("endedUntil") long endedUntil);

  int removeLeasePaths(@Param("repo") String repo, @Param("fencingToken") long fencingToken, @Param("names") String[] paths);

  /** The next integrations of a repo, in their order. */
  List<OldIntegrations.Integrated> integrations(
      @Param("repo") String repo, @Param("afterSequence") long afterSequence, @Param("endedUntil") long endedUntil, @Param("rowsMax") int rowsMax);

  int removeIntegrations(@Param("repo") String repo, @Param("upTo") long upToSequence);

  int removeIntegrationPaths(@Param("repo") String repo, @Param("upTo") long upToSequence);
}
