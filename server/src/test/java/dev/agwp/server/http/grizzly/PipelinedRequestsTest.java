package dev.agwp.server.http.grizzly;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Requests that a client sends ahead take memory until they are answered. Here there is enough of it for those of one client. */
final class PipelinedRequestsTest {
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final int AHEAD = 10;
  private static final String HEALTH = "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n";
  private static final String MANY = ("GET /healthz HTTP/1.1\r\nHost: localhost\r\nX-Filler: " + "x".repeat(2_000) + "\r\n\r\n").repeat(AHEAD);
  private static final String TOO_LARGE =
      "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 50000000\r\n\r\n";
  private static final String CLAIM = "{\"queues\": [\"q\"], \"worker\": \"w\", \"wait_seconds\": 60}";
  private static final String WAITS =
      "POST /v1/jobs/claim HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: " + CLAIM.length() + "\r\n\r\n" + CLAIM;

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve(new Limits(1_000, 1_000, LONG, LONG, LONG, LONG, MANY.length() * 9 / 2));
  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    database.close();
  }

  @Test
  void beyond_the_memory_for_them_they_are_refused_until_those_of_others_are_answered() throws IOException {
    InputStream first = send(WAITS + MANY);
    await().until(() -> api.get("/metrics").text().contains("agwp_claims_waiting 1"));

    assertThat(RawHttp.answer(send(MANY))).startsWith("HTTP/1.1 503").contains("Retry-After: ", "nothing was done");
    assertThat(send("HEAD /healthz HTTP/1.1\r\nHost: localhost\r\nX-Request-Id: mine\r\n\r\n" + MANY)).asString(US_ASCII)
        .startsWith("HTTP/1.1 503").contains("X-Request-Id: mine").endsWith("\r\n\r\n");
    assertThat(RawHttp.answer(send(HEALTH + HEALTH))).startsWith("HTTP/1.1 200");

    String job = api.aQueuedJob();
    assertThat(RawHttp.answer(first)).contains(job);
    for (int i = 0; i < AHEAD; i++) {
      assertThat(RawHttp.answer(first)).startsWith("HTTP/1.1 200");
    }
    await().until(() -> RawHttp.answer(send(MANY)).startsWith("HTTP/1.1 200"));
  }

  @Test
  void a_body_that_was_refused_counts_with_what_its_head_came_in_for_as_long_as_the_rest_is_waited_for() throws IOException {
    String tooLarge = TOO_LARGE + MANY;
    assertThat(RawHttp.answer(send(tooLarge))).startsWith("HTTP/1.1 413");
    sockets.get(0).getOutputStream().write(' ');

    // To its end: this one is closed at once, where the first has a minute.
    assertThat(send(tooLarge)).asString(US_ASCII).startsWith("HTTP/1.1 413");
    assertThat(RawHttp.answer(send(MANY))).startsWith("HTTP/1.1 503");
  }

  @Test
  void the_rest_of_a_body_that_was_refused_is_thrown_away_and_keeps_nobody_out() throws IOException {
    assertThat(RawHttp.answer(send(TOO_LARGE))).startsWith("HTTP/1.1 413");
    // More than the kernel takes before the server reads.
    sockets.get(0).getOutputStream().write(new byte[20_000_000]);

    assertThat(RawHttp.answer(send(MANY))).startsWith("HTTP/1.1 200");
  }

  @Test
  void those_of_a_connection_that_is_closed_count_no_longer() throws IOException {
    String closes = "GET /healthz HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n";
    for (int i = 0; i < 3; i++) {
      await().until(() -> RawHttp.answer(send(closes + MANY)).startsWith("HTTP/1.1 200"));
    }
  }

  private InputStream send(String requests) throws IOException {
    Socket socket = new Socket(api.base().getHost(), api.base().getPort());
    sockets.add(socket);
    socket.setSoTimeout(20_000);
    socket.getOutputStream().write(requests.getBytes(US_ASCII));
    return new BufferedInputStream(socket.getInputStream());
  }
}
