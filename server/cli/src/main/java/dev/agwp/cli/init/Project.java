package dev.agwp.cli.init;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.checks.git.Git;
import dev.agwp.checks.git.RepositoryName;
import dev.agwp.checks.run.PathPatterns;
import dev.agwp.spec.git.GitResult;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The files of a work tree that git does not ignore. An ignored file, as some lock files are, would be missing from a check's checkout. */
final class Project {
  private static final String EXECUTABLE_MODE = "100755 ";
  private static final String SUBMODULE_MODE = "160000 ";
  private static final String LINK_MODE = "120000 ";
  /** Documentation comments often show how to import a dependent package. */
  private static final String COMMENTED_IMPORT = "^[[:space:]]*([*]|//+)[[:space:]]*(import|const) ";
  private static final Pattern GREP_LINE = Pattern.compile("([^\0]*+)\0([^\n]*+)\n?");

  private final Path root;
  private final NavigableSet<String> files;
  private final Set<String> notes = new LinkedHashSet<>();

  /** A part of a line that {@link #grep} found. */
  record Match(String file, String text) {}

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
    return has(path) || hasPathStartingWith(path + "/");
  }

  boolean hasPathStartingWith(String prefix) {
    String next = files.ceiling(prefix);
    return next != null && next.startsWith(prefix);
  }

  boolean matches(PathPatterns patterns) {
    return files.stream().anyMatch(patterns::matches);
  }

  /** Returns the files at any depth of a directory. */
  Collection<String> filesIn(String directory) {
    // The character 0 follows the slash.
    return directory.isEmpty() ? files : files.subSet(directory + "/", directory + "0");
  }

  /** Returns the names in a directory. Those of directories end with a slash. */
  List<String> entries(String directory) {
    return filesIn(directory).stream().map(file -> file.substring(join(directory, "").length()))
        .map(path -> path.contains("/") ? path.substring(0, path.indexOf('/') + 1) : path).distinct().toList();
  }

  /** Returns the path of a file in a directory. The root is the empty string. */
  static String join(String directory, String name) {
    return directory.isEmpty() ? name : directory + "/" + name;
  }

  static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  /** Resolves a relative path from a directory. Returns nothing if the path leaves the repository. */
  static Optional<String> resolve(String directory, String path) {
    Deque<String> names = new ArrayDeque<>();
    for (String name : join(directory, path).split("/", -1)) {
      if (path.startsWith("/") || (name.equals("..") && names.pollLast() == null)) {
        return Optional.empty();
      }
      if (!name.matches("\\.{0,2}")) {
        names.add(name);
      }
    }
    return Optional.of(String.join("/", names));
  }

  static Predicate<String> matcher(String regex) {
    return Pattern.compile(regex).asMatchPredicate();
  }

  /** Records something that the user should know about the new file. */
  void note(String message) {
    notes.add(message);
  }

  List<String> notes() {
    return List.copyOf(notes);
  }

  /** Returns the repository's own queue, which is named after origin or else the main work tree. */
  String queue() {
    return RepositoryName.defaultQueue(root.toAbsolutePath().toString());
  }

  /** Returns the paths that match a regular expression, sorted. */
  List<String> find(String regex) {
    return files.stream().filter(matcher(regex)).toList();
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

  /** Returns the matches of an extended regular expression in the text files that the pathspecs select, except in commented imports. */
  List<Match> grep(String regex, String... pathspecs) {
    GitResult found = Git.run(Stream.concat(Stream.of("-C", root.toString(), "grep", "--untracked", "--no-recurse-submodules", "--no-color",
        "--no-line-number", "--no-column", "-IEoz", "-e", regex, "--and", "--not", "-e", COMMENTED_IMPORT, "--"),
        Stream.of(pathspecs)).toArray(String[]::new));
    return found.status() == 1 ? List.of()
        : GREP_LINE.matcher(found.orThrow("search the repository")).results().map(line -> new Match(line.group(1), line.group(2))).toList();
  }

  /** Returns the target of each tracked symbolic link. */
  Map<String, String> symbolicLinks() {
    Map<String, String> targets = new TreeMap<>();
    for (String entry : list("--stage")) {
      String path = entry.substring(entry.indexOf('\t') + 1);
      try {
        if (entry.startsWith(LINK_MODE) && Files.isSymbolicLink(root.resolve(path))) {
          targets.put(path, Files.readSymbolicLink(root.resolve(path)).toString());
        }
      } catch (IOException unreadable) {
        throw new InvalidInputException("Cannot read " + DisplayText.printable(path) + ".");
      }
    }
    return targets;
  }

  /** Returns the content of a file, or an empty string if the project lacks the file. */
  String text(String path) {
    try {
      return has(path) ? TextFiles.decodeLeniently(Files.readAllBytes(root.resolve(path))) : "";
    } catch (IOException unreadable) {
      throw new InvalidInputException("Cannot read " + DisplayText.printable(path) + ".");
    }
  }

  /** Returns the content of a JSON or TOML file, which is empty if the project lacks the file. */
  JsonNode parse(String path, ObjectMapper format) {
    try {
      return format.readTree(text(path));
    } catch (JsonProcessingException invalid) {
      throw new InvalidInputException(DisplayText.printable("Cannot parse " + path
          + (invalid.getLocation() == null ? "" : ", line " + invalid.getLocation().getLineNr()) + ": " + invalid.getOriginalMessage()));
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
