package dev.agwp.cli.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.decision.GateDefinition;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.CommitInputs;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.Server;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.sdk.model.Job;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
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
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The jobs of one checks file for one commit, which a label derived from both finds again. Every method can be retried after a lost response. */
final class GateJobs {
  /** Listing the jobs is cheaper than reading more than this many, one at a time. */
  private static final int MAX_SINGLE_READS = 20;

  /** A job, and the form in which the decision reads it. */
  private record Known(Job job, JsonNode tree) {}

  private final Server server;
  private final GateDefinition gate;
  private final RemoteJobRecords records;
  private final ResultReuse reuse;
  private final GateSubmitter submitter;
  private final boolean supersedes;
  private final boolean partial;
  private final String id;
  private final String label;
  /** Every job with the label, by its ID and oldest first. */
  private final Map<String, Known> jobs = new LinkedHashMap<>();
  /** The checks whose jobs this gate ignores until it has enqueued new ones. */
  private final Set<String> restarting = new HashSet<>();
  /** The checks that have had a job, which must not be enqueued silently a second time. */
  private final Set<String> started = new HashSet<>();
  private Duration serverClockOffset = Duration.ZERO;
  private GateEvaluation evaluation;

  GateJobs(GateBackend backend, GateRequest request) {
    CommitInputs inputs = new CommitInputs(request.commit());
    inputs.validate(request.file());
    List<Check> checks = request.gate().checks();
    String selection = checks.size() == request.file().checks().size() ? "" : checks.stream().map(Check::name).sorted().toList().toString();
    Optional<String> conditionsLabel =
        Optional.of(backend.conditions()).filter(conditions -> !conditions.isEmpty()).map(conditions -> "gate-options=" + hash(conditions));
    this.server = backend.server();
    this.id = hash(request.commit().id() + " " + request.file().digest() + selection + backend.conditions());
    this.label = request.label(id);
    this.partial = request.isPartial();
    this.gate = new GateDefinition(request.commit(), checks, request.requireStatements(), inputs);
    this.records = new RemoteJobRecords(server);
    this.reuse = new ResultReuse(server, gate, records, request.reuseWithin(), backend.isUnsandboxed(), conditionsLabel);
    this.submitter = new GateSubmitter(server, request, id, conditionsLabel);
    this.supersedes = request.supersede().isEnabled();
    this.evaluation = new GateEvaluation(gate, List.of(), Map.of(), records, Instant.EPOCH);
  }

  private static String hash(String text) {
    return Sha256.hex(text.getBytes(UTF_8)).substring(0, 32);
  }

  String label() {
    return label;
  }

  /** Returns the address of the run's page in the dashboard of a server. */
  String dashboardUrl(URI base) {
    return base.toString().replaceFirst("/*$", "")
        + (partial ? "/ui#/jobs?labels=" + URLEncoder.encode(label, UTF_8) : "/ui#/gates/" + gate.commit().id() + "?run=" + id);
  }

  GateDefinition definition() {
    return gate;
  }

