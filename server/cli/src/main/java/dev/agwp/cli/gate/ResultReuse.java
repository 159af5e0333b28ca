package dev.agwp.cli.gate;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.GateDefinition;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.verify.CheckStatement;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.Server;
import dev.agwp.sdk.Queries.ListWorkersQuery;
import dev.agwp.sdk.model.FindReusableResultsRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.ReusableResult;
import dev.agwp.sdk.model.ReusableResultQuery;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds the passes of other commits that have the same inputs as a gate's checks, and decides which earlier passes still hold. */
final class ResultReuse {
  private static final String UNSANDBOXED = "a local gate without a sandbox runs every check";
  private static final String OTHER_TOOLCHAIN = "its last pass ran with another toolchain";

  /**
   * The inputs of a check.
   *
   * @param received the digests of the artifacts that it receives, by the name of their check
   */
  record Inputs(Check check, Map<String, String> received, String digest) {}

  private final Server server;
  private final GateDefinition gate;
  private final RemoteJobRecords records;
  private final Optional<Duration> maxAge;
  private final boolean unsandboxed;
  private final Optional<String> requiredLabel;
  // All keyed by the name of the check.
  private final Map<String, ReusableResult> results = new HashMap<>();
  private final Map<String, JsonNode> jobTrees = new HashMap<>();
  private final Map<String, String> misses = new HashMap<>();
  private final Map<String, Inputs> notFound = new HashMap<>();

  /** Creates a finder that accepts only jobs with the required label, if there is one. */
  ResultReuse(Server server, GateDefinition gate, RemoteJobRecords records, Optional<Duration> maxAge, boolean unsandboxed,
      Optional<String> requiredLabel) {
    this.server = server;
    this.gate = gate;
    this.records = records;
    this.maxAge = maxAge;
    this.unsandboxed = unsandboxed;
    this.requiredLabel = requiredLabel;
  }

  /** Returns the reused results, by the name of the check. */
  Map<String, ReusableResult> results() {
    return results;
  }

  Map<String, JsonNode> jobTrees() {
    return jobTrees;
  }

  /** Returns the check's inputs if the server had no result for them. */
  Optional<Inputs> notFound(Check check) {
    return Optional.ofNullable(notFound.get(check.name()));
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
    Function<String, List<String>> toolchains = toolchains();
    for (CheckState check : evaluation.checks()) {
      if (!evaluation.hasOwnJob(check.name()) || !evaluation.isSatisfied(check)) {
        continue;
      }
      if (unsandboxed) {
        reasons.put(check.name(), UNSANDBOXED);
        continue;
      }
      evaluation.statement(check.name()).filter(CheckStatement::isSandboxed).ifPresent(statement -> {
        List<String> current = toolchains.apply(check.check().queue());
        if (!current.isEmpty() && !current.contains(statement.toolchain())) {
          reasons.put(check.name(), OTHER_TOOLCHAIN);
        }
      });
    }
    return reasons;
  }

  /** Returns a snapshot of the toolchain fingerprints of each queue's current workers, or else of its last one. */
  private Function<String, List<String>> toolchains() {
    Map<String, List<String>> byQueue = new HashMap<>();
    return queue -> byQueue.computeIfAbsent(queue,
        name -> requireNonNullElse(server.api().listWorkers(new ListWorkersQuery().queue(name).pageSize(1)).getToolchains(), List.of()));
  }

  void exclude(Check check, String reason) {
    results.remove(check.name());
    jobTrees.remove(check.name());
    misses.put(check.name(), reason);
  }

  void forget() {
    results.clear();
    jobTrees.clear();
    misses.clear();
    notFound.clear();
  }

  /**
   * Looks up checks in one call. The checks whose artifacts they receive must have finished.
   *
   * @return false if none of the checks may be reused
   */
  boolean lookUp(List<Check> checks, GateEvaluation evaluation) {
    List<Check> candidates = checks.stream().filter(check -> obstacle(check).isEmpty()).toList();
    if (candidates.isEmpty()) {
      return false;
    }
    List<Inputs> queries = candidates.stream().flatMap(check -> inputs(check, evaluation).stream()).toList();
    Map<String, ReusableResult> found = find(queries, maxAge.orElseThrow(), false);
    records.prefetch(found.values().stream().map(ReusableResult::getJob).toList());
    Function<String, List<String>> toolchains = toolchains();
    for (Inputs query : queries) {
      Check check = query.check();
      ReusableResult result = found.get(query.digest());
      if (result == null) {
        notFound.put(check.name(), query);
        exclude(check, "no signed pass of the last " + DisplayText.length(maxAge.orElseThrow()) + " has these inputs");
      } else {
        JsonNode tree = Json.tree(result.getJob());
        rejection(check, result.getJob(), tree, evaluation, toolchains).ifPresentOrElse(reason -> exclude(check, reason), () -> {
          results.put(check.name(), result);
          jobTrees.put(check.name(), tree);
        });
      }
    }
    return true;
  }

  private Optional<Inputs> inputs(Check check, GateEvaluation evaluation) {
    Map<String, String> received = new HashMap<>();
    check.files().receives().forEach(name -> evaluation.statement(name).ifPresent(statement -> received.put(name, statement.artifactsDigest())));
    Optional<String> digest = gate.inputs().of(check, received);
    if (digest.isEmpty()) {
      exclude(check, "the commit is not in this repository, so its inputs are unknown");
    }
    return digest.map(known -> new Inputs(check, received, known));
  }

  /** Returns the server's matches by their input digest, which covers the name of the check. */
  Map<String, ReusableResult> find(List<Inputs> queries, Duration within, boolean allowUnsandboxed) {
    if (queries.isEmpty()) {
      return Map.of();
    }
    FindReusableResultsRequest request = new FindReusableResultsRequest().maxAgeSeconds((int) Math.min(within.toSeconds(), Integer.MAX_VALUE))
        .allowUnsandboxed(allowUnsandboxed)
        .queries(queries.stream().map(query -> new ReusableResultQuery().queue(query.check().queue()).inputDigest(query.digest())).toList());
    return server.readOnly(() -> server.api().findReusableResults(request)).getResults().stream()
        .collect(Collectors.toMap(ReusableResult::getInputDigest, Function.identity()));
  }

  private Optional<String> rejection(Check check, Job job, JsonNode tree, GateEvaluation evaluation, Function<String, List<String>> toolchains) {
    if (!requiredLabel.stream().allMatch(requireNonNullElse(job.getLabels(), List.<String>of())::contains)) {
      return Optional.of("its last pass ran with another sandbox or other worker options");
    }
    return evaluation.judge(check, tree, records).map(problem -> "its last run passed, but " + DisplayText.printable(problem)).or(() -> {
      List<String> current = toolchains.apply(check.queue());
      return current.contains(records.statement(tree).orElseThrow().toolchain()) ? Optional.empty()
          : Optional.of(current.isEmpty() ? "the server knows no toolchain of the queue's workers" : OTHER_TOOLCHAIN);
    });
  }
}
