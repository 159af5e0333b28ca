package dev.agwp.cli.land;

import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Base;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksSource;
import dev.agwp.checks.file.CommitInputs;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.checks.git.CommitContext;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.verify.ProofNotes;
import dev.agwp.checks.verify.Verifier;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.gate.CommitRun;
import dev.agwp.cli.gate.GateRequest;
import dev.agwp.cli.gate.StopRequest;
import dev.agwp.cli.gate.SupersedeOptions;
import dev.agwp.cli.gate.report.CommitResult;
import dev.agwp.cli.gate.report.GateDisplay;
import dev.agwp.cli.gate.report.GateResult;
import dev.agwp.sdk.AgwpException;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;

/** Lands one change: waits for its turn, and builds, gates, verifies and pushes a candidate. */
final class Landing {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /**
   * What to land, where and how.
   *
   * @param checksPath the checks file's path in the target and in the candidate
   * @param candidatePrefix the start of the temporary ref's name
   */
  record Settings(Candidates candidates, CommitContext context, TargetBranch target, String checksPath, String candidatePrefix, Verifier verifier,
      Optional<Duration> reuseWithin, int maxTries) {}

  private final Server server;
  private final Settings settings;
  private final MergeQueue queue;
  private final Function<List<Check>, GateDisplay> displays;
  private final GateDisplay messages;
  private final StopRequest stop;
  private Optional<CommitResult> gate = Optional.empty();

  Landing(Server server, Settings settings, MergeQueue queue, Function<List<Check>, GateDisplay> displays, StopRequest stop) {
    this.server = server;
    this.settings = settings;
    this.queue = queue;
    this.displays = displays;
    this.messages = displays.apply(List.of());
    this.stop = stop;
  }

  LandResult run() {
    String branch = settings.target().name();
    try {
      // A change that conflicts now, or a wrong remote, should not wait for its turn first.
      settings.candidates().check(settings.target().tip());
      for (int tries = 0; tries < settings.maxTries(); tries++) {
        awaitTurn();
        Optional<LandResult> result = tryOnce(settings.target().tip());
        if (result.isPresent()) {
          return result.get();
        }
      }
      return result(LandResult.Status.UNDECIDED, "Not landed: " + branch + " moved during each of " + settings.maxTries() + " tries.");
    } catch (ConflictException conflict) {
      return new LandResult(LandResult.Status.CONFLICT,
          "Not landed: the change conflicts with " + branch + " in " + String.join(", ", conflict.files()) + ".",
          Optional.empty(), conflict.files(), gate);
    } catch (InvalidInputException | CallFailed failed) {
      return result(LandResult.Status.UNDECIDED, "No decision. " + stop.reason().orElse(failed.getMessage()));
    }
  }

  private void awaitTurn() {
    List<String> shown = List.of();
    while (true) {
      requireNotStopped();
      try {
        List<String> ahead = queue.poll(settings.context().author() + ": " + settings.context().subjectLine());
        if (ahead.isEmpty()) {
          return;
        }
        if (!ahead.equals(shown)) {
          messages.message("Waiting behind " + ahead.size() + (ahead.size() == 1 ? " change: " : " changes: ") + String.join("; ", ahead));
        }
        shown = ahead;
      } catch (AgwpException | CallFailed cause) {
        CallFailed failed = server.explain(cause);
        if (!failed.mayPass() || !server.hasAnswered()) {
          throw failed;
        }
      }
      LockSupport.parkNanos(POLL_INTERVAL.toNanos());
    }
  }

  private void requireNotStopped() {
    stop.reason().ifPresent(reason -> {
      throw CallFailed.withoutAnswer(reason);
    });
  }

