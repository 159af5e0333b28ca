package dev.agwp.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code spec/set-version}, on a copy of the files that have the version of today. */
@CiTier
final class SetVersionTest {
  private static final String TODAY = Contract.load().version();
  private static final String TODAY_IN_MAVEN = TODAY.replace("-dev.0", "-SNAPSHOT");
  private static final String TODAY_IN_PYTHON = TODAY.replace("-dev.0", ".dev0");
  private static final String NEXT = "2.88.77";
  private static final Path SCRIPT = Path.of("spec/set-version");
  private static final Path GO_DOC = Path.of("sdk-generated/go/package/doc.go");
  private static final Path GO_SBOM = Path.of("sdk-generated/go/package/internal/tools/sbom.cdx.json");
  /** What tells of releases that were, and is right for ever. */
  private static final Pattern HISTORY = Pattern.compile("spec/released/.*|spec/CHANGELOG\\.md|.*/results/.*|.*\\.(pb|png|gz|bundle)");
  /** A version that is declared within three lines of our name, or is in the name of a package of ours. */
  private static final Pattern STATED = Pattern
      .compile("(?i)(agwp(.*\\n){0,3}.*version\\W{1,5}|agwp[\\w./-]*(-|==|[@ :]v?))(\\Q%s\\E|\\Q%s\\E|\\Q%s\\E)\\b"
          .formatted(TODAY, TODAY_IN_MAVEN, TODAY_IN_PYTHON));

  @TempDir
  private Path copy;
  private List<Path> files;

  @BeforeEach
  void copyTheFiles() throws IOException {
    Command.installed("perl", "perl");
    files = Repository.files().stream().filter(file -> !HISTORY.matcher(file.toString()).matches())
        .filter(file -> List.of(SCRIPT, GO_DOC, GO_SBOM).contains(file) || Repository.read(file).contains(TODAY.replace("-dev.0", ""))).toList();
    for (Path file : files) {
      Files.createDirectories(copy.resolve(file).getParent());
      Files.copy(Repository.ROOT.resolve(file), copy.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
    }
  }

  @Test
  void one_command_sets_the_version_everywhere() throws IOException {
    setVersion(NEXT).orThrow();

    List<String> forgotten = new ArrayList<>();
    for (Path file : files) {
      STATED.matcher(Files.readString(copy.resolve(file))).results().forEach(place -> forgotten.add(file + ": " + place.group()));
    }
    assertThat(forgotten).as("write ${project.version} there, or teach spec/set-version the place").isEmpty();
    assertThat(STATED.matcher(Repository.read(Path.of("pom.xml"))).find()).isTrue();
  }

  @Test
  void what_only_has_the_same_number_stays() throws IOException {
    String library = "<groupId>org.other</groupId>\n<artifactId>other</artifactId>\n<version>" + TODAY_IN_MAVEN + "</version>\n";
    Files.writeString(copy.resolve("pom.xml"), Repository.read(Path.of("pom.xml")) + library);

    setVersion(NEXT).orThrow();

    assertThat(copy.resolve("pom.xml")).content().containsOnlyOnce("<version>" + NEXT).endsWith(library);
    assertThat(copy.resolve("spec/openapi.yaml"))
        .hasContent(Contract.load().yaml().replaceFirst("  version: " + TODAY, "  version: " + NEXT));
  }

  @Test
  void a_development_version_is_a_snapshot_in_maven_and_becomes_a_release_again() {
    setVersion(NEXT + "-dev").orThrow();

    assertThat(copy.resolve("pom.xml")).content().contains("<version>" + NEXT + "-SNAPSHOT<", "<product.version>" + NEXT + "-dev.0<");
    assertThat(copy.resolve("server/pom.xml")).content().contains("<version>" + NEXT + "-SNAPSHOT<");
    assertThat(copy.resolve("spec/openapi.yaml")).content().contains("\n  version: " + NEXT + "-dev.0\n");
    assertThat(copy.resolve("sdk-generated/python/package/agwp/__init__.py")).content().contains("__version__: str = \"" + NEXT + ".dev0\"");

    setVersion(NEXT).orThrow();

    assertThat(copy.resolve("pom.xml")).content().contains("<version>" + NEXT + "<", "<product.version>" + NEXT + "<");
    assertThat(copy.resolve("server/pom.xml")).content().contains("<version>" + NEXT + "<");
    assertThat(copy.resolve("spec/openapi.yaml")).content().contains("\n  version: " + NEXT + "\n");
  }

  @Test
  void the_build_has_the_version_of_the_contract() {
    assertThat(Repository.read(Path.of("pom.xml"))).contains("<version>" + TODAY_IN_MAVEN + "<", "<product.version>" + TODAY + "<");
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.8", "1.8.0\n", "1.8.0-SNAPSHOT"})
  void a_version_that_a_registry_would_refuse_changes_nothing(String version) {
    Finished refused = setVersion(version);

    assertThat(refused.status()).isEqualTo(2);
    assertThat(refused.output()).contains("MAJOR.MINOR.PATCH");
    assertThat(copy.resolve("pom.xml")).hasSameBinaryContentAs(Repository.ROOT.resolve("pom.xml"));
  }

  @ParameterizedTest
  @CsvSource({"2.0.0, 1.11.0", "2.0.3, 1.11.3", "2.10.1-dev, 1.21.1-dev.0"})
  void go_module_keeps_major_version_1(String product, String module) {
    setVersion(product).orThrow();

    assertThat(copy.resolve(GO_DOC)).content().contains("Version = \"" + module + "\"");
    assertThat(copy.resolve(GO_SBOM)).content().contains("\"version\": \"" + module + "\"", "\"purl\": \"pkg:golang/agwp.dev/go@v" + module + "\"");
  }

  @Test
  void committed_go_module_version_matches_the_product_version() {
    setVersion(TODAY.replace("-dev.0", "-dev")).orThrow();

    assertThat(copy.resolve(GO_DOC)).hasSameTextualContentAs(Repository.ROOT.resolve(GO_DOC));
    assertThat(copy.resolve(GO_SBOM)).hasSameTextualContentAs(Repository.ROOT.resolve(GO_SBOM));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.11.0", "3.0.0-dev", "20.0.0"})
  void major_version_without_a_go_mapping_changes_nothing(String version) {
    Finished rejected = setVersion(version);

    assertThat(rejected.status()).isEqualTo(2);
    assertThat(rejected.output()).contains("maps to no version of the Go module");
    assertThat(copy.resolve("pom.xml")).hasSameBinaryContentAs(Repository.ROOT.resolve("pom.xml"));
    assertThat(copy.resolve("spec/openapi.yaml")).hasContent(Contract.load().yaml());
  }

  private Finished setVersion(String version) {
    return Command.run(copy, List.of(copy.resolve(SCRIPT).toString(), version));
  }
}
