package dev.agwp.checks.verify;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.AttestationDocument;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.attestation.Statement;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.InputDigests;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.SignedArtifact;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What a statement says about a check. A string that the statement lacks is empty. */
public final class CheckStatement {
  /** The sandbox of a check with an image on a worker whose other checks have no sandbox. It does not count as sandboxed. */
  public static final String EXPOSED_CONTAINER = "exposed_container";

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String ANNOTATION_PREFIX = "agwp_";
  private static final String COMMIT_PREFIX = "gitCommit:";

  private final List<String> subjects;
  /** The fields of the job predicate. */
  private final JsonNode fields;
  private final boolean signed;

  private CheckStatement(List<String> subjects, JsonNode fields, boolean signed) {
    this.subjects = subjects;
    this.fields = fields;
    this.signed = signed;
  }

  /** Reads the two predicates that ag-worker writes. A statement with any other predicate names no check. */
  public static CheckStatement of(AttestationDocument document) {
    JsonNode predicate = predicate(document);
    ObjectNode annotated = JSON.createObjectNode();
    if (document.statement().predicateType().equals(Statement.TEST_RESULT_PREDICATE)) {
      predicate.at("/configuration/0/annotations").propertyStream().filter(annotation -> annotation.getKey().startsWith(ANNOTATION_PREFIX))
          .forEach(annotation -> annotated.set(annotation.getKey().substring(ANNOTATION_PREFIX.length()), annotation.getValue()));
      annotated.put("result", predicate.path("result").asText());
    }
    return new CheckStatement(document.statement().subjects(),
        document.statement().predicateType().equals(Statement.JOB_PREDICATE) ? predicate : annotated,
        document.isSigned());
  }

  private static JsonNode predicate(AttestationDocument document) {
    try {
      return JSON.readTree(document.payload()).path("predicate");
    } catch (IOException alreadyParsed) {
      throw new UncheckedIOException(alreadyParsed);
    }
  }

  public String check() {
    return fields.path("check").asText();
  }

  /** Returns whether the statement has a signature, valid or not. */
  public boolean isSigned() {
    return signed;
  }

  /** Returns whether the check ran in a sandbox that this version knows. */
  public boolean isSandboxed() {
    return Set.of("bubblewrap", "container").contains(fields.at("/execution/sandbox").asText());
  }

  /** Returns the fingerprint of the tools in the check's sandbox. */
  public String toolchain() {
    return fields.at("/execution/toolchain").asText();
  }

  public String inputDigest() {
    return digest(fields.path("input_digest"));
  }

  /** Returns the commit that the check ran for, if that is another one. */
  public Optional<GitCommit> reusedFrom(GitCommit commit) {
    return subjects.contains(commit.subject()) ? Optional.empty()
        : subjects.stream().filter(subject -> subject.matches(COMMIT_PREFIX + "\\p{XDigit}{40,64}")).findFirst()
            .map(subject -> new GitCommit(subject.substring(COMMIT_PREFIX.length())));
  }

  /** Returns when the check ended, by the worker's clock. */
  public Optional<Instant> finishedAt() {
    try {
      return Optional.of(Instant.parse(fields.path("finished_at").asText()));
    } catch (DateTimeParseException missing) {
      return Optional.empty();
    }
  }

  boolean hasFailed() {
    return fields.path("result").asText().equals("FAILED");
  }

  /** Returns whether this run ended after the other one. The SDKs record no time, but the server's job IDs sort by creation. */
  boolean isNewerThan(CheckStatement other) {
    return finishedAt().flatMap(time -> other.finishedAt().map(time::compareTo))
        .orElseGet(() -> fields.path("job_id").asText().compareTo(other.fields.path("job_id").asText())) > 0;
  }

  public List<SignedArtifact> artifacts() {
    return fields.path("artifacts").valueStream().map(SignedArtifact::of).toList();
  }

  /** Returns the digest of the artifacts that this check passes on. */
  public String artifactsDigest() {
    return SignedArtifact.digest(artifacts());
  }

  /** Returns the digest of the artifacts that this check received, by the name of their check. */
  public Map<String, String> received() {
    return fields.path("received_artifacts").propertyStream().collect(Collectors.toMap(Map.Entry::getKey, member -> digest(member.getValue())));
  }

  /** The job predicate has digest sets, and the annotations of the other predicate can be strings. */
  private static String digest(JsonNode value) {
    return value.path("sha256").isTextual() ? "sha256:" + value.get("sha256").asText() : value.isTextual() ? value.asText() : "";
  }

