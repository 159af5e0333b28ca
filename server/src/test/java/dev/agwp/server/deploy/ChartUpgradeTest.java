package dev.agwp.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Values written for chart 1.1.0 render the same resources, so an upgrade changes no immutable field. */
@CiTier
final class ChartUpgradeTest {
  private static final String OLD_CHART = "d35a6153:server/deploy/chart";
  private static final String ROLLING = ",rollingUpdateImage=agwp:1";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {Deploy.PLAIN, Deploy.TLS + LintedFilesTest.ALL_ELSE})
  void old_values_render_the_same_resources(String values) throws IOException {
    assertThat(Manifests.render("chart", "--set", values + ROLLING).resources()).hasSize(4).isEqualTo(old(values).resources());
  }

  /** With --reuse-values, Helm replaces the new chart's defaults with those of the installed chart. */
  @ParameterizedTest
  @ValueSource(strings = {Deploy.PLAIN, Deploy.TLS + LintedFilesTest.ALL_ELSE})
  void reused_values_render_the_same_resources(String values) throws IOException {
    Path chart = directory.resolve("chart");
    Command.run(Deploy.FOLDER, List.of("cp", "-R", "chart", chart.toString())).orThrow();
    Files.writeString(chart.resolve("values.yaml"), Command.run(Path.of(".."), List.of("git", "show", OLD_CHART + "/values.yaml")).orThrow());

    assertThat(Manifests.render(chart.toString(), "--set", values + ROLLING).resources()).hasSize(4).isEqualTo(old(values).resources());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      image=agwp:2                                                  | {type: Recreate}
      image=agwp:2,rollingUpdateImage=agwp:1                        | {type: Recreate}
      image=agwp:2,rollingUpdateImage=agwp:2                        | {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      image.repository=agwp,image.tag=v2,rollingUpdateImage=agwp:v1 | {type: Recreate}
      image.repository=agwp,image.tag=v2,rollingUpdateImage=agwp:v2 | {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
      """)
  void pods_roll_only_while_the_image_is_unchanged(String values, String strategy) throws IOException {
    Manifests manifests = Manifests.render("chart", "--set", "insecureBehindProxy=true," + values);

    assertThat(manifests.at("Deployment/agwp", "/spec/strategy")).isEqualTo(Manifests.yaml(strategy));
  }

  private Manifests old(String values) throws IOException {
    String archive = directory.resolve("old.tgz").toString();
    Command.run(Path.of(".."), List.of("git", "archive", "--prefix=agwp/", "--output=" + archive, OLD_CHART)).orThrow();
    return Manifests.render(archive, "--set", values);
  }
}
