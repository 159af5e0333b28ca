package dev.agwp.cli.init;

import static dev.agwp.cli.init.PythonProject.PYPROJECT;
import static dev.agwp.cli.init.Workspace.ROOT;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.agwp.cli.init.PythonTestDependencies.Kind;
import dev.agwp.cli.init.Workspace.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The packages of a uv workspace. A check installs what a developer has, except the packages that it does not see. */
final class UvWorkspace {
  private static final String TESTS = "(.*/)?(test_[^/]*|[^/]*_test)\\.py";
  private static final List<String> GROUPS = List.of("/dependency-groups", "/tool/uv/dev-dependencies");
  private static final List<String> REQUIREMENTS = List.of("/project/dependencies", "/project/optional-dependencies", "/build-system/requires");
  private static final String LOCKED = """
      packages=$(sed -nE 's/^source = \\{ (editable|virtual) = "(.*)" }$/\\2/p' uv.lock)
      """;
  private static final String HAS_TESTS = "[ \"$(find \"./$package\" -name 'test_*.py' -o -name '*_test.py')\" ]";
  private static final String TEST_NEW = """
      for package in "${new[@]}"; do
        uv sync --directory "./$package" --inexact%s
        uv run --directory "./$package" --no-sync --with pytest %s || [ $? = 5 ] # 5: no tests
      done
      """;

  private final Project project;
  private final JsonNode root;
  private final Map<String, JsonNode> manifests = new TreeMap<>();
  /** The directories below the root that have a manifest, including those that are not members. */
  private final List<String> projects;

  UvWorkspace(Project project, JsonNode root) {
    this.project = project;
    this.root = root;
    projects = project.find(".*/pyproject\\.toml").stream().map(Project::parent).toList();
    TomlMapper toml = new TomlMapper();
    manifests.put(ROOT, root);
    MemberGlobs.expand(project, PYPROJECT, Stream.concat(globs("members"), globs("exclude").map(glob -> "!" + glob)).toList())
        .forEach(member -> manifests.put(member, project.parse(member + "/" + PYPROJECT, toml)));
    manifests.entrySet().removeIf(entry -> !entry.getKey().equals(ROOT) && !entry.getValue().at("/tool/uv/managed").asBoolean(true));
  }

  /** Returns a check for each package that has tests, or none if the project is checked as a whole. */
  List<SuggestedCheck> checks() {
    if (!Workspace.isDivisible(project, manifests.keySet())) {
      return List.of();
    }
    Map<String, String> names = new TreeMap<>();
    manifests.forEach((directory, manifest) -> names.put(directory, normalized(manifest.at("/project/name").asText())));
    String rootName = normalized(root.at("/project/name").asText());
    List<String> rootCode = rootName.isEmpty() ? List.of() : List.of("src", rootName, rootName + ".py");
    Workspace workspace = new Workspace(project, names, Stream.concat(rootCode.stream(), Stream.of("tests/**/test_*.py")).toList());
    manifests.forEach((directory, manifest) -> {
      Stream.concat(required(workspace, manifest, REQUIREMENTS), required(workspace, manifest, GROUPS))
          .forEach(dependency -> workspace.add(directory, dependency, Need.RUNTIME));
      // To validate the lock file, uv may build a package with dynamic metadata, and reads the local sources that are not members.
      if (!manifest.at("/project/dynamic").isEmpty() || manifest.at("/tool/uv/sources").findValuesAsText("path").stream()
          .anyMatch(path -> !directory.equals(ROOT) && !path.startsWith(".."))) {
        workspace.share(directory, Need.FILES);
      }
    });
    required(workspace, root, GROUPS).forEach(tool -> workspace.share(tool, Need.FILES));
    SourceReferences references = new SourceReferences(project, workspace);
    references.addPaths();
    references.addImports("^[[:space:]]*(from|import) +[A-Za-z0-9_]+", statement -> normalized(statement.replaceFirst(".* ", "")), "*.py");
    if (rootName.isEmpty()) {
      workspace.members().forEach(member -> workspace.add(ROOT, member, Need.FILES));
    }
    boolean history =
        project.mentions(manifests.keySet().stream().map(each -> Project.join(each, PYPROJECT)).toList(), PythonProject.VERSION_FROM_GIT);
    List<String> checked = workspace.packages().stream().filter(directory -> tests(directory).findAny().isPresent()).toList();
    Stream<SuggestedCheck> checks = checked.stream().map(directory -> workspace.check(directory, script(workspace, directory)));
    return checked.isEmpty() ? List.of()
        : Stream.concat(checks, Stream.of(newPackages(checked))).map(check -> check.withNetwork(true).withHistory(history)).toList();
  }

