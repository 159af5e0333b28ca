package dev.agwp.cli.init;

import static dev.agwp.cli.init.NodePackage.MANIFEST;
import static dev.agwp.cli.init.PackageManager.PNPM_WORKSPACE;
import static dev.agwp.cli.init.Workspace.ROOT;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.agwp.cli.init.NodePackage.Step;
import dev.agwp.cli.init.Workspace.Need;
import dev.agwp.spec.text.YamlDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The packages of an npm, pnpm or Yarn workspace. A check installs all dependencies, because packages can rely on those that others hoist. */
final class NodeWorkspace {
  private static final Pattern LOCAL = Pattern.compile("(?:(?:file|link|portal):|workspace:(?=\\.)|(?=\\.\\.?/))(.*)");
  private static final Pattern ALIAS = Pattern.compile("(?:workspace|npm):(@?[^@]+)(@.*)?");
  private static final Pattern BUILD_OUTPUT = Pattern.compile("\"(?:\\./)?(dist|lib|build|out|esm?|cjs)/");
  /** These need no package's sources. */
  private static final Pattern SETUP_TOOL = Pattern.compile("husky|lefthook|simple-git-hooks|only-allow|patch-package|is-ci|playwright install");
  /** Defines {@code has}, which tests whether {@code $package} has one of the scripts, other than a placeholder. */
  private static final String HAS_SCRIPT = """
      has() (cd "$package" && node -e 'const all = require("./package.json").scripts ?? {}, skip = /^echo[^&|;]*$|no test spec/
        process.exit(process.argv.slice(1).some(name => all[name] && !skip.test(all[name])) ? 0 : 1)' "$@")
      """;
  private static final String RUN_NEW = """
      once() {
        node -p 'require("./package.json").scripts[process.argv[1]]' "$1" | grep -E -e '--watch(All)?( |$)' || return 0
        echo "The script $1 of $PWD would never end. Remove its watch option, or add a script test:ci."
        return 1
      }
      run() {
        ok=true
        for package in "${new[@]}"; do
          for script in "$@"; do if has "$script"; then (cd "$package" && once "$script" && %s run "$script") || ok=false; break; fi; done
        done
        $ok
      }
      tries=${#new[@]} # One new package may need the build of another.
      until run build; do ((--tries)) || exit 1; done
      run lint; run typecheck; run test:ci test
      """;

  private final Project project;
  private final NodePackage root;
  private final Map<String, NodePackage> packages = new TreeMap<>();

  NodeWorkspace(NodePackage root) {
    this.project = root.project();
    this.root = root;
    JsonMapper json = new JsonMapper();
    packages.put(ROOT, root);
    MemberGlobs.expand(project, MANIFEST, globs())
        .forEach(member -> packages.put(member, new NodePackage(project, root.manager(), member, project.parse(member + "/" + MANIFEST, json))));
  }

  /** Returns the checks of the root's own scripts and one for each member with scripts, or none if the project is checked as a whole. */
  List<SuggestedCheck> checks() {
    if (!Workspace.isDivisible(project, packages.keySet())) {
      return List.of();
    }
    Workspace workspace = read();
    List<SuggestedCheck> checks = new ArrayList<>();
    for (Step step : Step.values()) {
      if (runsInRoot(step) && !(step == Step.BUILD && runsInRoot(Step.TEST))) {
        checks.add(SuggestedCheck.of(step.name().toLowerCase(Locale.ROOT), rootScript(workspace, step)));
      }
    }
    workspace.members().stream().filter(member -> Stream.of(Step.values()).anyMatch(step -> get(member).command(step).isPresent()))
        .forEach(member -> checks.add(workspace.check(member, memberScript(workspace, member))));
    if (!checks.isEmpty()) {
      checks.add(newPackages(workspace));
    }
    return checks.stream().map(check -> check.withNetwork(true)).toList();
  }

  /** npm also lists the members of a Yarn workspace, for which each version of Yarn has another command. */
  private SuggestedCheck newPackages(Workspace workspace) {
    String program = root.manager().program();
    String members = program.equals("pnpm") ? "pnpm list --recursive --depth -1 --parseable" : "npm exec --workspaces --call 'pwd -P'";
    List<String> known = workspace.packages().stream().filter(each -> each.equals(ROOT) || get(each).hasSteps()).toList();
    List<String> needed =
        known.stream().filter(each -> !each.equals(ROOT) || packages.values().stream().anyMatch(this::isBuiltByRoot)).toList();
    return NewPackages.check(HAS_SCRIPT + "packages=$(" + members + ")", known.stream(), "has lint build typecheck test:ci test",
        script(workspace.buildOrder(needed), Stream.of(RUN_NEW.formatted(program))));
  }

  private List<String> globs() {
    if (root.manager().program().equals("pnpm")) {
      String text = project.text(PNPM_WORKSPACE);
      return !text.contains("packages") ? List.of()
          : MemberGlobs.strings(YamlDocument.read(text.getBytes(UTF_8), PNPM_WORKSPACE).root().path("packages"), "packages", PNPM_WORKSPACE);
    }
    JsonNode workspaces = root.manifest().path("workspaces");
    return MemberGlobs.strings(workspaces.isObject() ? workspaces.path("packages") : workspaces, "workspaces", MANIFEST);
  }

