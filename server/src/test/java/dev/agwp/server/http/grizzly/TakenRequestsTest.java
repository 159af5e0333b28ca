package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.access.AccessOptions;
import dev.agwp.server.http.ErrorLeakTest;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests that look odd and are right: RFC 9110 and 9112 want them taken. What looks like them and is wrong is in {@link BadInputTest}. */
final class TakenRequestsTest {
  private static final TestDatabase DATABASE = TestDatabase.sqlite();
  private static final String BODY = "{\"queue\": \"q\"}";
  private static final String POST = "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";
  private static final String WHOLE = POST + "Content-Length: " + BODY.length() + "\r\n\r\n" + BODY;
  private static final String CHUNKED = POST + "Transfer-Encoding: chunked\r\n\r\n";
  private static final String BEYOND_ASCII = "\u0080b\u00e4\u00ff";
  private static Api api;
  private static RawHttp raw;
  private static RawHttp anonymous;

  @BeforeAll
  static void serve() {
    api = DATABASE.serve();
    raw = new RawHttp(api.base());
    anonymous = new RawHttp(DATABASE.serve(new AccessOptions(false, true, List.of(), 0, 0, Set.of())).base());
  }

  @AfterAll
  static void stop() {
    DATABASE.close();
  }

  /** RFC 9110, 5.5. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"X-Anything", "User-Agent", "Referer", "Cookie", "Accept-Language", "Accept-Charset", "Accept-Encoding", "If-Match",
      "If-Modified-Since", "Range", "Upgrade", "Connection", "Cache-Control", "Date", "Content-Language",
      "Authorization", "Expect"})
  void a_header_may_hold_bytes_beyond_ascii(String name) {
    String request = WHOLE.replace("\r\nHost", "\r\n" + name + ": " + BEYOND_ASCII + "\r\nHost");

    assertThat(raw.send(request)).startsWith("HTTP/1.1 201");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"Accept, 406, not_acceptable", "Content-Type, 415, unsupported_media_type",
      "Content-Encoding, 415, unsupported_media_type", "Host, 400, invalid_argument", "Content-Length, 400, invalid_argument",
      "Transfer-Encoding, 400, invalid_argument"})
  void where_a_value_has_a_form_bytes_beyond_ascii_are_none_of_it(String name, int status, String code) {
    List<String> before = DATABASE.everything();
    String without = WHOLE.replaceAll("\r\n" + name + ": [^\r]*", "");

    ErrorLeakTest.assertProblem(raw.send(without.replace("\r\n\r\n", "\r\n" + name + ": chunked" + BEYOND_ASCII + "\r\n\r\n")), status, code);

    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  /** Proxies, browsers and client libraries, on a server that asks for nothing of it. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"Authorization: Basic dTpw", "Authorization: Bearer a.b.c", "Expect: the-unexpected"})
  void what_others_add_to_a_request_is_read_over(String header) {
    assertThat(raw.send(WHOLE.replace("\r\nHost", "\r\n" + header + "\r\nHost"))).startsWith("HTTP/1.1 201");
  }

  @ParameterizedTest
  @CsvSource({"HTTP/1.1, 'Host: localhost', 100, 200", "HTTP/1.0, 'X: a', 100, 200", "HTTP/1.1, 'Host: localhost', 101, 400"})
  void a_request_may_have_a_hundred_headers(String protocol, String first, int headers, int status) {
    String request = "GET /v1/queues " + protocol + "\r\n" + first + "\r\n" + "X: a\r\n".repeat(headers - 1) + "\r\n";

    assertThat(raw.send(request)).startsWith("HTTP/1.1 " + status);
  }

  /** RFC 9112, 6.1. */
  @Test
  void a_long_answer_has_its_length_since_http_1_0_knows_no_chunks() {
    String much = "YWJj".repeat(5_000);
    String jobId = api.post("/v1/jobs", "{\"queue\": \"long\", \"payload\": {\"a\": \"" + much + "\"}}").ok().get("job_id").asText();
    api.post("/v1/jobs/claim", "{\"queues\": [\"long\"], \"worker\": \"w\"}").ok();
    api.call("complete", jobId, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"" + much + "\"}").ok();

    assertThat(List.of("/v1/jobs/" + jobId, "/v1/jobs/" + jobId + "/attestation", "/metrics", "/openapi.yaml", "/ui/operate.js")).allSatisfy(path -> {
      String[] headAndBody = raw.send("GET " + path + " HTTP/1.0\r\n\r\n").split("\r\n\r\n", 2);
      assertThat(headAndBody[0]).startsWith("HTTP/1.1 200").doesNotContain("chunked")
          .containsOnlyOnce("Content-Length: " + headAndBody[1].getBytes(StandardCharsets.UTF_8).length);
    });
  }

