package dev.agwp.sdk.worker;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.attestation.SigningKey;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.checks.run.SetupFailure;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobHandler;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.sdk.worker.check.ArtifactStore;
import dev.agwp.sdk.worker.check.CheckJob;
import dev.agwp.sdk.worker.check.CheckResult;
import dev.agwp.sdk.worker.check.CheckRunner;
import dev.agwp.sdk.worker.check.SetupException;
import dev.agwp.sdk.worker.process.OutputDigest;
import dev.agwp.sdk.worker.process.OutputTail;
import dev.agwp.sdk.worker.process.RedactingStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the job of a {@code run} check, and reports its outcome with a statement. */
final class RunCheckHandler implements JobHandler {
  private static final ObjectMapper JSON = new ObjectMapper();

  private final CheckRunner runner;
  private final Function<ClaimedJob, ArtifactStore> artifacts;
  private final OutputOptions output;
  private final Supplier<List<String>> maskedValues;
  private final @Nullable SigningKey key;
  private final Runnable beforeNetworkAccess;
  private final ProgressLines progress;

  /** @param beforeNetworkAccess is called before each check that can use the network */
  RunCheckHandler(CheckRunner runner, Function<ClaimedJob, ArtifactStore> artifacts, OutputOptions output, Supplier<List<String>> tokens,
      @Nullable SigningKey key, Runnable beforeNetworkAccess, ProgressLines progress) {
    this.runner = runner;
    this.artifacts = artifacts;
    this.output = output;
    this.maskedValues = () -> Stream.concat(tokens.get().stream(), runner.maskedValues().stream()).toList();
    this.key = key;
    this.beforeNetworkAccess = beforeNetworkAccess;
    this.progress = progress;
  }

  @Override
  public Outcome run(ClaimedJob job) throws InterruptedException, IOException {
    OutputTail tail = new OutputTail();
    OutputDigest logDigest = new OutputDigest();
    Instant startedAt = Instant.now();
    Supplier<List<String>> secrets = output.maskedValues(Map.of(), maskedValues);
    RunSpec spec;
    CheckResult result;
    try (OutputStream log = output.open(job, Map.of(), maskedValues, tail, logDigest)) {
      try {
        spec = spec(job);
        if (spec.network()) {
          beforeNetworkAccess.run();
        }
        result = runner.run(new CheckJob(requireNonNullElse(job.job().getName(), ""), spec, JobSubjects.commit(job.job()).orElseThrow(),
            JobVariables.of(job), artifacts.apply(job), log, line -> reportProgress(job, line, logDigest), secrets, output.isStored()));
      } catch (SetupException failed) {
        log.write((failed.getMessage() + "\n").getBytes(UTF_8));
        SetupFailure failure = failed.failure();
        // The message about a service already has the output that explains it.
        String message = output.isStored() && failure != SetupFailure.SERVICE_FAILED ? tail.text() : maskedMessage(failed, secrets.get());
        return failure.isRetryable() ? Outcome.retry(failure.reason(), message, null) : Outcome.giveUp(failure.reason(), message);
      }
    }
    String summary = summary(result, output.isStored() ? tail.text() : withoutOutput(result) + lostServices(result));
    Outcome outcome = (result.passed() ? Outcome.passed(summary) : Outcome.failed(summary)).withResult(jobResult(result));
    return new CommandRun(List.of("bash", "-eo", "pipefail", "-c", spec.script()), startedAt, Instant.now(), result.exitStatus(), result.passed(),
        logDigest.finish(), result.warnings(), result.statementFields()).attest(job, outcome, key);
  }

  private void reportProgress(ClaimedJob job, String line, OutputDigest logDigest) {
    progress.preparing(job.job(), line);
    try (OutputStream log = output.open(job, Map.of(), maskedValues, logDigest)) {
      log.write((line + "\n").getBytes(UTF_8));
    } catch (IOException failure) {
      progress.warning("cannot write to the log of " + job.job().getJobId() + ": " + failure.getMessage());
    }
  }

  /** The tests are the summary if they explain the outcome. Otherwise, the end of the output is. */
  private static String summary(CheckResult result, String output) {
    return result.tests().filter(tests -> result.passed() || tests.failed() > 0)
        .map(tests -> Stream.concat(Stream.of(tests.headline() + lostServices(result)), tests.failureLines().stream())
            .collect(Collectors.joining("\n")))
        .orElse(output);
  }

  /** Returns a line for a summary without the end of the output, which already names these services. */
  private static String lostServices(CheckResult result) {
    return result.lostServices().isEmpty() ? "" : "\nServices that stopped while the script ran: " + String.join(", ", result.lostServices()) + ".";
  }

  private static String maskedMessage(SetupException failure, List<String> secrets) throws IOException {
    OutputTail truncated = new OutputTail();
    truncated.write(RedactingStream.mask(String.valueOf(failure.getMessage()), secrets).getBytes(UTF_8));
    return truncated.text();
  }

  private static String withoutOutput(CheckResult result) {
    return result.problem().map(problem -> "The script passed, but the check fails: " + problem + ".")
        .orElse(result.timedOut() ? "The script timed out." : "The script exited with status " + result.exitStatus() + ".");
  }

  private static Map<String, @Nullable Object> jobResult(CheckResult result) {
    Map<String, @Nullable Object> fields = new LinkedHashMap<>();
    fields.put("exit_code", result.exitStatus());
    fields.put("timed_out", result.timedOut());
    fields.put("tries", result.tries());
    result.problem().ifPresent(problem -> fields.put("problem", problem));
    if (!result.lostServices().isEmpty()) {
      fields.put("lost_services", result.lostServices());
    }
    result.tests().ifPresent(tests -> fields.put("tests", JSON.valueToTree(tests)));
    return fields;
  }

  private static RunSpec spec(ClaimedJob job) throws SetupException {
    JsonNode payload = JSON.valueToTree(job.payload());
    if (!RunSpec.isIn(payload) || JobSubjects.commit(job.job()).isEmpty()) {
      throw new SetupException(SetupFailure.NOT_A_RUN_CHECK,
          "this worker has --run-checks, and runs only the run checks of agwp gate; put other jobs in another queue");
    }
    try {
      return RunSpec.of(payload);
    } catch (IllegalArgumentException unsupported) {
      throw new SetupException(SetupFailure.UNSUPPORTED_CHECK,
          "this worker cannot run the check (" + unsupported.getMessage() + "); upgrade ag-worker");
    }
  }
}
