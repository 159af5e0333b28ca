package dev.agwp.checks.decision;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.SetupFailure;
import dev.agwp.checks.verify.CheckStatement;
import dev.agwp.spec.text.DisplayText;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state and decision of a gate at one moment. {@code agwp gate} and the server's Gate resource both use this class, so that they agree.
 * Jobs are the contract's Job messages in JSON, parsed so that numbers keep their spelling.
 */
public final class GateEvaluation {
  /** Whether the commit may ship. */
  public enum Decision {
    PASSED(0), FAILED(1), UNDECIDED(2);

    private final int exitStatus;

    Decision(int exitStatus) {
      this.exitStatus = exitStatus;
    }

    public int exitStatus() {
      return exitStatus;
    }

    /** Returns the name in all output, including JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The only fields of a job's result that matter. The server discards the others to save memory. */
  public static final Set<String> RESULT_FIELDS = Set.of("exit_code", "lost_services", "problem", "tests", "timed_out", "tries");

  private final GateDefinition gate;
  private final List<CheckState> checks;
  private final Set<String> withOwnJob = new HashSet<>();
  private final Map<String, List<CheckStatement>> statements = new HashMap<>();
  private final Map<String, String> problems = new HashMap<>();
  private final Map<String, List<EarlierFailure>> earlierFailures = new HashMap<>();

  /**
   * Evaluates a gate. The newest job of each check counts; a reused result counts only for a check that has no job.
   *
   * @param jobs the jobs with the gate's label, oldest first. Those that run none of its checks are ignored.
   * @param reused by the name of the check, the passed jobs of other commits
   * @param now by the database clock
   */
  public GateEvaluation(GateDefinition gate, List<JsonNode> jobs, Map<String, JsonNode> reused, JobRecords records, Instant now) {
    this.gate = gate;
    Map<String, List<JsonNode>> byName = jobs.stream().collect(Collectors.groupingBy(job -> job.path("name").asText()));
    Map<String, JsonNode> newest = new HashMap<>();
    for (Check check : gate.checks()) {
      List<JsonNode> history = byName.getOrDefault(check.name(), List.of()).stream().filter(job -> gate.isJobOf(check, job)).toList();
      if (!history.isEmpty()) {
        withOwnJob.add(check.name());
      } else if (check.hasInputs()) {
        history = Stream.ofNullable(reused.get(check.name())).filter(job -> job.path("outcome").asText().equals("passed")).toList();
      }
      history.forEach(job -> newest.put(check.name(), job));
      earlierFailures.put(check.name(), EarlierFailure.find(history, records));
    }
    checks = CheckState.of(gate.checks(), newest, now);
    checks.stream().filter(check -> check.status() == CheckStatus.PASSED && gate.needsStatement(check.check()))
        .forEach(
            check -> judge(check.check(), check.job(), records).ifPresentOrElse(problem -> problems.put(check.name(), DisplayText.printable(problem)),
                () -> statements.put(check.name(), records.statement(check.job()).stream().toList())));
  }

  /** Returns why the attestation of a passed job does not satisfy the check, given the results of the checks before it. */
  public Optional<String> judge(Check check, JsonNode job, JobRecords records) {
    try {
      Optional<CheckStatement> statement = records.statement(job);
      if (statement.isEmpty()) {
        return Optional.of("it has no attestation" + (check.isRun() ? ", which a worker with --run-checks always writes" : ""));
      }
      List<String> differences = statement.get().differences(check, gate.commit(), gate.inputs(), statements);
      return differences.isEmpty() ? Optional.empty() : Optional.of("its statement does not match: " + String.join("; ", differences));
    } catch (MalformedAttestation malformed) {
      return Optional.of("its attestation is not a valid statement: " + malformed.getMessage());
    }
  }

  public GitCommit commit() {
    return gate.commit();
  }

  /** Returns the checks in dependency order. */
  public List<CheckState> checks() {
    return checks;
  }

  /** Returns whether a job of the gate can still finish. A check without a job does not count, because only a running command enqueues it. */
  public boolean isRunning() {
    return checks.stream().anyMatch(check -> check.hasJob() && !check.status().isFinal());
  }

