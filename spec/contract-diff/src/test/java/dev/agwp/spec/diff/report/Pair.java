package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.gate.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Two versions of a document in a directory. */
record Pair(Path directory) {
  /** {@code <a|b>} stands for a in the old document and b in the new one. */
  static Pair write(Path directory, String document) throws IOException {
    Files.writeString(directory.resolve("old.yaml"), document.replaceAll("<([^|]*)\\|([^>]*)>", "$1"));
    Files.writeString(directory.resolve("new.yaml"), document.replaceAll("<([^|]*)\\|([^>]*)>", "$2"));
    return new Pair(directory);
  }

  Run run(String... options) {
    return Run.in(directory, Stream.concat(Stream.of("old.yaml", "new.yaml"), Stream.of(options)).toArray(String[]::new));
  }
}
