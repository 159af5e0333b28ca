package dev.agwp.cli.init;

import java.util.List;

/** A project with a Gradle build or settings script. */
final class GradleProject implements ProjectType {
  private static final String SCRIPTS = "(build|settings)\\.gradle(\\.kts)?";
  private static final String NEEDS_HISTORY = "axion-release|nebula\\.release|palantir\\.git-version|reckon|ratchetFrom";

  @Override
  public String name() {
    return "Gradle";
  }

  @Override
  public boolean matches(Project project) {
    return !project.find(SCRIPTS).isEmpty();
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    // In a local gate, a daemon that is already running would build outside the check's processes and timeout.
    return List.of(SuggestedCheck.of("test", project.wrapperOr("gradlew", "gradle") + " --no-daemon check").withNetwork(true)
        .withHistory(project.mentions(project.find(SCRIPTS + "|gradle/libs\\.versions\\.toml"), NEEDS_HISTORY)));
  }
}
