package dev.agwp.compat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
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
import java.util.List;
import java.util.concurrent.Executors;

/** Stands between clients and a server, and changes what they say. */
public final class Between implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int REQUEST = 0;
  private static final String REFUSAL = "{\"code\": \"invalid_argument\", \"detail\": \"one thing is wrong\", \"status\": 400}";
  private static final List<String> PASSED_ON = List.of("Content-Type", "Accept", "Authorization", "X-Request-Id");
  private static final List<String> PASSED_BACK = List.of("Content-Type", "Allow", "Retry-After", "WWW-Authenticate");

  private final URI real;
  private final Change change;
  private final HttpServer server;
  private final HttpClient http = HttpClient.newHttpClient();

  /** What becomes of what is said. */
  public interface Change {
    /** @param said of the body: whose it is, what it is and what it comes with */
    byte[] of(Said said, byte[] body) throws IOException;

    /** Whether a request is refused that the server would take. */
    default boolean refuses(Said said, byte[] body) {
      return false;
    }

    /** What becomes of the status of an answer. */
    default int status(Said said) {
      return said.status();
    }
  }

  /** @param status 0 of a request */
  public record Said(String method, String path, int status, String type) {
    public boolean isRequest() {
      return status == REQUEST;
    }
  }

  public Between(URI real, Change change) {
    this.real = real;
    this.change = change;
    try {
      server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    server.setExecutor(Executors.newCachedThreadPool());
    server.createContext("/", this::answer);
    server.start();
  }

  /** Removes a field from a JSON body, at every depth. A body without the field is returned unchanged. */
  public static byte[] withoutField(String field, byte[] body) throws IOException {
    if (!new String(body, StandardCharsets.UTF_8).contains("\"" + field + "\":")) {
      return body;
    }
    JsonNode message = JSON.readTree(body);
    message.findParents(field).forEach(parent -> ((ObjectNode) parent).remove(field));
    return JSON.writeValueAsBytes(message);
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String method = exchange.getRequestMethod();
      String path = exchange.getRequestURI().getRawPath();
      Said asked = new Said(method, path, REQUEST, exchange.getRequestHeaders().getFirst("Content-Type"));
      byte[] sent = exchange.getRequestBody().readAllBytes();
      if (change.refuses(asked, sent)) {
        exchange.getResponseHeaders().set("Content-Type", "application/problem+json");
        send(exchange, 400, REFUSAL.getBytes(StandardCharsets.UTF_8));
        return;
      }
      HttpRequest.Builder call = HttpRequest.newBuilder(URI.create(real + exchange.getRequestURI().toString()))
          .method(method, BodyPublishers.ofByteArray(change.of(asked, sent)));
      for (String header : PASSED_ON) {
        String value = exchange.getRequestHeaders().getFirst(header);
        if (value != null) {
          call.header(header, value);
        }
      }
      HttpResponse<byte[]> response = http.send(call.build(), BodyHandlers.ofByteArray());
      for (String header : PASSED_BACK) {
        response.headers().firstValue(header).ifPresent(value -> exchange.getResponseHeaders().set(header, value));
      }
      Said answered = new Said(method, path, response.statusCode(), response.headers().firstValue("Content-Type").orElse(""));
      send(exchange, change.status(answered), change.of(answered, response.body()));
    } catch (InterruptedException interrupted) {
      throw new IOException(interrupted);
    }
  }

  private static void send(HttpExchange exchange, int status, byte[] body) throws IOException {
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
