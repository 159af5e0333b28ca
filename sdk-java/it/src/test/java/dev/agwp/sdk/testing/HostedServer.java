package dev.agwp.sdk.testing;

import dev.agwp.testing.Command;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A server of this build with a database to itself, in one process with others: for tests that do nothing to the process. A process of its own
 * takes longer to start than most of them take.
 */
public final class HostedServer implements AutoCloseable {
  /** Webhooks may name it. Nothing is sent there, since its network is not allowed. */
  public static final String WEBHOOK_HOST = "127.0.0.1";
  private static final AtomicInteger NAMES = new AtomicInteger();

  private final String name = "s" + NAMES.incrementAndGet();
  private final URI uri;

  private HostedServer(String databaseUrl) {
    String told = Host.ask("start", name, databaseUrl);
    if (!told.startsWith("http")) {
      throw new IllegalStateException("no server on " + databaseUrl + ": what it said is above");
    }
    this.uri = URI.create(told);
  }

  /** With an empty SQLite file. */
  public static HostedServer start(Path folder) {
    return start("jdbc:sqlite:" + folder.resolve("agwp.db"));
  }

  public static HostedServer start(String databaseUrl) {
    return new HostedServer(databaseUrl);
  }

  public URI uri() {
    return uri;
  }

  /** As SIGTERM ends one: what is in flight is answered. */
  @Override
  public void close() {
    Host.ask("close", name, "");
  }

  /** The process, which ends with this JVM. */
  private static final class Host {
    private static final Map<String, CompletableFuture<String>> ASKED = new ConcurrentHashMap<>();
    private static final PrintStream ORDERS = start();

    private static PrintStream start() {
      String helpers = Path.of(URI.create(ServerHost.class.getProtectionDomain().getCodeSource().getLocation().toString())).toString();
      try {
        Process process = new ProcessBuilder(
            Command.java("-cp", ServerProcess.jar() + File.pathSeparator + helpers, ServerHost.class.getName()))
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
        Thread reader = new Thread(() -> read(process.inputReader(StandardCharsets.UTF_8)), "hosted-servers");
        reader.setDaemon(true);
        reader.start();
        return new PrintStream(process.getOutputStream(), true, StandardCharsets.UTF_8);
      } catch (IOException failed) {
        throw new UncheckedIOException(failed);
      }
    }

    private static void read(BufferedReader answers) {
      answers.lines().forEach(line -> ASKED.remove(line.substring(0, line.indexOf(' '))).complete(line.substring(line.indexOf(' ') + 1)));
      ASKED.values().forEach(asked -> asked.complete("the process has ended"));
    }

    static String ask(String order, String name, String databaseUrl) {
      CompletableFuture<String> answer = new CompletableFuture<>();
      ASKED.put(name, answer);
      synchronized (ORDERS) {
        ORDERS.println(order + " " + name + " " + databaseUrl);
      }
      return answer.join();
    }
  }
}
