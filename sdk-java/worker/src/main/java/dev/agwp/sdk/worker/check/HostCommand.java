package dev.agwp.sdk.worker.check;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs a short helper program on the worker's machine. */
final class HostCommand {
  private HostCommand() {}

  /**
   * Returns the standard output.
   *
   * @throws IOException with the program's error output, if it is missing or fails
   */
  static String run(String... command) throws IOException, InterruptedException {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().remove("AGWP_TOKEN");
    Process process = builder.start();
    try {
      process.getOutputStream().close();
      CompletableFuture<String> errors = readAsync(process.errorReader(UTF_8));
      CompletableFuture<String> output = readAsync(process.inputReader(UTF_8));
      if (process.waitFor() != 0) {
        throw new IOException(command[0] + " failed: " + errors.join());
      }
      return output.join();
    } finally {
      process.toHandle().destroyForcibly();
    }
  }

  private static CompletableFuture<String> readAsync(BufferedReader reader) {
    return CompletableFuture.supplyAsync(() -> reader.lines().collect(Collectors.joining("\n")).strip(), task -> new Thread(task).start());
  }

  /** Returns the program's path in {@code PATH}. */
  static Optional<Path> find(String program) {
    return path().map(directory -> directory.resolve(program)).filter(file -> Files.isRegularFile(file) && Files.isExecutable(file)).findFirst();
  }

  /** As {@link #find}, for a program that must be installed. */
  static String require(String program) throws IOException {
    return find(program).orElseThrow(() -> new IOException(program + " is not on the PATH")).toString();
  }

  /** Returns the absolute directories of the worker's {@code PATH}. */
  static Stream<Path> path() {
    return Stream.of(System.getenv().getOrDefault("PATH", "/usr/bin:/bin").split(File.pathSeparator)).map(Path::of).filter(Path::isAbsolute);
  }
}