  /**
   * Returns each way in which this statement differs from a pass of the check for the commit.
   *
   * @param passed the accepted statements of the checks before this one, by name
   */
  public List<String> differences(Check expected, GitCommit commit, InputDigests inputs, Map<String, List<CheckStatement>> passed) {
    List<String> differences = new ArrayList<>();
    if (!subjects.contains(commit.subject())) {
      otherCommit(expected, commit, inputs).ifPresent(differences::add);
    }
    JsonNode artifact = expected.fields().path("subject_digest");
    if (artifact.isTextual() && !subjects.contains(artifact.asText())) {
      differences.add(difference("subject_digest", subjects("sha256:"), artifact.asText()));
    }
    compare("check", check(), expected.name(), differences);
    compare("queue", fields.path("queue").asText(), expected.queue(), differences);
    if (!fields.path("job_type").asText().equals(expected.type())) {
      differences.add(difference("type", fields.path("job_type").asText(), expected.type().isEmpty() ? "none" : expected.type()));
    }
    comparePayload(expected, differences);
    compare("result", fields.path("result").asText(), "PASSED", differences);
    if (expected.isRun() && !fields.at("/execution/sandbox").isTextual()) {
      differences.add("it does not say how the check ran, so the worker did not have --run-checks");
    } else if (expected.isRun()) {
      compare("checked-out commit", fields.at("/execution/commit").asText(), reusedFrom(commit).orElse(commit).id(), differences);
      String image = expected.image();
      if (!image.isEmpty()) {
        compare("image", fields.at("/execution/image").asText(), image, differences);
        String sandbox = fields.at("/execution/sandbox").asText();
        if (!sandbox.equals(EXPOSED_CONTAINER)) {
          compare("sandbox", sandbox, "container", differences);
        }
      }
      expected.files().receives().stream().filter(name -> !hasReceived(name, passed.getOrDefault(name, List.of())))
          .forEach(name -> differences.add("it did not receive the artifacts of the " + name + " that passed"));
    }
    return differences;
  }

  private Optional<String> otherCommit(Check expected, GitCommit commit, InputDigests inputs) {
    String difference = difference("commit", subjects(COMMIT_PREFIX).replace(COMMIT_PREFIX, ""), commit.id());
    if (!expected.hasInputs()) {
      return Optional.of(difference);
    }
    Optional<String> digest = inputs.of(expected, received());
    return inputs.matches(expected, received(), inputDigest()) ? Optional.empty()
        : Optional.of(difference + (digest.isPresent() ? ", and the inputs differ" : ", and its inputs are not in this repository"));
  }

  private void comparePayload(Check expected, List<String> differences) {
    String actual = digest(fields.path("payload_digest"));
    String verbatim = digest(fields.path("verbatim_payload_digest"));
    String expectedDigest = CanonicalJson.digest(expected.payload());
    compare("payload digest", actual, expectedDigest, differences);
    if (actual.equals(expectedDigest) && !verbatim.isEmpty() && !verbatim.equals(CanonicalJson.verbatimDigest(expected.payload()))) {
      differences.add("the payload spells a number differently, such as 1.2 for 1.20, or has its keys in another order");
    }
  }

  /** A check that runs after a failure receives nothing from the failed check. */
  private boolean hasReceived(String check, List<CheckStatement> passes) {
    String digest = received().get(check);
    return passes.isEmpty() ? digest == null : passes.stream().anyMatch(pass -> pass.artifactsDigest().equals(digest));
  }

  /** Returns how a {@code run} check ran, such as "in bubblewrap, with network access". */
  String executionText() {
    JsonNode execution = fields.path("execution");
    List<String> parts = new ArrayList<>();
    parts.add(isSandboxed() ? "in " + execution.path("image").asText(execution.path("sandbox").asText()) : "unsandboxed");
    if (isSandboxed() && execution.path("network").asBoolean()) {
      parts.add(execution.path("shared_network").asBoolean() ? "with network access and ports shared with other checks" : "with network access");
    }
    if (!execution.path("secrets").isEmpty()) {
      parts.add("with " + String.join(" and ", strings(execution.path("secrets"))));
    }
    if (execution.path("tries").asInt() > 1) {
      parts.add("flaky: passed on try " + execution.path("tries").asInt());
    }
    return String.join(", ", parts);
  }

  /** Returns the reasons to doubt a statement that has no differences. */
  public List<String> warnings(Check expected) {
    List<String> warnings = new ArrayList<>(strings(fields.path("warnings")));
    if (!fields.has("verbatim_payload_digest") && containsNumber(expected.payload())) {
      warnings.add("the statement does not record how the payload's numbers were spelled, so a run with 1.2 also counts for 1.20; "
          + "quote the numbers or use a newer ag-worker");
    }
    return warnings;
  }

  private static boolean containsNumber(JsonNode value) {
    return value.isNumber() || value.valueStream().anyMatch(CheckStatement::containsNumber);
  }

  private static List<String> strings(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  private String subjects(String algorithm) {
    return String.join(", ", subjects.stream().filter(subject -> subject.startsWith(algorithm)).toList());
  }

  private static void compare(String what, String actual, String expected, List<String> differences) {
    if (!actual.equals(expected)) {
      differences.add(difference(what, actual, expected));
    }
  }

  private static String difference(String what, String actual, String expected) {
    return what + " is " + (actual.isEmpty() ? "missing" : actual) + ", expected " + expected;
  }
}
