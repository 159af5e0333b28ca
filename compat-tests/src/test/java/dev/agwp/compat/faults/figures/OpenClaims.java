package dev.agwp.compat.faults.figures;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;

/** Claims that wait, each on a connection of its own. They are bare sockets: a client would take a thread for each. */
final class OpenClaims implements AutoCloseable {
  static final Duration WAIT = Duration.ofSeconds(60);
  /** A job whose lease ran out would serve a later claim. */
  private static final Duration LEASE = Duration.ofHours(1);
  /** No more begin at once than a server admits. */
  private static final int AT_ONCE = 1_000;
  private static final int PIECE_BYTES = 4_096;
  private static final Pattern WAITING = Pattern.compile("(?m)^agwp_claims_waiting (\\d+)");
  private static final Pattern HEAD = Pattern.compile("(?is).*?content-length: (\\d+)\r\n(?:.*?\r\n)??\r\n");

  private final URI server;
  private final String queue;
  private final List<Socket> sockets = new ArrayList<>();

  /** Returns when the server says that they all wait. */
  OpenClaims(URI server, String queue, int count) throws IOException {
    this.server = server;
    this.queue = queue;
    while (sockets.size() < count) {
      sockets.add(begin(sockets.size()));
      if (sockets.size() % AT_ONCE == 0 || sockets.size() == count) {
        Awaitility.await(sockets.size() + " claims that wait").atMost(WAIT).pollInterval(Duration.ofMillis(200)).pollInSameThread()
            .ignoreException(IOException.class).until(this::allWait);
      }
    }
  }

  /** One that a busy server has refused asks again, as a worker does. */
  private boolean allWait() throws IOException {
    for (int i = 0; i < sockets.size(); i++) {
      if (sockets.get(i).getInputStream().available() > 0) {
        sockets.set(i, begin(i)).close();
      }
    }
    return waiting() == sockets.size();
  }

  private Socket begin(int number) throws IOException {
    String body = Alone.claim(queue, "w" + number).put("wait_seconds", WAIT.toSeconds()).put("lease_seconds", LEASE.toSeconds()).toString();
    Socket socket = new Socket(server.getHost(), server.getPort());
    socket.setSoTimeout((int) WAIT.multipliedBy(2).toMillis());
    socket.getOutputStream().write(("POST /v1/jobs/claim HTTP/1.1\r\nHost: " + server.getAuthority() + "\r\nContent-Type: application/json\r\n"
        + "Content-Length: " + body.length() + "\r\n\r\n" + body).getBytes(StandardCharsets.US_ASCII));
    return socket;
  }

  int waiting() throws IOException {
    try (InputStream metrics = server.resolve("/metrics").toURL().openStream()) {
      Matcher gauge = WAITING.matcher(new String(metrics.readAllBytes(), StandardCharsets.UTF_8));
      return gauge.find() ? Integer.parseInt(gauge.group(1)) : 0;
    }
  }

  /** Waits for all of them, each with its head; an empty text where none came whole. */
  List<String> answers() {
    return sockets.stream().map(OpenClaims::answer).toList();
  }

  private static String answer(Socket socket) {
    StringBuilder answer = new StringBuilder();
    byte[] piece = new byte[PIECE_BYTES];
    try {
      for (int bytes = socket.getInputStream().read(piece); bytes >= 0; bytes = socket.getInputStream().read(piece)) {
        Matcher head = HEAD.matcher(answer.append(new String(piece, 0, bytes, StandardCharsets.ISO_8859_1)));
        if (head.lookingAt() && answer.length() >= head.end() + Integer.parseInt(head.group(1))) {
          return answer.toString();
        }
      }
      return "";
    } catch (IOException lost) {
      return "";
    }
  }

  @Override
  public void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }
}
