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
    return compare(ReleasedSdks.of(language).target(), current(), Files.createDirectories(Path.of("target/api")).resolve(language + ".out"));
  }

  /** Compares two package directories, and keeps the findings in a file. */
  List<String> compare(Path before, Path after, Path findings) throws IOException {
    Path directory = Path.of("api", language).toAbsolutePath();
    // Only standard output has findings. Standard error has the progress of an installation.
    Command.run(directory, List.of("sh", "-c", "./check \"$1\" \"$2\" > \"$0\"", findings.toAbsolutePath().toString(), before.toString(),
        after.toString())).orThrow();
    return Files.readAllLines(findings);
  }
}
