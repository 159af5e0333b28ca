package dev.agwp.sdks;

import static dev.agwp.sdks.UserShell.CHECKOUT;
import static dev.agwp.sdks.UserShell.bash;
import static dev.agwp.sdks.UserShell.isolatedMavenOptions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.params.provider.Arguments.argumentSet;

import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListJobsQuery;
import dev.agwp.sdk.testing.HostedServer;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.io.TempDirFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Follows each SDK's README in an empty project outside the checkout, once for every way to install the SDK.
 *
 * <p>{@code install/LANGUAGE.properties} supplies what a README assumes, in bash syntax: {@code project} creates the user's project, and
 * {@code packages} lists the built files that the user copies.
 */
@Thorough
@Execution(ExecutionMode.CONCURRENT)
final class ReadmeInstallTest {
  private static final Path MODULE = Path.of("").toAbsolutePath();
  private static final String VERSION = System.getProperty("agwp.version");

  @TempDir
  private static Path repository;

  /** On disk, because the default location may be mounted noexec. */
  @TempDir(factory = TempDirFactory.Standard.class)
  private Path directory;

  @BeforeAll
  static void snapshotWorkTree() {
    UserShell.snapshotWorkTree(repository);
  }

  static List<Arguments> installations() throws IOException {
    List<Arguments> all = new ArrayList<>(installationsOf("java", VERSION, CHECKOUT.resolve("sdk-java/README.md")));
    for (SdkFolder sdk : SdkFolder.all(MODULE)) {
      all.addAll(installationsOf(sdk.language(), sdk.version(VERSION), sdk.folder().resolve("package/README.md")));
    }
    return all;
  }

  private static List<Arguments> installationsOf(String language, String version, Path file) throws IOException {
    SdkReadme readme = SdkReadme.read(file);
    assertThat(readme.installScripts()).as("%s installs from git and from the built package", file)
        .anyMatch(script -> usesGit(script)).anyMatch(script -> !usesGit(script));
    return readme.installScripts().stream()
        .<Arguments>map(script -> argumentSet(language + ": " + script.lines().findFirst().orElseThrow(), language, version, readme, script))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("installations")
  void installed_sdk_enqueues_and_completes_a_job(String language, String version, SdkReadme readme, String install) throws IOException {
    Path project = directory.resolve("hello");
    Toolchain tools = Toolchain.of(MODULE.resolve("src/test/resources/install/" + language + ".properties"), project, List.of("project", "packages"));
    assumeTrue(tools.isThereFor("installing the " + language + " SDK"));
    Path program = project.resolve(readme.programFile());
    Files.createDirectories(program.getParent());
    Files.writeString(program, readme.program());
    String copyPackages = usesGit(install) ? "" : "cp \"$CHECKOUT\"/" + tools.properties().getProperty("packages") + " .";
    String script = String.join("\n", tools.properties().getProperty("project"), copyPackages, install, readme.runCommand());

    try (HostedServer server = HostedServer.start(directory); AgwpClient client = AgwpClient.builder(server.uri()).build()) {
      String output = bash(project, Map.of("AGWP_REPO", "file://" + repository, "AGWP_SERVER", server.uri().toString(), "VERSION", version,
          "DEPENDENCY", readme.mavenDependency(), "MAVEN_OPTS", tools.tool().equals("mvn") ? isolatedMavenOptions(directory) : ""), script);

      assertThat(output).contains(readme.output());
      assertThat(client.listJobs(new ListJobsQuery().queue("greetings")).getJobs())
          .extracting(job -> job.getState() + " " + job.getType() + " " + job.getResult())
          .containsExactly("succeeded greet {value=Hello, Ada}");
    }
    if (install.contains("git clone")) {
      Path clone = directory.resolve("agwp-src");
      assertThat(bash(clone, Map.of(), "git status --porcelain")).as("changes to the clone").isEmpty();
      assertThat(clone.resolve("server/target")).as("installing an SDK does not build the server").doesNotExist();
    }
  }

  private static boolean usesGit(String script) {
    return script.contains("$AGWP_REPO");
  }
}
