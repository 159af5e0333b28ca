package dev.agwp.cli.gate;

import dev.agwp.checks.file.Check;
import dev.agwp.checks.file.ChecksFile;
import dev.agwp.checks.file.ChecksSource;
import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.GitCommit;
import dev.agwp.checks.git.WorkTree;
import dev.agwp.checks.git.WorkTreePaths;
import dev.agwp.checks.git.WorkTreePaths.Reference;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.text.InvalidInputException;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prevents a decision of a local gate whose environment leads the checks into a work tree that differs from the commit. */
public final class WorkTreeGuard {
  private static final String OTHER_REMEDY = "remove that path from the environment, for example with deactivate, or add --sandbox bubblewrap.";

  private WorkTreeGuard() {}

  /**
   * Requires that every work tree that the environment refers to has the files of the commit.
   *
   * @param isSnapshot whether the commit is a {@link WorkTree#snapshot} of the current work tree
   * @throws InvalidInputException with the path, a file that differs and the remedy
   */
  public static void validate(ChecksFile file, GitCommit commit, boolean isSnapshot) {
    Map<String, String> scripts = new TreeMap<>();
    for (Check check : file.checks().stream().filter(Check::isRun).toList()) {
      RunSpec spec = RunSpec.of(check.payload());
      scripts.put(check.name(), spec.script() + "\n" + String.join("\n", spec.env().values())
          + spec.services().stream().map(service -> "\n" + service.run() + "\n" + service.ready()).collect(Collectors.joining()));
    }
    Optional<Path> current = Git.run("rev-parse", "--show-toplevel").value().map(Path::of);
    List<Path> workTrees = Stream.concat(current.stream(), listedWorkTrees()).distinct().toList();
    List<Reference> references = WorkTreePaths.find(workTrees, new TreeMap<>(System.getenv()), scripts);
    for (Path root : workTrees) {
      references.stream().filter(reference -> reference.workTree().equals(root)).findFirst().ifPresent(reference -> {
        Stream<String> changes = isSnapshot && current.equals(Optional.of(root)) ? changesSinceSnapshot(root, commit) : changes(root, commit);
        // Python writes its caches while the checks run, and a local gate accepts an uncommitted checks file.
        changes.filter(name -> !name.contains("__pycache__/") && !name.equals(ChecksSource.DEFAULT_PATH)).findFirst().ifPresent(name -> {
          throw error(reference, name + " differs from commit " + commit.abbreviated(),
              "Make the work tree match the commit, check the work tree with --dirty, ");
        });
      });
    }
    for (Reference reference : references) {
      ignoredModules(reference).findFirst().ifPresent(name -> {
        throw error(reference, "git ignores " + name, "Commit or delete the ignored code, ");
      });
    }
  }

  private static InvalidInputException error(Reference reference, String difference, String remedies) {
    return new InvalidInputException("No decision: the checks can read the work tree instead of the commit, because " + reference.origin()
        + " points to " + reference.path() + ", and " + difference + ". " + remedies + OTHER_REMEDY);
  }

  /** An install that was made in one work tree of the repository is also active in the others. */
  private static Stream<Path> listedWorkTrees() {
    return Git.run("worktree", "list", "--porcelain").text().lines().filter(line -> line.startsWith("worktree "))
        .map(line -> new File(line.substring("worktree ".length()))).filter(root -> new File(root, ".git").exists()).map(File::toPath);
  }

  private static Stream<String> changes(Path root, GitCommit commit) {
    return Stream.concat(list(root, "diff", "-z", "--name-only", "--ignore-submodules=none", commit.id(), "--"),
        list(root, "ls-files", "-z", "--others", "--exclude-standard"));
  }

  private static Stream<String> changesSinceSnapshot(Path root, GitCommit snapshot) {
    return Stream.concat(list(root, "diff-tree", "-z", "-r", "--name-only", snapshot.id(), WorkTree.snapshot().id()),
        WorkTree.hasChangedSubmodule() ? Stream.of("a submodule") : Stream.empty());
  }

  /** Returns the ignored code in Python packages. An install generates {@code _version.py} for any checkout. */
  private static Stream<String> ignoredModules(Reference reference) {
    Path root = reference.workTree();
    return list(root, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory").filter(name -> {
      Path path = root.resolve(name);
      return path.startsWith(reference.path()) && Files.exists(path.resolveSibling("__init__.py")) && hasModule(path);
    });
  }

  private static boolean hasModule(Path path) {
    try (Stream<Path> files = Files.walk(path)) {
      return files.anyMatch(file -> file.toString().endsWith(".py") && !file.endsWith("_version.py"));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** The options override the variables that git sets for a hook. */
  private static Stream<String> list(Path root, String... command) {
    String[] arguments =
        Stream.concat(Stream.of("-C", root.toString(), "--git-dir=.git", "--work-tree=."), Stream.of(command)).toArray(String[]::new);
    return Stream.of(Git.run(arguments).orThrow("compare " + root + " with the commit").split("\0", -1)).filter(name -> !name.isEmpty());
  }
}
