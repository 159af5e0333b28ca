package dev.agwp.sdk.worker;

import dev.agwp.sdk.testing.SharedServer;
import dev.agwp.testing.Command;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Command lines of ag-worker and ag-lease for the shared server. */
final class WorkerProcesses {
  /** Absolute, because the programs run in another directory. */
  private static final String CLASS_PATH = Stream.of(System.getProperty("java.class.path").split(File.pathSeparator, -1))
      .map(entry -> Path.of(entry).toAbsolutePath().toString()).collect(Collectors.joining(File.pathSeparator));

  private WorkerProcesses() {}

  static ProcessBuilder of(Class<?> program, Path directory, String... arguments) {
    List<String> command = new ArrayList<>(Command.java("-cp", CLASS_PATH, program.getName(), "--server", SharedServer.uri().toString()));
    command.addAll(List.of(arguments));
    return new ProcessBuilder(command).directory(directory.toFile());
  }

  /** Creates the repository {@code origin} in the directory, and returns the subject of its only commit. */
  static String createRepository(Path directory) throws IOException {
    return "gitCommit:" + Command.run(Files.createDirectory(directory.resolve("origin")), List.of("sh", "-ec", """
        git init -q -b main
        git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false commit -q --allow-empty -m Change
        git rev-parse HEAD
        """)).orThrow().strip();
  }
}
