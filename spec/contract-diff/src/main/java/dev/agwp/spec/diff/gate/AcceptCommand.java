package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.gate.AcceptedBreaks.Entry;
import dev.agwp.spec.diff.report.Comparison;
import dev.agwp.spec.diff.report.DocumentResult;
import dev.agwp.spec.diff.report.Finding;
import dev.agwp.spec.diff.report.Report;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command {@code contract-diff accept}: runs the check, and records its failing changes instead of reporting them. */
@Command(
    name = "contract-diff accept",
    description = {
        "Writes the changes that fail the check to the accepted file, and removes the entries that have expired or no longer match. "
            + "Use the same arguments and configuration as for the check.",
        ""},
    footer = {"", "Exit status: 0 if the check passes afterwards, 1 if --version-rule still fails it, 2 for invalid usage or input."})
final class AcceptCommand extends ContractDiffCommand {
  @Option(names = "--justification", paramLabel = "TEXT",
      description = "Who is affected and why that is acceptable, in at least 20 characters. Required if a change fails.")
  private String justification = "";

  @Option(names = "--expires", paramLabel = "DATE", description = "The last valid day of the new entries, such as 2027-12-31. Default: none.")
  private String expires = "";

  AcceptCommand(Path directory, InputStream standardInput) {
    super(directory, standardInput);
  }

  @Override
  boolean createsAcceptedFile() {
    return true;
  }

  @Override
  int report(List<DocumentResult> results, Check check) throws IOException {
    Approvals approvals = check.approvals();
    Report report = check.report(results);
    List<Finding> failing = report.findings().stream().filter(finding -> finding.fails() && !isVersionTooLow(finding)).toList();
    String added = failing.isEmpty() ? ""
        : approvals.entries(report, AcceptedBreaks.checkedJustification("--justification", justification), checkedExpiry());
    if (AcceptedBreaks.parse(added).entries().stream().anyMatch(approvals::isMerged)) {
      throw new IllegalArgumentException("the base revision has this justification for an earlier, equal change: write a new one");
    }
    List<Entry> removed = write(approvals.file(), approvals.obsolete(), added);

    PrintWriter out = command.commandLine().getOut();
    failing.forEach(finding -> out.println(Finding.line("Accepted: " + finding.explanation().sentence())));
    removed.forEach(entry -> out.println(Finding.line("Removed: " + entry)));
    out.println(Finding.line(approvals.file() + ": " + failing.size() + " accepted, " + removed.size() + " removed."));
    if (results.stream().map(DocumentResult::comparison).anyMatch(AcceptCommand::needsHigherVersion)) {
      command.commandLine().getErr().println("The check still fails, because --version-rule requires a higher info.version.");
      return 1;
    }
    return 0;
  }

  private String checkedExpiry() {
    try {
      if (!expires.isEmpty() && LocalDate.parse(expires).isBefore(LocalDate.now(ZoneOffset.UTC))) {
        throw new IllegalArgumentException("--expires " + expires + " is in the past");
      }
      return expires;
    } catch (DateTimeException malformed) {
      throw new IllegalArgumentException("--expires must be a date such as 2027-12-31, got " + expires, malformed);
    }
  }

  /** Returns the entries that were removed. */
  private List<Entry> write(Origin file, List<Entry> obsolete, String added) throws IOException {
    if (obsolete.isEmpty() && added.isEmpty()) {
      return obsolete;
    }
    if (file.isStandardInput() || file.isOfGit()) {
      throw new IllegalArgumentException("--accepted " + file + " cannot be written: specify a file in the working tree");
    }
    Path path = file.folder().resolve(file.name()).toAbsolutePath();
    AcceptedFile content = new AcceptedFile(Files.exists(path) ? file.read(InputStream.nullInputStream()) : "");
    Optional<String> pruned = content.edited(obsolete, added);
    String text = pruned.or(() -> content.edited(List.of(), added)).orElseThrow(
        () -> new IllegalArgumentException(file + ": cannot append to this list; write it in block style, with a dash before each entry"));
    Files.createDirectories(path.getParent());
    Files.write(path, text.getBytes(StandardCharsets.UTF_8));
    if (pruned.isEmpty()) {
      obsolete.forEach(entry -> command.commandLine().getErr()
          .println(file + ": remove " + entry + " by hand; the file's anchors or flow style prevent automatic removal"));
    }
    return pruned.isPresent() ? obsolete : List.of();
  }

  private static boolean isVersionTooLow(Finding finding) {
    return finding.change().rule() == Rule.VERSION_TOO_LOW;
  }

  /** An accepted break needs no new major version, but like an addition it needs a new minor version. */
  private static boolean needsHigherVersion(Comparison comparison) {
    return comparison.findings().stream().anyMatch(AcceptCommand::isVersionTooLow)
        && !VersionStep.of(comparison.before(), comparison.after()).coversAdditions(comparison.findings());
  }
}
