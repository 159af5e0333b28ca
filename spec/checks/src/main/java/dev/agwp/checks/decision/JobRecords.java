package dev.agwp.checks.decision;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.checks.verify.CheckStatement;
import java.util.Optional;

/** What a gate's decision needs to know about a job besides the job's own fields. */
public interface JobRecords {
  /**
   * Returns the statement in a finished job's attestation, or nothing if the job has no attestation or retention has deleted it.
   *
   * @throws MalformedAttestation if the attestation is not a valid statement
   */
  Optional<CheckStatement> statement(JsonNode job);

  /** Returns the reason of the error that ended an attempt, or nothing if the attempt had no error or does not exist. */
  Optional<String> attemptError(String jobId, long attempt);
}
