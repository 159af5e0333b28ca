package dev.agwp.spec.diff.source;

import java.nio.file.Path;

/**
 * A place in the text of a document, as editors and reviewers open it.
 *
 * @param file as it was given, which may name a git revision
 * @param line counted from 1
 */
public record Location(String file, int line) {
  /** The file in the folder of who looks, whatever revision was read. */
  public String path() {
    String path = file.replaceFirst("^(?![A-Za-z]:[\\\\/])[^:]*:(\\./)?", "");
    // A review knows a file by its shortest path.
    return path.contains("/../") ? Path.of(path).normalize().toString() : path;
  }

  @Override
  public String toString() {
    return file + ":" + line;
  }
}
