package dev.agwp.cli.init;

import java.util.List;

/** A Go module or workspace. */
final class GoProject implements ProjectType {
  @Override
  public String name() {
    return "Go";
  }

  @Override
  public boolean matches(Project project) {
    return project.has("go.mod", "go.work");
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    // The pattern ./... stops at the boundary of a module.
    String packages = project.has("go.work") ? "$(go list -m -f '{{.Path}}/...')" : "./...";
    boolean downloads = !project.has("vendor/modules.txt") && project.mentions(project.find("(.*/)?go\\.mod"), "(?m)^(require|toolchain)\\b");
    List<SuggestedCheck> perModule = new GoWorkspace(project).checks();
    List<SuggestedCheck> checks =
        perModule.isEmpty() ? List.of(SuggestedCheck.of("lint", "go vet " + packages), SuggestedCheck.of("test", "go test " + packages)) : perModule;
    return checks.stream().map(check -> check.withNetwork(downloads)).toList();
  }
}
