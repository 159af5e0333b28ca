package dev.agwp.sdk.worker;

import dev.agwp.attestation.SigningKey;
import dev.agwp.sdk.AbandonedHandlerException;
import dev.agwp.sdk.AccessRefusedException;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.JobHandler;
import dev.agwp.sdk.Outcome;
import dev.agwp.sdk.UnfencedServerException;
import dev.agwp.sdk.Worker;
import dev.agwp.sdk.worker.check.CheckOptions;
import dev.agwp.sdk.worker.check.CheckRunner;
import dev.agwp.sdk.worker.git.GitCheckout;
import dev.agwp.sdk.worker.git.GitRepository;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code ag-worker}: runs a program for each job of a queue. */
@Command(
    name = "ag-worker",
    mixinStandardHelpOptions = true,
    versionProvider = AgWorker.Version.class,
    sortOptions = false,
    usageHelpAutoWidth = true,
    description = {
        "Claims jobs and runs COMMAND for each job, or with --run-checks the checks of agwp gate.",
        "",
        "COMMAND gets the payload as JSON on standard input, and in its environment AGWP_JOB_ID, AGWP_QUEUE, AGWP_ATTEMPTS, "
            + "AGWP_JOB_NAME, AGWP_JOB_TYPE, AGWP_SUBJECT, AGWP_COMMIT, AGWP_SUBJECT_DIGEST and TRACEPARENT (when the job has them). "
            + "AGWP_PAYLOAD is the payload, and AGWP_PAYLOAD_<KEY> is each "
            + "top-level string, number or boolean: commit-sha becomes AGWP_PAYLOAD_COMMIT_SHA. A variable holds up to 128 KiB. "
            + "AGWP_OMITTED_FIELDS is set if a field has no variable, and lists those keys as a JSON array.",
        "The exit status of COMMAND sets the outcome: 0 is passed, and any other status or a crash is failed. The job is retried instead after "
            + "status 75, SIGHUP, SIGINT, SIGKILL or SIGTERM, and if COMMAND cannot start. Standard output and standard error are uploaded as the "
            + "job's log, with secrets masked, and their last 4,096 characters become the summary.",
        "A job with a subject or a subject_digest is completed with an in-toto Statement about them, which --key signs.",
        "COMMAND and its child processes are killed when COMMAND exits, when the job times out, when the claim is lost, and on SIGTERM or SIGINT, "
            + "which also release the claim. They also end if ag-worker is killed. If ag-worker is suspended, COMMAND keeps running, and "
            + "another worker may claim the job.",
        ""},
    footer = {
        "",
        "Exit status: 0 stopped by a signal, 2 usage error, 3 a job was abandoned, 4 claims or token rejected, or --require-fencing not "
            + "supported by the server, 70 internal error. With --once, even after a signal: 0 passed, 1 failed, 3 no outcome reported."})
final class AgWorker implements Callable<Integer> {
  /** How long a worker that was stopped by a signal waits for its output to be read. Kubernetes kills after 30 s. */
  private static final Duration LAST_LINES_WITHIN = Duration.ofSeconds(20);
  /** Few, since a slow reader is to get them all in that time. */
  private static final int WAITING_LINES_MAX = 16;
  private static final int PASSED = 0;
  private static final int FAILED = 1;
  private static final int NO_VERDICT = 3;
  private static final int REFUSED = 4;
  /** The time to kill a command, upload the rest of its log and release its claim. */
  private static final Duration RELEASE_WITHIN = Duration.ofSeconds(28);

  @Mixin
  private ServerOptions server;

  @Option(names = "--queue", required = true, paramLabel = "NAME", description = "Queue to claim from. Repeatable, up to 32 queues.")
  List<String> queues;

  @Option(names = "--label", paramLabel = "LABEL",
      description = "Worker label, which must be unique among concurrent workers. Default: host name and process ID.")
  private String label;

  @Option(names = "--lease", paramLabel = "SECONDS", defaultValue = "60",
      description = "Time until a claim expires without a heartbeat, 1..86400 (default: ${DEFAULT-VALUE}).")
  private int leaseSeconds;

  @Option(names = "--concurrency", paramLabel = "N", defaultValue = "1",
      description = "Number of jobs to run concurrently, 1..1000 (default: ${DEFAULT-VALUE}).")
  private int concurrency;

  @Option(names = "--no-batching",
      description = "Claim only for free slots, and wait for the acknowledgement of each result (default: batch while jobs are quick).")
  private boolean noBatching;

  @Option(names = "--require-fencing",
      description = "Release claimed jobs and exit with 4 unless the server checks fencing tokens (default: send the "
          + "tokens whether or not the server checks them).")
  private boolean requireFencing;

  @Option(names = "--key", paramLabel = "FILE",
      description = "Sign attestations with this Ed25519 or ECDSA P-256 private key, a PEM file (BEGIN PRIVATE KEY). Register the public key with "
          + "agwp-server key add (default: unsigned).")
  private Path keyFile;

