package dev.agwp.cli.init;

import static dev.agwp.cli.init.Workspace.ROOT;
import static java.util.stream.Collectors.joining;

import dev.agwp.cli.init.Workspace.Need;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Go modules that {@code go.work} uses, or else those that a local {@code replace} connects. */
final class GoWorkspace {
  private static final String WORK = "go.work";
  private static final String MANIFEST = "go.mod";
  /** The go command skips these directories. */
  private static final String NOT_SKIPPED = "(?!(.*/)?(vendor/|testdata/|[._]))";
  private static final Pattern TOKEN = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*`|//.*|[()]|=>|(?:(?!//|=>)[^\\s()])++");
  private static final String USED = "packages=$(go list -m -f '{{.Dir}}')";
  private static final String FOUND = """
      packages=$(find . \\( -name vendor -o -name testdata -o -name '[._]?*' \\) -prune -o -name go.mod -print | sed 's|/go.mod$||; s|^\\./||')
      """;

  private final Project project;
  private final Set<String> modules = new TreeSet<>();

  GoWorkspace(Project project) {
    this.project = project;
    if (project.has(WORK)) {
      directives(WORK, "use").forEach(use -> module(ROOT, use.get(0)).forEach(modules::add));
    } else {
      modules.add(ROOT);
      for (String manifest : project.find(NOT_SKIPPED + "(.*/)?go\\.mod")) {
        replacements(manifest).forEach(target -> modules.addAll(List.of(Project.parent(manifest), target)));
      }
    }
  }

  /** Returns a check for each module that has code, or none if the project is checked as a whole. */
  List<SuggestedCheck> checks() {
    if (!Workspace.isDivisible(project, modules)) {
      return List.of();
    }
    Map<String, String> names = new TreeMap<>();
    modules.forEach(module -> names.put(module, name(Project.join(module, MANIFEST))));
    Workspace workspace = new Workspace(project, names, modules.contains(ROOT) ? rootSources() : List.of());
    for (String module : modules) {
      String manifest = Project.join(module, MANIFEST);
      Stream.concat(directives(manifest, "require").flatMap(required -> workspace.named(required.get(0)).stream()), replacements(manifest))
          .filter(modules::contains).forEach(dependency -> workspace.add(module, dependency, Need.RUNTIME));
    }
    replacements(WORK).filter(path -> !workspace.contents().isShared(path))
        .forEach(path -> workspace.share(workspace.contents().owner(path), Need.FILES));
    SourceReferences references = new SourceReferences(project, workspace);
    references.addPaths();
    // With go.work, a module can import another without requiring it.
    references.addImports(names.values().stream().map(name -> name.replaceAll("[^\\w/-]", ".")).collect(joining("|", "\"(", ")(/[^\"]*)?\"")),
        literal -> literal.replace("\"", ""), "*.go");
    List<String> checked = modules.stream().filter(module -> hasCode(workspace, module)).toList();
    Stream<SuggestedCheck> checks = checked.stream()
        .map(module -> workspace.check(module, Stream.concat(ShellCommands.enter(module), Stream.of("go vet ./...", "go test ./...")).toList()));
    return checked.isEmpty() ? List.of() : Stream.concat(checks, Stream.of(newPackages(checked))).toList();
  }

  /** Without {@code go.work}, nothing lists the modules, so every new one counts. */
  private SuggestedCheck newPackages(List<String> checked) {
    Stream<String> unconnected = project.has(WORK) ? Stream.empty()
        : project.find(NOT_SKIPPED + "(.*/)?go\\.mod").stream().map(Project::parent).filter(module -> !modules.contains(module));
    return NewPackages.check(project.has(WORK) ? USED : FOUND, Stream.concat(checked.stream(), unconnected),
        "[ \"$(cd -- \"$package\" && go list -e ./... || echo broken)\" ]",
        List.of("for package in \"${new[@]}\"; do (cd -- \"$package\" && go vet ./... && go test ./...) || exit; done"));
  }

  /** The go command fails in a module without packages, such as one that only pins tools. */
  private boolean hasCode(Workspace workspace, String module) {
    return workspace.contents().find(module, ".*\\.go").stream()
        .filter(file -> file.substring(Project.join(module, "").length()).matches(NOT_SKIPPED + ".*"))
        .anyMatch(file -> !project.mentions(List.of(file), "(?m)^//(go:build| \\+build) (tools?|ignore)\\s*$"));
  }

  private List<String> rootSources() {
    return Stream.concat(Stream.of("*.go"),
        project.entries(ROOT).stream().filter(entry -> entry.matches(NOT_SKIPPED + ".*/") && PackageContents.isLiteral(entry))
            .map(directory -> directory + "**/*.go"))
        .toList();
  }

  private String name(String manifest) {
    return directives(manifest, "module").map(module -> module.get(0)).findFirst()
        .orElseThrow(() -> new InvalidInputException("Cannot parse " + DisplayText.printable(manifest) + ": it has no module directive."));
  }

  /** Returns the local modules that a file puts in the place of others. */
  private Stream<String> replacements(String file) {
    return directives(file, "replace").map(words -> words.get(words.size() - 1)).filter(target -> target.startsWith("."))
        .flatMap(target -> module(Project.parent(file), target));
  }

  private Stream<String> module(String from, String path) {
    return Project.resolve(from, path).filter(directory -> project.has(Project.join(directory, MANIFEST))).stream();
  }

  /** Returns the arguments of each directive with a keyword, whether it stands alone or in a block. */
  private Stream<List<String>> directives(String file, String keyword) {
    List<List<String>> found = new ArrayList<>();
    String block = "";
    for (String line : project.text(file).lines().toList()) {
      List<String> words = TOKEN.matcher(line).results().map(MatchResult::group).filter(word -> !word.startsWith("//"))
          .map(word -> word.replaceAll("^[\"`]|[\"`]$", "")).toList();
      if (words.contains(")")) {
        block = "";
      } else if (words.contains("(")) {
        block = words.get(0);
      } else if (!words.isEmpty() && block.equals(keyword)) {
        found.add(words);
      } else if (words.size() > 1 && block.isEmpty() && words.get(0).equals(keyword)) {
        found.add(words.subList(1, words.size()));
      }
    }
    if (!block.isEmpty()) {
      throw new InvalidInputException("Cannot parse " + DisplayText.printable(file + ": the block " + block) + " has no closing parenthesis.");
    }
    return found.stream();
  }
}
