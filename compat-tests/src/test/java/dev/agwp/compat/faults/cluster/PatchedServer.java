package dev.agwp.compat.faults.cluster;

import dev.agwp.compat.Releases;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import javax.tools.JavaCompiler;
import javax.tools.ToolProvider;

/** The server of this build with some of its files changed: a small jar that has those, and names the server's jar for all else. */
public final class PatchedServer {
  private static final String TURN = "dev/agwp/server/retention/Turn.java";
  /** Retention looks each second and not each hour, and so soon takes the turn from a server that hangs that two are at it at once. */
  public static final List<Patch> HURRIED_RETENTION = List.of(new Patch(TURN, " MS = 300_000;", " MS = 1_000;"),
      new Patch(TURN, "TAKEN_FOR_MS = 5_000;", "TAKEN_FOR_MS = 100;"), new Patch(TURN, "MINUTE_MS = 60_000;", "MINUTE_MS = 500;"),
      new Patch(TURN, "HOUR_MS = 3_600_000;", "HOUR_MS = 500;"));
  private static final Path SOURCES = Path.of("../server/src/main");
  private static final Path JAR = Releases.serverJar(Releases.CURRENT).toAbsolutePath().normalize();

  private PatchedServer() {}

  /**
   * A change of one file of the server.
   *
   * @param file below {@code server/src/main/java} or {@code resources}
   * @param from what stands there once
   */
  public record Patch(String file, String from, String to) {
    private String apply(String text) {
      if (text.indexOf(from) < 0 || text.indexOf(from) != text.lastIndexOf(from)) {
        throw new IllegalStateException(file + " must have this once: " + from);
      }
      return text.replace(from, to);
    }
  }

  /** @param folder an empty one, which it needs as long as the server runs */
  public static Path jar(List<Patch> patches, Path folder) {
    try {
      Path classes = Files.createDirectories(folder.resolve("classes"));
      for (String file : patches.stream().map(Patch::file).distinct().toList()) {
        boolean isJava = file.endsWith(".java");
        Path changed = (isJava ? folder.resolve("java") : classes).resolve(file);
        Files.createDirectories(changed.getParent());
        Files.writeString(changed, patched(file, patches));
        if (isJava) {
          compile(changed, classes);
        }
      }
      return pack(classes, folder.resolve("patched.jar"));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  /** @throws IllegalStateException when the file is no longer as one of its patches expects */
  public static String patched(String file, List<Patch> patches) throws IOException {
    String text = Files.readString(SOURCES.resolve(file.endsWith(".java") ? "java" : "resources").resolve(file));
    for (Patch patch : patches.stream().filter(each -> each.file().equals(file)).toList()) {
      text = patch.apply(text);
    }
    return text;
  }

  private static void compile(Path source, Path classes) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    int status = compiler.run(null, null, null, "-proc:none", "-nowarn", "-parameters", "-cp", JAR.toString(), "-d", classes.toString(),
        source.toString());
    if (status != 0) {
      throw new IllegalStateException(source + " does not compile");
    }
  }

  private static Path pack(Path classes, Path jar) throws IOException {
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, "dev.agwp.app.Main");
    // Not as a file: URL, whose classes a JVM leaves out of an archive.
    manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, jar.toAbsolutePath().getParent().relativize(JAR).toString().replace(" ", "%20"));
    try (OutputStream file = Files.newOutputStream(jar); JarOutputStream entries = new JarOutputStream(file, manifest);
        Stream<Path> all = Files.walk(classes)) {
      for (Path each : all.filter(Files::isRegularFile).toList()) {
        entries.putNextEntry(new ZipEntry(classes.relativize(each).toString()));
        Files.copy(each, entries);
      }
    }
    return jar;
  }
}
