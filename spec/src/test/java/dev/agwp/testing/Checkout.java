package dev.agwp.testing;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Locates the files of this repository from the tests of any module. */
public final class Checkout {
  public static final Path ROOT = Stream.iterate(Path.of("").toAbsolutePath(), directory -> directory != null, Path::getParent)
      .filter(directory -> Files.exists(directory.resolve("spec/openapi.yaml"))).findFirst().orElseThrow();

  private Checkout() {}

  /** Returns the absolute path of a file, given its path from the root of the repository. */
  public static Path path(String first, String... more) {
    return ROOT.resolve(Path.of(first, more));
  }
}
