package dev.agwp.compat.api;

import dev.agwp.compat.ReleasedSdks;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares two packages with the script {@code api/LANGUAGE/check}, which runs the language's standard checker. */
record ScriptApiChecker(String language, String tool) implements ApiChecker {
  @Override
  public List<String> breakingChanges() throws IOException {
    Command.installed(tool, tool);
    Path directory = Path.of("api", language).toAbsolutePath();
    // Only standard output has findings. Standard error has the progress of an installation.
    Path findings = Files.createDirectories(Path.of("target/api")).resolve(language + ".out").toAbsolutePath();
    Command.run(directory, List.of("sh", "-c", "./check \"$1\" \"$2\" > \"$0\"", findings.toString(), ReleasedSdks.of(language).target().toString(),
        current().toString())).orThrow();
    return Files.readAllLines(findings);
  }
}
