package dev.agwp.cli.init;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.agwp.cli.init.NodePackage.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** A project with a {@code package.json}, for npm, pnpm or Yarn. Its checks are the scripts with conventional names. */
final class NodeProject implements ProjectType {
  @Override
  public String name() {
    return "JavaScript";
  }

  @Override
  public boolean matches(Project project) {
    return project.has(NodePackage.MANIFEST, PackageManager.PNPM_WORKSPACE);
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    JsonNode manifest = project.parse(NodePackage.MANIFEST, new JsonMapper());
    NodePackage root = new NodePackage(project, PackageManager.of(project, manifest), Workspace.ROOT, manifest);
    List<SuggestedCheck> perPackage = new NodeWorkspace(root).checks();
    if (!perPackage.isEmpty()) {
      return perPackage;
    }
    boolean downloads = !root.manager().program().equals("npm")
        || Stream.of("dependencies", "devDependencies", "optionalDependencies", "peerDependencies", "workspaces")
            .anyMatch(key -> !manifest.path(key).isEmpty());
    List<SuggestedCheck> checks = new ArrayList<>();
    // Tests often import what the build produces.
    for (List<Step> steps : List.of(List.of(Step.LINT), List.of(Step.TYPECHECK), List.of(Step.BUILD, Step.TEST))) {
      List<Step> present = steps.stream().filter(step -> root.command(step).isPresent()).toList();
      if (!present.isEmpty()) {
        Stream<String> install = downloads ? Stream.of(root.manager().install()) : Stream.empty();
        List<String> script = Stream.concat(install, present.stream().flatMap(step -> root.command(step).stream())).toList();
        checks.add(SuggestedCheck.of(present.get(present.size() - 1).name().toLowerCase(Locale.ROOT), script).withNetwork(downloads));
      }
    }
    return checks;
  }
}
