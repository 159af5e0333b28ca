package dev.agwp.checks.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.InvalidInputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Requires each {@code run} check to include or decline the commit's submodules and Git LFS files, which a plain checkout lacks. */
final class CheckoutCoverage {
  private static final String SUBMODULE_MODE = "160000 ";

  private final ChecksFile file;
  private final GitCommit commit;
  private final Path directory;

  /** The directory is in the repository that has the commit. */
  CheckoutCoverage(ChecksFile file, GitCommit commit, Path directory) {
    this.file = file;
    this.commit = commit;
    this.directory = directory;
  }

  void validate() {
    if (undecided("submodules").isEmpty() && undecided("lfs").isEmpty()) {
      return;
    }
    GitResult listing = git(Map.of(), "", "ls-tree", "-r", "-z", "--full-tree", commit.id());
    if (!listing.succeeded()) {
      throw new InvalidInputException("Cannot detect submodules and Git LFS files, because commit " + commit.abbreviated()
          + " is not in this repository. Fetch the commit, or set checkout in each check, such as checkout: [no-submodules, no-lfs].");
    }
    List<String> entries = Stream.of(listing.text().split("\0", -1)).filter(entry -> !entry.isEmpty()).toList();
    entries.stream().filter(entry -> entry.startsWith(SUBMODULE_MODE)).findFirst()
        .ifPresent(submodule -> require("submodules", "the submodule " + path(submodule)));
    firstLfsFile(entries.stream().map(CheckoutCoverage::path).toList()).ifPresent(path -> require("lfs", "the Git LFS file " + path));
  }

  private static String path(String entry) {
    return entry.substring(entry.indexOf('\t') + 1);
  }

  private List<Check> undecided(String part) {
    return file.checks().stream().filter(Check::isRun)
        .filter(check -> RunSpec.of(check.payload()).checkout().stream().noneMatch(List.of(part, RunSpec.DECLINE + part)::contains)).toList();
  }

  private void require(String part, String content) {
    undecided(part).stream().findFirst().ifPresent(check -> {
      String remedy = check.hasInputs()
          ? "Add " + RunSpec.DECLINE + part + " to its checkout if the check does not need it; otherwise, remove inputs."
          : "Add " + part + " to the checkout of the check or of defaults, or " + RunSpec.DECLINE + part + " if the check does not need it.";
      throw new InvalidInputException(file.location(check, "checkout") + ": check " + check.name() + " would not see " + content + ". " + remedy);
    });
  }

  /** A temporary index makes git read the commit's attributes instead of the work tree's. */
  private Optional<String> firstLfsFile(List<String> paths) {
    if (paths.stream().noneMatch(path -> path.endsWith(".gitattributes"))) {
      return Optional.empty();
    }
    try {
      Path scratch = Files.createTempDirectory("agwp-index");
      Path index = scratch.resolve("index");
      try {
        Map<String, String> variables = Map.of("GIT_INDEX_FILE", index.toAbsolutePath().toString());
        git(variables, "", "-c", "core.splitIndex=false", "-c", "core.sparseCheckout=false", "read-tree", commit.id()).orThrow("read the commit");
        String root = git(Map.of(), "", "rev-parse", "--show-cdup").text();
        String input = paths.stream().map(path -> root + path + "\0").collect(joining());
        // Each path has three fields: the path, the attribute and its value.
        String[] fields = git(variables, input, "check-attr", "--cached", "-z", "--stdin", "filter").orThrow("read the attributes").split("\0", -1);
        return IntStream.range(0, paths.size()).filter(i -> fields[3 * i + 2].equals("lfs")).mapToObj(paths::get).findFirst();
      } finally {
        Files.deleteIfExists(index);
        Files.delete(scratch);
      }
    } catch (IOException unwritable) {
      throw new InvalidInputException("Cannot look for Git LFS files: " + unwritable + ". Make the temporary directory writable.");
    }
  }

  private GitResult git(Map<String, String> variables, String input, String... arguments) {
    return Git.run(variables, input.getBytes(UTF_8),
        Stream.concat(Stream.of("-C", directory.toString()), Stream.of(arguments)).toArray(String[]::new));
  }
}
