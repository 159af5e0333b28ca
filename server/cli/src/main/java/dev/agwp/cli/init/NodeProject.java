package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A project with a {@code package.json}, for npm, pnpm or Yarn. Its checks are the scripts with conventional names. */
final class NodeProject implements ProjectType {
  private static final String MANIFEST = "package.json";
  private static final List<String> STATIC_CHECKS = List.of("lint", "typecheck", "type-check");

  private record PackageManager(String program, String install) {
    static PackageManager of(Project project) {
      if (project.has("pnpm-lock.yaml")) {
        return new PackageManager("pnpm", "install --frozen-lockfile");
      }
      if (project.has("yarn.lock")) {
        // Only the lock files of Yarn 2 and later have this key.
        return new PackageManager("yarn", project.text("yarn.lock").contains("__metadata:") ? "install --immutable" : "install --frozen-lockfile");
      }
      return new PackageManager("npm", project.has("package-lock.json", "npm-shrinkwrap.json") ? "ci" : "install");
    }
  }

  @Override
  public String name() {
    return "JavaScript";
  }

  @Override
  public boolean matches(Project project) {
    return project.has(MANIFEST);
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    JsonNode manifest = project.parse(MANIFEST, new JsonMapper());
    PackageManager manager = PackageManager.of(project);
    boolean downloads = !manager.program().equals("npm")
        || Stream.of("dependencies", "devDependencies", "optionalDependencies", "peerDependencies", "workspaces")
            .anyMatch(key -> !manifest.path(key).isEmpty());
    List<SuggestedCheck> checks = new ArrayList<>();
    usable(manifest, STATIC_CHECKS).forEach(script -> checks.add(check(manager, downloads, List.of(script))));
    // Tests often import what the build produces.
    List<String> buildAndTest = usable(manifest, List.of("build", "test"));
    if (!buildAndTest.isEmpty()) {
      checks.add(check(manager, downloads, buildAndTest));
    }
    return checks;
  }

  private static List<String> usable(JsonNode manifest, List<String> scripts) {
    return scripts.stream().filter(script -> ShellCommands.checksSomething(manifest.path("scripts").path(script).asText())).toList();
  }

  /** The check is named after its last script. */
  private static SuggestedCheck check(PackageManager manager, boolean downloads, List<String> scripts) {
    Stream<String> arguments = Stream.concat(downloads ? Stream.of(manager.install()) : Stream.empty(), scripts.stream().map(name -> "run " + name));
    return SuggestedCheck.of(scripts.get(scripts.size() - 1), arguments.map(each -> manager.program() + " " + each).toList()).withNetwork(downloads);
  }
}
