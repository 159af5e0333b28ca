package dev.agwp.bench;

import java.nio.file.Path;

/** Where a run writes. */
final class Folders {
  static final Path TARGET = Path.of("target").toAbsolutePath();
  /** For database files; the run script empties it. */
  static final Path SCRATCH = TARGET.resolve("scratch");

  private Folders() {}
}