  @Test
  void a_browser_may_bring_cookies_of_15_kib() {
    assertThat(raw.send(WHOLE.replace("\r\nHost", "\r\nCookie: a=" + "b".repeat(15 * 1024) + "\r\nHost"))).startsWith("HTTP/1.1 201");
  }

  /** RFC 3986, 3.2.2: more than Java takes for one, such as the names of containers. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"my_service", "my_service:8080", "-", "", "a..b", "a~b", "a%41", "a;b", "a,b", "1.2.3.4", "[::1]:80", "::1", "*"})
  void a_server_may_be_called_by_any_name(String host) {
    String answer = anonymous.send(WHOLE.replace("Host: localhost", "Host: " + host));

    assertThat(answer).startsWith("HTTP/1.1 201");
  }

  @Test
  void a_request_id_with_bytes_beyond_ascii_is_replaced_by_a_new_one() {
    String answer = raw.send(WHOLE.replace("\r\nHost", "\r\nX-Request-Id: a" + BEYOND_ASCII + "\r\nHost"));

    assertThat(answer).startsWith("HTTP/1.1 201").containsPattern("\r\nX-Request-Id: [0-9a-f-]{36}\r\n");
  }

  /** RFC 9112, 2.2. */
  @Test
  void empty_lines_before_a_request_are_left_out_wherever_they_are_cut() throws IOException {
    for (String empty : List.of("\r\n", "\r\n".repeat(Limits.EMPTY_LINES_MAX))) {
      String request = empty + WHOLE;
      for (int cut = 0; cut <= empty.length() + 1; cut++) {
        try (Socket socket = connect()) {
          send(socket, WHOLE + request.substring(0, cut));
          assertThat(RawHttp.answer(socket.getInputStream())).startsWith("HTTP/1.1 201");
          send(socket, request.substring(cut) + "\r\n" + WHOLE);
          assertThat(RawHttp.answer(socket.getInputStream())).as("cut at %s", cut).startsWith("HTTP/1.1 201");
          assertThat(RawHttp.answer(socket.getInputStream())).as("the next one").startsWith("HTTP/1.1 201");
        }
      }
    }
  }