  @Option(names = "--checkout", paramLabel = "REPOSITORY",
      description = "Run COMMAND in a fresh checkout of the job's commit from this git URL or path, and remove the checkout afterwards. Jobs must "
          + "have a gitCommit subject (default: run in the current directory).")
  private String repository;

  @Mixin
  private CheckOptions checks;

  @Mixin
  private ExitStatusOptions exitStatuses;

  @Option(names = "--drain", paramLabel = "DURATION", converter = DurationOption.GracePeriod.class, defaultValue = "0s",
      description = "On SIGTERM or SIGINT, stop claiming and let running commands finish for up to this time, such as 10m (default: "
          + "${DEFAULT-VALUE}).")
  private Duration drain;

  @Option(names = "--kill-grace", paramLabel = "DURATION", converter = DurationOption.GracePeriod.class, defaultValue = "2s",
      description = "Time between SIGTERM and SIGKILL when COMMAND or its child processes are stopped (default: ${DEFAULT-VALUE}).")
  private Duration killGrace;

  @Mixin
  OutputOptions output;

  @Option(names = "--once", description = "Wait for one job, run it and exit.")
  private boolean once;

  @Option(names = "--json", description = "Report progress as one JSON object per line instead of text.")
  boolean json;

  @Parameters(arity = "0..*", paramLabel = "COMMAND", description = "The program to run and its arguments, after --.")
  private List<String> commandLine = new ArrayList<>();

  @Spec
  private CommandSpec command;

  private final AtomicBoolean ended = new AtomicBoolean();
  /** Null until its work has ended without a fault. */
  private volatile Integer ownStatus;
  private volatile boolean closed;
  private Optional<ToolchainReporter> toolchainReporter = Optional.empty();

