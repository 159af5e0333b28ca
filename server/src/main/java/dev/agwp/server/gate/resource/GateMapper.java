package dev.agwp.server.gate.resource;

import dev.agwp.server.message.CreateGateRequest;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.util.List;
import org.apache.ibatis.annotations.Param;

/** Gates and their jobs. */
public interface GateMapper {
  static GateMapper of(Transaction tx) {
    return tx.mapper(GateMapper.class);
  }

  /** A place in the list of gates. */
  record Position(long createdAt, String gateId) {}

  /** A job with a name that has a gate's label and commit. */
  record LabelledJob(long seq, String name, String queue) {}

  /** The result that a check claims to reuse. */
  record Reuse(String checkName, String jobId, String queue, String inputDigest) {}

  /** A valid claim. */
  record ReusedJob(String checkName, String jobId, long jobSeq) {}

  /** Inserts a gate without checks unless the ID exists, and locks and returns the stored gate. */
  GateRow insertOrLock(@Param("gateId") String gateId, @Param("commit") String commit, @Param("queues") String queues);

  void define(@Param("gate") CreateGateRequest gate, @Param("checks") String checks, @Param("queues") String queues,
      @Param("reusedJobIds") String reusedJobIds);

  @Nullable
  GateRow find(@Param("gateId") String gateId);

  /** Returns the JSON of the checks, or null if the gate does not exist. */
  @Nullable
  String checks(@Param("gateId") String gateId);

  /** Returns the gates that are older than the position, newest first. */
  List<GateRow> before(@Param("position") Position position, @Param("maxRows") int maxRows);

  /** As {@link #before}, for the commits from {@code from} up to but excluding {@code to}. */
  List<GateRow> ofCommits(@Param("from") String from, @Param("to") String to, @Param("position") Position position, @Param("maxRows") int maxRows);

  /** Returns the jobs oldest first. */
  List<LabelledJob> jobs(@Param("label") String label, @Param("commit") String commit);

  /** Returns one short string for each job with the label, which changes whenever the job does. Reads no payload or result. */
  List<String> jobVersions(@Param("label") String label);

  /** Returns those of the jobs whose results can be reused, in a fixed order. */
  List<String> stillReusable(@Param("names") String[] jobIds);

  /** Returns the claims whose job findReusableResults could return for the queue and digest, at any age. */
  List<ReusedJob> reusable(@Param("rows") List<Reuse> claims);

  /** Returns those of the jobs that have an attestation. */
  List<String> attested(@Param("names") String[] jobIds);

  @Nullable
  String attemptError(@Param("jobId") String jobId, @Param("attempt") long attempt);
}
