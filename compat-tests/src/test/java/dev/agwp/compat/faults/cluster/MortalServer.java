package dev.agwp.compat.faults.cluster;

import dev.agwp.compat.faults.cluster.PatchedServer.Patch;
import dev.agwp.testing.Command;
import dev.agwp.testing.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A copy of the server that can be told to die at a place, or to stay there: of all that run it, the first to come there does, in the middle of a
 * change. And it is in a hurry to remove what has ended.
 */
public final class MortalServer {
  private static final String FILE = "dev/agwp/server/storage/Transaction.java";
  private static final List<Patch> PATCHES = List.of(
      new Patch(FILE, "  void beforeCommit() {\n", """
            private void place(String name) {
              String jar = System.getProperty("java.class.path");
              if (!participants.isEmpty() && new java.io.File(jar + "." + name).delete()) {
                java.io.File held = new java.io.File(jar + ".held-" + ProcessHandle.current().pid());
                if (!new java.io.File(jar + ".hold").renameTo(held)) {
                  Runtime.getRuntime().halt(1);
                }
                while (held.exists()) {
                  java.util.concurrent.locks.LockSupport.parkNanos(1_000_000);
                }
              }
            }

            void beforeCommit() {
              place("after_update");
          """),
      new Patch(FILE, "each.beforeCommit(this));\n", "each.beforeCommit(this));\n    place(\"before_commit\");\n"),
      new Patch(FILE, "  void afterCommit() {\n", "  void afterCommit() {\n    place(\"after_commit\");\n"),
      new Patch(FILE, "forEach(Participant::afterCommit);\n", "forEach(Participant::afterCommit);\n    place(\"before_reply\");\n"));

  private static final Path JAR = make();
  /** Its classes as a JVM has them in memory: it is started hundreds of times. */
  private static final Path ARCHIVE = train();

  private MortalServer() {}

  /** In the transaction of a change. */
  public enum Place {
    AFTER_UPDATE, BEFORE_COMMIT, AFTER_COMMIT, BEFORE_REPLY;

    private Path file() {
      return besideJar(name().toLowerCase(Locale.ROOT));
    }
  }

  private static Path besideJar(String ending) {
    return JAR.resolveSibling(JAR.getFileName() + "." + ending);
  }

  private static Path make() {
    Path folder = Path.of("target/mortal").toAbsolutePath();
    Scratch.delete(folder);
    return PatchedServer.jar(Stream.concat(PATCHES.stream(), PatchedServer.HURRIED_RETENTION.stream()).toList(), folder);
  }

  /** Its command line. @param ahead how far its clock is of that of the machine, or behind */
  public static List<String> program(Duration ahead) {
    String archive = "-XX:SharedArchiveFile=" + ARCHIVE;
    return ahead.isZero() ? java(archive) : java(archive, ClockAgent.option(ahead));
  }

  private static List<String> java(String... options) {
    return Command.java(Stream.of(Stream.of("-Xlog:disable", ClockAgent.bootClassPath()), Stream.of(options), Stream.of("-jar", JAR.toString()))
        .flatMap(each -> each).toArray(String[]::new));
  }

  private static Path train() {
    Path archive = JAR.resolveSibling("classes.jsa");
    Command.run(JAR.getParent(), Stream.concat(java("-XX:ArchiveClassesAtExit=" + archive).stream(), Stream.of("train")).toList()).orThrow();
    return archive;
  }

  /** From now on the next to come there dies. */
  static void killAt(Place place) {
    create(place.file());
  }

  /** From now on the next to come there stays, until it is let go. */
  static void holdAt(Place place) {
    create(besideJar("hold"));
    create(place.file());
  }

  static boolean isHeld(ProcessHandle server) {
    return Files.exists(besideJar("held-" + server.pid()));
  }

  public static void letGo(ProcessHandle server) {
    besideJar("held-" + server.pid()).toFile().delete();
  }

  private static void create(Path file) {
    try {
      Files.createFile(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Should nobody have come there, nobody dies or stays any more. */
  static void spareAt(Place place) {
    place.file().toFile().delete();
    besideJar("hold").toFile().delete();
  }
}
