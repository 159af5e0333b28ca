package dev.agwp.compat;

import dev.agwp.testing.Command;
import dev.agwp.testing.Command.Finished;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Builds within a test. */
public final class Maven {
  private Maven() {}

  /** What a build says, which is nothing where all is well. */
  static String build(Path folder, String... arguments) {
    Stream<String> command = Stream.of(System.getProperty("agwp.maven", "mvn"), "--batch-mode", "--quiet");
    return run(folder, Stream.concat(command, Stream.of(arguments)).toList()).output().strip();
  }

  public static Finished run(Path folder, List<String> command) {
    ProcessBuilder build = new ProcessBuilder(command).directory(folder.toFile());
    // A build runs once: the optimising compiler of its JVM would cost more than it saves.
    build.environment().merge("MAVEN_OPTS", "-XX:TieredStopAtLevel=1", (given, more) -> given + " " + more);
    return Command.run(build);
  }
}
