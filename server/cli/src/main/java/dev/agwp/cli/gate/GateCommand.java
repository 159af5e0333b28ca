package dev.agwp.cli.gate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import dev.agwp.checks.decision.GateEvaluation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksSource;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.checks.git.CommitContext;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.GitRemote;
import dev.agwp.checks.git.WorkTree;
import dev.agwp.checks.verify.AttestationDirectory;
import dev.agwp.checks.verify.ProofNotes;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Json;
import dev.agwp.cli.client.RemoteCommand;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.gate.local.LocalBackend;
import dev.agwp.cli.gate.local.LocalOptions;
import dev.agwp.cli.gate.local.ServerJar;
import dev.agwp.cli.gate.report.CommitResult;
import dev.agwp.cli.gate.report.GateDisplay;
import dev.agwp.cli.gate.report.GateResult;
import dev.agwp.cli.gate.report.JunitReport;
import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.spec.text.InvalidInputException;
import java.io.File;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code agwp gate}. */
@Command(name = "gate", exitCodeOnExecutionException = GateCommand.NO_DECISION,
    description = {"Runs the checks of a commit and decides whether it may ship.",
        "Run again with the same commit and checks, it joins the run in progress or reports the decision. A timeout, SIGINT or SIGTERM cancels "
            + "the unfinished checks."},
    footer = {"",
        "Exit status: 0 all checks passed, 1 a check failed, 2 no decision (timeout, dead or cancelled job, missing statement, bad input)."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class GateCommand extends RemoteCommand {
  public static final int NO_DECISION = 2;
  /** The options that keep proof of a commit, or cancel other gates. */
  private static final List<String> FULL_GATE_OPTIONS = List.of("--attestations", "--notes", "--push-notes", "--supersede");

  @Parameters(paramLabel = "FILE", arity = "0..1",
      description = "Use only this checks file, or REVISION:PATH. With --base, a path in both revisions (default: checks.yaml of the base, and "
          + "the commit's new or changed checks).")
  private Optional<String> checksFile = Optional.empty();

  @Option(names = "--base", paramLabel = "REVISION",
      description = "The branch whose checks the commit must pass (default: the pull request's base, or else the default branch).")
  private Optional<String> base = Optional.empty();

  @Option(names = "--commit", paramLabel = "REVISION", defaultValue = "HEAD",
      description = "The commit to check. A full commit ID needs no git repository (default: ${DEFAULT-VALUE}).")
  private String revision;

  @Option(names = "--only", paramLabel = "NAME",
      description = "Run only this check or matrix of the commit's own file, and its dependencies. The exit status is theirs, and the commit gets "
          + "no decision. Repeatable.")
  private List<String> only = new ArrayList<>();

  @Mixin
  private LocalOptions local;

  @Option(names = "--timeout", paramLabel = "DURATION", converter = DurationOption.class,
      description = "How long to wait for all checks, such as 30m (default: no timeout).")
  private Optional<Duration> timeout = Optional.empty();

  @Option(names = "--attestations", paramLabel = "DIRECTORY",
      description = "Save each check's attestation here, and require a matching statement for each passed check (default: off).")
  private Optional<Path> attestationDirectory = Optional.empty();

  @Option(names = "--notes", description = "Store the signed statements in the commit's git note, and require one for each passed check.")
  private boolean notes;

  @Option(names = "--push-notes", paramLabel = "REMOTE", description = "As --notes, and also add them to this remote's notes (default: off).")
  private Optional<String> notesRemote = Optional.empty();

  @Option(names = "--rerun-failed", description = "Rerun the checks that failed, died, were cancelled or skipped, or lack a required statement.")
  private boolean rerunFailed;

  @Mixin
  private ReuseOptions reuse;

  @Mixin
  private SupersedeOptions supersede;

  @Option(names = "--plan", description = "Print which checks would run and why, and enqueue nothing.")
  private boolean plan;

  @Option(names = "--junit", paramLabel = "FILE", description = "Write a JUnit XML report with the checks and their tests (default: none).")
  private Optional<Path> junitFile = Optional.empty();

  @Option(names = "--markdown", paramLabel = "FILE", description = "Append a Markdown summary, such as a GitHub step summary (default: none).")
  private Optional<Path> markdownFile = Optional.empty();

  @Option(names = "--json", description = "Print the result as one JSON object. Progress goes to standard error.")
  private boolean json;

  @Override
  protected int run() {
    local.validate();
    if (local.isEnabled() && base.isPresent()) {
      throw wrong("--base cannot be combined with --local, which runs only the commit's own checks");
    }
    for (String option : FULL_GATE_OPTIONS) {
      if (!only.isEmpty() && command().commandLine().getParseResult().hasMatchedOption(option)) {
        throw wrong(option + " cannot be combined with --only, because a partial run does not decide the commit");
      }
    }
    supersede.validate(command().commandLine());
    if (local.isEnabled() && !ServerJar.provideServer(command().root().commandLine())) {
      return NO_DECISION;
    }
    return local.isEnabled() ? gate(Optional.empty()) : super.run();
  }

  @Override
  protected int run(Server server) {
    return gate(Optional.of(server));
  }

  /** @param server empty for a local gate */
  private int gate(Optional<Server> server) {
    StopRequest stop = new StopRequest(timeout, NO_DECISION);
    int status = NO_DECISION;
    // A local server starts while the commit and its checks are read.
    try (GateBackend backend = server.isPresent() ? server::get : new LocalBackend(local)) {
      GitCommit commit = local.isDirty() ? WorkTree.snapshot() : GitCommit.resolve(revision);
      RequiredChecks all =
          server.isEmpty() ? RequiredChecks.of(ChecksSource.readLocal(checksFile, commit)) : RequiredChecks.read(checksFile, base, commit);
      all.validateOwn(commit);
      RequiredChecks required = only.isEmpty() ? all : all.only(only);
      if (!plan) {
        local.guardWorkTree(required.gates().get(0).source().file(), commit);
      }
      GateDisplay display = display(required, commit);
      CommitContext context = CommitContext.of(commit, revision);
      Function<RequiredChecks.Gate, GateRequest> requests = gate -> new GateRequest(gate, commit, context, savesStatements(),
          rerunFailed || local.isEnabled(), reuse.maxAge(), junitFile.isPresent(), supersede);
      // The worker's lines go through the display that is drawing, which must erase its live lines first.
      AtomicReference<GateDisplay> current = new AtomicReference<>(display);
      if (backend instanceof LocalBackend localBackend) {
        localBackend.start(required.gates().get(0).source().file(), plan, this::connect, line -> requireNonNull(current.get()).message(line));
      }
      status = plan ? printPlan(GatePlan.of(backend, required, requests), commit) : decide(backend, required, requests, display, current, stop);
    } catch (InvalidInputException | CallFailed failed) {
      err().println(stop.reason().orElse(failed.getMessage()));
    } finally {
      out().flush();
      stop.finish(status);
    }
    return status;
  }

  private GateDisplay display(RequiredChecks required, GitCommit commit) {
    GateDisplay display = display(command(), json, List.of());
    for (RequiredChecks.Gate gate : required.toRun()) {
      gate.source().file().warnings().forEach(warning -> display.message("Warning: " + warning));
      gate.source().notes().forEach(display::message);
    }
    if (required.gates().size() > 1 || !only.isEmpty()) {
      display.message("Checks: " + required.gates().get(0).description());
    }
    if (!local.isDirty() && WorkTree.differsFrom(commit, local.isEnabled())) {
      display.message("The work tree has uncommitted changes, which are not checked." + (local.isEnabled() ? " To include them, add --dirty." : ""));
    }
    if (local.isDirty() && WorkTree.hasChangedSubmodule()) {
      display.message("Warning: uncommitted changes inside submodules are not checked.");
    }
    return display;
  }

  private int printPlan(GatePlan steps, GitCommit commit) {
    out().println(json ? Json.line(steps.json(commit)) : steps.text(command().commandLine().getColorScheme().ansi()));
    return DONE;
  }

  private int decide(GateBackend backend, RequiredChecks required, Function<RequiredChecks.Gate, GateRequest> requests, GateDisplay display,
      AtomicReference<GateDisplay> current, StopRequest stop) {
    Optional<AttestationDirectory> directory = attestationDirectory.map(AttestationDirectory::new);
    CommitRun run = new CommitRun(required, checks -> current.updateAndGet(previous -> display(command(), json, checks)));
    CommitResult result = run.run(backend, requests, stop);
    result = storesNotes() ? storeNotes(result, stop) : result;
    stop.disarm();
    local.guardWorkTree(required.gates().get(0).source().file(), result.last().commit());
    Map<String, String> files = Map.of();
    try {
      files = directory.isPresent() ? directory.get().save(result.attestations()) : files;
    } catch (IOException unwritable) {
      result = result.withError("Cannot write the attestation " + unwritable.getMessage() + ".");
    }
    run.finish(result, savesStatements());
    GateResult last = result.last();
    if (!rerunFailed && !local.isEnabled() && GateHints.canRerun(last)) {
      display.message("To run these checks again, add --rerun-failed.");
    }
    backend.dashboardInstructions(last.dashboardUrl()).forEach(display::message);
    return writeReports(result, files) || last.decision() == GateEvaluation.Decision.FAILED ? last.decision().exitStatus() : NO_DECISION;
  }

  private boolean savesStatements() {
    return attestationDirectory.isPresent() || storesNotes();
  }

  private boolean storesNotes() {
    return notes || notesRemote.isPresent();
  }

  private CommitResult storeNotes(CommitResult result, StopRequest stop) {
    // After a timeout the notes are still stored, but git gets only its grace period.
    stop.interruptAgain();
    List<String> lines = ProofNotes.linesOf(result.attestations().values());
    try {
      if (!lines.isEmpty()) {
        ProofNotes.add(result.last().commit(), lines);
        notesRemote.ifPresent(remote -> ProofNotes.publish(new GitRemote(remote), result.last().commit(), lines));
      }
      return result;
    } catch (InvalidInputException failed) {
      return result.withError(stop.reason().map(reason -> reason + " ").orElse("") + failed.getMessage());
    }
  }

  /** Returns a display that leaves standard output to the JSON report, if there is one. */
  public static GateDisplay display(CommandSpec command, boolean json, List<Check> checks) {
    CommandLine line = command.commandLine();
    Ansi ansi = line.getColorScheme().ansi();
    return new GateDisplay(json ? line.getErr() : line.getOut(), ansi, !json && ansi.enabled() && isInteractive(), checks);
  }

  @SuppressWarnings("SystemConsoleNull") // Where a console is not a terminal, picocli disables ANSI output.
  private static boolean isInteractive() {
    return System.console() != null && System.getenv("CI") == null && !"dumb".equals(System.getenv("TERM"));
  }

  private boolean writeReports(CommitResult result, Map<String, String> attestationFiles) {
    if (json) {
      out().println(Json.line(result.json(attestationFiles)));
    }
    boolean junit = junitFile.map(file -> write("--junit", file, JunitReport.of(result), false)).orElse(true);
    boolean markdown = markdownFile.map(file -> write("--markdown", file, result.markdown(file.toFile().length()), true)).orElse(true);
    return junit && markdown;
  }

  private boolean write(String option, Path file, String report, boolean append) {
    // If the directory cannot be created, opening the file reports it.
    Optional.ofNullable(file.toFile().getParentFile()).ifPresent(File::mkdirs);
    try (OutputStream stream = new FileOutputStream(file.toFile(), append)) {
      stream.write(report.getBytes(UTF_8));
      return true;
    } catch (IOException unwritable) {
      err().println("Cannot write " + option + ": " + unwritable.getMessage());
      return false;
    }
  }
}
