package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.http.ErrorLeakTest;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a server says to browsers (ADR-0056). What Chromium makes of it, the tests of the SDK for TypeScript show. */
final class AllowedOriginsTest {
  private static final String APP = "https://app.example";
  private static final AllowedOrigins LISTED = AllowedOrigins.of(List.of(APP, " HTTP://Local.Example:80", "http://[::1]:5173"));
  private static final String ASKS = "Access-Control-Request-Method: POST\r\nAccess-Control-Request-Headers: authorization,content-type\r\n";
  private static final TestDatabase DATABASE = TestDatabase.sqlite();
  private static RawHttp server;
  private static String bearer;

  @BeforeAll
  static void serve() {
    bearer = "Authorization: Bearer " + DATABASE.aToken("page", Scope.ENQUEUE, Scope.READ) + "\r\n";
    server = new RawHttp(DATABASE.serve(LISTED, CallLimits.DEFAULT).base());
  }

  @AfterAll
  static void stop() {
    DATABASE.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {APP, "http://local.example", "http://[::1]:5173"})
  void a_browser_is_told_without_a_credential_that_a_page_of_a_listed_origin_may_call(String origin) {
    String answer = ask(server, "OPTIONS /v1/jobs", from(origin) + ASKS);

    assertThat(answer).startsWith("HTTP/1.1 204").endsWith("\r\n\r\n").contains("\r\nAccess-Control-Allow-Methods: GET, HEAD, POST, PATCH\r\n",
        "\r\nAccess-Control-Allow-Headers: Authorization, *\r\n", "\r\nAccess-Control-Max-Age: 600\r\n");
    assertReadable(answer, origin);
  }

  @Test
  void a_page_of_a_listed_origin_needs_a_credential_as_anybody_and_can_read_each_refusal() {
    assertReadable(enqueue(server, from(APP) + bearer), 201);
    assertReadable(enqueue(server, from(APP)), 401);
    assertReadable(ask(server, "POST /v1/jobs/none/cancel", from(APP) + bearer), 403);
    assertReadable(ask(server, "GET /v1/nothing", from(APP) + bearer), 404);
    assertReadable(ask(server, "OPTIONS /v1/jobs", from(APP)), 405);
    assertReadable(ask(server, "GET /v1/jobs?queue=a|b", from(APP) + bearer), 400);
    assertReadable(ask(server, "POST /v1/jobs", from(APP) + bearer + "Content-Length: 99999999\r\n"), 413);
  }

  @Test
  void a_page_learns_from_a_server_with_too_many_calls_when_to_come_again() {
    RawHttp full = new RawHttp(DATABASE.serve(LISTED, new CallLimits(Duration.ofSeconds(10), 0, CallLimits.DEFAULT.shedAfter())).base());

    assertReadable(ask(full, "OPTIONS /v1/jobs", from(APP) + ASKS), 204);
    String refused = enqueue(full, from(APP) + bearer);
    assertReadable(refused, 503);
    assertThat(refused).contains("\r\nRetry-After: 1\r\n");
  }

