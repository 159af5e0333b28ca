package dev.agwp.checks.run;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
    Path relative;
    try {
      relative = root.getFileSystem().getPath(name);
    } catch (InvalidPathException invalid) {
      throw new IOException(name + " is not a valid file name in this locale; set LC_ALL=C.UTF-8", invalid);
    }
    Path directory = root;
    for (int i = 0; i < relative.getNameCount() - 1; i++) {
      directory = directory.resolve(relative.getName(i));
      if (Files.exists(directory, NOFOLLOW_LINKS) && !Files.isDirectory(directory, NOFOLLOW_LINKS)) {
        throw new IOException("cannot write " + name + ", because " + root.relativize(directory) + " is a file or a symbolic link");
      }
    }
    return root.resolve(relative);
  }
}
