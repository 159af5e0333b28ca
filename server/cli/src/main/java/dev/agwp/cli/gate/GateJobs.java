package dev.agwp.cli.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.decision.GateDefinition;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.file.CommitInputs;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The jobs of one checks file for one commit, which a label derived from both finds again. Every method can be retried after a lost response. */
final class GateJobs {
  private static final Pattern BATCH_FIELD = Pattern.compile("jobs\\[(\\d+)]\\.(\\w+)");

  private final Server server;
  private final ChecksFile file;
  private final GateDefinition gate;
  private final RemoteJobRecords records;
  private final Optional<String> conditionsLabel;
  private final ResultReuse reuse;
  private final SupersedeOptions supersede;
  private final String id;
  /** Every job with the label, by its ID and oldest first. */
  private final Map<String, JsonNode> jobs = new LinkedHashMap<>();
  /** The checks whose jobs this gate ignores until it has enqueued new ones. */
  private final Set<String> restarting = new HashSet<>();
  /** The checks that have had a job, which must not be enqueued silently a second time. */
  private final Set<String> started = new HashSet<>();
  private GateEvaluation evaluation;

  GateJobs(GateBackend backend, GateRequest request) {
    CommitInputs inputs = new CommitInputs(request.commit());
    inputs.validate(request.file());
    this.server = backend.server();
    this.file = request.file();
    this.gate = new GateDefinition(request.commit(), request.gate().checks(), request.requireStatements(), inputs);
    this.records = new RemoteJobRecords(server);
    this.conditionsLabel = Optional.of(backend.conditions()).filter(conditions -> !conditions.isEmpty())
        .map(conditions -> "gate-options=" + Sha256.hex(conditions.getBytes(UTF_8)).substring(0, 32));
    this.reuse = new ResultReuse(server, gate, records, request.reuseWithin(), backend.isUnsandboxed(), conditionsLabel);
    this.supersede = request.supersede();
    String selection = gate.checks().size() == file.checks().size() ? "" : gate.checks().stream().map(Check::name).sorted().toList().toString();
    this.id = Sha256.hex((request.commit().id() + " " + file.digest() + selection + backend.conditions()).getBytes(UTF_8)).substring(0, 32);
    this.evaluation = new GateEvaluation(gate, List.of(), Map.of(), records, Instant.EPOCH);
  }

  String id() {
    return id;
  }

  String label() {
    return "gate=" + id;
  }

  /** Returns the address of the run's page in the dashboard of a server. */
  String dashboardUrl(URI base) {
    return base.toString().replaceFirst("/*$", "") + "/ui#/gates/" + gate.commit().id() + "?run=" + id;
  }

  GateDefinition definition() {
    return gate;
  }

  RemoteJobRecords records() {
    return records;
  }

  ResultReuse reuse() {
    return reuse;
  }

  GateEvaluation evaluation() {
    return evaluation;
  }

  /** Reads the jobs from the server. Each queue is listed separately, as a credential for specific queues requires. */
  GateEvaluation refresh() {
    List<JsonNode> listed = new ArrayList<>();
    gate.checks().stream().map(Check::queue).distinct().forEach(queue -> server
        .list("/v1/jobs?page_size=1000&queue=" + Server.encoded(queue) + "&labels=" + Server.encoded(label()), "jobs").forEachOrdered(listed::add));
    Collections.reverse(listed);
    // Retention may delete a finished check's job while other checks run.
    jobs.values().removeIf(job -> !job.hasNonNull("finished_at"));
    for (JsonNode job : listed) {
      jobs.remove(job.path("job_id").asText());
      jobs.put(job.path("job_id").asText(), job);
      if (!job.hasNonNull("finished_at")) {
        restarting.remove(job.path("name").asText());
      }
    }
    return evaluate();
  }

  GateEvaluation evaluate() {
    evaluation =
        new GateEvaluation(gate, jobs.values().stream().filter(job -> !restarting.contains(job.path("name").asText())).toList(), reuse.jobs(),
            records, server.now());
    evaluation.checks().stream().filter(CheckState::hasJob).forEach(check -> started.add(check.name()));
    return evaluation;
  }

  /**
   * Reuses a result for each check that has one, and enqueues the others in one call. A check that may be reused, and the checks after it, wait for
   * its dependencies: their artifacts are part of its inputs. Unique keys merge the calls of concurrent gates.
   *
   * @return how many checks were enqueued
   */
  int advance() {
    refresh();
    stopIfSuperseded();
    lookUpResults();
    // How the after of a new job names each dependency. A skipped check without a job is left out.
    Map<String, List<String>> references = new HashMap<>();
    List<Check> batch = new ArrayList<>();
    for (CheckState check : evaluation.checks()) {
      if (check.hasJob() || check.status() == CheckStatus.SKIPPED) {
        references.put(check.name(), check.hasJob() ? List.of(check.jobId()) : List.of());
      } else if (started.contains(check.name())) {
        throw new CallFailed(404, "Queue " + check.check().queue() + " has no job for " + check.name() + ". It was moved, or lost in a restore.");
      } else if (reuse.obstacle(check.check()).isPresent() && references.keySet().containsAll(check.check().after())) {
        references.put(check.name(), List.of(check.name()));
        batch.add(check.check());
      }
    }
    if (!batch.isEmpty()) {
      enqueue(batch, references);
    }
    return batch.size();
  }

  /** A superseded gate must enqueue nothing more, because its jobs would cancel those of the newer gate. */
  private void stopIfSuperseded() {
    if (evaluation.checks().stream().anyMatch(check -> check.job().has("superseded_by"))) {
      throw superseded();
    }
  }

