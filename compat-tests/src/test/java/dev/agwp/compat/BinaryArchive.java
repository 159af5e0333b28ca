package dev.agwp.compat;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** The agwp-VERSION-bin.tar.gz of this build. */
public final class BinaryArchive {
  static final String VERSION = System.getProperty("agwp.product.version");

  private BinaryArchive() {}

  /** Unpacks the archive so that bin and lib are directly in the directory, and returns the directory. */
  public static Path unpack(Path directory) throws IOException {
    Path archive = Path.of("../server/dist/target/agwp-" + VERSION + "-bin.tar.gz").toAbsolutePath();
    Files.createDirectories(directory);
    Command.run(directory, List.of(Command.installed("tar", "tar"), "-xzf", archive.toString(), "--strip-components=1")).orThrow();
    return directory;
  }
}
