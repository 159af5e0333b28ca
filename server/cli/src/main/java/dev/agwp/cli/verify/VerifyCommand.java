package dev.agwp.cli.verify;

import dev.agwp.attestation.MalformedAttestation;
import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksSource;
import dev.agwp.checks.file.RequiredChecks;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.WorkTree;
import dev.agwp.checks.verify.HistoryAudit;
import dev.agwp.checks.verify.ProofNotes;
import dev.agwp.checks.verify.Verifier;
import dev.agwp.sdk.worker.DurationOption;
import dev.agwp.spec.StreamDigests;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code agwp verify}. */
@Command(name = "verify", mixinStandardHelpOptions = true, sortOptions = false, usageHelpAutoWidth = true,
    description = {"Verifies the attestations of a gate. Needs no server.",
        "Every check that is not optional must have a passing statement for the commit, its queue and its payload, signed by one of the keys. A run "
            + "check must have run in a sandbox."},
    footer = {"", "Exit status: 0 verified, 1 not verified, 2 usage error."})
@SuppressWarnings("NullAway.Init") // picocli sets the fields.
public final class VerifyCommand implements Callable<Integer> {
  private static final int NOT_VERIFIED = 1;
  /** More than a server stores. It keeps an unrelated large file from exhausting the heap. */
  private static final int MAX_FILE_BYTES = 16 << 20;

  @Parameters(paramLabel = "DIRECTORY", arity = "0..1",
      description = "Directory of attestations, as written by gate --attestations. File names do not matter.")
  private Optional<Path> directory = Optional.empty();

  @Option(names = "--notes", paramLabel = "A..B",
      description = "Instead of a directory, read git notes. A range audits first-parent history, and judges "
          + "each commit by the checks file of its nearest proven ancestor; --checks is then a path in the repository. "
          + "A single revision is verified like a directory (default: off).")
  private Optional<String> notes = Optional.empty();

  @Option(names = "--notes-ref", paramLabel = "REVISION",
      description = "A ref or commit that holds notes. Repeatable (default: " + ProofNotes.REF + " and " + ProofNotes.FETCHED_REF + ").")
  private List<String> notesRefs = List.of(ProofNotes.REF, ProofNotes.FETCHED_REF);

  @Option(names = "--checks", paramLabel = "FILE",
      description = "Use only this checks file, or REVISION:PATH. With --base, a path in both revisions (default: checks.yaml of the base, and "
          + "the commit's new or changed checks).")
  private Optional<String> checksFile = Optional.empty();

  @Option(names = "--base", paramLabel = "REVISION",
      description = "The branch whose checks the commit must pass (default: the pull request's base, or else the default branch).")
  private Optional<String> base = Optional.empty();

  @Option(names = "--commit", paramLabel = "REVISION", defaultValue = "HEAD",
      description = "The commit. A full commit ID needs no git repository (default: ${DEFAULT-VALUE}).")
  private String revision;

  @Mixin
  private TrustOptions trust;

  @Option(names = "--reuse-within", paramLabel = "DURATION", converter = DurationOption.class,
      description = "Reject a result of another commit that is older than this, such as 7d (default: no limit).")
  private Optional<Duration> reuseWithin = Optional.empty();

  @Option(names = "--artifact", paramLabel = "FILE", description = "Also require that a verified check produced this file. Repeatable.")
  private List<Path> artifacts = new ArrayList<>();

  @Spec
  private CommandSpec command;

  @Override
  public Integer call() {
    if (directory.isPresent() == notes.isPresent() || (notes.isPresent() && command.commandLine().getParseResult().hasMatchedOption("--commit"))) {
      throw new ParameterException(command.commandLine(), "Specify either DIRECTORY, with an optional --commit, or --notes");
    }
    try {
      if (notes.filter(range -> range.contains("..")).isPresent()) {
        return audit(notes.get());
      }
      GitCommit commit = GitCommit.resolve(notes.orElse(revision));
      RequiredChecks required = RequiredChecks.read(checksFile, base, commit);
      if (!required.landed() && (checksFile.isEmpty() || base.isPresent())) {
        required.validateOwn(commit);
      }
      Verifier verifier = trust.verifier(reuseWithin);
      if (WorkTree.differsFrom(commit, false)) {
        print("The work tree has uncommitted changes, which are not verified.");
      }
      List<Verifier.Candidate> candidates = directory.map(path -> read(verifier, path)).orElseGet(() -> verifier.read(readNotes().lines(commit)));
      return report(verifier, commit, required, candidates);
    } catch (InvalidInputException invalid) {
      command.commandLine().getErr().println(invalid.getMessage());
      return ExitCode.USAGE;
    }
  }

  private ProofNotes readNotes() {
    ProofNotes found = new ProofNotes(notesRefs);
    if (found.isEmpty()) {
      warn("there are no notes in " + String.join(" or ", notesRefs) + ". Fetch them with: git fetch origin " + ProofNotes.REF + ":"
          + ProofNotes.FETCHED_REF);
    }
    return found;
  }

