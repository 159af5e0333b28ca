package dev.agwp.compat.api;

import dev.agwp.compat.ReleasedSdks;
import dev.agwp.testing.Command;
import java.nio.file.Path;
import java.util.List;

/** Compares two packages with the script {@code api/LANGUAGE/check}, which runs the language's standard checker. */
record ScriptApiChecker(String language, String tool) implements ApiChecker {
  @Override
  public List<String> breakingChanges() {
    Command.installed(tool, tool);
    Path directory = Path.of("api", language).toAbsolutePath();
    List<String> command = List.of(directory.resolve("check").toString(), ReleasedSdks.of(language).target().toString(), current().toString());
    return Command.run(directory, command).orThrow().lines().toList();
  }
}
