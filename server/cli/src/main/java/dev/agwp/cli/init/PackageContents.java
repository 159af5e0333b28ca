package dev.agwp.cli.init;

import static dev.agwp.cli.init.Workspace.ROOT;

import dev.agwp.checks.run.PathPatterns;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Assigns the files of a workspace to its packages. */
final class PackageContents {
  /** The files directly in a package that no tool reads to install another package. An exclusion cannot spare the manifest by name. */
  private static final Set<String> SOURCE_EXTENSIONS =
      Set.of("go", "rs", "py", "pyi", "js", "jsx", "mjs", "cjs", "ts", "tsx", "mts", "cts", "vue", "svelte", "css", "html", "md", "mdx", "rst");

  private final Project project;
  private final Set<String> packages;
  private final List<String> rootSources;
  private final PathPatterns rootMatcher;
  private final Map<String, List<String>> entries = new HashMap<>();

  PackageContents(Project project, Set<String> packages, List<String> rootSources) {
    this.project = project;
    this.packages = packages;
    this.rootSources = rootSources.stream()
        .filter(pattern -> !containsPackage(pattern.replaceFirst("/\\*.*", "")) && project.matches(new PathPatterns(List.of(pattern)))).toList();
    this.rootMatcher = new PathPatterns(this.rootSources);
  }

  /** Returns the innermost package that contains a path. */
  String owner(String path) {
    String directory = path;
    while (!packages.contains(directory)) {
      directory = Project.parent(directory);
    }
    return directory;
  }

  /** Returns the files of a package that match a regular expression, without those of the packages inside it. */
  List<String> find(String directory, String regex) {
    return project.filesIn(directory).stream().filter(file -> owner(file).equals(directory)).filter(Project.matcher(regex)).toList();
  }

  /** Returns whether every check sees the path, because it is neither in a member nor a source of the root package. */
  boolean isShared(String path) {
    return owner(path).equals(ROOT) && !rootMatcher.matches(path);
  }

  /** Returns patterns for the contents of the packages, without their manifests. */
  List<String> patterns(List<String> excluded) {
    return excluded.stream().flatMap(directory -> directory.equals(ROOT) ? rootSources.stream() : patterns(directory, excluded))
        .filter(pattern -> PathPatterns.inputProblem(pattern).isEmpty()).toList();
  }

  private Stream<String> patterns(String directory, List<String> excluded) {
    if (!isLiteral(directory)) {
      return Stream.empty();
    }
    List<String> children = entries.computeIfAbsent(directory, project::entries);
    Stream<String> directories = children.stream().filter(child -> child.endsWith("/")).map(child -> directory + "/" + child.replace("/", ""));
    List<String> inner = packages.stream().filter(other -> other.startsWith(directory + "/")).toList();
    // An inner package finds its configuration in the directories above it.
    Stream<String> files = !excluded.containsAll(inner) ? Stream.empty()
        : children.stream().filter(child -> child.contains(".")).map(child -> child.substring(child.lastIndexOf('.') + 1))
            .filter(SOURCE_EXTENSIONS::contains).distinct().sorted().map(extension -> directory + "/*." + extension);
    return Stream.concat(
        inner.isEmpty() ? Stream.of(directory + "/*/*") : directories.filter(child -> isLiteral(child) && !containsPackage(child)), files);
  }

  /** Returns whether a path matches only itself. Patterns have no escape character. */
  static boolean isLiteral(String path) {
    return path.matches("[^*?\\p{C}\\p{Zl}\\p{Zp}]+");
  }

  private boolean containsPackage(String directory) {
    return packages.stream().anyMatch(other -> (other + "/").startsWith(directory + "/"));
  }
}
