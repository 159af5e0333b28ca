package dev.agwp.checks.verify;

import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitBlob;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.SeriesTrailer;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Audits first-parent history. A commit is judged by the checks file of its nearest proven ancestor, so it cannot weaken its own checks. */
public final class HistoryAudit {
  /** How a commit is covered. */
  public enum Status { PROVEN, SERIES, UNPROVEN }

  /** The verdict on one commit. The detail is the tip that proves a commit of a series, or why a commit is unproven. */
  public record Entry(GitCommit commit, String subject, Status status, String detail) {}

  /** Limits the notes and checks files that are in memory. */
  private static final int COMMITS_PER_READ = 32;

  private final Verifier verifier;
  private final ProofNotes notes;
  private final String checksPath;
  /** Parsed checks files by their blob, because most commits share one. */
  private final Map<String, ChecksFile> files = new HashMap<>();
  /** The checks files of the commits that were read last, by {@code COMMIT:PATH}. */
  private Map<String, GitBlob> checksBlobs = Map.of();

  public HistoryAudit(Verifier verifier, ProofNotes notes, String checksPath) {
    this.verifier = verifier;
    this.notes = notes;
    this.checksPath = checksPath;
  }

  /**
   * Returns the commits after {@code start} up to {@code end}, oldest first.
   *
   * @throws InvalidInputException if {@code start} is not an ancestor of {@code end}, or has no valid checks file
   */
  public List<Entry> audit(GitCommit start, GitCommit end) {
    if (!end.contains(start)) {
      throw new InvalidInputException(start.abbreviated() + " is not an ancestor of " + end.abbreviated() + ", or this clone is shallow.");
    }
    readChecks(Stream.of(start));
    checks(start);
    List<Entry> entries = new ArrayList<>();
    GitCommit proven = start;
    String log = Git
        .run("log", "--first-parent", "--reverse", "-z", "--no-show-signature", "--encoding=UTF-8", "--format=%H%n%B", start.id() + ".." + end.id(),
            "--")
        .orThrow("read the history");
    List<String> records = Stream.of(log.split("\0")).filter(text -> !text.isEmpty()).toList();
    for (int from = 0; from < records.size(); from += COMMITS_PER_READ) {
      List<String> batch = records.subList(from, Math.min(records.size(), from + COMMITS_PER_READ));
      List<GitCommit> commits = batch.stream().map(record -> new GitCommit(record.lines().findFirst().orElseThrow())).toList();
      List<List<String>> lines = notes.lines(commits);
      readChecks(Stream.concat(Stream.of(proven), commits.stream()));
      for (int i = 0; i < batch.size(); i++) {
        GitCommit commit = commits.get(i);
        String subject = batch.get(i).lines().skip(1).findFirst().orElse("");
        Optional<String> problem = findProblem(commit, lines.get(i), proven);
        if (problem.isEmpty()) {
          SeriesTrailer.base(batch.get(i)).ifPresent(base -> coverSeries(entries, base, commit));
          proven = commit;
        }
        entries.add(new Entry(commit, subject, problem.isEmpty() ? Status.PROVEN : Status.UNPROVEN, problem.orElse("")));
      }
    }
    return entries;
  }

  private void readChecks(Stream<GitCommit> commits) {
    checksBlobs = GitBlob.read(commits.map(commit -> commit.id() + ":" + checksPath).toList());
  }

  private Optional<String> findProblem(GitCommit commit, List<String> lines, GitCommit judge) {
    if (lines.isEmpty()) {
      return Optional.of("no statements");
    }
    try {
      return Optional.of(verifier.verify(checks(judge).checks(), commit, verifier.read(lines)).stream().filter(Verifier.Finding::isMissingProof)
          .map(Verifier.Finding::explanation).collect(Collectors.joining("; "))).filter(problems -> !problems.isEmpty())
          .map(problems -> "by the checks of " + judge.abbreviated() + ", " + problems);
    } catch (InvalidInputException invalidChecks) {
      return Optional.ofNullable(invalidChecks.getMessage());
    }
  }

  private ChecksFile checks(GitCommit commit) {
    String name = commit.abbreviated() + ":" + checksPath;
    GitBlob blob = Optional.ofNullable(checksBlobs.get(commit.id() + ":" + checksPath))
        .orElseThrow(() -> new InvalidInputException("There is no checks file " + name + "."));
    return files.computeIfAbsent(blob.id(), id -> ChecksFile.parse(blob.content(), name));
  }

  /** The range may start inside the series. A cherry-pick copies the trailer, so a commit with statements in between shows that it is outdated. */
  private void coverSeries(List<Entry> entries, GitCommit base, GitCommit tip) {
    List<GitCommit> series = Git.run("rev-list", "--first-parent", base.id() + ".." + tip.id() + "^", "--").value().orElse("").lines()
        .map(GitCommit::new).toList();
    if (series.isEmpty() || !Git.run("rev-parse", series.get(series.size() - 1).id() + "^").text().equals(base.id())
        || notes.lines(series).stream().anyMatch(lines -> !lines.isEmpty())) {
      return;
    }
    entries.replaceAll(
        entry -> series.contains(entry.commit()) ? new Entry(entry.commit(), entry.subject(), Status.SERIES, "landed with " + tip.abbreviated())
            : entry);
  }
}
