package dev.agwp.compat.api;

import dev.agwp.compat.Release;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Compares the Go module with apidiff, whose version is pinned in {@code api/go/go.mod}. */
final class GoApiChecker implements ApiChecker {
  private static final String MODULE = "agwp.dev/go";
  private static final Path TARGET = Path.of("target/api").toAbsolutePath();

  @Override
  public String language() {
    return "go";
  }

  @Override
  public String firstRelease() {
    return "1.3.0";
  }

  @Override
  public List<String> breakingChangesSince(Release release) throws IOException {
    String go = Command.installed("go", "golang");
    String apidiff = TARGET.resolve("apidiff").toString();
    Command.run(Path.of("api/go"), List.of(go, "build", "-buildvcs=false", "-o", apidiff, "golang.org/x/exp/cmd/apidiff")).orThrow();

    String released = TARGET.resolve("go-" + release.version() + ".export").toString();
    Command.run(ReleasedSdks.sources(release, language()), List.of(apidiff, "-m", "-w", released, MODULE)).orThrow();
    String report = Command.run(ReleasedSdks.current(language()), List.of(apidiff, "-m", "-incompatible", released, MODULE)).orThrow();
    return report.lines().filter(line -> !line.startsWith("Ignoring internal package") && !line.startsWith("- Version: value changed"))
        .map(line -> line.replaceFirst("^- ", "")).toList();
  }
}