  List<String> queues() {
    return gate.checks().stream().map(Check::queue).distinct().toList();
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

  /** Returns the check's newest job, unless it has none or reuses a result. */
  Optional<Job> ownJob(CheckState check) {
    return Optional.ofNullable(jobs.get(check.jobId())).map(Known::job);
  }

  /** Reads all jobs from the server. Each queue is listed separately, as a credential for specific queues requires. */
  GateEvaluation refresh() {
    List<Job> listed = new ArrayList<>();
    queues().forEach(queue -> server.api().listJobsAll(new ListJobsQuery().queue(queue).labels(label()).pageSize(1000)).forEach(listed::add));
    serverClockOffset = Duration.between(Instant.now(), server.now());
    Collections.reverse(listed);
    // Retention may delete a finished check's job while other checks run.
    jobs.values().removeIf(known -> known.job().getFinishedAt() == null);
    for (Job job : listed) {
      jobs.remove(job.getJobId());
      remember(job);
      if (job.getFinishedAt() == null) {
        restarting.remove(job.getName());
      }
    }
    return evaluate();
  }

  private void remember(Job job) {
    jobs.put(job.getJobId(), new Known(job, Json.tree(job)));
  }

  /** Reads the jobs that the events have changed, and returns whether that suffices. If not, call {@link #advance}. */
  boolean apply(List<AuditEvent> events) {
    Set<String> changed = new HashSet<>();
    for (AuditEvent event : events) {
      boolean isEnqueue = "job_enqueued".equals(event.getKind());
      boolean isKnown = jobs.containsKey(event.getJobId());
      if (isEnqueue && !isKnown && ("subject=" + gate.commit().subject()).equals(event.getDetail())) {
        // A rerun or a concurrent gate may have added a job. Only a list has the order of the jobs.
        return false;
      }
      if (isKnown && !isEnqueue) {
        changed.add(event.getJobId());
      }
    }
    if (changed.size() > MAX_SINGLE_READS) {
      return false;
    }
    try {
      changed.forEach(jobId -> remember(server.api().getJob(jobId)));
    } catch (AgwpException failed) {
      // The list shows whether the job was deleted or moved, or the server is unavailable.
      return false;
    }
    evaluate();
    // A check is skipped without a cause if the event of the failure in another queue has yet to arrive.
    return changed.isEmpty() || (!isSuperseded() && startable().isEmpty()
        && evaluation.checks().stream().noneMatch(check -> check.status() == CheckStatus.SKIPPED && check.blockers().isEmpty()));
  }

  GateEvaluation evaluate() {
    List<JsonNode> trees = jobs.values().stream().filter(known -> !restarting.contains(known.job().getName())).map(Known::tree).toList();
    evaluation = new GateEvaluation(gate, trees, reuse.jobTrees(), records, Instant.now().plus(serverClockOffset));
    evaluation.checks().stream().filter(CheckState::hasJob).forEach(check -> started.add(check.name()));
    return evaluation;
  }

  /** Stores the gate with the results that it reuses so far. This must precede every new job. */
  void createGate() {
    submitter.createGate(reuse.results());
  }

  /**
   * Reads all jobs, reuses a result for each check that has one, and enqueues the others. A check that may be reused, and the checks after it, wait
   * for its dependencies: their artifacts are part of its inputs.
   *
   * @return how many checks were enqueued
   */
  int advance() {
    int enqueued = 0;
    while (true) {
      Map<String, List<String>> references = new HashMap<>();
      List<Check> ready = prepare(references);
      int count = ready.isEmpty() ? 0 : enqueue(ready, references, enqueued > 0);
      enqueued += count;
      if (count == ready.size()) {
        return enqueued;
      }
    }
  }

  /** Returns the checks to enqueue now, and fills in how their {@code after} names each dependency. */
  private List<Check> prepare(Map<String, List<String>> references) {
    refresh();
    // A superseded gate must enqueue nothing more, because its jobs would cancel those of the newer gate.
    if (isSuperseded()) {
      throw superseded();
    }
    lookUpResults();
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
    createGate();
    return batch;
  }

  private boolean isSuperseded() {
    return evaluation.checks().stream().anyMatch(check -> ownJob(check).map(Job::getSupersededBy).isPresent());
  }

  private CallFailed superseded() {
    cancelUnfinished();
    return new CallFailed(409, "A newer gate has superseded this gate.");
  }

  /** Looks for a result to reuse for each check that has no job and whose dependencies have finished. */
  GateEvaluation lookUpResults() {
    return lookUpResults(this::startable);
  }

  /** Looks up the supplied checks until none is left. Each reused result can make further checks ready. */
  GateEvaluation lookUpResults(Supplier<List<Check>> ready) {
    while (reuse.lookUp(ready.get(), evaluation)) {
      evaluate();
    }
    return evaluation;
  }

  /** Makes {@link #advance} look for every result again. */
  void forgetResults() {
    started.removeAll(reuse.results().keySet());
    reuse.forget();
  }

  private List<Check> startable() {
    Set<String> finished = evaluation.checks().stream().filter(check -> check.status().isFinal()).map(CheckState::name).collect(Collectors.toSet());
    return evaluation.checks().stream().filter(check -> check.status() == CheckStatus.NOT_STARTED).map(CheckState::check)
        .filter(check -> finished.containsAll(check.after())).toList();
  }

  /** Enqueues the first checks, and returns how many. If they are invalid, the earlier batches are cancelled, as one call would have stored none. */
  private int enqueue(List<Check> checks, Map<String, List<String>> references, boolean followsBatch) {
    List<Job> enqueued;
    try {
      enqueued = submitter.enqueue(checks, references);
    } catch (AgwpException rejected) {
      throw "superseded".equals(rejected.reason()) ? superseded() : rejected;
    } catch (CallFailed rejected) {
      throw followsBatch && rejected.isInvalid() ? abandon(rejected) : rejected;
    }
    enqueued.forEach(this::remember);
    for (Check check : checks.subList(0, enqueued.size())) {
      restarting.remove(check.name());
      started.add(check.name());
    }
    evaluate();
    return enqueued.size();
  }

  private CallFailed abandon(CallFailed cause) {
    try {
      cancelUnfinished();
      return cause;
    } catch (AgwpException failed) {
      return cause.withMessage(cause.getMessage() + " The checks before it could not be cancelled. " + server.explain(failed).getMessage());
    }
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
    // A copy follows the earlier jobs of its dependencies and receives their artifacts, and keeps the sequence and version of its original.
    // A copy also needs the scope operate, which a gate must not need to replace an outdated pass.
    boolean copySuffices = !supersedes && !evaluation.isSatisfied(current) && ownJob(current)
        .filter(job -> job.getSequenceKey() == null && dependencies.equals(Set.copyOf(requireNonNullElse(job.getAfter(), List.of())))).isPresent();
    if (!copySuffices) {
      restart(finished.name(), states.values());
      return true;
    }
    // A conflict means that a concurrent gate has rerun the job.
    return succeeds(() -> server.api().rerunJob(finished.jobId()));
  }

  /** Makes {@link #advance} enqueue a new job for the check, and for the queued dependents that would otherwise wait for its old job. */
  private void restart(String name, Collection<CheckState> states) {
    for (CheckState dependent : states) {
      if (dependent.check().after().contains(name) && ownJob(dependent).filter(job -> job.getState().equals("queued")).isPresent()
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
    List<CheckState> states = new ArrayList<>(refresh().checks());
    Collections.reverse(states);
    states.stream().filter(state -> state.hasJob() && !state.status().isFinal()).forEach(this::cancel);
    refresh();
  }

  private void cancel(CheckState state) {
    // A conflict means that the job has just finished.
    succeeds(() -> server.api().cancelJob(state.jobId()));
  }

  /** Returns false if the change conflicts with the job's state. */
  private boolean succeeds(Supplier<Job> change) {
    try {
      remember(change.get());
      return true;
    } catch (AgwpException failed) {
      if (!server.explain(failed).isConflict()) {
        throw failed;
      }
      return false;
    }
  }
}
