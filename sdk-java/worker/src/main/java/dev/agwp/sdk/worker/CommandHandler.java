package dev.agwp.sdk.worker;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.attestation.SigningKey;
import dev.agwp.sdk.ClaimedJob;
import dev.agwp.sdk.JobHandler;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.worker.process.OutputDigest;
import dev.agwp.sdk.worker.process.OutputTail;
import dev.agwp.sdk.worker.process.ProcessTree;
import dev.agwp.sdk.worker.process.RedactingStream;
import dev.agwp.sdk.worker.process.Secrets;
import dev.agwp.sdk.worker.process.Utf8Environment;
import dev.agwp.spec.text.LocaleCharset;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Runs the command for one job and reads its verdict from the exit status. */
final class CommandHandler implements JobHandler {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int PASSED = 0;
  private static final int SIGNALS = 128;
  private static final int SIGNAL_MAX = 64;
  /** SIGHUP, SIGINT and SIGTERM. */
  private static final Set<Integer> ASKED_TO_STOP = Set.of(1, 2, 15);
  private static final int STOP_COMES_WITHIN_SECONDS = 2;
  /** A process that escaped may keep the output open for ever. */
  private static final long READ_TO_END_MS = 5_000;

  private final List<String> command;
  private final ExitStatusOptions exitStatuses;
  private final Duration killGrace;
  private final OutputOptions output;
  private final Supplier<List<String>> maskedValues;
  private final SigningKey key;
  private final ProgressLines progress;

  /** @param key signs what is attested; null for an unsigned statement */
  CommandHandler(List<String> command, ExitStatusOptions exitStatuses, Duration killGrace, OutputOptions output, Supplier<List<String>> tokens,
      SigningKey key, ProgressLines progress) {
    this.command = List.copyOf(command);
    this.exitStatuses = exitStatuses;
    this.killGrace = killGrace;
    this.output = output;
    List<String> inArguments = command.stream().flatMap(Secrets::embeddedIn).toList();
    this.maskedValues = () -> Stream.concat(tokens.get().stream(), inArguments.stream()).toList();
    this.key = key;
    this.progress = progress;
  }

  @Override
  public Outcome run(ClaimedJob job) throws InterruptedException, IOException {
    return run(job, builder -> {}, List.of());
  }

  /** Runs the command after {@code prepare} has adjusted its working directory or environment. The warnings go into the log and the statement. */
  Outcome run(ClaimedJob job, Consumer<ProcessBuilder> prepare, List<String> warnings) throws InterruptedException, IOException {
    byte[] payload = JSON.writeValueAsBytes(job.payload());
    PayloadVariables variables = PayloadVariables.of(job.payload());
    progress.omittedVariables(job.job(), variables);
    Utf8Environment utf8 = new Utf8Environment(variables.values());
    OutputTail tail = new OutputTail();
    OutputDigest logDigest = new OutputDigest();
    OutputStream sink = output.open(job, variables.values(), maskedValues, tail, logDigest);
    for (String warning : warnings) {
      sink.write(("Warning: " + warning + "\n").getBytes(StandardCharsets.UTF_8));
    }
    Instant startedAt = Instant.now();
    ProcessTree process;
    try {
      process = ProcessTree.start(utf8.launcher(), command, killGrace, prepare.andThen(builder -> describe(job, variables, builder.environment())));
    } catch (IOException notStarted) {
      return failAttempt(job, "command_not_started", "cannot run " + command.get(0) + ": " + notStarted.getMessage());
    }
    Thread reader = process.outputReader(sink);
    int status;
    Instant finishedAt;
    try (process) {
      Thread input = new Thread(() -> feed(process.stdin(), utf8.launcherInput(), payload), "ag-worker-stdin");
      input.setDaemon(true);
      input.start();
      reader.start();
      status = process.waitFor();
      if (ASKED_TO_STOP.contains(status - SIGNALS)) {
        // A supervisor that signals all processes may come to this one later. Then the job is handed back, and has lost no attempt.
        TimeUnit.SECONDS.sleep(STOP_COMES_WITHIN_SECONDS);
      }
    } finally {
      finishedAt = Instant.now();
      // The processes that held the output open are gone. What a command prints while it is stopped belongs in its log too.
      reader.join(READ_TO_END_MS);
    }
    // An unsigned statement contains the command line. A signed one has only its digest, which must be that of the real command.
    List<String> secrets = output.maskedValues(variables.values(), maskedValues).get();
    List<String> attested = key != null ? command : command.stream().map(argument -> RedactingStream.mask(argument, secrets)).toList();
    return outcome(job, new CommandRun(attested, startedAt, finishedAt, status, status == PASSED, logDigest.finish(), warnings, Map.of()),
        summary(status, tail.text()));
  }

  /** Fails an attempt whose command did not run. The message, with secrets masked, becomes the log and the error message. */
  Outcome failAttempt(ClaimedJob job, String reason, String message) throws IOException {
    OutputTail tail = new OutputTail();
    try (OutputStream sink = output.open(job, PayloadVariables.of(job.payload()).values(), maskedValues, tail)) {
      sink.write((message + "\n").getBytes(StandardCharsets.UTF_8));
    }
    return Outcome.retry(reason, tail.text(), null);
  }

  /** Returns the end of the output, or the exit status if the output may not be stored or a failed command printed nothing. */
  private String summary(int status, String tail) {
    if (output.isStored() && (status == PASSED || !tail.isEmpty())) {
      return tail;
    }
    return "The command exited with status " + status + (isSignal(status) ? " (signal " + (status - SIGNALS) + ")." : ".");
  }

  private static boolean isSignal(int status) {
    return status > SIGNALS && status <= SIGNALS + SIGNAL_MAX;
  }

  private Outcome outcome(ClaimedJob job, CommandRun run, String summary) {
    int status = run.status();
    if (exitStatuses.isRetried(status)) {
      return Outcome.retry(isSignal(status) ? "killed_by_signal_" + (status - SIGNALS) : "exit_status_" + status, summary, null);
    }
    Outcome verdict = run.passed() ? Outcome.passed(summary) : Outcome.failed(summary);
    if (JobSubjects.isEmpty(job.job())) {
      progress.noAttestation(job.job());
      return verdict;
    }
    return run.attest(job, verdict, key);
  }

  private static void feed(OutputStream stdin, byte[] launcherInput, byte[] payload) {
    try (stdin) {
      stdin.write(launcherInput);
      stdin.write(payload);
    } catch (IOException notRead) {
      // A command need not read what it is given.
    }
  }

  private void describe(ClaimedJob job, PayloadVariables variables, Map<String, String> environment) {
    // A worker started by another one's command must not pass that job's words on.
    environment.keySet().removeIf(name -> name.startsWith("AGWP_"));
    environment.putAll(JobVariables.of(job));
    variables.values().forEach((name, value) -> {
      if (!LocaleCharset.wouldDamage(value)) {
        environment.put(name, value);
      }
    });
  }

  static String json(Object value) {
    try {
      return JSON.writeValueAsString(value);
    } catch (JsonProcessingException impossible) {
      throw new IllegalStateException(impossible);
    }
  }
}