  public static void main(String[] args) {
    // What the command prints is its own; ours are progress lines, and warnings on standard error.
    System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "error");
    System.setProperty("org.slf4j.simpleLogger.log.dev.agwp.sdk.LogUploader", "warn");
    System.setProperty("org.slf4j.simpleLogger.showThreadName", "false");
    System.setProperty("org.slf4j.simpleLogger.showLogName", "false");
    System.exit(Program.run(new AgWorker(), args));
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = AgWorker.class.getPackage().getImplementationVersion();
      return new String[] {"ag-worker " + (version == null ? "(not packaged)" : version)};
    }
  }

  @Override
  public Integer call() throws InterruptedException {
    LineBuffer out = new LineBuffer(command.commandLine().getOut(), WAITING_LINES_MAX);
    LineBuffer warnings = Warnings.goTo(command.commandLine().getErr());
    ProgressLines progress = new ProgressLines(out, json);
    // Creating the worker can take long, and reports its progress.
    out.start();
    try (AgwpClient client = server.client(); Worker worker = worker(client, progress)) {
      out.throttle(worker::pause, worker::resume);
      Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(worker, progress, out, warnings), "ag-worker-stop"));
      toolchainReporter.ifPresent(ToolchainReporter::start);
      progress.ready(server.uri(), queues, label());
      try {
        ownStatus = run(worker);
        return ownStatus;
      } finally {
        toolchainReporter.ifPresent(ToolchainReporter::close);
        // After a failure too, or the hook would take it for a signal and end with 0.
        if (!ended.compareAndSet(false, true)) {
          // The hook is at work and ends the process when claims are handed back.
          new CountDownLatch(1).await();
        }
      }
    } finally {
      out.awaitWritten();
      warnings.awaitWritten();
      closed = true;
    }
  }

  /** At a signal. And at the end of this process by itself, where other hooks must not be cut short. */
  private void stop(Worker worker, ProgressLines progress, LineBuffer out, LineBuffer warnings) {
    if (closed) {
      return;
    }
    boolean endsIt = ended.compareAndSet(false, true);
    toolchainReporter.ifPresent(ToolchainReporter::close);
    // Also where it is closing by itself: its commands must not outlive it.
    worker.close();
    out.awaitWritten(LAST_LINES_WITHIN);
    warnings.awaitWritten(Duration.ofSeconds(1));
    // A signal that was obeyed is no failure: without this the JVM would exit with 128 + signal. Nor is it a job that passed.
    if (worker.hasAbandonedHandlers()) {
      Runtime.getRuntime().halt(NO_VERDICT);
    } else if (endsIt) {
      Runtime.getRuntime().halt(once ? status(progress.lastReported()) : 0);
    } else if (ownStatus != null) {
      Runtime.getRuntime().halt(ownStatus);
    }
  }

  private int run(Worker worker) {
    try {
      if (once) {
        return status(worker.runOne());
      }
      worker.run();
      return PASSED;
    } catch (AbandonedHandlerException logged) {
      return NO_VERDICT;
    } catch (AccessRefusedException stranger) {
      command.commandLine().getErr().println("The server denied this worker access (" + stranger.code() + "): " + stranger.getMessage()
          + ". Specify a token with the work scope, using --token-file or AGWP_TOKEN.");
      return REFUSED;
    } catch (AgwpException refused) {
      command.commandLine().getErr().println("The server rejected the claim request: " + refused.getMessage());
      return REFUSED;
    } catch (UnfencedServerException unfenced) {
      command.commandLine().getErr().println("Cannot run with --require-fencing: " + unfenced.getMessage());
      return REFUSED;
    }
  }

  private static int status(Outcome outcome) {
    return switch (outcome == null ? "none" : outcome.verdictWord()) {
      case "passed" -> PASSED;
      case "failed" -> FAILED;
      default -> NO_VERDICT;
    };
  }

  private Worker worker(AgwpClient client, ProgressLines progress) throws InterruptedException {
    try {
      return builder(client, progress).handler(handler(client, progress));
    } catch (IllegalArgumentException wrong) {
      throw new ParameterException(command.commandLine(), wrong.getMessage(), wrong);
    }
  }

  Worker.Builder builder(AgwpClient client, ProgressLines progress) {
    output.validate();
    exitStatuses.validate();
    Worker.Builder worker = Worker.builder(client, label(), queues)
        .leaseSeconds(leaseSeconds)
        .concurrency(concurrency)
        .grace(drain)
        .cleanupTimeout(killGrace.plus(RELEASE_WITHIN))
        // A stack trace would bypass --no-log and the masking of secrets.
        .logStackTraces(false)
        .listener(progress);
    if (noBatching) {
      worker.prefetch(0).maxPendingReports(0);
    }
    return requireFencing ? worker.requireFencing() : worker;
  }

  private JobHandler handler(AgwpClient client, ProgressLines progress) throws InterruptedException {
    if (checks.isEnabled()) {
      CheckRunner runner = checkRunner(progress);
      toolchainReporter = Optional.of(toolchainReporter(runner, client, progress));
      return checkHandler(runner, client, server::tokens, new AnonymousAccessWarning(server, progress::warning), progress);
    }
    if (commandLine.isEmpty()) {
      throw new IllegalArgumentException("Missing required parameter: 'COMMAND'. For the run checks of agwp gate, specify --run-checks instead.");
    }
    if (repository == null) {
      return commandHandler(server::tokens, progress);
    }
    GitCheckout checkout = new GitCheckout(GitRepository.of(repository), killGrace);
    Supplier<List<String>> secrets = () -> Stream.concat(server.tokens().stream(), checkout.secrets().stream()).toList();
    return new CheckoutHandler(checkout, commandHandler(secrets, progress), progress);
  }

  CheckRunner checkRunner(ProgressLines progress) throws InterruptedException {
    if (repository == null) {
      throw new IllegalArgumentException("--run-checks requires --checkout REPOSITORY");
    }
    if (!commandLine.isEmpty() || exitStatuses.isSpecified()) {
      throw new IllegalArgumentException(
          "--run-checks accepts no COMMAND, --retry-exit-codes or --failed-exit-codes: each check has its own script and retries");
    }
    List<Path> credentials = Stream.concat(Stream.ofNullable(keyFile), server.tokenFile().stream()).toList();
    return checks.runner(new GitCheckout(GitRepository.of(repository), killGrace), killGrace, credentials, progress::warning, progress::preparing);
  }

  ToolchainReporter toolchainReporter(CheckRunner runner, AgwpClient client, ProgressLines progress) {
    // Without a sandbox, the report matches no result, and so ends the reuse of an earlier worker's results.
    return new ToolchainReporter(client, queues, label(), () -> runner.toolchain().orElse("none"), progress::warning);
  }

  JobHandler checkHandler(CheckRunner runner, AgwpClient client, Supplier<List<String>> tokens, Runnable beforeNetworkAccess,
      ProgressLines progress) {
    return new RunCheckHandler(runner, job -> new ServerArtifacts(client, job, label()), output, tokens, key(), beforeNetworkAccess, progress);
  }

  private CommandHandler commandHandler(Supplier<List<String>> secrets, ProgressLines progress) {
    return new CommandHandler(commandLine, exitStatuses, killGrace, output, secrets, key(), progress);
  }

  private SigningKey key() {
    try {
      return keyFile == null ? null : SigningKey.ofPem(TextFiles.read(keyFile));
    } catch (IOException unreadable) {
      throw new ParameterException(command.commandLine(), "--key " + unreadable.getMessage(), unreadable);
    } catch (IllegalArgumentException unusable) {
      throw new ParameterException(command.commandLine(), "--key " + keyFile + ": " + unusable.getMessage(), unusable);
    }
  }

  String label() {
    if (label == null) {
      label = labelOfThisProcess();
    }
    return label;
  }

  /** The process id makes a restarted program another holder than its former self. */
  static String labelOfThisProcess() {
    return host() + "-" + ProcessHandle.current().pid();
  }

  private static String host() {
    try {
      String name = InetAddress.getLocalHost().getHostName().replaceAll("[^A-Za-z0-9.-]", "-");
      return name.substring(0, Math.min(name.length(), 100));
    } catch (UnknownHostException nameless) {
      // In containers all have the same process id.
      return "worker-" + UUID.randomUUID().toString().substring(0, 8);
    }
  }
}
