package dev.agwp.server.testing.faults;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.server.testing.Api;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;

/** Passes each call on to a real server, and may keep its answer to itself. It passes no stream of events. */
public final class Gateway implements AutoCloseable {
  /** In place of a status: the connection breaks. */
  public static final int BREAKS = 0;

  private volatile URI server;
  private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpServer listener;
  private volatile Instead instead = new Instead(call -> false, BREAKS, "");
  private volatile boolean hidesVersion;

  private record Instead(Predicate<String> of, int status, String body) {}

  public Gateway(Api api) {
    server = api.base();
    try {
      listener = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException noPort) {
      throw new UncheckedIOException(noPort);
    }
    listener.createContext("/", this::passOn);
    listener.setExecutor(threads);
    listener.start();
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + listener.getAddress().getPort());
  }

  /** @param calls is asked with the method, the path and the body of each, before it is passed on; it may wait */
  public void answers(Predicate<String> calls, int status, String body) {
    instead = new Instead(calls, status, body);
  }

  /** Sends further calls to another server. */
  public void switchTo(Api api) {
    server = api.base();
  }

  /** Makes the responses look like those of a 1.x server. */
  public void hideVersionHeader() {
    hidesVersion = true;
  }

  private void passOn(HttpExchange call) throws IOException {
    try (call) {
      if ("text/event-stream".equals(call.getRequestHeaders().getFirst("Accept"))) {
        call.sendResponseHeaders(501, -1);
        return;
      }
      String body = new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      Instead own = instead;
      boolean isKept = own.of().test(call.getRequestMethod() + " " + call.getRequestURI() + " " + body);
      HttpResponse<byte[]> answer = http.sendAsync(HttpRequest.newBuilder(server.resolve(call.getRequestURI()))
          .header("Content-Type", "application/json").method(call.getRequestMethod(), BodyPublishers.ofString(body)).build(),
          BodyHandlers.ofByteArray()).join();
      if (!isKept || own.status() != BREAKS) {
        byte[] told = isKept ? own.body().getBytes(StandardCharsets.UTF_8) : answer.body();
        answer.headers().firstValue("Content-Type").ifPresent(type -> call.getResponseHeaders().set("Content-Type", type));
        if (!isKept) {
          answer.headers().firstValue("X-Request-Id").ifPresent(id -> call.getResponseHeaders().set("X-Request-Id", id));
        }
        if (!isKept && !hidesVersion) {
          answer.headers().firstValue("Agwp-Version").ifPresent(version -> call.getResponseHeaders().set("Agwp-Version", version));
        }
        call.sendResponseHeaders(isKept ? own.status() : answer.statusCode(), told.length);
        call.getResponseBody().write(told);
      }
    }
  }

  @Override
  public void close() {
    listener.stop(0);
    threads.shutdownNow();
  }
}
