package dev.agwp.cli.init;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.checks.git.Git;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a work tree that git does not ignore. An ignored file, as some lock files are, would be missing from a check's checkout. */
final class Project {
  private static final String EXECUTABLE_MODE = "100755 ";
  private static final String SUBMODULE_MODE = "160000 ";

  private final Path root;
  private final Set<String> files;

  Project(Path root) {
    this.root = root;
    this.files = new TreeSet<>(list("--cached", "--others", "--exclude-standard"));
    list("--deleted").forEach(files::remove);
  }

  /** Returns whether any of the files exists. */
  boolean has(String... paths) {
    return Stream.of(paths).anyMatch(files::contains);
  }

  boolean hasFileOrDirectory(String path) {
    return has(path) || files.stream().anyMatch(file -> file.startsWith(path + "/"));
  }

  /** Returns the paths that match a regular expression, sorted. */
  List<String> find(String regex) {
    return files.stream().filter(Pattern.compile(regex).asMatchPredicate()).toList();
  }

  /** As {@link #find}, but only regular files that git tracks, up to a size. */
  List<String> findTracked(String regex, long maxBytes) {
    Set<String> tracked = Set.copyOf(list("--cached"));
    return find(regex).stream().filter(tracked::contains).filter(path -> {
      Path file = root.resolve(path);
      return Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && file.toFile().length() <= maxBytes;
    }).toList();
  }

  /** Returns the branch that changes are merged into: the default branch of origin, or else main, master or the current branch. */
  String defaultBranch() {
    return git("symbolic-ref", "--quiet", "refs/remotes/origin/HEAD")
        .or(() -> Stream.of("refs/heads/main", "refs/heads/master", "refs/remotes/origin/main", "refs/remotes/origin/master")
            .filter(ref -> git("show-ref", "--verify", ref).isPresent()).findFirst())
        .or(() -> git("symbolic-ref", "--quiet", "HEAD")).orElse("main").replaceFirst("^refs/(heads|remotes/origin)/", "");
  }

  private Optional<String> git(String... arguments) {
    return Git.run(Stream.concat(Stream.of("-C", root.toString()), Stream.of(arguments)).toArray(String[]::new)).value();
  }

  /** Returns whether the content of any of the files has a match of a regular expression. */
  boolean mentions(List<String> paths, String regex) {
    return paths.stream().map(this::text).anyMatch(Pattern.compile(regex).asPredicate());
  }

  /** Returns whether a text file other than a Markdown file contains any of the strings. */
  boolean codeContains(List<String> strings) {
    return git("grep", "--quiet", "--untracked", "--no-recurse-submodules", "-I", "--fixed-strings", "-e", String.join("\n", strings), "--",
        ":(exclude)*.md").isPresent();
  }

  /** Returns the content of a file, or an empty string if the project lacks the file. */
  String text(String path) {
    try {
      return has(path) ? TextFiles.decodeLeniently(Files.readAllBytes(root.resolve(path))) : "";
    } catch (IOException unreadable) {
      throw new InvalidInputException("Cannot read " + path + ".");
    }
  }

  /** Returns the content of a JSON or TOML file, which is empty if the project lacks the file. */
  JsonNode parse(String path, ObjectMapper format) {
    try {
      return format.readTree(text(path));
    } catch (JsonProcessingException invalid) {
      throw new InvalidInputException("Cannot parse " + path + (invalid.getLocation() == null ? "" : ", line " + invalid.getLocation().getLineNr())
          + ": " + invalid.getOriginalMessage());
    }
  }

  /** Returns the command for a build tool: its wrapper script if the project has one. A wrapper that was added on Windows is not executable. */
  String wrapperOr(String wrapper, String program) {
    if (!has(wrapper)) {
      return program;
    }
    return (list("--stage", "--", wrapper).stream().anyMatch(entry -> entry.startsWith(EXECUTABLE_MODE)) ? "./" : "bash ") + wrapper;
  }

  /** Returns the values of {@code checkout} without which files would be missing. */
  List<String> checkoutParts() {
    List<String> parts = new ArrayList<>();
    boolean hasSubmodule = list("--stage").stream().anyMatch(entry -> entry.startsWith(SUBMODULE_MODE));
    if (hasSubmodule && has(".gitmodules")) {
      parts.add("submodules");
    } else if (hasSubmodule || files.stream().anyMatch(file -> file.endsWith("/"))) {
      // Git lists an untracked repository as a directory, and commits it as a submodule without a URL.
      parts.add("no-submodules");
    }
    if (!list("--cached", "--others", "--exclude-standard", "--", ":(attr:filter=lfs)").isEmpty()) {
      parts.add("lfs");
    }
    return parts;
  }

  private List<String> list(String... options) {
    String[] arguments = Stream.concat(Stream.of("-C", root.toString(), "ls-files", "-z"), Stream.of(options)).toArray(String[]::new);
    return Stream.of(Git.run(arguments).orThrow("list the repository's files").split("\0")).filter(entry -> !entry.isEmpty()).toList();
  }
}
