package dev.agwp.server.attestation;

import static dev.agwp.server.attestation.EvidenceFault.NOT_A_STATEMENT;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.Reason.ATTESTATION_MISMATCH;

import dev.agwp.attestation.DsseEnvelope;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.attestation.Statement;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.request.RequestContext;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The attestation of a completion as far as its bytes and its sender's keys tell (ADR-0019). What its job and queue make of it is decided
 * with the completion, in {@code HolderMapper.xml#complete}: every queue rejects a statement that contradicts the completion.
 *
 * @param statement null when the bytes are something else, or could not be read
 * @param enveloped whether the statement came in a DSSE envelope
 * @param keyIds the first two keys of the sender that signed it: the second counts where the first has just been revoked
 * @param faults why the bytes are not a statement; empty for a statement
 * @param objection how a queue that requires attestations refuses it, whoever holds the job; null where the claim is asked for first
 * @param result null unless the statement is signed and has an input digest
 */
public record Evidence(
    StoredAttestation stored, Statement statement, boolean enveloped, List<String> keyIds, Set<EvidenceFault> faults, ApiException objection,
    SignedResult result) {
  private static final int KEYS_MAX = 2;
  private static final String FIELD = "attestation.body";
  private static final Pattern IN_TOTO_ENVELOPE = Pattern.compile("application/vnd\\.in-toto(\\.[^+]+)?\\+dsse", Pattern.CASE_INSENSITIVE);
  /** Bundles before v0.3 have their version in a parameter, which a media_type cannot have. */
  private static final Pattern BUNDLE = Pattern.compile("application/vnd\\.dev\\.sigstore\\.bundle(\\.v0\\.[123])?\\+json", Pattern.CASE_INSENSITIVE);

  /**
   * Null for null.
   *
   * @param context of the completion; the keys of its caller count
   */
  public static Evidence of(RequestContext context, StoredAttestation stored, String jobId, SigningKeys keys) {
    if (stored == null) {
      return null;
    }
    try {
      return read(context, stored, jobId, keys);
    } catch (MalformedAttestation malformed) {
      return new Evidence(stored, null, false, List.of(), Set.of(EvidenceFault.of(malformed)), notWhatItSays(malformed.getMessage()), null);
    }
  }

  private static Evidence read(RequestContext context, StoredAttestation stored, String jobId, SigningKeys keys) {
    String principal = context.caller().principal();
    if (stored.mediaType().equalsIgnoreCase(Statement.MEDIA_TYPE)) {
      context.memory().requireToParse(stored.body(), 0);
      return held(stored, Statement.parse(stored.body()), false, List.of(), principal, jobId, null);
    }
    boolean bundled = BUNDLE.matcher(stored.mediaType()).matches();
    if (bundled || stored.mediaType().equalsIgnoreCase(DsseEnvelope.MEDIA_TYPE) || IN_TOTO_ENVELOPE.matcher(stored.mediaType()).matches()) {
      context.memory().requireToParse(stored.body(), 0);
      DsseEnvelope envelope = bundled ? DsseEnvelope.parseBundle(stored.body()) : DsseEnvelope.parse(stored.body());
      context.memory().requireToParse(envelope.payload(), 0);
      Statement statement = envelope.statement();
      List<String> keyIds =
          keys.of(context.deadline(), principal).stream().filter(envelope::isSignedBy).limit(Math.min(envelope.signatureCount(), KEYS_MAX))
              .map(VerificationKey::id).toList();
      return held(stored, statement, true, keyIds, principal, jobId,
          keyIds.isEmpty() ? null : SignedResult.of(statement, envelope.payload()).orElse(null));
    }
    return new Evidence(stored, null, false, List.of(), Set.of(NOT_A_STATEMENT), null, null);
  }

  private static Evidence held(
      StoredAttestation stored, Statement statement, boolean enveloped, List<String> keyIds, String principal, String jobId, SignedResult result) {
    return new Evidence(stored, statement, enveloped, keyIds, Set.of(), otherJobOrPrincipal(statement, jobId, principal), result);
  }

  private static ApiException otherJobOrPrincipal(Statement statement, String jobId, String principal) {
    if (statement.jobId() != null && !statement.jobId().equals(jobId)) {
      return mismatch("names a job other than " + jobId + ": attest the job being completed");
    }
    if (statement.principal() != null && !statement.principal().equals(principal)) {
      return mismatch("names a principal other than the caller, which is " + principal);
    }
    return null;
  }

  private static ApiException notWhatItSays(String why) {
    return new ApiException(INVALID_ARGUMENT, FIELD + " does not match its media_type: " + why).at(FIELD);
  }

  /** The refusal of a statement that is about something else. @param what it does, after the field's name */
  public static ApiException mismatch(String what) {
    return new ApiException(INVALID_ARGUMENT, FIELD + " " + what).at(FIELD).because(ATTESTATION_MISMATCH);
  }

  /** Whether it is a statement that does not name this subject. @param subject null for none, which any statement is about */
  public boolean isAboutOther(String subject) {
    return statement != null && subject != null && !statement.subjects().contains(subject);
  }

  /** Whether it is a statement that names another attempt than this. */
  public boolean isOfOther(long attempts) {
    return statement != null && statement.fencingToken() != null && statement.fencingToken() != attempts;
  }

  /** Whether it is a statement that names the job which is completed, and the caller, where it names any. */
  public boolean isOfThisJobAndCaller() {
    return statement != null && objection == null;
  }

  /** Returns whether it is a statement whose result is the opposite of this outcome. */
  public boolean contradicts(String outcome) {
    return statement != null && (outcome.equals("passed") ? "FAILED" : "PASSED").equals(statement.result());
  }

  /** What it is, for the metric. */
  public String kind() {
    if (statement == null) {
      return "other";
    }
    if (!enveloped) {
      return "unsigned";
    }
    return keyIds.isEmpty() ? "unverified" : "signed";
  }
}
