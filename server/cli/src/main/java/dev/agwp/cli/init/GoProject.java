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
    return List.of(SuggestedCheck.of("lint", "go vet " + packages).withNetwork(downloads),
        SuggestedCheck.of("test", "go test " + packages).withNetwork(downloads));
  }
}
