package dev.agwp.server.http.grizzly;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The table of server/docs/security.md: a request that a proxy may take for part of another is never served. */
@Thorough
final class SmugglingTest {
  private static final TestDatabase DATABASE = TestDatabase.sqlite();
  private static final String POST = "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";
  private static final String HIDDEN = POST + "Content-Length: 14\r\n\r\n{\"queue\": \"q\"}";
  private static final String AS_BODY = "Content-Length: " + HIDDEN.length() + "\r\n\r\n" + HIDDEN;
  private static final String NO_CHUNKS = "0\r\n\r\n";
  private static final String SIZE = Integer.toHexString(HIDDEN.length()) + "\r\n";
  private static final String AS_CHUNK = SIZE + HIDDEN + "\r\n" + NO_CHUNKS;
  private static final String HEALTH = "GET /healthz HTTP/1.1\r\nHost: localhost\r\n";
  private static final Pattern STATUS = Pattern.compile("HTTP/1\\.[01] (\\d{3})");
  private static Api api;

  @BeforeAll
  static void serve() {
    api = DATABASE.serve();
  }

  @AfterAll
  static void stop() {
    DATABASE.close();
  }

  static Stream<Arguments> ambiguous() {
    String behindChunks = "Content-Length: " + (NO_CHUNKS + HIDDEN).length() + "\r\n\r\n" + NO_CHUNKS + HIDDEN;
    String inAChunk = "Content-Length: " + SIZE.length() + "\r\n\r\n" + AS_CHUNK;
    Stream<Arguments> disguised = Stream.of("Transfer-Encoding : chunked", "Transfer-Encoding:\r\n chunked", "X: a\nTransfer-Encoding: chunked",
        "X: a\rTransfer-Encoding: chunked", "Transfer-Encoding: \u000bchunked", "Transfer-Encoding: xchunked", "Transfer-Encoding: chunked, identity",
        "Transfer-Encoding: chunked\r\nTransfer-Encoding: identity")
        .map(header -> Arguments.of("TE.TE " + header, POST + header + "\r\n" + inAChunk));
    String job = "{\"queue\": \"q\"}";
    String beforeTrailers = POST + "Transfer-Encoding: chunked\r\n\r\n" + Integer.toHexString(job.length()) + "\r\n" + job + "\r\n0\r\n";
    // Grizzly before 5.0.2 is reported to read such lines otherwise than a proxy does.
    Stream<Arguments> trailers = Stream.of("a", "a\r\n\r\nb: c", "a: b\n", "a: b\rc", "a : b", " a: b", ": b", "a: b\r\n c")
        .map(line -> Arguments.of("the trailer " + line, beforeTrailers + line + "\r\n\r\n" + HIDDEN));
    return Stream.concat(Stream.concat(disguised, trailers), Stream.of(
        Arguments.of("a tab in the path", POST.replace("jobs", "j\tobs") + AS_BODY),
        Arguments.of("a version behind a tab in the query", POST.replace("jobs", "jobs?a\tHTTP/1.0") + AS_BODY),
        Arguments.of("CL.TE", POST + "Transfer-Encoding: chunked\r\n" + behindChunks),
        Arguments.of("TE.CL", POST + "Transfer-Encoding: chunked\r\n" + inAChunk),
        Arguments.of("CL.CL, the short one first", POST + "Content-Length: 0\r\n" + AS_BODY),
        Arguments.of("CL.CL, the short one last", POST + AS_BODY.replaceFirst("\r\n", "\r\nContent-Length: 0\r\n")),
        Arguments.of("a length with a space before its colon", HEALTH + AS_BODY.replaceFirst(":", " :")),
        Arguments.of("a length with a sign", HEALTH + AS_BODY.replaceFirst(": ", ": +")),
        Arguments.of("chunks in HTTP/1.0", POST.replace("1.1", "1.0") + "Connection: keep-alive\r\nTransfer-Encoding: chunked\r\n\r\n" + HIDDEN),
        Arguments.of("LF in an extension", POST + "Transfer-Encoding: chunked\r\n\r\n2;\n{}\r\n" + NO_CHUNKS + HIDDEN),
        Arguments.of("a size that overflows", POST + "Transfer-Encoding: chunked\r\n\r\n10000000000000000\r\n\r\n" + HIDDEN),
        Arguments.of("a trailer that is a request", POST + "Transfer-Encoding: chunked\r\n\r\n0\r\n" + HIDDEN)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("ambiguous")
  void a_request_whose_end_is_in_doubt_is_refused_and_nothing_behind_it_is_read(String what, String request) throws IOException {
    List<String> before = DATABASE.everything();

    assertThat(statuses(request)).containsExactly(400);
    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  static Stream<Arguments> unwanted() {
    return Stream.of(
        Arguments.of("of a GET", HEALTH + AS_BODY, 200),
        Arguments.of("of a GET, in chunks", HEALTH + "Transfer-Encoding: chunked\r\n\r\n" + AS_CHUNK, 200),
        Arguments.of("of a HEAD", HEALTH.replace("GET", "HEAD") + AS_BODY, 200),
        Arguments.of("of a file of the dashboard", HEALTH.replace("healthz", "ui/main.js") + AS_BODY, 200),
        Arguments.of("of an offer of HTTP/2", HEALTH + "Connection: Upgrade\r\nUpgrade: h2c\r\n" + AS_BODY, 200),
        Arguments.of("of a length that Connection names", HEALTH + "Connection: Content-Length\r\n" + AS_BODY, 200),
        Arguments.of("of no operation", POST.replace("jobs", "nothing") + AS_BODY, 404),
        Arguments.of("of a method that is not served", HEALTH.replace("GET", "DELETE") + AS_BODY, 405),
        Arguments.of("of a type that is not read", POST.replace("application/json", "text/plain") + AS_BODY, 415),
        Arguments.of("of a caller that is refused", POST + "Authorization: Bearer agwp_x\r\n" + AS_BODY, 401));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("unwanted")
  void a_body_that_nobody_wants_is_not_read_as_a_request(String what, String request, int status) throws IOException {
    List<String> before = DATABASE.everything();

    // The second is the answer to what ends the conversation.
    assertThat(statuses(request)).isIn(List.of(status), List.of(status, 200));
    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  static Stream<Arguments> lastOnes() {
    String ofOld = HEALTH.replace("1.1", "1.0") + "Connection: keep-alive\r\n";
    return Stream.of(
        Arguments.of("chunks", HEALTH + "Transfer-Encoding: chunked\r\n\r\n" + NO_CHUNKS, 200),
        Arguments.of("chunks in HTTP/1.0, which has none", ofOld + "Transfer-Encoding: chunked\r\n\r\n", 200),
        Arguments.of("a wish to close", HEALTH + "Connection: close\r\n\r\n", 200),
        Arguments.of("a wish to close among others", HEALTH + "Connection: TE,\tClose , x\r\nTE: trailers\r\n\r\n", 200),
        Arguments.of("a wish to close in a second header", HEALTH + "Connection: keep-alive\r\nConnection: close\r\n\r\n", 200),
        Arguments.of("a refusal", POST + "\r\n", 400));
  }

  /** Many times, since the next request would have to be quicker than the end of the connection. */
  @ParameterizedTest(name = "{0}")
  @MethodSource("lastOnes")
  void nothing_is_done_for_what_comes_behind_the_last_answer_of_a_connection(String what, String request, int status) throws IOException {
    List<String> before = DATABASE.everything();

    for (int i = 0; i < 100; i++) {
      assertThat(statuses(request + HIDDEN)).containsExactly(status);
    }
    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  @Test
  void the_same_request_is_served_where_it_is_not_hidden() throws IOException {
    assertThat(statuses(HEALTH + "\r\n" + HIDDEN)).containsExactly(200, 201, 200);
    assertThat(statuses(HEALTH + "Connection: TE, not-close, closer\r\n\r\n" + HIDDEN)).containsExactly(200, 201, 200);
  }

  /** Of all answers, until the server has closed the connection. */
  private static List<Integer> statuses(String request) throws IOException {
    try (Socket socket = new Socket(api.base().getHost(), api.base().getPort())) {
      socket.setSoTimeout(20_000);
      socket.getOutputStream().write((request + HEALTH + "Connection: close\r\n\r\n").getBytes(ISO_8859_1));
      String answers = new String(socket.getInputStream().readAllBytes(), ISO_8859_1);
      return STATUS.matcher(answers).results().map(status -> Integer.valueOf(status.group(1))).toList();
    }
  }
}