  private int audit(String range) {
    String[] ends = range.split("\\.\\.", 2);
    if (ends[0].isEmpty() || !artifacts.isEmpty() || base.isPresent()) {
      throw new ParameterException(command.commandLine(),
          "A range needs a start, such as v1.0..main, and cannot be combined with --artifact or --base");
    }
    GitCommit start = GitCommit.resolve(ends[0]);
    List<HistoryAudit.Entry> entries = new HistoryAudit(trust.verifier(reuseWithin), readNotes(), checksFile.orElse(ChecksSource.DEFAULT_PATH))
        .audit(start, GitCommit.resolve(ends[1].isEmpty() ? "HEAD" : ends[1]));
    for (HistoryAudit.Entry entry : entries) {
      String status = entry.status() == HistoryAudit.Status.UNPROVEN ? "UNPROVEN" : entry.status().name().toLowerCase(Locale.ROOT);
      print(String.format(Locale.ROOT, "%s  %-8s  %s%s", entry.commit().abbreviated(), status, entry.subject(),
          entry.detail().isEmpty() ? "" : " (" + entry.detail() + ")"));
    }
    long unproven = entries.stream().filter(entry -> entry.status() == HistoryAudit.Status.UNPROVEN).count();
    String commits = entries.size() + (entries.size() == 1 ? " commit" : " commits") + " after " + start.abbreviated();
    print(unproven == 0 ? "Verified: " + commits + "." : "NOT VERIFIED: no proof for " + unproven + " of " + commits + ".");
    return unproven == 0 ? ExitCode.OK : NOT_VERIFIED;
  }

  private int report(Verifier verifier, GitCommit commit, RequiredChecks required, List<Verifier.Candidate> candidates) {
    List<Verifier.Finding> findings = new ArrayList<>();
    List<String> unverified = new ArrayList<>();
    for (RequiredChecks.Gate gate : required.toRun()) {
      gate.source().file().warnings().forEach(this::warn);
      print("Checks: " + gate.description());
      gate.source().notes().forEach(this::print);
      int width = gate.checks().stream().mapToInt(check -> check.name().length()).max().orElseThrow();
      for (Verifier.Finding finding : verifier.verify(gate.checks(), commit, candidates)) {
        print(verifier, commit, finding, finding.check().name() + " ".repeat(width - finding.check().name().length()));
        findings.add(finding);
        if (finding.isMissingProof()) {
          unverified.add(gate.qualify(finding.check().name()));
        }
      }
    }
    required.notRunLines().forEach(this::print);
    for (Path file : artifacts) {
      Optional<String> origin = Verifier.findArtifact(digest(file), findings);
      print(file + origin.map(text -> " is the artifact " + text + ".").orElse(" is not an artifact of a verified check."));
      if (origin.isEmpty()) {
        unverified.add(file.toString());
      }
    }
    boolean allRequired = required.notRun().isEmpty() && findings.stream().noneMatch(finding -> finding.check().optional());
    String all = allRequired ? "every check" : "every required check";
    String notRun = required.notRun().isEmpty() ? ""
        : " Not run: " + String.join(", ", required.notRun().keySet().stream().map(Check::name).toList()) + ".";
    print(unverified.isEmpty() ? "Verified: " + all + " passed for commit " + commit.id() + "." + notRun
        : "NOT VERIFIED for commit " + commit.id() + ": " + String.join(", ", unverified));
    return unverified.isEmpty() ? ExitCode.OK : NOT_VERIFIED;
  }

  private void print(Verifier verifier, GitCommit commit, Verifier.Finding finding, String label) {
    Check check = finding.check();
    if (!finding.accepted().isEmpty()) {
      print(label + "  verified  " + verifier.describe(check, commit, finding.accepted().get(0)));
      finding.accepted().get(0).statement().warnings(check).forEach(warning -> warn(check.name() + ": " + warning));
    } else if (check.optional()) {
      print(label + "  optional  not verified");
    } else if (finding.rejected().isEmpty()) {
      print(label + "  missing   no statement in " + directory.map(Path::toString).orElse("the commit's note") + " names this check");
    } else {
      finding.rejected().forEach((name, reasons) -> print(label + "  rejected  " + name + ": " + reasons));
    }
  }

  private static String digest(Path file) {
    try {
      return StreamDigests.of(new FileInputStream(file.toFile()));
    } catch (IOException unreadable) {
      throw new InvalidInputException("Cannot read --artifact: " + unreadable.getMessage());
    }
  }

  private List<Verifier.Candidate> read(Verifier verifier, Path path) {
    try (Stream<Path> files = Files.list(path)) {
      return files.filter(Files::isRegularFile).sorted().flatMap(file -> read(file, verifier).stream()).toList();
    } catch (IOException unreadable) {
      command.commandLine().getErr().println(path + " is not a readable directory.");
      return List.of();
    }
  }

  private Optional<Verifier.Candidate> read(Path file, Verifier verifier) {
    try (InputStream content = Files.newInputStream(file)) {
      return Optional.of(verifier.read(file.getFileName().toString(), content.readNBytes(MAX_FILE_BYTES)));
    } catch (IOException | MalformedAttestation unusable) {
      String reason = unusable instanceof IOException ? "it cannot be read" : unusable.getMessage();
      command.commandLine().getErr().println(DisplayText.printable("Ignoring " + file + ": " + reason));
      return Optional.empty();
    }
  }

  private void warn(String warning) {
    command.commandLine().getErr().println(DisplayText.printable("Warning: " + warning));
  }

  private void print(String line) {
    out().println(DisplayText.printable(line));
  }

  private PrintWriter out() {
    return command.commandLine().getOut();
  }
}
