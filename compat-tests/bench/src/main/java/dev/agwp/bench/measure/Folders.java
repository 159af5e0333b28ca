package dev.agwp.bench.measure;

import java.nio.file.Path;

/** Where a run writes. */
public final class Folders {
  public static final Path TARGET = Path.of("target").toAbsolutePath();
  /** For database files; the run script empties it. */
  public static final Path SCRATCH = TARGET.resolve("scratch");

  private Folders() {}
}
