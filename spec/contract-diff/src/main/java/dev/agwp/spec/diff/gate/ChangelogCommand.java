package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.report.Explanation;
import dev.agwp.spec.diff.report.MarkdownReport;
import dev.agwp.spec.diff.source.GitRevisions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command {@code contract-diff changelog}: a section of Markdown for each release of a contract. */
@Command(name = "contract-diff changelog", mixinStandardHelpOptions = true, versionProvider = ContractDiffCommand.Version.class,
    usageHelpAutoWidth = true, description = "Prints a changelog in Markdown, newest release first. Breaking changes do not fail it.")
final class ChangelogCommand implements Callable<Integer> {
  @Parameters(arity = "1..*", paramLabel = "DOCUMENT",
      description = "One file tracked by git, where each commit that changes info.version is a release; or two or more releases, oldest first.")
  private List<String> documents;

  @Option(names = "--tags", paramLabel = "PATTERN", description = "With one file, use the matching git tags as releases, such as 'v*'.")
  private String tags;

  @Mixin
  private ScopeOptions scope;

  @Spec
  private CommandSpec command;

  private final Path folder;
  private final InputStream standardInput;
  private final Deque<String> sections = new ArrayDeque<>();
  private Input released;

  ChangelogCommand(Path folder, InputStream standardInput) {
    this.folder = folder;
    this.standardInput = standardInput;
  }

  @Override
  public Integer call() throws IOException {
    if (documents.size() == 1) {
      history(documents.get(0));
    } else if (tags == null) {
      given();
    } else {
      throw new IllegalArgumentException("--tags requires exactly one file, got " + documents.size());
    }
    command.commandLine().getOut().append("# Changelog\n\n").append(String.join("\n", sections)).flush();
    return 0;
  }

  private void given() {
    documents.subList(0, documents.size() - 1).stream().map(this::read).forEach(document -> release(document.contract().version(), document));
    Input last = read(documents.get(documents.size() - 1));
    if (last.contract().version().equals(released.contract().version())) {
      unreleased(last);
    } else {
      release(last.contract().version(), last);
    }
  }

  private void history(String file) throws IOException {
    Input working = read(file);
    if (GitRevisions.isShallow(folder)) {
      throw new IllegalArgumentException("this is a shallow clone: run git fetch --unshallow --tags");
    }
    for (Revision revision : tags == null ? commits(file) : tagged(file)) {
      try {
        Input document = read(revision.name() + ":" + revision.path());
        String version = document.contract().version();
        if (tags != null || released == null || !version.equals(released.contract().version())) {
          release((tags == null ? version : revision.name()) + " - " + revision.date(), document);
        }
      } catch (IllegalArgumentException unreadable) {
        // Nobody can mend the past. What it changed shows in the next release.
        command.commandLine().getErr().println("Skipped " + revision.name() + ": " + unreadable.getMessage());
      }
    }
    if (released == null) {
      throw new IllegalArgumentException("git has no release of " + file + ": commit it, check --tags, or specify two or more documents");
    }
    unreleased(working);
  }

  private void unreleased(Input working) {
    if (!released.changesTo(working, scope.policy()).isEmpty()) {
      release("Unreleased", working);
    }
  }

  private record Revision(String name, String date, String path) {
    static Revision of(String nameAndDate, String path) {
      return new Revision(nameAndDate.split(" ")[0], nameAndDate.split(" ")[1], path);
    }
  }

  /** Oldest first, each with the path that the file had then. */
  private List<Revision> commits(String file) throws IOException {
    List<String> log = GitRevisions.lines(folder, "-c", "core.quotePath=false", "-c", "diff.relative=false", "log", "--first-parent", "-m",
        "--follow", "--root", "--no-show-signature", "--encoding=UTF-8", "--name-only", "--format=%H %cs", "--", file);
    return IntStream.iterate(log.size() - 2, i -> i >= 0, i -> i - 2).mapToObj(i -> Revision.of(log.get(i), log.get(i + 1))).toList();
  }

  private List<Revision> tagged(String file) throws IOException {
    String path = "./" + folder.toAbsolutePath().relativize(folder.resolve(file).toAbsolutePath());
    return GitRevisions.lines(folder, "-c", "versionsort.suffix=-", "tag", "--no-column", "--merged", "HEAD", "--sort=version:refname",
        "--format=%(refname:short) %(creatordate:short)", "--list", "--", tags).stream().map(tag -> Revision.of(tag, path)).toList();
  }

  private Input read(String name) {
    return new Input(new Origin(folder, name), standardInput, scope.leftOut());
  }

  private void release(String heading, Input document) {
    sections.addFirst(released == null ? MarkdownReport.firstRelease(heading)
        : MarkdownReport.release(heading, released.changesTo(document, scope.policy()),
            Explanation.between(released.contract(), document.contract(), scope.policy().stabilityExtensions())));
    released = document;
  }
}
