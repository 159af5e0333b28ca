package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.agwp.server.attestation.Evidence;
import dev.agwp.server.attestation.EvidenceFault;
import dev.agwp.server.problem.ApiException;
import java.util.Objects;
import java.util.Set;

/**
 * What {@link HolderMapper#complete} writes.
 *
 * @param evidence null for none
 * @param next null for nothing
 * @param returnsJob whether the response contains the job
 */
public record Completion(
    @JsonUnwrapped HolderCall call,
    String outcome,
    String summary,
    String result,
    String logUrl,
    @JsonIgnore Evidence evidence,
    @JsonIgnore Claiming next,
    @JsonIgnore boolean returnsJob) implements OfHolder {

  @JsonProperty
  public String attestationDigest() {
    return evidence == null ? null : evidence.stored().digest();
  }

  @JsonProperty
  public String attestationKeyId() {
    return keyId(0);
  }

  @JsonProperty
  public String secondKeyId() {
    return keyId(1);
  }

  private String keyId(int index) {
    return evidence != null && index < evidence.keyIds().size() ? evidence.keyIds().get(index) : null;
  }

  /** As far as it shows without a look at the job. */
  @JsonProperty("is_faultless")
  public boolean isFaultless() {
    return evidence != null && evidence.faults().isEmpty();
  }

  /** Whether the statement agrees with the call's job ID, caller and outcome. The UPDATE compares the subjects and the attempt. */
  @JsonProperty("is_consistent")
  public boolean isConsistent() {
    return isStatement() && evidence.isOfThisJobAndCaller() && !evidence.contradicts(outcome);
  }

  /** One text, which a statement of either database can search. Each subject ends with a space. */
  @JsonProperty
  public String statedSubjects() {
    return isStatement() ? String.join(" ", evidence.statement().subjects()) + " " : null;
  }

  @JsonProperty
  public Long statedAttempts() {
    return isStatement() ? evidence.statement().fencingToken() : null;
  }

  public boolean isStatement() {
    return evidence != null && evidence.statement() != null;
  }

  /** How a queue that requires attestations refuses it, whoever holds the job; null where the claim is asked for first. */
  public ApiException objection() {
    return evidence == null ? null : evidence.objection();
  }

  /** What is wrong with the evidence. */
  public Set<EvidenceFault> faults() {
    return evidence == null ? Set.of() : evidence.faults();
  }

  /** Whether an earlier delivery of this completion finished the job. */
  public boolean isStoredIn(JobStatus job) {
    return job.state().equals("succeeded")
        && call.token().isOf(job)
        && call.holder().name().equals(job.claimedBy())
        && outcome.equals(job.outcome())
        && Objects.equals(attestationDigest(), job.attestationDigest());
  }

  @Override
  public int bytes() {
    return (evidence == null ? 0 : evidence.stored().body().length) + (result == null ? 0 : result.length());
  }
}
