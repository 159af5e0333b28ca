package dev.agwp.cli.init;

import static dev.agwp.cli.init.Workspace.ROOT;

import dev.agwp.cli.init.Workspace.Need;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Finds what packages use without declaring it. That works in a full checkout, but would fail in a check that sees only declared dependencies. */
record SourceReferences(Project project, Workspace workspace) {
  private static final String PARENT_PATH = "(\\.\\./)+[^][:space:]\"'`<>(){},;:*?\\\\[]+";

  /** Adds the targets of symbolic links, and of relative paths such as {@code ../core/schema.json} in any file but documentation. */
  void addPaths() {
    project.symbolicLinks().forEach((link, target) -> Project.resolve(Project.parent(link), target).ifPresent(path -> addPath(link, path)));
    project.grep(PARENT_PATH, ":(exclude)*.md", ":(exclude)*.mdx").forEach(match -> {
      Optional<String> fromFile = Project.resolve(Project.parent(match.file()), match.text());
      fromFile.ifPresent(path -> addPath(match.file(), path));
      if (fromFile.filter(project::hasPathStartingWith).isEmpty()) {
        // Tests open files relative to their package.
        Project.resolve(workspace.contents().owner(match.file()), match.text()).ifPresent(path -> addPath(match.file(), path));
      }
    });
  }

  /**
   * Adds the packages that source files import.
   *
   * @param statement an extended regular expression for an import
   * @param specifier extracts from a match a path that starts with {@code ./}, or a package's name, possibly followed by a slash and more
   */
  void addImports(String statement, UnaryOperator<String> specifier, String... pathspecs) {
    project.grep(statement, pathspecs).stream().distinct().forEach(match -> {
      String file = match.file();
      for (String imported : imported(file, specifier.apply(match.text()))) {
        if (Project.parent(file).equals(ROOT) && workspace.contents().isShared(file)) {
          // Tools load the root's configuration files for every package.
          workspace.share(imported, Need.DEVELOPMENT);
        } else {
          workspace.add(workspace.contents().owner(file), imported, Need.DEVELOPMENT);
        }
      }
    });
  }

  private List<String> imported(String file, String specifier) {
    if (specifier.startsWith("./")) {
      return Project.resolve(Project.parent(file), specifier).filter(path -> !workspace.contents().isShared(path)).map(workspace.contents()::owner)
          .stream().toList();
    }
    return Stream.iterate(specifier, name -> !name.isEmpty(), Project::parent).map(workspace::named).filter(found -> !found.isEmpty()).findFirst()
        .orElse(List.of());
  }

  private void addPath(String file, String target) {
    PackageContents contents = workspace.contents();
    if (!contents.isShared(target)) {
      workspace.add(contents.owner(file), contents.owner(target), Need.FILES);
    }
    if (!target.equals(ROOT)) {
      workspace.below(target).forEach(inner -> workspace.add(contents.owner(file), inner, Need.FILES));
    }
  }
}
