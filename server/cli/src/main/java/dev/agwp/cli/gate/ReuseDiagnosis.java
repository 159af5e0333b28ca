package dev.agwp.cli.gate;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.CommitInputs;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.SignedArtifact;
import dev.agwp.checks.verify.CheckStatement;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.gate.ResultReuse.Inputs;
import dev.agwp.cli.jobs.ArtifactDownload;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.ReusableResult;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains why the server returned no result for a check's inputs, although the check has run with them. Only {@code --plan} needs this. */
final class ReuseDiagnosis {
  /** Each job of a check costs the download of its attestation. */
  private static final int RECENT_JOBS = 10;
  private static final String COMMIT_PREFIX = "gitCommit:";

  private final Server server;
  private final GateJobs jobs;
  private final Duration maxAge;
  private final Map<String, CommitInputs> inputsBySubject = new HashMap<>();

  ReuseDiagnosis(Server server, GateJobs jobs, Duration maxAge) {
    this.server = server;
    this.jobs = jobs;
    this.maxAge = maxAge;
  }

  /** Returns a reason for each check that has a job with its inputs. The server indexes only signed passes, so others are found only if recent. */
  Map<Check, String> explain(List<Inputs> missed) {
    Map<String, ReusableResult> passes = jobs.reuse().find(missed, Duration.ofSeconds(Integer.MAX_VALUE), true);
    Map<Check, String> reasons = new HashMap<>();
    for (Inputs inputs : missed) {
      Check check = inputs.check();
      ListJobsQuery recent = new ListJobsQuery().queue(check.queue()).name(check.name()).state("succeeded").pageSize(RECENT_JOBS);
      server.api().listJobs(recent).getJobs().stream().filter(job -> ranWith(inputs, job)).findFirst()
          .or(() -> Optional.ofNullable(passes.get(inputs.digest())).map(ReusableResult::getJob))
          .ifPresent(job -> reasons.put(check, reason(check, job)));
    }
    return reasons;
  }

  private boolean ranWith(Inputs inputs, Job job) {
    JsonNode tree = Json.tree(job);
    if (!inputs.check().hasPayloadOf(tree)) {
      return false;
    }
    // Without a digest in a statement, the job's commit still determines its files.
    return statement(tree).map(CheckStatement::inputDigest).filter(digest -> !digest.isEmpty())
        .or(() -> Optional.ofNullable(job.getSubject()).filter(subject -> subject.matches(COMMIT_PREFIX + "\\p{XDigit}{40,64}"))
            .flatMap(subject -> inputsOf(subject).of(inputs.check(), inputs.received())))
        .equals(Optional.of(inputs.digest()));
  }

  private CommitInputs inputsOf(String subject) {
    return inputsBySubject.computeIfAbsent(subject, key -> new CommitInputs(new GitCommit(key.substring(COMMIT_PREFIX.length()))));
  }

  private Optional<CheckStatement> statement(JsonNode job) {
    try {
      return jobs.records().statement(job);
    } catch (MalformedAttestation malformed) {
      return Optional.empty();
    }
  }

  private String reason(Check check, Job job) {
    if (!"passed".equals(job.getOutcome())) {
      return "its last run with these inputs failed";
    }
    JsonNode tree = Json.tree(job);
    Optional<String> problem = jobs.evaluation().judge(check, tree, jobs.records());
    if (problem.isPresent()) {
      return "its last run passed, but " + DisplayText.printable(problem.get());
    }
    CheckStatement statement = statement(tree).orElseThrow();
    Instant finished = requireNonNull(job.getFinishedAt()).toInstant();
    if (job.getAttestationKeyId() == null) {
      return statement.isSigned() ? "its last pass was not signed by a key that is registered for its worker" : "its last pass was not signed";
    }
    if (!statement.isSandboxed()) {
      return "its last pass ran without a sandbox";
    }
    // The server's Date header has whole seconds.
    if (finished.plus(maxAge).isBefore(server.now().plusSeconds(1))) {
      return "its last pass is older than " + DisplayText.length(maxAge) + "; see --reuse-within";
    }
    List<String> stored = ArtifactDownload.list(server.api(), job.getJobId()).stream().map(file -> file.getName() + file.getDigest()).toList();
    return statement.artifacts().stream().filter(file -> !stored.contains(file.name() + file.digest())).map(SignedArtifact::name).findFirst()
        .map(name -> "the artifact " + DisplayText.printable(name) + " of its last pass is not stored")
        // The API shows neither revocations nor which failure ended the reuse.
        .orElse("the key of its last pass was revoked, or a later run with these inputs failed");
  }
}
