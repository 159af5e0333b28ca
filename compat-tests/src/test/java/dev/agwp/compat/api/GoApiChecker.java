package dev.agwp.compat.api;

import dev.agwp.compat.ReleasedSdks;
import dev.agwp.testing.Command;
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
  public List<String> breakingChanges() {
    String go = Command.installed("go", "golang");
    String apidiff = TARGET.resolve("apidiff").toString();
    Command.run(Path.of("api/go"), List.of(go, "build", "-buildvcs=false", "-o", apidiff, "golang.org/x/exp/cmd/apidiff")).orThrow();

    String released = TARGET.resolve("go.export").toString();
    Command.run(ReleasedSdks.of(language()).target(), List.of(apidiff, "-m", "-w", released, MODULE)).orThrow();
    String report = Command.run(current(), List.of(apidiff, "-m", "-incompatible", released, MODULE)).orThrow();
    return report.lines().filter(line -> !line.startsWith("Ignoring internal package") && !line.startsWith("- Version: value changed"))
        .map(line -> line.replaceFirst("^- ", "")).toList();
  }
}
