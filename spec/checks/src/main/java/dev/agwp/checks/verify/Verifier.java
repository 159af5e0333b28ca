package dev.agwp.checks.verify;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.attestation.AttestationDocument;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.attestation.VerificationKey;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.CommitInputs;
import dev.agwp.checks.file.InputDigests;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides offline whether signed statements prove the checks of a commit. */
public final class Verifier {
  private final List<VerificationKey> keys;
  private final boolean allowUnsandboxed;
  /** The keys that are trusted for one check only, by its name. That check needs no sandbox if one of them signs it. */
  private final Map<String, List<VerificationKey>> unsandboxedKeys;
  private final Optional<Duration> reuseWithin;
  private final Instant now;
  /** By line. A reused result recurs in the notes of consecutive commits, and its signature is checked once. */
  private Map<String, Candidate> previousNote = Map.of();

  /**
   * An attestation that may prove a check.
   *
   * @param name where it was found
   * @param signer the trusted key that signed it
   */
  public record Candidate(String name, CheckStatement statement, Optional<VerificationKey> signer) {}

  /**
   * What the candidates that name a check say about it.
   *
   * @param rejected the reasons, by the name of the candidate
   */
  public record Finding(Check check, List<Candidate> accepted, Map<String, String> rejected) {
    public boolean isMissingProof() {
      return accepted.isEmpty() && !check.optional();
    }

    /** Returns the check's name and why it lacks proof. */
    public String explanation() {
      return check.name() + ": " + rejected.values().stream().findFirst().orElse("no statement");
    }
  }

  /** Creates a verifier that accepts the result of another commit only if it is younger than {@code reuseWithin}. */
  public Verifier(List<VerificationKey> keys, boolean allowUnsandboxed, Map<String, List<VerificationKey>> unsandboxedKeys,
      Optional<Duration> reuseWithin, Instant now) {
    this.keys = keys;
    this.allowUnsandboxed = allowUnsandboxed;
    this.unsandboxedKeys = unsandboxedKeys;
    this.reuseWithin = reuseWithin;
    this.now = now;
  }

  /**
   * Reads an attestation and checks its signatures.
   *
   * @throws MalformedAttestation if it is not a valid statement
   */
  public Candidate read(String name, byte[] attestation) {
    AttestationDocument document = AttestationDocument.parse(attestation);
    CheckStatement statement = CheckStatement.of(document);
    return new Candidate(name, statement,
        Stream.concat(unsandboxedKeys(statement.check()).stream(), keys.stream()).filter(document::isSignedBy).findFirst());
  }

  private List<VerificationKey> unsandboxedKeys(String check) {
    return unsandboxedKeys.getOrDefault(check, List.of());
  }

  /** Reads the lines of a note. Like every reader of an in-toto bundle, it ignores lines that it does not understand. */
  public List<Candidate> read(List<String> lines) {
    List<Candidate> candidates = new ArrayList<>();
    Map<String, Candidate> note = new HashMap<>();
    for (int i = 0; i < lines.size(); i++) {
      try {
        String name = "line " + (i + 1);
        Candidate known = previousNote.get(lines.get(i));
        Candidate candidate = known == null ? read(name, lines.get(i).getBytes(UTF_8)) : new Candidate(name, known.statement(), known.signer());
        candidates.add(candidate);
        note.put(lines.get(i), candidate);
      } catch (MalformedAttestation otherContent) {
        // Another tool may share the note.
      }
    }
    previousNote = note;
    return candidates;
  }

