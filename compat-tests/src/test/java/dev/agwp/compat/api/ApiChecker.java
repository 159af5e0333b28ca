package dev.agwp.compat.api;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Finds the changes in one SDK that break programs written against the newest release. */
interface ApiChecker {
  String language();

  /** Returns one line per breaking change between the release and this build. */
  List<String> breakingChanges() throws IOException;

  /** The package that this build has assembled. */
  default Path current() {
    return Path.of("../sdk-generated/target", language()).toAbsolutePath().normalize();
  }
}
