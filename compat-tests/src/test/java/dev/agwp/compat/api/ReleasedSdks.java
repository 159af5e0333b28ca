package dev.agwp.compat.api;

import dev.agwp.compat.Maven;
import dev.agwp.compat.Release;
import dev.agwp.compat.Releases;
import dev.agwp.sdks.SdkFolder;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds the SDKs of a release from its own contract, templates and hand-written code, once, in the directory of that release. */
final class ReleasedSdks {
  private ReleasedSdks() {}

  /** The package that this build has assembled. */
  static Path current(String language) {
    return Path.of("../sdk-generated/target", language).toAbsolutePath().normalize();
  }

  /** The directory with the complete sources of the released package. */
  static Path sources(Release release, String language) throws IOException {
    SdkFolder sdk = SdkFolder.all(release.folder().resolve("sdk-generated")).stream().filter(each -> each.language().equals(language))
        .findFirst().orElseThrow();
    Path done = sdk.target().resolveSibling(language + ".assembled");
    if (!Files.exists(done)) {
      List<String> generate = new ArrayList<>(Command.java("-jar", System.getProperty("agwp.generator"), "generate", "--config", "generator.yaml",
          "--input-spec", "../../spec/openapi.yaml", "--output", sdk.target().toString()));
      if (Files.isDirectory(sdk.folder().resolve("templates"))) {
        generate.addAll(List.of("--template-dir", "templates"));
      }
      Command.run(sdk.folder(), generate).orThrow();
      sdk.putTogether(Releases.versionOf(release.version()));
      Files.createFile(done);
    }
    return sdk.target();
  }

  /** Leaves the jar in {@code sdk-generated/target/dist} of the release. */
  static void buildKotlin(Release release) throws IOException {
    Path sources = sources(release, "kotlin");
    Path done = sources.resolveSibling("kotlin.built");
    if (!Files.exists(done)) {
      Maven.run(sources, List.of(System.getProperty("agwp.maven"), "--batch-mode", "--quiet", "-Dmaven.test.skip", "package")).orThrow();
      Files.createFile(done);
    }
  }
}
