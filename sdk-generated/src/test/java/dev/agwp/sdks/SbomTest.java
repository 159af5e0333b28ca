package dev.agwp.sdks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What becomes of the SBOM that the tool of a language has written. */
final class SbomTest {
  private static final String OF_A_TOOL = """
      {"serialNumber": "urn:uuid:of-this-build",
       "metadata": {"timestamp": "now",
         "component": {"bom-ref": "sdk", "group": "@agwp", "name": "sdk", "version": "1", "licenses": [{"license": {"id": "Apache-2.0"}}]}},
       "components": [
         {"bom-ref": "tls", "name": "tls", "version": "3", "licenses": [{"license": {"id": "ISC"}}, {"license": {"name": "Its own"}}]},
         {"bom-ref": "http", "name": "http", "version": "2", "licenses": [{"expression": "MIT OR Apache-2.0"}]},
         {"bom-ref": "linter", "name": "linter", "version": "4"}],
       "dependencies": [{"ref": "sdk", "dependsOn": ["http"]}, {"ref": "http", "dependsOn": ["tls"]}, {"ref": "tls", "dependsOn": ["http"]},
         {"ref": "linter", "dependsOn": ["tls"]}]}
      """;

  @TempDir
  private Path folder;

  @Test
  void the_list_of_licences_has_all_that_a_package_needs_and_nothing_else() throws IOException {
    describe(OF_A_TOOL);

    assertThat(folder.resolve("a.licenses.txt")).hasContent("""
        The package:
          @agwp/sdk 1: Apache-2.0

        What it needs to run, in the versions it was tested with:
          http 2: MIT OR Apache-2.0
          tls 3: ISC, Its own
        """);
    assertThat(folder.resolve("a.cdx.json")).content().contains("tls").doesNotContain("linter");
  }

  @Test
  void an_sbom_tells_nothing_of_the_build_that_made_it() throws IOException {
    describe(OF_A_TOOL);

    assertThat(folder.resolve("a.cdx.json")).content().doesNotContain("of-this-build", "now");
    assertThatThrownBy(() -> describe(OF_A_TOOL.replace("Its own", "file://" + folder.toRealPath() + "/dist")))
        .hasMessageContaining("names the folder of this build");
  }

  @Test
  void a_library_without_a_licence_fails_the_build() {
    assertThatThrownBy(() -> describe(OF_A_TOOL.replace("[\"http\"]}, {", "[\"linter\"]}, {"))).hasMessageStartingWith("linter tells no licence");
  }

  @Test
  void a_package_that_stands_on_another_of_ours_needs_what_that_needs() throws IOException {
    Sbom upper = read("""
        {"metadata": {"component": {"bom-ref": "upper", "name": "upper", "version": "1", "licenses": [{"expression": "MIT"}]}},
         "components": [{"bom-ref": "sdk", "name": "sdk"}, {"bom-ref": "tls", "name": "tls", "version": "3", "licenses": [{"expression": "ISC"}]}],
         "dependencies": [{"ref": "upper", "dependsOn": ["sdk", "tls"]}, {"ref": "sdk", "dependsOn": []}]}
        """);

    upper.takeOver(read(OF_A_TOOL));
    upper.write(folder, "a");

    assertThat(folder.resolve("a.licenses.txt")).content()
        .endsWith("with:\n  @agwp/sdk 1: Apache-2.0\n  http 2: MIT OR Apache-2.0\n  tls 3: ISC\n");
  }

  private void describe(String sbom) throws IOException {
    read(sbom).write(folder, "a");
  }

  private Sbom read(String sbom) throws IOException {
    return Sbom.read(Files.writeString(Files.createDirectories(folder.resolve("language")).resolve("sbom.cdx.json"), sbom));
  }
}
