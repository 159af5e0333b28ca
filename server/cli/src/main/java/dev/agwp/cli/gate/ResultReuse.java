package dev.agwp.cli.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.GateDefinition;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.decision.JobRecords;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.verify.CheckStatement;
import dev.agwp.cli.client.Server;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the passes of other commits that have the same inputs as a gate's checks, and decides which earlier passes still hold. */
final class ResultReuse {
  private static final String UNSANDBOXED = "a local gate without a sandbox runs every check";
  private static final String OTHER_TOOLCHAIN = "its last pass ran with another toolchain";

  private final Server server;
  private final GateDefinition gate;
  private final JobRecords records;
  private final Optional<Duration> maxAge;
  private final boolean unsandboxed;
  private final Optional<String> requiredLabel;
  private final Map<String, JsonNode> jobs = new HashMap<>();
  private final Map<String, String> digests = new HashMap<>();
  /** Why each check that was looked up in vain must run. */
  private final Map<String, String> misses = new HashMap<>();

  /** Creates a finder that accepts only jobs with the required label, if there is one. */
  ResultReuse(Server server, GateDefinition gate, JobRecords records, Optional<Duration> maxAge, boolean unsandboxed,
      Optional<String> requiredLabel) {
    this.server = server;
    this.gate = gate;
    this.records = records;
    this.maxAge = maxAge;
    this.unsandboxed = unsandboxed;
    this.requiredLabel = requiredLabel;
  }

  /** Returns the reused jobs, by the name of the check. */
  Map<String, JsonNode> jobs() {
    return jobs;
  }

  Optional<String> digest(Check check) {
    return Optional.ofNullable(digests.get(check.name()));
  }

  /** Returns why a check is not reused, or nothing if it is or may still be. */
  Optional<String> obstacle(Check check) {
    if (unsandboxed) {
      return Optional.of(UNSANDBOXED);
    }
    if (!check.hasInputs()) {
      return Optional.of("the check declares no inputs");
    }
    return maxAge.isEmpty() ? Optional.of("--no-reuse is set") : Optional.ofNullable(misses.get(check.name()));
  }

  /** Returns why a pass of this commit must run again, by the name of the check. */
  Map<String, String> outdatedPasses(GateEvaluation evaluation) {
    Map<String, String> reasons = new HashMap<>();
    QueueToolchains toolchains = new QueueToolchains(server);
    for (CheckState check : evaluation.checks()) {
      if (!evaluation.hasOwnJob(check.name()) || !evaluation.isSatisfied(check)) {
        continue;
      }
      if (unsandboxed) {
        reasons.put(check.name(), UNSANDBOXED);
        continue;
      }
      evaluation.statement(check.name()).filter(CheckStatement::isSandboxed).ifPresent(statement -> {
        List<String> current = toolchains.of(check.check().queue());
        if (!current.isEmpty() && !current.contains(statement.toolchain())) {
          reasons.put(check.name(), OTHER_TOOLCHAIN);
        }
      });
    }
    return reasons;
  }

  void exclude(Check check, String reason) {
    jobs.remove(check.name());
    misses.put(check.name(), reason);
  }

  void forget() {
    jobs.clear();
    misses.clear();
  }

  /** Looks up checks in one call. The checks whose artifacts they receive must have finished. */
  void lookUp(List<Check> checks, GateEvaluation evaluation) {
    ObjectNode request = Server.JSON.createObjectNode().put("max_age_seconds", Math.min(maxAge.orElseThrow().toSeconds(), Integer.MAX_VALUE));
    QueueToolchains toolchains = new QueueToolchains(server);
    for (Check check : checks) {
      Map<String, String> received = new HashMap<>();
      check.files().receives().forEach(name -> evaluation.statement(name).ifPresent(statement -> received.put(name, statement.artifactsDigest())));
      gate.inputs().of(check, received).ifPresentOrElse(digest -> {
        digests.put(check.name(), digest);
        request.withArrayProperty("queries").addObject().put("queue", check.queue()).put("input_digest", digest);
      }, () -> exclude(check, "the commit is not in this repository, so its inputs are unknown"));
    }
    Map<String, JsonNode> found = request.has("queries") ? find(request) : Map.of();
    for (Check check : checks.stream().filter(each -> obstacle(each).isEmpty()).toList()) {
      // The digest covers the check's name, so it identifies the query.
      Optional<JsonNode> job = Optional.ofNullable(found.get(digests.get(check.name())));
      if (job.isPresent() && !hasRequiredLabel(job.get())) {
        exclude(check, "its last pass ran with another sandbox or other worker options");
      } else if (job.isPresent() && evaluation.judge(check, job.get(), records).isEmpty()) {
        List<String> current = toolchains.of(check.queue());
        if (records.statement(job.get()).map(CheckStatement::toolchain).filter(current::contains).isPresent()) {
          jobs.put(check.name(), job.get());
        } else {
          exclude(check, current.isEmpty() ? "the server knows no toolchain of the queue's workers" : OTHER_TOOLCHAIN);
        }
      } else {
        exclude(check, "no signed pass of the last " + DisplayText.length(maxAge.orElseThrow()) + " has these inputs");
      }
    }
  }

  private boolean hasRequiredLabel(JsonNode job) {
    return requiredLabel.stream().allMatch(label -> Server.items(job, "labels").map(JsonNode::asText).anyMatch(label::equals));
  }

  private Map<String, JsonNode> find(ObjectNode request) {
    return Server.items(server.ask("/v1/reusable-results/find", request), "results")
        .collect(Collectors.toMap(result -> result.path("input_digest").asText(), result -> result.path("job")));
  }
}