  /** One failed check decides the gate, whatever happened to the others. Optional checks do not count. Until then, a gate is undecided. */
  public Decision decision() {
    if (!required(CheckStatus.FAILED).isEmpty()) {
      return Decision.FAILED;
    }
    return checks.stream().allMatch(check -> check.check().optional() || isSatisfied(check)) ? Decision.PASSED : Decision.UNDECIDED;
  }

  /** Returns the decision of a command that an error, such as a timeout, may have ended early. */
  public Decision decision(Optional<String> error) {
    return error.isPresent() && decision() == Decision.PASSED ? Decision.UNDECIDED : decision();
  }

  /** Returns whether the check has a job of this gate, which a reused result is not. */
  public boolean hasOwnJob(String check) {
    return withOwnJob.contains(check);
  }

  public boolean isSatisfied(CheckState check) {
    return check.status() == CheckStatus.PASSED && problem(check).isEmpty();
  }

  /** Returns why a passed check lacks a required statement. */
  public Optional<String> problem(CheckState check) {
    return Optional.ofNullable(problems.get(check.name()));
  }

  /** Returns the statement of a satisfied check, if it needs one. */
  public Optional<CheckStatement> statement(String check) {
    return statements.getOrDefault(check, List.of()).stream().findFirst();
  }

  /** Returns the commit whose result stands for this check. */
  public Optional<GitCommit> reusedFrom(CheckState check) {
    return statement(check.name()).flatMap(statement -> statement.reusedFrom(gate.commit()));
  }

  /** Returns the failed attempts before the one that counts, oldest first. */
  public List<EarlierFailure> earlierFailures(CheckState check) {
    return earlierFailures.getOrDefault(check.name(), List.of());
  }

  /** Returns whether the check passed after it had run and failed. */
  public boolean isFlaky(CheckState check) {
    return check.status() == CheckStatus.PASSED && earlierFailures(check).stream().anyMatch(failure -> !SetupFailure.isReason(failure.reason()));
  }

  /** Returns one printable line that explains the check's status, or the empty string. */
  public String details(CheckState check) {
    return problem(check).or(() -> reusedFrom(check).map(commit -> "reused from " + commit.abbreviated())).orElse(check.details());
  }

  /** Returns the decision and its reasons on one line. */
  public String summary(Optional<String> error) {
    String commit = " for commit " + gate.commit().abbreviated();
    return summary(switch (decision(error)) {
      case PASSED -> "Gate passed" + commit + ": " + passes() + ".";
      case FAILED -> "Gate failed" + commit + ".";
      case UNDECIDED -> "No decision" + commit + ".";
    }, error);
  }

  /** Returns a sentence about the result, and its reasons on the same line. */
  public String summary(String headline, Optional<String> error) {
    List<String> sentences = new ArrayList<>(List.of(headline));
    error.ifPresent(sentences::add);
    for (CheckStatus status : List.of(CheckStatus.FAILED, CheckStatus.DEAD, CheckStatus.CANCELLED, CheckStatus.SKIPPED)) {
      list(Character.toUpperCase(status.label().charAt(0)) + status.label().substring(1), required(status), sentences);
    }
    list("No matching statement", names(check -> problem(check).isPresent()), sentences);
    list("Optional and not passed", names(check -> check.check().optional() && !isSatisfied(check)), sentences);
    list("Flaky", names(this::isFlaky), sentences);
    return String.join(" ", sentences);
  }

  /** Returns the counts as in "3 checks passed, 2 reused". */
  public String passes() {
    int passed = names(this::isSatisfied).size();
    int reused = names(check -> reusedFrom(check).isPresent()).size();
    return passed + (passed == 1 ? " check" : " checks") + " passed" + (reused > 0 ? ", " + reused + " reused" : "");
  }

  private static void list(String heading, List<String> names, List<String> sentences) {
    if (!names.isEmpty()) {
      sentences.add(heading + ": " + String.join(", ", names) + ".");
    }
  }

  private List<String> required(CheckStatus status) {
    return names(check -> !check.check().optional() && check.status() == status);
  }

  private List<String> names(Predicate<CheckState> condition) {
    return checks.stream().filter(condition).map(CheckState::name).toList();
  }
}
