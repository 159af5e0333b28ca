package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.ArtifactName;
import dev.agwp.checks.run.PathPatterns;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the files that a script has left in its checkout. The checkout is hostile, so no link may lead out of it. */
final class OutputFiles {
  private OutputFiles() {}

  /**
   * Returns the real path of each matching file, by its name.
   *
   * @throws IOException with a message for the check's author, if a match cannot be an artifact
   */
  static Map<String, Path> find(Path checkout, PathPatterns patterns) throws IOException {
    Path root = checkout.toRealPath();
    Map<String, Path> files = new TreeMap<>();
    Files.walkFileTree(root, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
        boolean enter = directory.equals(root) || (!directory.endsWith(".git") && patterns.mayMatchBelow(root.relativize(directory).toString()));
        return enter ? FileVisitResult.CONTINUE : FileVisitResult.SKIP_SUBTREE;
      }

      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        String name = root.relativize(file).toString();
        if (patterns.matches(name)) {
          files.put(name, regularFile(root, file, name));
        }
        return FileVisitResult.CONTINUE;
      }

      @Override
      public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
        if (patterns.matches(root.relativize(file).toString())) {
          throw new IOException(root.relativize(file) + " cannot be read", failure);
        }
        return FileVisitResult.CONTINUE;
      }
    });
    return files;
  }

  private static Path regularFile(Path root, Path file, String name) throws IOException {
    Optional<String> problem = name.contains("\uFFFD") ? Optional.of("is not valid in the worker's locale") : ArtifactName.problem(name);
    if (problem.isPresent()) {
      throw new IOException("the name of " + name + " " + problem.get());
    }
    Path real = SystemFiles.realPath(file);
    if (!real.startsWith(root) || !Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS) || !Files.isReadable(real)) {
      throw new IOException(name + " is neither a readable file nor a relative link to one in the checkout; pack it with tar");
    }
    return real;
  }
}
