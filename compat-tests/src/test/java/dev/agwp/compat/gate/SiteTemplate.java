package dev.agwp.compat.gate;

import dev.agwp.compat.BinaryArchive;
import dev.agwp.testing.Command;
import dev.agwp.testing.Scratch;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The slow parts of a {@link GateSite}, made once: a trained installation in {@code agwp}, and a database, token and key in {@code data}. */
final class SiteTemplate {
  static final String JAVA_OPTS = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC";
  private static final Path DIRECTORY = create();

  private SiteTemplate() {}

  static Path directory() {
    return DIRECTORY;
  }

  private static Path create() {
    Path directory = Scratch.folder("agwp-site");
    Runtime.getRuntime().addShutdownHook(new Thread(() -> Scratch.delete(directory)));
    try {
      BinaryArchive.unpack(directory.resolve("agwp"));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    ProcessBuilder setup = new ProcessBuilder(List.of("bash", "-ec", """
        PATH=$PWD/agwp/bin:$PATH
        sh agwp/lib/train.sh
        umask 077 && mkdir -p data/keys && cd data
        openssl genpkey -algorithm ed25519 -out keys/worker.pem && openssl pkey -in keys/worker.pem -pubout -out worker.pub
        agwp-server key add --db jdbc:sqlite:agwp.db --principal ci --public-key worker.pub
        agwp-server token create --db jdbc:sqlite:agwp.db --principal ci --scope enqueue,work,read,operate > keys/token
        """)).directory(directory.toFile());
    setup.environment().putAll(Map.of("JAVA_HOME", System.getProperty("java.home"), "JAVA_OPTS", JAVA_OPTS));
    Command.run(setup).orThrow();
    return directory;
  }
}
