package dev.agwp.attestation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.MalformedAttestation.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * What an in-toto Statement, v1 or v0.1, says that AGWP holds against a job.
 *
 * @param type {@link #TYPE} or {@link #OLD_TYPE}
 * @param subjectDigests of its subjects, as {@code sha256:<64 lower-case hex digits>}; those of other algorithms and forms are left out
 * @param jobId the job its predicate names; null for none
 * @param fencingToken the claim of that job; null for none
 * @param principal who made it by its predicate; null for none
 * @param subjects every {@code sha256}, {@code sha512} and {@code gitCommit} digest of its subjects, as {@code algorithm:hex}; digests that are
 *     not lower-case hex of the algorithm's length are left out
 * @param result the string {@code result} of its predicate, such as {@code PASSED} or {@code FAILED}; null for none
 */
public record Statement(
    String type, List<String> subjectDigests, String predicateType, String jobId, Long fencingToken, String principal, List<String> subjects,
    String result) {
  public static final String MEDIA_TYPE = "application/vnd.in-toto+json";
  public static final String TYPE = "https://in-toto.io/Statement/v1";
  /** Has the same members, and is still what many tools write. */
  public static final String OLD_TYPE = "https://in-toto.io/Statement/v0.1";
  /** A predicate that binds a statement to one claim of one job. */
  public static final String JOB_PREDICATE = "https://agwp.dev/attestation/job/v1";
  /** Workers write the job and the claim into its annotations. */
  public static final String TEST_RESULT_PREDICATE = "https://in-toto.io/attestation/test-result/v0.1";
  public static final int SUBJECTS_MAX = 64;

  private static final String WHAT = "the in-toto Statement";
  private static final Pattern SUBJECT = Pattern.compile("(sha256|gitCommit):[0-9a-f]{64}|gitCommit:[0-9a-f]{40}|sha512:[0-9a-f]{128}");
  private static final long TOKEN_MAX = 4_294_967_295L;

  /** Creates a statement without a result. */
  public Statement(
      String type, List<String> subjectDigests, String predicateType, String jobId, Long fencingToken, String principal, List<String> subjects) {
    this(type, subjectDigests, predicateType, jobId, fencingToken, principal, subjects, null);
  }

  /** Creates a statement whose subjects have only SHA-256 digests. */
  public Statement(String type, List<String> subjectDigests, String predicateType, String jobId, Long fencingToken, String principal) {
    this(type, subjectDigests, predicateType, jobId, fencingToken, principal, subjectDigests);
  }

  /** One of v1. */
  public Statement(List<String> subjectDigests, String predicateType, String jobId, Long fencingToken, String principal) {
    this(TYPE, subjectDigests, predicateType, jobId, fencingToken, principal);
  }

  /** @throws MalformedAttestation when the bytes are no in-toto Statement, v1 or v0.1 */
  public static Statement parse(byte[] json) {
    return of(StrictJson.object(WHAT, json));
  }

  static Statement of(JsonNode statement) {
    String type = StrictJson.text(WHAT, statement, "_type");
    if (!type.equals(TYPE) && !type.equals(OLD_TYPE)) {
      throw new MalformedAttestation(WHAT + " must have the _type " + TYPE + " or " + OLD_TYPE);
    }
    List<String> subjects = subjects(statement.path("subject"));
    String predicateType = StrictJson.text(WHAT, statement, "predicateType");
    JsonNode predicate = statement.path("predicate");
    // cosign writes an SPDX tag-value document as a string predicate of a Statement v0.1.
    boolean isCosignText = type.equals(OLD_TYPE) && predicate.isTextual();
    if (statement.has("predicate") && !predicate.isObject() && !isCosignText) {
      throw new MalformedAttestation(WHAT + " has a predicate that is not a JSON object");
    }
    return switch (predicateType) {
      case JOB_PREDICATE -> ofJob(type, subjects, predicate);
      case TEST_RESULT_PREDICATE -> ofTestResult(type, subjects, predicate);
      default -> new Statement(type, sha256(subjects), predicateType, null, null, null, subjects, result(predicate));
    };
  }

  /** Whether it is of v0.1. */
  public boolean isOld() {
    return type.equals(OLD_TYPE);
  }

  private static List<String> subjects(JsonNode subjects) {
    if (!subjects.isArray() || subjects.isEmpty() || subjects.size() > SUBJECTS_MAX) {
      Kind kind = subjects.isArray() && !subjects.isEmpty() ? Kind.OVER_LIMIT : Kind.MALFORMED;
      throw new MalformedAttestation(kind, WHAT + " must have 1.." + SUBJECTS_MAX + " subjects");
    }
    List<String> digests = new ArrayList<>();
    for (JsonNode subject : subjects) {
      JsonNode digest = subject.path("digest");
      if (!digest.isObject() || digest.isEmpty() || digest.properties().stream().anyMatch(each -> !each.getValue().isTextual())) {
        throw new MalformedAttestation(WHAT + " must have subjects with a digest each, such as {\"sha256\": \"<64 hex digits>\"}");
      }
      digest.properties().stream().map(each -> each.getKey() + ":" + each.getValue().textValue()).filter(SUBJECT.asMatchPredicate())
          .forEach(digests::add);
    }
    return List.copyOf(digests);
  }

  private static List<String> sha256(List<String> subjects) {
    return subjects.stream().filter(subject -> subject.startsWith("sha256:")).toList();
  }

  private static Statement ofJob(String type, List<String> subjects, JsonNode predicate) {
    String jobId = StrictJson.text("the predicate " + JOB_PREDICATE, predicate, "job_id");
    String principal = predicate.path("principal").isTextual() ? predicate.get("principal").textValue() : null;
    if (!predicate.has("fencing_token")) {
      throw new MalformedAttestation("the predicate " + JOB_PREDICATE + " has no fencing_token");
    }
    return new Statement(type, sha256(subjects), JOB_PREDICATE, jobId, token("fencing_token", predicate), principal, subjects, result(predicate));
  }

  private static Statement ofTestResult(String type, List<String> subjects, JsonNode predicate) {
    String jobId = null;
    Long token = null;
    for (JsonNode configuration : predicate.path("configuration")) {
      JsonNode annotations = configuration.path("annotations");
      if (annotations.has("agwp_job_id") || annotations.has("agwp_attempts")) {
        String another = annotations.path("agwp_job_id").asText(null);
        Long anotherToken = token("agwp_attempts", annotations);
        if (jobId != null && !jobId.equals(another) || token != null && !Objects.equals(token, anotherToken)) {
          throw new MalformedAttestation("the predicate " + TEST_RESULT_PREDICATE + " names more than one job or attempt");
        }
        jobId = another;
        token = anotherToken;
      }
    }
    return new Statement(type, sha256(subjects), TEST_RESULT_PREDICATE, jobId, token, null, subjects, result(predicate));
  }

  private static String result(JsonNode predicate) {
    return predicate.path("result").textValue();
  }

  /** Null where there is none. */
  private static Long token(String field, JsonNode object) {
    JsonNode token = object.path(field);
    if (token.isMissingNode()) {
      return null;
    }
    if (!token.isIntegralNumber() || !token.canConvertToLong() || token.longValue() < 1 || token.longValue() > TOKEN_MAX) {
      throw new MalformedAttestation("the predicate has a " + field + " that is not an integer, 1.." + TOKEN_MAX);
    }
    return token.longValue();
  }
}
