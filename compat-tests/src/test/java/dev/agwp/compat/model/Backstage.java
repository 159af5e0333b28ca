package dev.agwp.compat.model;

import dev.agwp.compat.Releases;
import dev.agwp.testing.Command;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A {@link BackstageHost}: a process, since what the classes of the server need is in its jar and not on the class path of these tests. */
public final class Backstage implements AutoCloseable {
  private static Backstage shared;

  private final Process process;
  private final PrintStream orders;
  private final BufferedReader answers;

  public Backstage(Path serverJar) {
    Path host = Path.of(URI.create(Backstage.class.getProtectionDomain().getCodeSource().getLocation().toString()));
    try {
      process = new ProcessBuilder(Command.java("-cp", serverJar + File.pathSeparator + host, Backstage.class.getName() + "Host"))
          .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    orders = new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
    answers = process.inputReader(StandardCharsets.UTF_8);
  }

  /** That of the server as it is built, which ends with this JVM. */
  public static synchronized Backstage ofThisBuild() {
    if (shared == null) {
      shared = new Backstage(Releases.serverJar(Releases.CURRENT));
    }
    return shared;
  }

  public synchronized String ask(String... order) {
    orders.println(String.join("\t", order));
    try {
      String answer = answers.readLine();
      if (answer == null) {
        throw new IllegalStateException("the process has ended: what it said is above");
      }
      return answer;
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  @Override
  public void close() {
    orders.close();
    process.onExit().join();
  }
}
