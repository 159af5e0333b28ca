package dev.agwp.sdk.testing;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stands between a client and the real server, one request for each connection, and does to a request what the test says: pass it, drop
 * it unsent, send it and drop the answer, send it and answer 503, as a server does that has lost its database at the commit, or answer 429,
 * 503, 400 or, as a server does that has no such operation, 405 unsent. Or it answers as a proxy that is out of order.
 */
public final class FaultProxy implements AutoCloseable {
  /** What becomes of a request. */
  public enum Fault {
    PASS, DROP_REQUEST, DROP_ANSWER, ANSWER_503, ANSWER_429, ANSWER_405, ANSWER_400, UNSENT_503, PAGE_404, PAGE_408, STALLED_BODY, TWO_LENGTHS,
    JSON_404, TEXT_404, JSON_200, PAGE_502, PAGE_504, SLOW_BODY, ANSWER_413, ANSWER_401
  }

  /**
   * @param line for example {@code POST /v1/jobs HTTP/1.1}
   * @param nanos when it came, by {@link System#nanoTime()}
   */
  public record Seen(String line, String body, long nanos) {}

  private static final String UNAVAILABLE = "503 Service Unavailable";
  private static final Map<Fault, String> UNSENT = Map.of(Fault.ANSWER_429, "429 Too Many Requests", Fault.ANSWER_405, "405 Method Not Allowed",
      Fault.ANSWER_400, "400 Bad Request", Fault.ANSWER_413, "413 Content Too Large", Fault.UNSENT_503, UNAVAILABLE, Fault.ANSWER_401,
      "401 Unauthorized");
  /** The connection stays open after them. */
  private static final Map<Fault, String> OUT_OF_ORDER = Map.of(
      Fault.PAGE_404, "HTTP/1.1 404 Not Found\r\nContent-Type: text/html\r\nContent-Length: 11\r\nConnection: close\r\n\r\n<p>No route",
      Fault.PAGE_408, "HTTP/1.1 408 Request Timeout\r\nContent-Type: text/html\r\nContent-Length: 11\r\nConnection: close\r\n\r\n<p>Too slow",
      Fault.JSON_404, "HTTP/1.1 404 Not Found\r\nContent-Type: application/json\r\nContent-Length: 12\r\nConnection: close\r\n\r\n{\"code\":404}",
      Fault.TEXT_404, "HTTP/1.1 404 Not Found\r\nContent-Length: 33\r\nConnection: close\r\n\r\n{\"code\":\"404\",\"message\":\"No API\"}",
      Fault.JSON_200, "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 11\r\nConnection: close\r\n\r\n{\"ok\":true}",
      Fault.PAGE_502, "HTTP/1.1 502 Bad Gateway\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
      Fault.PAGE_504, "HTTP/1.1 504 Gateway Timeout\r\nContent-Length: 0\r\nConnection: close\r\n\r\n",
      Fault.SLOW_BODY, "HTTP/1.1 400 Bad Request\r\nContent-Type: application/problem+json\r\nContent-Length: 68\r\nConnection: close\r\n\r\n"
          + "{\"code\":\"invalid_argument\",\"reason\":\"slow_body\",\"detail\":\"too slow\"}",
      Fault.STALLED_BODY, "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: 100\r\n\r\n{",
      Fault.TWO_LENGTHS, "HTTP/1.1 200 OK\r\nContent-Length: 2, 3\r\nConnection: close\r\n\r\n{");
  private static final Map<String, String> CODES =
      Map.of("400", "invalid_argument", "405", "method_not_allowed", "413", "payload_too_large", "429", "resource_exhausted", "503", "unavailable",
          "401", "unauthenticated");
  private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)\r\ncontent-length: *(\\d+)");

  private final URI server;
  private final ServerSocket listener;
  private final List<Seen> seen = new CopyOnWriteArrayList<>();
  private volatile Function<Seen, Fault> faults = request -> Fault.PASS;
  private volatile Consumer<Seen> beforeAnswers = request -> {};
  private volatile String retryAfter = "";

  public FaultProxy(URI server) {
    this.server = server;
    try {
      listener = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
    daemon(this::accept);
  }

  public URI uri() {
    return URI.create("http://127.0.0.1:" + listener.getLocalPort());
  }

  public void faults(Function<Seen, Fault> rule) {
    faults = rule;
  }

  /** What happens when the server has answered a request, before its client hears of that. */
  public void beforeAnswers(Consumer<Seen> meanwhile) {
    beforeAnswers = meanwhile;
  }

  /** The {@code Retry-After} of the answers that it gives itself from now on. At first they have none. */
  public void retryAfter(String value) {
    retryAfter = "\r\nRetry-After: " + value;
  }

  /** Every request that came, in order. */
  public List<Seen> seen() {
    return seen;
  }

  public long count(String pathPart) {
    return seen.stream().filter(request -> request.line().contains(pathPart)).count();
  }

  private void accept() {
    while (!listener.isClosed()) {
      try {
        Socket client = listener.accept();
        daemon(() -> serve(client));
      } catch (IOException closed) {
        return;
      }
    }
  }

  private byte[] problem(String status) {
    String body = "{\"code\":\"" + CODES.get(status.substring(0, 3)) + "\",\"detail\":\"busy\"}";
    return ("HTTP/1.1 " + status + retryAfter + "\r\nContent-Type: application/problem+json\r\nContent-Length: " + body.length()
        + "\r\nConnection: close\r\n\r\n" + body).getBytes(StandardCharsets.UTF_8);
  }

  private void serve(Socket client) {
    try (client) {
      byte[] request = message(client.getInputStream());
      String text = new String(request, StandardCharsets.UTF_8);
      Seen one = new Seen(text.lines().findFirst().orElse(""), text.substring(text.indexOf("\r\n\r\n") + 4), System.nanoTime());
      seen.add(one);
      Fault fault = faults.apply(one);
      if (fault == Fault.DROP_REQUEST) {
        return;
      }
      if (OUT_OF_ORDER.containsKey(fault)) {
        client.getOutputStream().write(OUT_OF_ORDER.get(fault).getBytes(StandardCharsets.UTF_8));
        client.getInputStream().read();
        return;
      }
      if (UNSENT.containsKey(fault)) {
        client.getOutputStream().write(problem(UNSENT.get(fault)));
        return;
      }
      try (Socket upstream = new Socket(server.getHost(), server.getPort())) {
        upstream.getOutputStream().write(text.replaceFirst("\r\n", "\r\nConnection: close\r\n").getBytes(StandardCharsets.UTF_8));
        daemon(() -> closeWithClient(client, upstream));
        byte[] answer = upstream.getInputStream().readAllBytes();
        beforeAnswers.accept(one);
        if (fault == Fault.PASS) {
          client.getOutputStream().write(answer);
        } else if (fault == Fault.ANSWER_503) {
          client.getOutputStream().write(problem(UNAVAILABLE));
        }
      }
    } catch (IOException gone) {
      // Either end may leave when it likes; that is what this is for.
    }
  }

  // A client that goes away must look gone to the server too.
  private static void closeWithClient(Socket client, Socket upstream) {
    try (upstream) {
      client.getInputStream().read();
    } catch (IOException gone) {
      // As above.
    }
  }

  private static byte[] message(InputStream input) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    String head = "";
    while (!head.endsWith("\r\n\r\n")) {
      int next = input.read();
      if (next < 0) {
        throw new IOException("cut short");
      }
      bytes.write(next);
      head = bytes.toString(StandardCharsets.ISO_8859_1);
    }
    Matcher length = CONTENT_LENGTH.matcher(head);
    bytes.write(input.readNBytes(length.find() ? Integer.parseInt(length.group(1)) : 0));
    return bytes.toByteArray();
  }

  private static void daemon(Runnable task) {
    Thread thread = new Thread(task, "fault-proxy");
    thread.setDaemon(true);
    thread.start();
  }

  @Override
  public void close() {
    try {
      listener.close();
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }
}