  @ParameterizedTest
  @ValueSource(strings = {"https://evil.example", "http://app.example", "https://app.example:8443", "https://app.example.evil.example",
      "https://sub.app.example", "null", "http://localhost:81", "http://not-localhost"})
  void a_page_of_another_origin_reads_nothing_and_changes_nothing(String origin) {
    long before = DATABASE.number("select count(*) from job");

    for (String answer : List.of(ask(server, "OPTIONS /v1/jobs", from(origin) + ASKS), enqueue(server, from(origin) + bearer),
        enqueue(server, from(origin) + bearer + "Sec-Fetch-Site: same-site\r\n"))) {
      ErrorLeakTest.assertProblem(answer, 403, "permission_denied");
      assertThat(answer).contains("--allow-origin").doesNotContainIgnoringCase("Access-Control");
    }
    assertThat(ask(server, "GET /v1/jobs", from(origin) + bearer)).startsWith("HTTP/1.1 403").contains("\r\nVary: Origin\r\n")
        .doesNotContainIgnoringCase("Access-Control");
    assertThat(DATABASE.number("select count(*) from job")).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1;x/jobs/none/cancel", "/%761/jobs/none/cancel", "/ui/../v1/jobs/none/cancel"})
  void a_page_of_another_origin_is_refused_however_it_writes_the_path(String path) {
    ErrorLeakTest.assertProblem(ask(server, "POST " + path, from("https://other.example") + bearer), 403, "permission_denied");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "Origin: http://localhost\r\n", "Origin: https://proxy.example\r\nSec-Fetch-Site: same-origin\r\n"})
  void programs_and_the_dashboard_need_not_be_listed(String headers) {
    assertThat(enqueue(server, headers + bearer)).startsWith("HTTP/1.1 201").contains("\r\nVary: Origin\r\n")
        .doesNotContainIgnoringCase("Access-Control");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/metrics", "/ui", "/readyz"})
  void what_is_beside_the_api_is_opened_to_no_page(String path) {
    assertThat(ask(server, "HEAD " + path, from(APP))).startsWith("HTTP/1.1 200").doesNotContainIgnoringCase("Access-Control");
  }

  @Test
  void default_server_rejects_every_origin_but_its_own() {
    RawHttp unlisted = new RawHttp(DATABASE.serve().base());
    long before = DATABASE.number("select count(*) from job");

    for (String response : List.of(ask(unlisted, "OPTIONS /v1/jobs", from(APP) + ASKS), enqueue(unlisted, from(APP) + bearer),
        enqueue(unlisted, from("null") + bearer), ask(unlisted, "GET /v1/jobs", from(APP) + bearer))) {
      ErrorLeakTest.assertProblem(response, 403, "permission_denied");
      assertThat(response).contains("--allow-origin").doesNotContain("Access-Control");
    }
    assertThat(DATABASE.number("select count(*) from job")).isEqualTo(before);
    assertThat(enqueue(unlisted, from("http://localhost") + bearer)).startsWith("HTTP/1.1 201");
    assertThat(ask(unlisted, "GET /ui/main.js", from("http://proxy.example"))).startsWith("HTTP/1.1 200");
    String throughTlsProxy = from("https://proxy.example") + "Sec-Fetch-Site: same-origin\r\nX-Forwarded-Proto: https\r\n";
    assertThat(enqueue(unlisted, throughTlsProxy + bearer)).startsWith("HTTP/1.1 201");
  }

  @ParameterizedTest
  @ValueSource(strings = {"*", "null", "app.example", "https://*.example", "https://app.example/", "https://app.example/page", "https://",
      "https://me@app.example", "https://app.example:0", "https://app.example:65536", "https://app.example?a", "ftp://app.example", " "})
  void what_is_no_origin_is_refused_with_an_example(String given) {
    assertThatThrownBy(() -> AllowedOrigins.of(List.of(APP, given))).hasMessageContainingAll("such as https://app.example", "'" + given + "'");
  }

  private static void assertReadable(String answer, int status) {
    assertThat(answer).startsWith("HTTP/1.1 " + status);
    assertReadable(answer, APP);
  }

  private static void assertReadable(String answer, String origin) {
    assertThat(answer).containsOnlyOnce("\r\nAccess-Control-Allow-Origin: " + origin + "\r\n")
        .contains("\r\nAccess-Control-Expose-Headers: *\r\n", "\r\nVary: Origin\r\n").doesNotContainIgnoringCase("Allow-Credentials");
  }

  private static String from(String origin) {
    return "Origin: " + origin + "\r\n";
  }

  private static String ask(RawHttp at, String methodAndPath, String headers) {
    return at.send(methodAndPath + " HTTP/1.1", headers, new byte[0]);
  }

  /** Without a Content-Type, as any page can have a browser send it unasked. */
  private static String enqueue(RawHttp at, String headers) {
    byte[] body = "{\"queue\": \"q\"}".getBytes(StandardCharsets.UTF_8);
    return at.send("POST /v1/jobs HTTP/1.1", headers + "Content-Length: " + body.length + "\r\n", body);
  }
}
