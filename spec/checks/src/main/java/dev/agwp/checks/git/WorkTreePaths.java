package dev.agwp.checks.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.agwp.spec.text.InvalidInputException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the paths into a work tree that a check without a sandbox inherits: in variables, behind links on a search path, and in Python installs. */
public final class WorkTreePaths {
  /** Shells, git, editors and CI systems record in these where the gate was started. */
  private static final Pattern INFORMATIONAL =
      Pattern.compile("_|PWD|OLDPWD|INIT_CWD|(AGWP|GIT|GITHUB|CI|DIRENV|VSCODE|npm_package)_.*|npm_config_local_prefix");
  private static final String PATH_CHARACTER = "[^\\s:;,'\"]";
  private static final Pattern ABSOLUTE_PATH = Pattern.compile("(?<![\\w./*})])/" + PATH_CHARACTER + "+");
  /** The files in site-packages that editable installs write. */
  private static final Pattern EDITABLE_INSTALL = Pattern.compile(".*\\.(pth|egg-link)|_.*editable.*\\.py");

  private final List<Path> workTrees;
  private final Map<Path, Reference> references = new LinkedHashMap<>();
  private final Set<Path> sitePackages = new LinkedHashSet<>();

  /**
   * A path into a work tree.
   *
   * @param origin names the variable or file that has the path
   */
  public record Reference(String origin, Path path, Path workTree) {}

  private WorkTreePaths(List<Path> workTrees) {
    this.workTrees = workTrees;
  }

  /**
   * Returns the paths that lead into any of the work trees, which must be real paths.
   *
   * @param scripts the text of each check's script and variables, by the name of the check
   */
  public static List<Reference> find(List<Path> workTrees, Map<String, String> environment, Map<String, String> scripts) {
    WorkTreePaths finder = new WorkTreePaths(workTrees);
    environment.forEach(finder::readVariable);
    scripts.forEach((check, text) -> finder.readText("check " + check, text));
    for (String python : List.of("python3", "python")) {
      finder.sitePackages.addAll(sitePackagesOf(python, environment));
    }
    List.copyOf(finder.sitePackages).forEach(finder::readSitePackages);
    return List.copyOf(finder.references.values());
  }

  private void readVariable(String name, String value) {
    if (INFORMATIONAL.matcher(name).matches()) {
      return;
    }
    readText("the variable " + name, value);
    Stream.of(value.split(File.pathSeparator, -1)).flatMap(entry -> realPath(entry).stream()).forEach(path -> {
      add("the variable " + name, path);
      if (name.endsWith("PATH")) {
        readLinks(path);
      }
    });
  }

  /** The second pattern also finds a work tree with spaces in its path, or after a prefix such as {@code -I} or {@code file://}. */
  private void readText(String origin, String text) {
    Stream.concat(Stream.of(ABSOLUTE_PATH), workTrees.stream().map(root -> Pattern.compile(Pattern.quote(root.toString()) + PATH_CHARACTER + "*")))
        .flatMap(pattern -> pattern.matcher(text).results()).map(MatchResult::group).flatMap(path -> realPath(path).stream())
        .forEach(path -> add(origin, path));
  }

  /** npm link, pipx and flit install symbolic links. */
  private void readLinks(Path directory) {
    children(directory).filter(Files::isSymbolicLink)
        .forEach(link -> realPath(link.toString()).ifPresent(target -> add("the link " + link, target)));
  }

  private void readSitePackages(Path directory) {
    readLinks(directory);
    for (Path file : children(directory).filter(child -> EDITABLE_INSTALL.matcher(child.toFile().getName()).matches()).toList()) {
      try {
        readText("the editable install " + file, new String(Files.readAllBytes(file), UTF_8));
      } catch (IOException unreadable) {
        // Python cannot read the file either.
      }
    }
  }

  private void add(String origin, Path path) {
    // The path can be a Python environment, its bin directory, or one of its programs.
    ancestors(path).limit(3).filter(WorkTreePaths::isPythonEnvironment).flatMap(prefix -> children(prefix.resolve("lib")))
        .forEach(version -> sitePackages.add(version.resolve("site-packages")));
    workTrees.stream().filter(path::startsWith).max(Comparator.comparingInt(Path::getNameCount))
        .filter(root -> ancestors(path).takeWhile(ancestor -> !ancestor.equals(root)).noneMatch(WorkTreePaths::holdsNoSources))
        .ifPresent(root -> references.putIfAbsent(path, new Reference(origin, path, root)));
  }

  private static boolean holdsNoSources(Path directory) {
    return directory.endsWith(".git") || directory.endsWith("node_modules") || isPythonEnvironment(directory) || isAgwpInstallation(directory);
  }

  private static boolean isAgwpInstallation(Path directory) {
    return Files.exists(directory.resolve("lib/agwp.jar"));
  }

  private static boolean isPythonEnvironment(Path directory) {
    return Files.exists(directory.resolve("pyvenv.cfg")) || Files.exists(directory.resolve("conda-meta"));
  }

  /** Only the interpreter knows the user's own directory, and the installation behind a version manager's shim. */
  private static List<Path> sitePackagesOf(String python, Map<String, String> environment) {
    // Through env, the program is found on the PATH of this environment. Without its first entry, sys.path has no working directory.
    ProcessBuilder builder = new ProcessBuilder("env", python, "-c", "import sys; print('\\n'.join(sys.path[1:]))");
    builder.environment().clear();
    builder.environment().putAll(environment);
    try {
      Process process = builder.redirectError(ProcessBuilder.Redirect.DISCARD).start();
      process.getOutputStream().close();
      return new String(process.getInputStream().readAllBytes(), UTF_8).lines().flatMap(line -> realPath(line).stream()).toList();
    } catch (IOException failed) {
      throw new InvalidInputException("Cannot list the packages of " + python + ": " + failed.getMessage());
    }
  }

  /** A relative path has no result, because a check resolves it in its own checkout. */
  private static Optional<Path> realPath(String path) {
    try {
      File file = new File(path);
      return file.isAbsolute() && file.exists() ? Optional.of(file.toPath().toRealPath()) : Optional.empty();
    } catch (IOException | InvalidPathException inaccessible) {
      return Optional.empty();
    }
  }

  private static Stream<Path> ancestors(Path path) {
    List<Path> ancestors = new ArrayList<>();
    for (Path next = path; next != null; next = next.getParent()) {
      ancestors.add(next);
    }
    return ancestors.stream();
  }

  private static Stream<Path> children(Path directory) {
    try (Stream<Path> children = Files.list(directory)) {
      return children.sorted().toList().stream();
    } catch (IOException notADirectory) {
      return Stream.empty();
    }
  }
}
