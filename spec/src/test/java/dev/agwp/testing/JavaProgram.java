package dev.agwp.testing;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** A program in Java that tests start again and again: its classes are kept as a JVM has them in memory, and a start takes a third less. */
public final class JavaProgram {
  private static final Map<String, JavaProgram> MADE = new ConcurrentHashMap<>();
  private static final Path TARGET = Path.of("target");

  private final List<String> start;

  private JavaProgram(List<String> start) {
    this.start = start;
  }

  /** The program of a jar, with the archive that its build has made. */
  public static JavaProgram ofJar(Path jar, Path archive) {
    return new JavaProgram(java("-XX:SharedArchiveFile=" + archive.toAbsolutePath(), List.of("-jar", jar.toAbsolutePath().toString())));
  }

  /**
   * A program on the class path of this test run, whose classes are in no jar yet.
   *
   * @param trial runs the command line that it is given to its end, doing what the tests will do; it is asked again only of other classes
   */
  public static JavaProgram ofClassPath(String mainClass, Consumer<List<String>> trial) {
    return MADE.computeIfAbsent(mainClass, key -> {
      String classPath = String.join(File.pathSeparator, ClassPath.JARS.stream().map(Path::toString).toList());
      FileTime changed = ClassPath.JARS.stream().map(JavaProgram::changed).max(Comparator.naturalOrder()).orElseThrow();
      return of(List.of("-cp", classPath, mainClass), archive(TARGET.toAbsolutePath(), Path.of(mainClass)), changed, trial);
    });
  }

  /** The command line that runs it on this JDK. */
  public List<String> command(String... arguments) {
    return Stream.concat(start.stream(), Stream.of(arguments)).toList();
  }

  private static JavaProgram of(List<String> program, Path archive, FileTime changed, Consumer<List<String>> trial) {
    try {
      if (!Files.exists(archive) || changed(archive).compareTo(changed) < 0) {
        Path made = Files.createTempFile(archive.getParent(), "classes", ".jsa");
        Files.delete(made);
        trial.accept(java("-XX:ArchiveClassesAtExit=" + made, program));
        Files.move(made, archive, StandardCopyOption.REPLACE_EXISTING);
      }
      return new JavaProgram(java("-XX:SharedArchiveFile=" + archive, program));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** Without warnings, which would stand where the program's own output is read. */
  private static List<String> java(String archive, List<String> program) {
    return Stream.concat(Command.java("-Xlog:disable", archive).stream(), program.stream()).toList();
  }

  /** One for each JVM: none uses that of another. */
  private static Path archive(Path folder, Path program) {
    return folder.resolve(program + "-" + System.getProperty("java.vm.version") + ".jsa");
  }

  private static FileTime changed(Path file) {
    try {
      return Files.getLastModifiedTime(file);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** The class path of this JVM, with jars in the place of folders, from which no classes are kept. */
  private static final class ClassPath {
    static final List<Path> JARS = jars();

    private static List<Path> jars() {
      List<Path> jars = new ArrayList<>();
      for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
        Path path = Path.of(entry);
        if (Files.isDirectory(path)) {
          jars.add(jarOf(path));
        } else if (Files.exists(path)) {
          jars.add(path);
        }
      }
      return jars;
    }

    private static Path jarOf(Path folder) {
      Path module = folder.getParent().getParent().getFileName();
      Path jar = TARGET.resolve("class-path").resolve(module + "-" + folder.getFileName() + ".jar").toAbsolutePath();
      try (Stream<Path> files = Files.walk(folder)) {
        FileTime changed = files.map(JavaProgram::changed).max(Comparator.naturalOrder()).orElseThrow();
        if (!Files.exists(jar) || changed(jar).compareTo(changed) < 0) {
          Files.createDirectories(jar.getParent());
          int status = ToolProvider.findFirst("jar").orElseThrow().run(System.out, System.err, "--create", "--file", jar.toString(), "--no-compress",
              "-C", folder.toString(), ".");
          if (status != 0) {
            throw new IllegalStateException("jar of " + folder + " ended with " + status);
          }
        }
        return jar;
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }
  }
}
