package dev.agwp.compat.api;

import dev.agwp.compat.ReleasedSdks;
import dev.agwp.testing.Command;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Compares the Python package with griffe, through {@code api/python/breaking_changes.py}. */
final class PythonApiChecker implements ApiChecker {
  private static final Path SCRIPTS = Path.of("api/python").toAbsolutePath();
  private static final Path GRIFFE = Path.of("target/api/griffe").toAbsolutePath();

  @Override
  public String language() {
    return "python";
  }

  @Override
  public List<String> breakingChanges() {
    Command.installed("python3", "python3");
    return run("breaking_changes.py", ReleasedSdks.of(language()).target(), current());
  }

  /** Runs a script of {@code api/python} with griffe on two directories, and returns the lines that it prints. */
  List<String> run(String script, Path before, Path after) {
    // The environment of the SDK has the libraries that the package imports.
    String python = current().resolve(".venv/bin/python").toString();
    if (!Files.isDirectory(GRIFFE)) {
      Command.run(SCRIPTS, List.of(python, "-m", "pip", "install", "--quiet", "--disable-pip-version-check", "--require-hashes",
          "--requirement", "requirements-lock.txt", "--target", GRIFFE.toString())).orThrow();
    }
    ProcessBuilder compare = new ProcessBuilder(python, "-B", SCRIPTS.resolve(script).toString(), before.toString(), after.toString());
    compare.environment().put("PYTHONPATH", GRIFFE.toString());
    return Command.run(compare).orThrow().lines().toList();
  }
}
