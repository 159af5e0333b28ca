package dev.agwp.sdk.testing;

import dev.agwp.server.AgwpServer;
import dev.agwp.server.AuditOptions;
import dev.agwp.server.ServerOptions;
import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.grizzly.AllowedOrigins;
import dev.agwp.server.http.grizzly.Limits;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.webhook.Destinations;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** The process of {@link HostedServer}s: {@code start NAME URL} and {@code close NAME} are answered with the name and the address. */
public final class ServerHost {
  private final Map<String, AgwpServer> servers = new ConcurrentHashMap<>();
  private final PrintStream answers;

  private ServerHost(PrintStream answers) {
    this.answers = answers;
  }

  /** Ends when nobody can ask any more. */
  public static void main(String[] args) throws IOException {
    ServerHost host = new ServerHost(System.out);
    // What servers log is no answer.
    System.setOut(System.err);
    BufferedReader orders = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    ExecutorService atOnce = Executors.newCachedThreadPool();
    for (String order = orders.readLine(); order != null; order = orders.readLine()) {
      String[] words = order.split(" ", 3);
      atOnce.execute(() -> host.obey(words[0], words[1], words[2]));
    }
    System.exit(0);
  }

  private void obey(String order, String name, String url) {
    String told;
    if (order.equals("start")) {
      try {
        AgwpServer server = AgwpServer.start(new ServerOptions("127.0.0.1", 0, url, false, AccessOptions.DEFAULTS,
            Limits.of(Limits.CONNECTIONS_MAX_DEFAULT, Limits.CONNECTIONS_MAX_DEFAULT), CallLimits.DEFAULT, null,
            AuditOptions.NONE, Retention.FOR_EVER, new Destinations(new NamePatterns(List.of(HostedServer.WEBHOOK_HOST)), List.of()), false, null,
            AllowedOrigins.NONE));
        servers.put(name, server);
        told = server.uri().toString();
      } catch (IOException | RuntimeException failed) {
        failed.printStackTrace();
        told = "failed";
      }
    } else {
      servers.remove(name).close();
      told = "closed";
    }
    synchronized (answers) {
      answers.println(name + " " + told);
    }
  }
}
