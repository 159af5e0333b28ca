package dev.agwp.cli.init;

import static dev.agwp.cli.init.Workspace.ROOT;
import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.toml.TomlMapper;
import dev.agwp.cli.init.Workspace.Need;
import dev.agwp.spec.text.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The crates of a Cargo workspace. */
final class CargoWorkspace {
  private static final String MANIFEST = "Cargo.toml";
  /** As inputs, the target files would make every check depend on every crate. The script also works after a crate has gained a target. */
  private static final String PLACEHOLDERS = """
      # Cargo rejects a workspace with missing targets or build scripts, so give the excluded crates a placeholder.
      for crate in %s; do
        [ -f "$crate/Cargo.toml" ] || continue
        mkdir -p "$crate/src"
        for file in "$crate/src/lib.rs" "$crate/build.rs"; do
          [ -f "$file" ] || echo 'compile_error!("The inputs of this check exclude this crate.");' > "$file"
        done
        sed -i.bak -E 's/^ *\\[\\[ *(bin|test|bench|example) *]]/[[package.metadata.unused-\\1]]/; /^ *default-run/d' "$crate/Cargo.toml"
      done
      """;
  private static final String MEMBERS = """
      packages=$(cargo metadata --no-deps --format-version 1 | tr , '\\n' | sed -n 's|^"manifest_path":"\\(.*\\)/Cargo.toml".*|\\1|p')
      """;

  private final Project project;
  private final TomlMapper toml = new TomlMapper();
  private final JsonNode root;
  private final Map<String, JsonNode> crates = new TreeMap<>();

  CargoWorkspace(Project project) {
    this.project = project;
    root = project.parse(MANIFEST, toml);
    if (root.has("workspace")) {
      List<String> listed = paths("members");
      List<String> excluded = paths("exclude");
      load(ROOT, excluded);
      MemberGlobs.expand(project, MANIFEST, listed).forEach(member -> load(member, listed.contains(member) ? List.of() : excluded));
    }
  }

  /** Returns a check for each crate, or none if the project is checked as a whole. */
  List<SuggestedCheck> checks(String options) {
    if (!Workspace.isDivisible(project, crates.keySet())) {
      return List.of();
    }
    Map<String, String> names = new TreeMap<>();
    crates.forEach((directory, manifest) -> names.put(directory, manifest.at("/package/name").asText()));
    Workspace workspace = new Workspace(project, names, root.has("package") ? List.of("src", "tests", "benches", "examples") : List.of());
    crates.forEach((directory, manifest) -> dependencies(directory, manifest).filter(crates::containsKey)
        .forEach(dependency -> workspace.add(directory, dependency, Need.RUNTIME)));
    // A patch can replace a dependency of any crate from a registry.
    Stream.concat(root.path("patch").valueStream(), Stream.of(root.path("replace"))).flatMap(JsonNode::valueStream)
        .flatMap(patch -> location(ROOT, patch)).filter(path -> !workspace.contents().isShared(path))
        .forEach(path -> workspace.share(workspace.contents().owner(path), Need.FILES));
    new SourceReferences(project, workspace).addPaths();
    List<String> known = workspace.packages().stream().filter(this::isCrate).toList();
    SuggestedCheck others = NewPackages.check(MEMBERS, known.stream(), "",
        List.of("for package in \"${new[@]}\"; do cargo test" + options + " --manifest-path \"$package/Cargo.toml\"; done"));
    return Stream.concat(known.stream().map(crate -> workspace.check(crate, script(workspace, crate, options))), Stream.of(others)).toList();
  }

  private List<String> script(Workspace workspace, String crate, String options) {
    String absent = workspace.unrelated(crate).stream().filter(this::isCrate).map(ShellCommands::path).collect(joining(" "));
    List<String> script = new ArrayList<>(absent.isEmpty() ? List.of() : PLACEHOLDERS.formatted(absent).lines().toList());
    // A name is ambiguous if a registry has the same crate, but the root's manifest would select the default members.
    script.add("cargo test" + options + (crate.equals(ROOT) ? " --package " + ShellWords.quote(workspace.name(ROOT))
        : " --manifest-path " + ShellCommands.path(crate + "/" + MANIFEST)));
    return script;
  }

  private boolean isCrate(String directory) {
    return !directory.equals(ROOT) || root.has("package");
  }

  private List<String> paths(String key) {
    return MemberGlobs.strings(root.path("workspace").path(key), "workspace." + key, MANIFEST).stream()
        .flatMap(path -> Project.resolve(ROOT, path).stream()).toList();
  }

  /** Loads a crate and its path dependencies, which are members without being listed. */
  private void load(String directory, List<String> excluded) {
    String file = Project.join(directory, MANIFEST);
    if (project.has(file) && !crates.containsKey(directory) && excluded.stream().noneMatch(path -> file.startsWith(path + "/"))) {
      JsonNode manifest = project.parse(file, toml);
      crates.put(directory, manifest);
      dependencies(directory, manifest).forEach(dependency -> load(dependency, paths("exclude")));
    }
  }

  private Stream<String> dependencies(String directory, JsonNode manifest) {
    return Stream.concat(Stream.of(manifest), manifest.path("target").valueStream()).flatMap(JsonNode::propertyStream)
        .filter(table -> table.getKey().endsWith("dependencies")).flatMap(table -> table.getValue().propertyStream())
        .flatMap(entry -> entry.getValue().path("workspace").asBoolean() ? location(ROOT, root.at("/workspace/dependencies").path(entry.getKey()))
            : location(directory, entry.getValue()));
  }

  private static Stream<String> location(String directory, JsonNode dependency) {
    return dependency.has("path") ? Project.resolve(directory, dependency.path("path").asText()).stream() : Stream.empty();
  }
}
