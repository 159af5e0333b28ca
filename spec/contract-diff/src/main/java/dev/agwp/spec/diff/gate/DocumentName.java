package dev.agwp.spec.diff.gate;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;

/** The name of a document in accepted breaks: its path from the working directory. */
final class DocumentName {
  private DocumentName() {}

  /** The path of the new document or, if it has none, of the old one in its revision. The title if neither is known. */
  static String of(Origin older, Origin newer, String title) {
    String name = of(newer);
    if (name.isEmpty() && older.isOfGit()) {
      name = of(older);
    }
    return name.isEmpty() ? title : name;
  }

  /** Empty for standard input, and for an absolute path outside the project, such as a pipe or a temporary file. */
  static String of(Origin origin) {
    if (origin.isStandardInput()) {
      return "";
    }
    Path directory = origin.folder().toAbsolutePath().normalize();
    String path = origin.isOfGit() ? origin.name().substring(origin.name().indexOf(':') + 1) : origin.name();
    boolean fromRoot = origin.isOfGit() && !path.startsWith("./") && !path.startsWith("../");
    Path file = (fromRoot ? root(directory) : directory).resolve(path).normalize();
    if (Path.of(path).isAbsolute() && !file.startsWith(root(directory))) {
      return "";
    }
    return directory.relativize(file).toString().replace(File.separatorChar, '/');
  }

  /** The root of the enclosing repository, or else the directory itself. */
  private static Path root(Path directory) {
    for (Path each = directory; each != null; each = each.getParent()) {
      if (Files.exists(each.resolve(".git"))) {
        return each;
      }
    }
    return directory;
  }
}
