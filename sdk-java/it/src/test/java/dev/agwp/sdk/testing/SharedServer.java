package dev.agwp.sdk.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** One server for all tests that need none to themselves: each works on a queue or a repo of its own. It ends with this JVM. */
public final class SharedServer {
  private static final Path FOLDER = folder();
  private static final ServerProcess SERVER = ServerProcess.start(FOLDER);
  private static final AtomicInteger NAMES = new AtomicInteger();

  static {
    Runtime.getRuntime().addShutdownHook(new Thread(SharedServer::stop));
  }

  private SharedServer() {}

  public static URI uri() {
    return SERVER.uri();
  }

  public static String databaseUrl() {
    return "jdbc:sqlite:" + FOLDER.resolve("agwp.db");
  }

  /** The name of a queue or a repo that no other test uses. */
  public static String aName() {
    return "test-" + NAMES.incrementAndGet();
  }

  private static Path folder() {
    try {
      return Files.createTempDirectory("agwp-shared");
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private static void stop() {
    SERVER.close();
    try (Stream<Path> files = Files.list(FOLDER)) {
      for (Path file : files.toList()) {
        Files.delete(file);
      }
      Files.delete(FOLDER);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
