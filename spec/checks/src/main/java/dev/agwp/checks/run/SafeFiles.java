package dev.agwp.checks.run;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes files below a directory that may contain symbolic links to elsewhere. */
public final class SafeFiles {
  private SafeFiles() {}

  /**
   * Creates a file and its parents, and replaces an existing file or link of that name.
   *
   * @throws IOException if the name is not that of an artifact, or a parent is not a real directory
   */
  public static OutputStream create(Path root, String name) throws IOException {
    Path file = resolve(root, name);
    createParents(file);
    Files.deleteIfExists(file);
    return Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
  }

  /**
   * Creates symbolic links that {@link ArtifactLinks} has accepted, and replaces existing files and links. Call it after all files are written.
   *
   * @param targets by the name of the link
   * @throws IOException if a link cannot be created or does not lead to a file or directory below the root; none of the links is then left
   */
  public static void createLinks(Path root, Map<String, String> targets) throws IOException {
    List<Path> created = new ArrayList<>();
    try {
      for (Map.Entry<String, String> target : targets.entrySet()) {
        Path link = resolve(root, target.getKey());
        if (Files.isDirectory(link, NOFOLLOW_LINKS)) {
          throw new IOException("cannot create the link " + target.getKey() + ", because a directory has that name");
        }
        createParents(link);
        Files.deleteIfExists(link);
        created.add(Files.createSymbolicLink(link, path(root, target.getValue())));
      }
      // A file system that ignores case can resolve a link differently than its names suggest.
      for (Path link : created) {
        if (!Files.exists(link) || !link.toRealPath().startsWith(root.toRealPath())) {
          throw new IOException("the link " + root.relativize(link) + " does not lead to an artifact");
        }
      }
    } catch (IOException failure) {
      for (Path link : created) {
        Files.deleteIfExists(link);
      }
      throw failure;
    }
  }

  /** Returns whether the path is a symbolic link with this target. */
  public static boolean isLink(Path file, String target) throws IOException {
    return Files.isSymbolicLink(file) && Files.readSymbolicLink(file).equals(path(file, target));
  }

  /** Creates the missing parents of a path from {@link #resolve}. */
  public static void createParents(Path file) throws IOException {
    Path parent = file.getParent();
    if (parent != null && !Files.isDirectory(parent)) {
      Files.createDirectories(parent);
    }
  }

  /**
   * Returns the path of a file below the root, and creates nothing.
   *
   * @throws IOException if the name is not that of an artifact, or an existing parent is not a real directory
   */
  public static Path resolve(Path root, String name) throws IOException {
    Optional<String> problem = ArtifactName.problem(name);
    if (problem.isPresent()) {
      throw new IOException("an artifact's name " + problem.get());
    }
    Path relative = path(root, name);
    Path directory = root;
    for (int i = 0; i < relative.getNameCount() - 1; i++) {
      directory = directory.resolve(relative.getName(i));
      if (Files.exists(directory, NOFOLLOW_LINKS) && !Files.isDirectory(directory, NOFOLLOW_LINKS)) {
        throw new IOException("cannot write " + name + ", because " + root.relativize(directory) + " is a file or a symbolic link");
      }
    }
    return root.resolve(relative);
  }

  private static Path path(Path root, String name) throws IOException {
    try {
      return root.getFileSystem().getPath(name);
    } catch (InvalidPathException invalid) {
      throw new IOException(name + " is not a valid file name in this locale; set LC_ALL=C.UTF-8", invalid);
    }
  }
}