  /** Returns a finding for each check. The checks are in dependency order. */
  public List<Finding> verify(List<Check> checks, GitCommit commit, List<Candidate> candidates) {
    InputDigests inputs = new CommitInputs(commit);
    Map<String, List<CheckStatement>> passed = new HashMap<>();
    List<Finding> findings = new ArrayList<>();
    for (Check check : checks) {
      Finding finding = new Finding(check, new ArrayList<>(), new LinkedHashMap<>());
      List<Candidate> failures = new ArrayList<>();
      candidates.stream().filter(candidate -> candidate.statement().check().equals(check.name())).forEach(candidate -> {
        List<String> differences = candidate.statement().differences(check, commit, inputs, passed);
        List<String> problems = problems(check, commit, candidate, differences);
        if (problems.isEmpty()) {
          finding.accepted().add(candidate);
        } else {
          finding.rejected().put(candidate.name(), String.join("; ", problems));
        }
        // If the result is the only difference, this very check has failed.
        if (candidate.signer().isPresent() && candidate.statement().hasFailed() && differences.size() == 1) {
          failures.add(candidate);
        }
      });
      letNewestDecide(finding, failures);
      passed.put(check.name(), finding.accepted().stream().map(Candidate::statement).toList());
      findings.add(finding);
    }
    return findings;
  }

  /** Rejects the passes unless one is newer than every failure, and lists that one first. Other checks may have used an older one's artifacts. */
  private static void letNewestDecide(Finding finding, List<Candidate> failures) {
    List<Candidate> passes = finding.accepted();
    Optional<Candidate> newest = Stream.concat(failures.stream(), passes.stream())
        .reduce((first, second) -> second.statement().isNewerThan(first.statement()) ? second : first);
    newest.ifPresent(result -> {
      if (passes.remove(result)) {
        passes.add(0, result);
      } else {
        passes.forEach(pass -> finding.rejected().put(pass.name(), "a newer run failed (" + result.name() + ")"));
        passes.clear();
      }
    });
  }

  private List<String> problems(Check check, GitCommit commit, Candidate candidate, List<String> differences) {
    CheckStatement statement = candidate.statement();
    List<String> problems = new ArrayList<>(differences);
    boolean needsSandbox = !allowUnsandboxed && candidate.signer().filter(unsandboxedKeys(check.name())::contains).isEmpty();
    if (differences.isEmpty() && needsSandbox && !(check.isRun() && statement.isSandboxed())) {
      problems.add("the check ran without a sandbox; to accept that from its worker's key, add --allow-unsandboxed-check " + check.name() + "=PEM");
    }
    if (differences.isEmpty() && statement.reusedFrom(commit).isPresent()) {
      reuseWithin.filter(limit -> statement.finishedAt().orElse(Instant.EPOCH).plus(limit).isBefore(now))
          .ifPresent(limit -> problems.add("the reused result is older than " + DisplayText.length(limit)));
    }
    if (candidate.signer().isEmpty()) {
      problems.add(0, statement.isSigned() ? "no valid signature from a specified key" : "not signed");
    }
    return problems;
  }

  /** Describes an accepted candidate for a person. */
  public String describe(Check check, GitCommit commit, Candidate candidate) {
    CheckStatement statement = candidate.statement();
    return candidate.name() + ", signed by " + candidate.signer().orElseThrow().id() + (check.isRun() ? ", " + statement.executionText() : "")
        + statement.reusedFrom(commit).map(origin -> ", reused from " + origin.abbreviated()
            + statement.finishedAt().map(time -> ", " + DisplayText.age(time, now) + " old").orElse("")).orElse("");
  }

  /** Returns the check that produced a file and the artifact's name, if the checks after it received that very file. */
  public static Optional<String> findArtifact(String digest, List<Finding> findings) {
    for (Finding producer : findings) {
      String name = producer.check().name();
      for (Candidate candidate : producer.accepted()) {
        boolean tested = findings.stream().filter(consumer -> !consumer.check().optional() && consumer.check().files().receives().contains(name))
            .allMatch(consumer -> consumer.accepted().stream()
                .anyMatch(each -> candidate.statement().artifactsDigest().equals(each.statement().received().get(name))));
        // The digest of a link is that of its target's name, so a file with that text must not match.
        Optional<SignedArtifact> artifact = candidate.statement().artifacts().stream()
            .filter(each -> each.digest().equals(digest) && !each.kind().equals(SignedArtifact.SYMLINK)).findFirst();
        if (tested && artifact.isPresent()) {
          return Optional.of(artifact.get().name() + " of check " + name);
        }
      }
    }
    return Optional.empty();
  }
}
