package dev.agwp.sdk.worker.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The part of the worker's machine that bubblewrap shows to every script. It omits /run and /var, because a read-only socket still connects. */
final class SystemFiles {
  private static final Path ETC = Path.of("/etc");
  private static final List<Path> DIRECTORIES =
      Stream.of("/usr", "/bin", "/sbin", "/lib", "/lib32", "/lib64", "/libx32", "/opt", "/etc", "/sys/devices/system/cpu").map(Path::of).toList();

  private final Set<Path> hidden;
  private final List<String> arguments = new ArrayList<>();

  private SystemFiles(Set<Path> hidden) {
    this.hidden = hidden;
  }

  static boolean contains(Path path) {
    return DIRECTORIES.stream().anyMatch(path::startsWith);
  }

  static Path realPath(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException missing) {
      return path.toAbsolutePath();
    }
  }

  /** Returns bubblewrap's arguments. */
  static List<String> arguments(Set<Path> hidden, SandboxUser user, boolean network) throws IOException {
    SystemFiles files = new SystemFiles(hidden);
    for (Path directory : DIRECTORIES) {
      files.show(directory);
    }
    for (Path parent : hidden.stream().filter(SystemFiles::contains).map(Path::getParent).filter(SystemFiles::contains).distinct().sorted()
        .toList()) {
      files.showWithoutHidden(parent);
    }
    if (!user.replacesRoot()) {
      Stream<Path> workersOwn = Stream.of(System.getenv().getOrDefault("HOME", "/"), "").map(name -> realPath(Path.of(name)));
      for (Path directory : Stream.concat(Stream.of(ETC), workersOwn).filter(SystemFiles::contains).distinct().toList()) {
        files.maskPrivateFiles(directory);
      }
    }
    Path resolver = realPath(ResolverFile.PATH);
    if (network && !contains(resolver)) {
      files.arguments.addAll(List.of("--dir", String.valueOf(resolver.getParent())));
      files.show(resolver);
    }
    return files.arguments;
  }

  private void show(Path path) throws IOException {
    if (Files.isSymbolicLink(path)) {
      arguments.addAll(List.of("--symlink", Files.readSymbolicLink(path).toString(), path.toString()));
    } else if (Files.exists(path)) {
      arguments.addAll(List.of("--dir", String.valueOf(path.getParent()), "--ro-bind", path.toString(), path.toString()));
    }
  }

  /** A mount over the file itself would disappear when the file is replaced, as a rotated token is. */
  private void showWithoutHidden(Path directory) throws IOException {
    arguments.addAll(List.of("--tmpfs", directory.toString()));
    if (isPublic(directory)) {
      for (Path entry : entries(directory)) {
        // Kubernetes keeps the versions of a secret in directories whose names start with two dots.
        if (!hidden.contains(entry) && !entry.getFileName().toString().startsWith("..")) {
          show(entry);
        }
      }
    }
  }

  /** The script has the worker's user ID, so it could read configuration that holds the worker's credentials. */
  private void maskPrivateFiles(Path path) throws IOException {
    if (Files.isSymbolicLink(path) || !Files.isReadable(path) || hidden.contains(path)) {
      return;
    }
    if (!isPublic(path)) {
      arguments.addAll(Files.isDirectory(path) ? List.of("--tmpfs", path.toString()) : List.of("--ro-bind", "/dev/null", path.toString()));
    } else if (Files.isDirectory(path)) {
      for (Path entry : entries(path)) {
        maskPrivateFiles(entry);
      }
    }
  }

  private static boolean isPublic(Path path) throws IOException {
    return Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ);
  }

  private static List<Path> entries(Path directory) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.toList();
    }
  }
}