  private CallFailed superseded() {
    cancelUnfinished();
    return new CallFailed(409, "A newer gate has superseded this gate.");
  }

  /** Looks for a result to reuse for each check that has no job and whose dependencies have finished. */
  GateEvaluation lookUpResults() {
    for (List<Check> ready = readyForLookup(); !ready.isEmpty(); ready = readyForLookup()) {
      reuse.lookUp(ready, evaluation);
      evaluate();
    }
    return evaluation;
  }

  /** Makes {@link #advance} look for every result again. */
  void forgetResults() {
    started.removeAll(reuse.jobs().keySet());
    reuse.forget();
  }

  private List<Check> readyForLookup() {
    Set<String> finished = evaluation.checks().stream().filter(check -> check.status().isFinal()).map(CheckState::name).collect(Collectors.toSet());
    return evaluation.checks().stream().filter(check -> check.status() == CheckStatus.NOT_STARTED).map(CheckState::check)
        .filter(check -> reuse.obstacle(check).isEmpty() && finished.containsAll(check.after())).toList();
  }

  private void enqueue(List<Check> checks, Map<String, List<String>> references) {
    ObjectNode batch = Server.JSON.createObjectNode();
    batch.putArray("jobs").addAll(checks.stream().map(check -> request(check, references)).toList());
    try {
      Server.items(server.post("/v1/jobs/batch", batch), "jobs").forEach(job -> jobs.put(job.path("job_id").asText(), job));
    } catch (CallFailed rejected) {
      if (rejected.problem().path("reason").asText().equals("superseded")) {
        throw superseded();
      }
      Matcher field = BATCH_FIELD.matcher(String.valueOf(rejected.getMessage()));
      if (!field.find()) {
        throw rejected;
      }
      String location = file.location(checks.get(Integer.parseInt(field.group(1))), field.group(2));
      throw rejected.withMessage(location + ": " + field.replaceAll(each -> checks.get(Integer.parseInt(each.group(1))).name() + ".$2"));
    }
    for (Check check : checks) {
      restarting.remove(check.name());
      started.add(check.name());
    }
    evaluate();
  }

  /** Servers find the jobs of a gate by these labels. */
  private ObjectNode request(Check check, Map<String, List<String>> references) {
    ObjectNode request = check.fields().deepCopy().put("name", check.name()).put("subject", gate.commit().subject())
        .put("unique_key", label() + ":" + check.name());
    request.withArrayProperty("labels").add("commit=" + gate.commit().id()).add(label()).add("source=gate")
        .add("gate-checks=" + gate.checks().size());
    conditionsLabel.ifPresent(request.withArrayProperty("labels")::add);
    if (check.optional()) {
      request.withArrayProperty("labels").add("gate-optional=true");
    }
    supersede.addTo(request, check.name());
    ArrayNode after = request.putArray("after");
    check.after().forEach(dependency -> references.getOrDefault(dependency, List.of()).forEach(after::add));
    return request;
  }

  /**
   * Runs a finished check again, unless the check has moved on. Rerunning a dependency requeues the checks that it blocked, so call this in
   * dependency order, and then {@link #advance}.
   *
   * @return whether the check runs again because of this call
   */
  boolean rerun(CheckState finished) {
    Map<String, CheckState> states = refresh().checks().stream().collect(Collectors.toMap(CheckState::name, Function.identity()));
    CheckState current = states.getOrDefault(finished.name(), finished);
    if (!current.jobId().equals(finished.jobId()) || !current.hasFinishedJob()) {
      return false;
    }
    reuse.exclude(finished.check(), "a rerun was requested");
    Set<String> dependencies = finished.check().after().stream().map(name -> requireNonNull(states.get(name)).jobId()).collect(Collectors.toSet());
    if (!Server.items(current.job(), "after").map(JsonNode::asText).collect(Collectors.toSet()).equals(dependencies) || supersede.isEnabled()
        || current.job().has("sequence_key") || evaluation.isSatisfied(current)) {
      // A copy would follow the earlier jobs of its dependencies and receive their artifacts, or keep the sequence and version of another run.
      // A copy also needs the scope operate, which a gate must not need to replace an outdated pass.
      restart(finished.name(), states.values());
      return true;
    }
    try {
      JsonNode copy = server.post("/v1/jobs/" + finished.jobId() + "/rerun", null);
      jobs.put(copy.path("job_id").asText(), copy);
      return true;
    } catch (CallFailed failed) {
      if (!failed.isConflict()) {
        throw failed;
      }
      // A concurrent gate has rerun the job.
      return false;
    }
  }

  /** Makes {@link #advance} enqueue a new job for the check, and for the queued dependents that would otherwise wait for its old job. */
  private void restart(String name, Collection<CheckState> states) {
    for (CheckState dependent : states) {
      if (dependent.check().after().contains(name) && dependent.job().path("state").asText().equals("queued")
          && !restarting.contains(dependent.name())) {
        restart(dependent.name(), states);
        cancel(dependent);
      }
    }
    restarting.add(name);
    started.remove(name);
  }

  /** Cancels the unfinished jobs, dependents first so that no cleanup job starts. */
  void cancelUnfinished() {
    List<CheckState> states = refresh().checks();
    for (int i = states.size() - 1; i >= 0; i--) {
      CheckState state = states.get(i);
      if (state.hasJob() && !state.status().isFinal()) {
        cancel(state);
      }
    }
    refresh();
  }

  private void cancel(CheckState state) {
    try {
      server.post("/v1/jobs/" + state.jobId() + "/cancel", null);
    } catch (CallFailed failed) {
      // A conflict means that the job has just finished.
      if (!failed.isConflict()) {
        throw failed;
      }
    }
  }
}
