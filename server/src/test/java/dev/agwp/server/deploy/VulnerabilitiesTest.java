package dev.agwp.server.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code .ci/vulnerabilities} with the real scanner, and a database whose entries are made up here. */
@CiTier
final class VulnerabilitiesTest {
  private static final String LOG4J = "org.apache.logging.log4j:log4j-core";
  /** It has no libraries. */
  private static final String SBOM_OF_GO = "../sdk-generated/go/package/internal/tools/sbom.cdx.json";

  @TempDir
  private Path folder;

  @BeforeEach
  void withTheScanner() {
    Command.ofDeployment("osv-scanner");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"Maven, a.b:c, pkg:maven/a.b/c@%s?type=jar", "PyPI, c, pkg:pypi/c@%s", "npm, c, pkg:npm/c@%s", "crates.io, c, pkg:cargo/c@%s"})
  void a_library_with_a_known_vulnerability_fails_the_check_and_its_mended_version_does_not(String registry, String name, String purl)
      throws IOException {
    database("Maven", LOG4J);
    database(registry, LOG4J, name);

    Finished vulnerable = check(purl.formatted("2.14.1"));
    Finished mended = check(purl.formatted("2.15.0"));

    assertThat(vulnerable.output()).contains("MADE-UP-1", "Vulnerabilities: FOUND");
    assertThat(vulnerable.status()).isEqualTo(1);
    assertThat(mended.output()).contains("Vulnerabilities: none is known");
    assertThat(mended.status()).isZero();
  }

  @Test
  void without_a_database_or_with_one_that_knows_nothing_one_line_says_that_nothing_was_checked() throws IOException {
    Finished without = check("pkg:maven/a.b/c@1.0.0");
    database("Maven", "x:y");
    Finished ignorant = check("pkg:maven/a.b/c@1.0.0");

    assertThat(without.output()).startsWith("Vulnerabilities: NOT CHECKED").hasLineCount(1);
    assertThat(without.status()).isEqualTo(3);
    assertThat(ignorant).isEqualTo(without);
  }

  @Test
  void a_library_of_a_registry_that_the_database_lacks_is_not_said_to_be_checked() throws IOException {
    database("Maven", LOG4J);

    Finished unchecked = check("pkg:pypi/c@1.0.0");

    assertThat(unchecked.output()).contains("Vulnerabilities: NOT CHECKED");
    assertThat(unchecked.status()).isEqualTo(2);
  }

  /** In which these libraries are vulnerable before 2.15.0. */
  private void database(String registry, String... names) throws IOException {
    Path file = Files.createDirectories(folder.resolve("osv-scanner").resolve(registry)).resolve("all.zip");
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
      for (int i = 0; i < names.length; i++) {
        zip.putNextEntry(new ZipEntry("MADE-UP-" + i + ".json"));
        zip.write("""
            {"id": "MADE-UP-%d", "modified": "2026-01-01T00:00:00Z", "affected": [{"package": {"ecosystem": "%s", "name": "%s"},
              "ranges": [{"type": "ECOSYSTEM", "events": [{"introduced": "0"}, {"fixed": "2.15.0"}]}]}]}
            """.formatted(i, registry, names[i]).getBytes(StandardCharsets.UTF_8));
      }
    }
  }

  private Finished check(String purl) throws IOException {
    Path sbom = Files.writeString(folder.resolve("ours.cdx.json"), """
        {"bomFormat": "CycloneDX", "specVersion": "1.6", "components": [{"type": "library", "name": "c", "purl": "%s"}]}
        """.formatted(purl));
    ProcessBuilder command = new ProcessBuilder("../.ci/vulnerabilities", SBOM_OF_GO, sbom.toString());
    command.environment().put("OSV_SCANNER_LOCAL_DB_CACHE_DIRECTORY", folder.toString());
    return Command.run(command);
  }
}