  private Workspace read() {
    Map<String, String> names = new TreeMap<>();
    packages.forEach((directory, each) -> names.put(directory, each.name()));
    Workspace workspace = new Workspace(project, names, List.of());
    for (NodePackage each : packages.values()) {
      String directory = each.directory();
      Stream.of("dependencies", "optionalDependencies", "peerDependencies").flatMap(table -> dependencies(workspace, each, table))
          .forEach(dependency -> workspace.add(directory, dependency, Need.RUNTIME));
      dependencies(workspace, each, "devDependencies").forEach(dependency -> workspace.add(directory, dependency, Need.DEVELOPMENT));
      if (isReadByInstall(each)) {
        workspace.share(directory, Need.FILES);
      }
      if (isBuiltByRoot(each)) {
        workspace.add(directory, ROOT, Need.RUNTIME);
      }
    }
    // The root's scripts can read any package, and every package can use the root's tools.
    workspace.members().forEach(member -> workspace.add(ROOT, member, Need.FILES));
    dependencies(workspace, root, "devDependencies").filter(tool -> !tool.equals(ROOT))
        .forEach(tool -> workspace.share(tool, get(tool).manifest().has("bin") ? Need.DEVELOPMENT : Need.FILES));
    SourceReferences references = new SourceReferences(project, workspace);
    references.addPaths();
    references.addImports("(from|import|require|resolve)[ (]*[\"'][^\"' ]+", statement -> statement.replaceFirst(".*[\"']", ""), "*.js", "*.[cm]js",
        "*.ts", "*.[cm]ts", "*.[jt]sx", "*.vue", "*.svelte", "*.astro", "*.css", "*.scss", ":(exclude).yarn", ":(exclude).pnp.*");
    return workspace;
  }

  private static Stream<String> dependencies(Workspace workspace, NodePackage dependent, String table) {
    return dependent.manifest().path(table).propertyStream().flatMap(entry -> {
      Matcher local = LOCAL.matcher(entry.getValue().asText());
      if (local.matches()) {
        return Project.resolve(dependent.directory(), local.group(1)).filter(path -> path.equals(ROOT) || !workspace.contents().isShared(path))
            .map(workspace.contents()::owner).stream();
      }
      Matcher alias = ALIAS.matcher(entry.getValue().asText());
      return Stream.concat(Stream.of(entry.getKey()), alias.matches() ? Stream.of(alias.group(1)) : Stream.empty())
          .flatMap(name -> workspace.named(name).stream());
    });
  }

  /** Returns whether installing the workspace needs more of a package than its manifest. */
  private boolean isReadByInstall(NodePackage each) {
    return Stream.of("preinstall", "install", "postinstall", "prepare").flatMap(script -> ShellCommands.split(each.script(script)).stream())
        .anyMatch(command -> ShellCommands.checksSomething(command) && !SETUP_TOOL.matcher(command).find())
        || (!each.equals(root) && (project.has(each.directory() + "/binding.gyp")
            || project.mentions(List.of(each.directory() + "/" + MANIFEST), "\"(file|portal):(?!\\.\\.)|\"patch:[^\"]*#(?!~|\\.\\.)")));
  }

  /** Returns whether a member's entry point is build output that only the root's build script can produce. */
  private boolean isBuiltByRoot(NodePackage member) {
    Matcher output = BUILD_OUTPUT.matcher(entryPoints(member));
    return output.find() && !project.hasFileOrDirectory(Project.join(member.directory(), output.group(1))) && member.command(Step.BUILD).isEmpty()
        && runsInRoot(Step.BUILD);
  }

  private static String entryPoints(NodePackage each) {
    return String.join("", Stream.of("main", "module", "exports", "bin").map(key -> each.manifest().path(key).toString()).toList());
  }

  private boolean runsInRoot(Step step) {
    return root.command(step).isPresent()
        && !(root.onlyFansOut(step) && packages.values().stream().anyMatch(each -> !each.equals(root) && each.command(step).isPresent()));
  }

  private List<String> memberScript(Workspace workspace, String member) {
    List<String> order = new ArrayList<>(workspace.buildOrder(List.of(member)));
    // In a cycle, the member is built before a package that it needs.
    boolean builtLast = order.get(order.size() - 1).equals(member) && order.remove(member);
    return script(order,
        Stream.of(Step.values()).filter(step -> builtLast || step != Step.BUILD).flatMap(step -> get(member).command(step).stream()));
  }

  private List<String> rootScript(Workspace workspace, Step step) {
    // Unless the root has its own build, its tests and type checks may import any library.
    boolean libraries = step != Step.LINT && !runsInRoot(Step.BUILD);
    List<String> order = new ArrayList<>(workspace.buildOrder(
        packages.keySet().stream().filter(each -> each.equals(ROOT) || (libraries && !entryPoints(get(each)).isEmpty())).toList()));
    if (step == Step.LINT || step == Step.BUILD) {
      order.remove(ROOT);
    }
    return script(order, root.command(step).stream());
  }

  private List<String> script(List<String> toBuild, Stream<String> commands) {
    Stream<String> builds =
        toBuild.stream().filter(each -> !each.equals(ROOT) || runsInRoot(Step.BUILD)).flatMap(each -> get(each).command(Step.BUILD).stream());
    return Stream.concat(Stream.of(root.manager().install()), Stream.concat(builds, commands)).toList();
  }

  private NodePackage get(String directory) {
    return requireNonNull(packages.get(directory));
  }
}
