package dev.agwp.cli.init;

import java.util.List;

/** A Rust package or workspace. */
final class CargoProject implements ProjectType {
  @Override
  public String name() {
    return "Cargo";
  }

  @Override
  public boolean matches(Project project) {
    return project.has("Cargo.toml");
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    boolean locked = project.has("Cargo.lock");
    boolean downloads = locked ? project.mentions(List.of("Cargo.lock"), "(?m)^source = ")
        : project.mentions(project.find("(.*/)?Cargo\\.toml"), "dependencies");
    String options = locked ? " --locked" : "";
    List<SuggestedCheck> perCrate = new CargoWorkspace(project).checks(options);
    List<SuggestedCheck> checks = perCrate.isEmpty() ? List.of(SuggestedCheck.of("test", "cargo test --workspace" + options)) : perCrate;
    return checks.stream().map(check -> check.withNetwork(downloads)).toList();
  }
}