  /** Returns nothing if another try is needed. */
  private Optional<LandResult> tryOnce(GitCommit tip) throws ConflictException {
    TargetBranch target = settings.target();
    Optional<GitCommit> built = settings.candidates().onto(tip);
    if (built.isEmpty()) {
      return Optional
          .of(new LandResult(LandResult.Status.ALREADY_LANDED, target.name() + " already has the change.", Optional.of(tip), List.of(), gate));
    }
    GitCommit candidate = built.get();
    Base base = new Base(target.name(), tip);
    Optional<String> problem = findProblem(() -> ownChecks(candidate), candidate)
        .map(invalid -> "no later change could pass the change's checks file. " + invalid);
    Optional<ChecksSource> baseChecks = ChecksSource.ofBase(base, settings.checksPath());
    problem = problem.or(() -> baseChecks.flatMap(source -> findProblem(() -> source, candidate))
        .map(missing -> missing + " First land a checks file that accepts both the old and the new files."));
    if (problem.isPresent()) {
      return Optional.of(result(LandResult.Status.FAILED, "Not landed: " + problem.get()));
    }
    RequiredChecks checks = RequiredChecks.of(base, settings.checksPath(), candidate);
    checks.validateOwn(candidate);
    String ref = settings.candidatePrefix() + UUID.randomUUID();
    try {
      target.remote().push(candidate.id() + ":" + ref).orThrow("publish the candidate as " + ref);
      messages.message("Gating " + candidate.abbreviated() + ", the change on top of " + target.name() + " (" + tip.abbreviated() + ").");
      Optional<LandResult> rejection = gate(checks, candidate);
      return rejection.isPresent() ? rejection : push(tip, candidate);
    } finally {
      GitResult removed = target.remote().push(":" + ref, "--no-verify");
      if (!removed.succeeded()) {
        messages.message("Warning: the remote may still have the temporary ref " + ref + ": " + removed.errors());
      }
    }
  }

  /** Returns why a checks file cannot be run for the candidate. */
  private Optional<String> findProblem(Supplier<ChecksSource> source, GitCommit candidate) {
    try {
      new CommitInputs(candidate).validate(source.get().file());
      return Optional.empty();
    } catch (InvalidInputException invalid) {
      return Optional.of(String.valueOf(invalid.getMessage()).replaceFirst("\\.?$", "."));
    }
  }

  private ChecksSource ownChecks(GitCommit candidate) {
    return ChecksSource.ofCommit(candidate, settings.checksPath())
        .orElseThrow(() -> new InvalidInputException("The change has no " + settings.checksPath() + "."));
  }

  /** Returns nothing if the candidate is proven. */
  private Optional<LandResult> gate(RequiredChecks checks, GitCommit candidate) {
    CommitRun run = new CommitRun(checks, displays);
    CommitResult results = run.run(() -> server,
        each -> new GateRequest(each, candidate, settings.context(), true, true, settings.reuseWithin(), false, new SupersedeOptions()), stop);
    gate = Optional.of(results);
    run.finish(results, false);
    GateResult result = results.last();
    if (result.decision() != GateEvaluation.Decision.PASSED) {
      return Optional.of(result.decision() == GateEvaluation.Decision.FAILED ? result(LandResult.Status.FAILED, "Not landed: a check failed.")
          : result(LandResult.Status.UNDECIDED, "Not landed: the gate has no decision."));
    }
    List<Verifier.Candidate> statements = settings.verifier().read(proof());
    List<String> unproven = checks.toRun().stream().flatMap(each -> settings.verifier().verify(each.checks(), candidate, statements).stream())
        .filter(Verifier.Finding::isMissingProof).map(Verifier.Finding::explanation).toList();
    return unproven.isEmpty() ? Optional.empty()
        : Optional.of(result(LandResult.Status.UNDECIDED, "Not landed: the statements are not verified. " + String.join("; ", unproven)));
  }

  private List<String> proof() {
    return ProofNotes.linesOf(gate.orElseThrow().attestations().values());
  }

  private Optional<LandResult> push(GitCommit tip, GitCommit candidate) {
    TargetBranch target = settings.target();
    requireNotStopped();
    if (!queue.hasTurn()) {
      messages.message("The lease on " + target.name() + " was lost; trying again.");
      return Optional.empty();
    }
    // The proof goes first, so that the branch never has a tip without it.
    ProofNotes.publish(target.remote(), candidate, proof());
    requireNotStopped();
    if (!target.advance(tip, candidate)) {
      messages.message(target.name() + " has moved; trying again.");
      return Optional.empty();
    }
    return Optional
        .of(new LandResult(LandResult.Status.LANDED, "Landed on " + target.name() + " as " + candidate.abbreviated() + ".", Optional.of(candidate),
            List.of(), gate));
  }

  private LandResult result(LandResult.Status status, String summary) {
    return new LandResult(status, summary, Optional.empty(), List.of(), gate);
  }
}
