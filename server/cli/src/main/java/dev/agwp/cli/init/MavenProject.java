package dev.agwp.cli.init;

import java.util.List;

/** A project with a {@code pom.xml}. */
final class MavenProject implements ProjectType {
  @Override
  public String name() {
    return "Maven";
  }

  @Override
  public boolean matches(Project project) {
    return project.has("pom.xml");
  }

  @Override
  public List<SuggestedCheck> checks(Project project) {
    // The plugin signs in the verify phase, with a key that only the author of a release has.
    String skipSigning = project.mentions(List.of("pom.xml"), "maven-gpg-plugin") ? " -Dgpg.skip" : "";
    return List.of(SuggestedCheck.of("test", project.wrapperOr("mvnw", "mvn") + " --batch-mode verify" + skipSigning).withNetwork(true)
        .withHistory(project.mentions(List.of("pom.xml", ".mvn/extensions.xml"), "jgitver|git-versioning|ratchetFrom")));
  }
}
