package dev.agwp.sdk;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.SigningKey;
import dev.agwp.attestation.Statement;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Builds the in-toto Statement of a claimed job, with the predicate {@value Statement#JOB_PREDICATE}. Not thread-safe.
 *
 * <p>The payload digest covers the job's whole payload, with its exact decimals. It is omitted if a number is beyond the range of a BigDecimal.
 */
@NullMarked
public final class JobStatement {
  private static final Set<String> STANDARD_FIELDS =
      Set.of("job_id", "queue", "check", "fencing_token", "principal", "worker", "result", "payload_digest");

  private final ObjectNode statement = Transport.JSON.createObjectNode();
  private final ObjectNode predicate;
  private final boolean hasType;

  private JobStatement(ClaimedJob claimed, String result) {
    Job job = claimed.job();
    if (job.getSubject() == null && job.getSubjectDigest() == null) {
      throw new IllegalArgumentException("job " + job.getJobId() + " has no subject to attest; enqueue it with subject or subject_digest");
    }
    ArrayNode subjects = statement.put("_type", Statement.TYPE).putArray("subject");
    Stream.of(job.getSubject(), job.getSubjectDigest()).filter(Objects::nonNull).distinct().map(subject -> subject.split(":", 2))
        .forEach(digest -> subjects.addObject().put("name", job.getJobId()).putObject("digest").put(digest[0], digest[1]));
    predicate = statement.put("predicateType", Statement.JOB_PREDICATE).putObject("predicate");
    predicate.put("job_id", job.getJobId()).put("queue", job.getQueue());
    hasType = job.getType() != null;
    if (hasType) {
      predicate.put("job_type", job.getType());
    }
    if (job.getName() != null) {
      predicate.put("check", job.getName());
    }
    // The holder is PRINCIPAL|LABEL, and only the principal can contain a bar.
    String holder = Objects.requireNonNull(job.getClaimedBy(), "claimed_by");
    int bar = holder.lastIndexOf('|');
    predicate.put("fencing_token", claimed.fencingToken()).put("principal", holder.substring(0, bar)).put("worker", holder.substring(bar + 1));
    predicate.put("result", result);
    PayloadDigest.of(claimed).ifPresent(digest -> predicate.putObject("payload_digest").put("sha256", digest));
  }

  /**
   * Starts a statement with the result {@code PASSED}.
   *
   * @throws IllegalArgumentException if the job has neither {@code subject} nor {@code subject_digest}
   */
  public static JobStatement passed(ClaimedJob job) {
    return new JobStatement(job, "PASSED");
  }

  /**
   * Starts a statement with the result {@code FAILED}.
   *
   * @throws IllegalArgumentException if the job has neither {@code subject} nor {@code subject_digest}
   */
  public static JobStatement failed(ClaimedJob job) {
    return new JobStatement(job, "FAILED");
  }

  /**
   * Adds a field to the predicate. The value can be typed, such as a record. To sign a result in its stored form, pass {@link Outcome#result}.
   *
   * @throws IllegalArgumentException if the builder sets that field itself, or if the value cannot be written as JSON
   */
  public JobStatement with(String field, @Nullable Object value) {
    if (STANDARD_FIELDS.contains(field) || (hasType && field.equals("job_type"))) {
      throw new IllegalArgumentException("the predicate field " + field + " comes from the job and cannot be replaced");
    }
    predicate.set(field, Transport.JSON.valueToTree(value));
    return this;
  }

  /** Returns the unsigned statement in UTF-8. Its media type is {@value Statement#MEDIA_TYPE}. */
  public byte[] toJson() {
    return statement.toString().getBytes(StandardCharsets.UTF_8);
  }

  /** Signs the statement, for {@link Outcome#withAttestation(DsseEnvelope)}. */
  public DsseEnvelope sign(SigningKey key) {
    return DsseEnvelope.sign(toJson(), key);
  }
}