  /** The lock file lists the members, and also editable dependencies that are not members. */
  private SuggestedCheck newPackages(List<String> checked) {
    boolean locked = project.has("uv.lock");
    String lock = project.text("uv.lock");
    Stream<String> outside = projects.stream().filter(other -> !manifests.containsKey(other) && (!locked || lock.contains('"' + other + '"')));
    List<PythonTestDependencies> needs = List.of(new PythonTestDependencies(project, root, false));
    return NewPackages.check((locked ? "" : "uv lock\n") + LOCKED,
        Stream.of(Stream.of(ROOT), checked.stream(), outside).flatMap(each -> each).distinct(), HAS_TESTS,
        List.of(PythonProject.UV_ENVIRONMENT,
            "uv sync --all-packages" + options("--group", needs, Kind.GROUP) + options("--extra", needs, Kind.EXTRA),
            TEST_NEW.formatted(root.at("/tool/uv").has("conflicts") ? "" : " --all-groups --all-extras", PythonProject.PYTEST)));
  }

  private List<String> script(Workspace workspace, String directory) {
    List<PythonTestDependencies> needs =
        Stream.of(ROOT, directory).map(each -> new PythonTestDependencies(project, manifests.getOrDefault(each, root), false)).toList();
    List<String> script = new ArrayList<>(List.of(PythonProject.UV_ENVIRONMENT));
    script.add("uv sync" + (project.has("uv.lock") ? " --locked" : "") + " --all-packages" + options("--group", needs, Kind.GROUP)
        + options("--extra", needs, Kind.EXTRA) + ShellCommands.options("--no-install-package",
            workspace.unrelated(directory).stream().map(workspace::name).filter(name -> !name.isEmpty()).toList()));
    String pytest =
        "uv run --no-sync" + (needs.stream().anyMatch(PythonTestDependencies::hasPytest) ? " " : " --with pytest ") + PythonProject.PYTEST;
    if (directory.equals(ROOT)) {
      List<String> paths = tests(ROOT).map(file -> file.replaceFirst("/.*", "")).distinct().toList();
      List<String> inner = projects.stream().filter(other -> paths.contains(other.replaceFirst("/.*", ""))).map(other -> "./" + other).toList();
      script.add(pytest + ShellCommands.options("--ignore", inner) + paths.stream().map(path -> " " + ShellCommands.path(path)).collect(joining()));
    } else if (configuresPytest(ROOT) && !configuresPytest(directory)) {
      script.add(pytest + " " + ShellCommands.path(directory));
    } else {
      ShellCommands.enter(directory).forEach(script::add);
      script.add(pytest);
    }
    return script;
  }

  private Stream<String> tests(String directory) {
    List<String> inner = projects.stream().filter(other -> other.startsWith(Project.join(directory, ""))).toList();
    return project.filesIn(directory).stream().filter(Project.matcher(TESTS))
        .filter(file -> inner.stream().noneMatch(other -> file.startsWith(other + "/")));
  }

  private boolean configuresPytest(String directory) {
    return manifests.getOrDefault(directory, root).path("tool").has("pytest") || project.has(Project.join(directory, "pytest.ini"));
  }

  private static String options(String option, List<PythonTestDependencies> needs, Kind kind) {
    return ShellCommands.options(option, needs.stream().flatMap(each -> each.names(kind).stream()).distinct().toList());
  }

  private Stream<String> globs(String key) {
    return MemberGlobs.strings(root.at("/tool/uv/workspace/" + key), "tool.uv.workspace." + key, PYPROJECT).stream();
  }

  /** Returns the packages in lists of requirements, or in tables of such lists. */
  private static Stream<String> required(Workspace workspace, JsonNode manifest, List<String> pointers) {
    return pointers.stream().map(manifest::at).flatMap(node -> node.isObject() ? node.valueStream() : Stream.of(node)).flatMap(JsonNode::valueStream)
        .flatMap(requirement -> workspace.named(normalized(requirement.asText())).stream());
  }

  /** Returns the name at the start of a requirement, spelled as in an import. uv accepts that spelling too. */
  private static String normalized(String requirement) {
    return requirement.strip().replaceFirst("(?s)[^\\w.-].*", "").replaceAll("[-_.]+", "_").toLowerCase(Locale.ROOT);
  }
}
