package dev.agwp.cli.gate;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.run.TestCase;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.gate.report.GateDisplay;
import dev.agwp.cli.gate.report.GateResult;
import dev.agwp.cli.jobs.LogTail;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.model.AuditEvent;
import dev.agwp.spec.text.InvalidInputException;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Starts or joins the checks of a commit, waits for them, and collects their logs, attestations and tests. */
final class GateRun {
  /** How often a waiting gate redraws its display, and retries during an outage. */
  private static final Duration TICK = Duration.ofSeconds(1);

  private final GateBackend backend;
  private final Server server;
  private final GateRequest request;
  private final GateJobs jobs;
  private final GateDisplay display;
  private final StopRequest stop;
  private final Map<String, String> logTails = new LinkedHashMap<>();
  private final Map<String, byte[]> attestations = new LinkedHashMap<>();
  private final Map<String, List<TestCase>> tests = new HashMap<>();
  /** Whether another gate has started everything that this one waits for. */
  private boolean joined = true;

  /** @throws InvalidInputException if an input of a check matches no file */
  GateRun(GateBackend backend, GateRequest request, GateDisplay display, StopRequest stop) {
    this.backend = backend;
    this.server = backend.server();
    this.request = request;
    this.jobs = new GateJobs(backend, request);
    this.display = display;
    this.stop = stop;
  }

  /** Disarms the stop request only if that ends the gate, so that a caller can run several gates under one. */
  GateResult run() {
    Optional<String> error = Optional.empty();
    try {
      long position = retrying(() -> JobEvents.position(server.api(), jobs.queues().get(0)));
      start();
      awaitChecks(position);
      collect();
    } catch (CallFailed failed) {
      error = stop.reason().or(() -> Optional.ofNullable(failed.getMessage()));
    }
    if (error.isPresent() && stop.reason().isPresent()) {
      stop.disarm();
      boolean onlyOptionalLeft = jobs.evaluation().checks().stream().allMatch(check -> check.check().optional() || check.status().isFinal());
      if (server.hasAnswered() && cleanUp() && onlyOptionalLeft && stop.hasTimedOut()) {
        error = Optional.empty();
      }
    }
    return new GateResult(jobs.evaluation(), jobs.label(), jobs.dashboardUrl(backend.dashboard()), backend.logCommand(), logTails, attestations,
        tests, error, request.gate().selection());
  }

  private void start() {
    GateEvaluation found = retrying(jobs::refresh);
    Map<String, String> outdatedPasses = retrying(() -> jobs.reuse().outdatedPasses(found));
    Set<CheckState> outdated = request.reruns(retrying(() -> jobs.lookUpResults()), outdatedPasses).keySet();
    retrying(jobs::createGate);
    if (!outdated.isEmpty()) {
      // A rerun can change the artifacts that a reused result was found for.
      jobs.forgetResults();
    }
    List<CheckState> reruns = outdated.stream().filter(check -> retrying(() -> jobs.rerun(check))).toList();
    int enqueued = advance();
    joined &= reruns.isEmpty();
    String action = enqueued > 0 ? "Enqueued " + enqueued + (enqueued == 1 ? " check" : " checks")
        : found.isRunning() ? "Joined the run in progress" : found.checks().stream().anyMatch(CheckState::hasJob) ? "Found a finished run"
        : "Found earlier results";
    display.message(action + " for commit " + request.commit().abbreviated() + " (label " + jobs.label() + ").");
    if (backend.dashboard().equals(server.base())) {
      display.message("Dashboard: " + jobs.dashboardUrl(server.base()));
    }
    reruns.forEach(check -> display
        .message("Rerunning " + check.name() + (outdatedPasses.containsKey(check.name()) ? ": " + outdatedPasses.get(check.name()) : "") + "."));
  }

  private int advance() {
    int enqueued = retrying(jobs::advance);
    joined &= enqueued == 0;
    return enqueued;
  }

  private void awaitChecks(long position) {
    if (isFinished()) {
      return;
    }
    StalledQueues stalledQueues = new StalledQueues(server.api(), display::message);
    try (JobEvents events = new JobEvents(server.api(), jobs.queues(), position)) {
      do {
        retrying(() -> stalledQueues.observe(jobs.evaluation().checks().stream().filter(CheckState::hasJob).toList()));
        display.update(jobs.evaluation());
        backend.requireAlive();
        Optional<List<AuditEvent>> received = events.await(TICK);
        if (received.isEmpty() || !retrying(() -> jobs.apply(received.get()))) {
          advance();
        }
      } while (!isFinished());
    } catch (InterruptedException stopped) {
      throw CallFailed.withoutAnswer("Interrupted.");
    }
  }

  private boolean isFinished() {
    return jobs.evaluation().checks().stream().allMatch(check -> check.status().isFinal());
  }

  private void collect() {
    for (CheckState check : jobs.evaluation().checks()) {
      jobs.ownJob(check).filter(job -> check.status() != CheckStatus.PASSED && job.getAttempts() > 0)
          .map(job -> retrying(() -> LogTail.read(server.api(), job.getJobId(), job.getSummary()))).filter(log -> !log.isEmpty())
          .ifPresent(log -> logTails.put(check.name(), log));
      if ((check.status() == CheckStatus.PASSED || check.status() == CheckStatus.FAILED) && jobs.definition().needsStatement(check.check())) {
        retrying(() -> jobs.records().attestation(check.job())).ifPresent(attestation -> attestations.put(check.name(), attestation));
      }
      if (request.readTests() && check.tests().isPresent()) {
        long counted = check.tests().get().total();
        tests.put(check.name(), retrying(() -> JunitArtifacts.read(server.api(), check.jobId(), counted, display::message)));
      }
    }
  }

  /** Returns whether the results of the finished checks are complete. */
  private boolean cleanUp() {
    try {
      if (joined && stop.hasTimedOut() && request.gate().checks().stream().anyMatch(Check::isRun)) {
        display.message("The unfinished checks keep running, because another gate started them.");
      } else {
        jobs.cancelUnfinished();
      }
    } catch (AgwpException | CallFailed cause) {
      CallFailed failed = server.explain(cause);
      display.message("Warning: unfinished checks may still run, because they could not be cancelled. " + failed.getMessage());
      if (failed.mayPass()) {
        return false;
      }
    }
    try {
      collect();
      return true;
    } catch (CallFailed failed) {
      display.message("Warning: logs and attestations are incomplete. " + failed.getMessage());
      return false;
    }
  }

  /** Retries until the gate is stopped. A server that has never responded is not waited for, because its address is more likely wrong. */
  private <T> T retrying(Supplier<T> call) {
    for (boolean first = true;; first = false) {
      try {
        return call.get();
      } catch (AgwpException | CallFailed cause) {
        CallFailed failed = server.explain(cause);
        if (!failed.mayPass() || !server.hasAnswered() || stop.reason().isPresent()) {
          throw failed;
        }
        if (first) {
          display.message(server.base() + " is unavailable; retrying.");
        }
        pause();
      }
    }
  }

  private void retrying(Runnable call) {
    retrying(() -> {
      call.run();
      return call;
    });
  }

  private void pause() {
    backend.requireAlive();
    try {
      Thread.sleep(TICK.toMillis());
    } catch (InterruptedException stopped) {
      throw CallFailed.withoutAnswer("Interrupted.");
    }
  }
}
