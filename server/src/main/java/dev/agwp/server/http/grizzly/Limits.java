package dev.agwp.server.http.grizzly;

import java.time.Duration;

/**
 * What a client may use up of the server. Who goes over is refused or cut off; the others do not notice.
 *
 * @param connectionsMax connections that may be open at once, beside the spare ones; one more takes the place of a spare one whose
 *     request has not all come, or is closed as it comes
 * @param connectionsPerAddressMax of those from one address; one more is closed as it comes
 * @param head from the first byte of a request to the end of its headers, and for a TLS handshake from its turn; then the connection is closed
 * @param body from the end of the headers to the end of the body; then the request is refused and the connection closed
 * @param answer until all of an answer is taken by a client that does not read as fast as it is told; then the connection is closed
 * @param idle between two requests, and until a handshake has its turn; then the connection is closed. Whole seconds
 * @param memoryBytes the total of the {@link dev.agwp.server.request.MemoryBudget}
 */
public record Limits(int connectionsMax, int connectionsPerAddressMax, Duration head, Duration body, Duration answer, Duration idle,
    long memoryBytes) {
  public static final int CONNECTIONS_MAX_DEFAULT = 10_000;
  /** For a probe or a heartbeat, when those who wait for jobs have all others. Each is to send its request soon. */
  static final int SPARE_CONNECTIONS = 256;
  static final Duration SPARE_HEAD = Duration.ofSeconds(2);
  /** Bytes of a request's first line and headers together. */
  static final int HEAD_BYTES_MAX = 16 * 1024;
  static final int HEADERS_MAX = 100;
  /** Empty lines before a request: what some clients send after a body. */
  public static final int EMPTY_LINES_MAX = 4;
  /** Bytes of the extensions and trailers of a body in chunks together. */
  public static final int CHUNKS_ASIDE_BYTES_MAX = 8 * 1024;
  /** Bytes of answers that a client has not taken when its next request comes. A client that awaits its answers leaves none. */
  static final int UNREAD_BYTES_MAX = 1024 * 1024;

  public static Limits of(int connectionsMax, int connectionsPerAddressMax) {
    return new Limits(connectionsMax, connectionsPerAddressMax,
        Duration.ofSeconds(10), Duration.ofSeconds(30), Duration.ofSeconds(60), Duration.ofSeconds(75),
        Runtime.getRuntime().maxMemory() / 4 * 3);
  }

  /** The least of the times that are looked after by {@link OpenConnections}. */
  Duration shortest() {
    Duration headOrBody = head.compareTo(body) < 0 ? head : body;
    return headOrBody.compareTo(answer) < 0 ? headOrBody : answer;
  }
}
