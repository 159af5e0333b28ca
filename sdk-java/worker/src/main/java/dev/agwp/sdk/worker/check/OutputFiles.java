package dev.agwp.sdk.worker.check;

import dev.agwp.checks.run.ArtifactLinks;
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
import java.util.Set;
import java.util.TreeMap;

/**
 * The files that a script has left in its checkout. The checkout is hostile, so no link may lead out of it.
 *
 * @param files the real path of each file, and of each link to a file, by name
 * @param links the target of each link that stays among these files and their directories, by name
 */
record OutputFiles(Map<String, Path> files, Map<String, String> links) {
  /**
   * Finds the matching files and links.
   *
   * @throws IOException with a message for the check's author, if a match cannot be an artifact
   */
  static OutputFiles find(Path checkout, PathPatterns patterns) throws IOException {
    Path root = checkout.toRealPath();
    Map<String, Path> files = new TreeMap<>();
    Map<String, String> links = new TreeMap<>();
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
          checkName(name);
          if (attributes.isSymbolicLink()) {
            links.put(name, Files.readSymbolicLink(file).toString());
          }
          if (!Files.isDirectory(file) || !SystemFiles.realPath(file).startsWith(root)) {
            files.put(name, regularFile(root, file, name));
          }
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
    return new OutputFiles(files, inside(files.keySet(), links));
  }

  /** A link to a file counts as a file for the links that lead to it, because it is stored either way: as a link, or as a copy. */
  private static Map<String, String> inside(Set<String> files, Map<String, String> links) throws IOException {
    Map<String, String> toDirectories = new TreeMap<>(links);
    toDirectories.keySet().removeAll(files);
    ArtifactLinks artifacts = new ArtifactLinks(files, toDirectories);
    Map<String, String> inside = new TreeMap<>();
    for (Map.Entry<String, String> link : links.entrySet()) {
      if (artifacts.resolve(link.getKey(), link.getValue()).isPresent()) {
        inside.put(link.getKey(), link.getValue());
      } else if (toDirectories.containsKey(link.getKey())) {
        throw new IOException(link.getKey() + " is not a relative link to a directory of stored files; list that directory too, or use tar");
      }
    }
    return inside;
  }

  private static void checkName(String name) throws IOException {
    Optional<String> problem = name.contains("\uFFFD") ? Optional.of("is not valid in the worker's locale") : ArtifactName.problem(name);
    if (problem.isPresent()) {
      throw new IOException("the name of " + name + " " + problem.get());
    }
  }

  private static Path regularFile(Path root, Path file, String name) throws IOException {
    Path real = SystemFiles.realPath(file);
    if (!real.startsWith(root) || !Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS) || !Files.isReadable(real)) {
      throw new IOException(name + " is neither a readable file nor a relative link to one in the checkout; pack it with tar");
    }
    return real;
  }
}
