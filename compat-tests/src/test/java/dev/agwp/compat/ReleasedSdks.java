package dev.agwp.compat;

import dev.agwp.sdks.SdkFolder;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The SDKs of the newest release, built once with that release's own commands, in its cache directory. */
public final class ReleasedSdks {
  private ReleasedSdks() {}

  /** Builds the releases before the tests, whose timeouts would otherwise compete with the compilers. */
  public static void main(String[] args) {
    if (Releases.released().stream().allMatch(Release::isCommitted)) {
      Releases.released().forEach(Release::of);
      all().parallelStream().filter(sdk -> sdk.toolchain().isInstalled()).forEach(ReleasedSdks::build);
    }
  }

  /** Returns the built SDK. Java is not among them, because {@link Release} builds it. */
  public static synchronized SdkFolder of(String language) {
    SdkFolder sdk = all().stream().filter(each -> each.language().equals(language)).findFirst().orElseThrow();
    build(sdk);
    return sdk;
  }

  private static List<SdkFolder> all() {
    return SdkFolder.all(Release.of(Releases.newest()).folder().resolve("sdk-generated"));
  }

  private static void build(SdkFolder sdk) {
    Path done = sdk.target().resolveSibling(sdk.language() + ".packaged");
    if (Files.exists(done)) {
      return;
    }
    try {
      WireFolder.clear(sdk.target());
      Files.createDirectories(sdk.target().resolveSibling("dist"));
      Command.run(sdk.folder(), List.of("cp", "-R", "package", sdk.target().toString())).orThrow();
      sdk.toolchain().run("package", Map.of("AGWP_VERSION", Releases.newest(), "SOURCE_DATE_EPOCH", "1800000000")).orThrow();
      Files.createFile(done);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
