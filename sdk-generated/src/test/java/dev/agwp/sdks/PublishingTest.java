package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.agwp.sdks.PackageSdks.Extent;
import dev.agwp.spec.Contract;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is handed out beside each package. The linters of the registries have run when these do: {@link PackageSdks} fails with them. */
@CiTier
final class PublishingTest {
  private static final Path MODULE = Path.of("").toAbsolutePath();
  private static final Path OF_JAVA = MODULE.resolveSibling("sdk-java/target");
  private static final String VERSION = System.getProperty("agwp.version");
  /** How much this build has produced: reference pages exist only for a release. */
  private static final Extent MADE = Extent.valueOf(System.getProperty("agwp.sdks.extent"));
  private static final Pattern OPERATION = Pattern.compile("(?m)^      operationId: (\\w+)$");
  private static final Pattern ANCHOR = Pattern.compile("(?i)(?:id|href)=\"(?:[^\"]*[.#/])?(?!html)([a-z_-]+)(?:\"|\\(|\\.html)");

  static List<SdkFolder> sdks() {
    return SdkFolder.all(MODULE);
  }

  @ParameterizedTest
  @MethodSource("sdks")
  void a_package_comes_with_its_sbom_and_the_licences_of_what_it_needs(SdkFolder sdk) throws IOException {
    assertThat(sdk.toolchain().properties()).as(sdk.language()).containsKeys("sbom", "reference");
    assumeTrue(sdk.toolchain().isInstalled() && MADE.runs("sbom", sdk.toolchain().properties()));

    assertDescribed(MODULE.resolve("target/dist"), sdk.language(), sdk.version(VERSION));
  }

  @ParameterizedTest
  @MethodSource("sdks")
  @Thorough
  void the_reference_of_a_language_has_every_operation(SdkFolder sdk) throws IOException {
    assumeTrue(sdk.toolchain().isInstalled() && MADE.runs("reference", sdk.toolchain().properties()));

    assertHasEveryOperation(MODULE.resolve("target/reference").resolve(sdk.language()));
  }

  @Test
  void the_java_sdk_comes_with_its_sbom() throws IOException {
    assertDescribed(OF_JAVA, "java", VERSION);
  }

  @Test
  void the_spring_boot_starter_comes_with_its_sbom() throws IOException {
    assertDescribed(MODULE.resolveSibling("sdk-java/spring-boot-starter/target"), "spring-boot-starter", VERSION);
  }

  @Test
  @Thorough
  void the_java_reference_has_every_operation() throws IOException {
    assertHasEveryOperation(OF_JAVA.resolve("reports/apidocs"));
  }

  private static void assertDescribed(Path folder, String language, String version) throws IOException {
    String name = "agwp-" + language + "-" + version;
    JsonNode sbom = new ObjectMapper().readTree(folder.resolve(name + ".cdx.json").toFile());

    assertThat(sbom.path("bomFormat").asText()).isEqualTo("CycloneDX");
    assertThat(sbom.at("/metadata/component/name").asText()).contains("agwp");
    assertThat(sbom.at("/metadata/component/version").asText()).isEqualTo(version);
    assertThat(folder.resolve(name + ".licenses.txt")).content().contains(version + ": Apache-2.0");
  }

  /** As something that a link can lead to, however the language spells it; a mention in the text of another is not enough. */
  private static void assertHasEveryOperation(Path pages) throws IOException {
    Set<String> members = new HashSet<>();
    try (Stream<Path> files = Files.walk(pages)) {
      for (Path page : files.filter(PublishingTest::isServed).toList()) {
        ANCHOR.matcher(Files.readString(page)).results().forEach(member -> members.add(plain(member.group(1))));
      }
    }
    List<String> operations = OPERATION.matcher(Contract.load().yaml()).results().map(operation -> plain(operation.group(1))).toList();

    assertThat(pages.resolve("index.html")).isRegularFile();
    assertThat(operations).isNotEmpty().filteredOn(operation -> !members.contains(operation)).as("missing in " + pages).isEmpty();
  }

  /** Web servers hide what starts with a dot. */
  private static boolean isServed(Path file) {
    return file.getFileName().toString().matches("[^.].*\\.html");
  }

  private static String plain(String name) {
    return name.replaceAll("[_-]", "").toLowerCase(Locale.ROOT);
  }
}