  /** RFC 9112, 7.1.1. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"e;a", "e;a=b", "e;a=b;c", "e;a=\"b\"", "e;a=\"b;c\\\"d\"", "e ; a = b", "e;", "E;a", "00e;a", "e;a=\u00e4\u00ff", " e",
      "e ", "00000000e"})
  void a_chunk_may_have_extensions(String size) {
    assertThat(raw.send(CHUNKED + size + "\r\n" + BODY + "\r\n0;end=\"x\"\r\n\r\n")).startsWith("HTTP/1.1 201");
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"e;a=\"b", "e;\"", "e;a=\"b\\\"", "e;a=\"b\";c=\""})
  void an_extension_whose_quotes_do_not_end_is_refused(String size) {
    List<String> before = DATABASE.everything();

    ErrorLeakTest.assertProblem(raw.send(CHUNKED + size + "\r\n" + BODY + "\r\n0\r\n\r\n"), 400, "invalid_argument");

    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  @Test
  void zeros_before_a_content_length_are_no_digits_of_it() {
    assertThat(raw.send(WHOLE.replace("Content-Length: ", "Content-Length: " + "0".repeat(30)))).startsWith("HTTP/1.1 201");
  }

  @Test
  void extensions_and_trailers_are_read_over_up_to_their_limit() {
    String longest = CHUNKED + "e;" + "a".repeat(Limits.CHUNKS_ASIDE_BYTES_MAX - 4) + "\r\n" + BODY + "\r\n0\r\nX: y\r\n\r\n";
    assertThat(raw.send(longest)).startsWith("HTTP/1.1 201");

    List<String> before = DATABASE.everything();
    ErrorLeakTest.assertProblem(raw.send(longest.replace("e;", "e;b")), 400, "invalid_argument");
    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  @Test
  void chunks_with_extensions_and_trailers_are_read_wherever_they_are_cut() throws IOException {
    String request = CHUNKED + "4;a=\"b;c\"\r\n" + BODY.substring(0, 4) + "\r\na ; d\r\n" + BODY.substring(4) + "\r\n0;e\r\nX: y\r\nZ:\r\n\r\n";
    List<Socket> clients = new ArrayList<>();
    try (Socket other = connect()) {
      for (int cut = 1; cut < request.length(); cut++) {
        clients.add(connect());
        send(clients.get(cut - 1), request.substring(0, cut));
      }
      // Answered after the server has read what came before.
      send(other, "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n");
      assertThat(RawHttp.answer(other.getInputStream())).startsWith("HTTP/1.1 200");
      for (int cut = 1; cut < request.length(); cut++) {
        send(clients.get(cut - 1), request.substring(cut));

        assertThat(RawHttp.answer(clients.get(cut - 1).getInputStream())).as("cut at %s", cut).startsWith("HTTP/1.1 201");
      }
    } finally {
      for (Socket client : clients) {
        client.close();
      }
    }
  }

  /** RFC 9112, 3.2.2. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({"http://b/healthz, 200", "https://b:1/healthz, 200", "http://b, 200", "http://localhost/v1/jobs?page_size=1, 200",
      "http://b/v1/nothing, 404"})
  void a_request_may_name_the_whole_uri(String target, int status) {
    assertThat(raw.send("GET " + target + " HTTP/1.1", "", new byte[0])).startsWith("HTTP/1.1 " + status);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"HEAD /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n", "HEAD /v1/jobs HTTP/1.1\r\nHost: localhost\r\n\r\n",
      "HEAD /v1/nothing HTTP/1.1\r\nHost: localhost\r\n\r\n", "HEAD /v1/%zz HTTP/1.1\r\nHost: localhost\r\n\r\n",
      "HEAD /v1/jobs HTTP/1.1\r\nHost : a\r\n\r\n",
      "HEAD /metrics HTTP/1.1\r\nHost: localhost\r\n\r\n", "HEAD / HTTP/1.1\r\nHost: localhost\r\nAccept: text/html\r\n\r\n"})
  void an_answer_to_head_has_no_body(String request) throws IOException {
    try (Socket socket = connect()) {
      send(socket, request);
      socket.shutdownOutput();
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);

      assertThat(answer).startsWith("HTTP/1.1 ").endsWith("\r\n\r\n").containsOnlyOnce("\r\n\r\n");
    }
  }

  /** RFC 9110, 6.6.1. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"GET /v1/queues HTTP/1.1\r\nHost: localhost\r\n\r\n", "GET /v1/%zz HTTP/1.1\r\nHost: localhost\r\n\r\n",
      "GET /v1/jobs HTTP/1.1\r\n\r\n",
      "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\nx\r\n"})
  void every_answer_says_when_it_was_made(String request) {
    assertThat(raw.send(request)).containsPattern("\r\nDate: [A-Z][a-z]{2}, \\d\\d [A-Z][a-z]{2} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT\r\n");
  }

  private static Socket connect() throws IOException {
    Socket socket = new Socket(api.base().getHost(), api.base().getPort());
    socket.setSoTimeout(20_000);
    socket.setTcpNoDelay(true);
    return socket;
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.ISO_8859_1));
    socket.getOutputStream().flush();
  }
}
