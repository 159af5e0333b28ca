package dev.agwp.server.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.caller.Scope;
import dev.agwp.server.http.ErrorLeakTest;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A server without credentials serves only requests that come directly from its own machine. */
final class LocalRequestsTest {
  private static final TestDatabase WITHOUT_TOKENS = TestDatabase.sqlite();
  private static final TestDatabase WITH_TOKEN = TestDatabase.sqlite();
  private static RawHttp open;
  private static RawHttp anonymous;
  private static RawHttp secured;
  private static String bearer;

  @BeforeAll
  static void serve() {
    open = new RawHttp(WITHOUT_TOKENS.serve().base());
    anonymous = new RawHttp(WITHOUT_TOKENS.serve(new AccessOptions(false, true, List.of(), 0, 0, Set.of())).base());
    bearer = "\r\nAuthorization: Bearer " + WITH_TOKEN.aToken("ci", Scope.ENQUEUE, Scope.READ);
    secured = new RawHttp(WITH_TOKEN.serve().base());
  }

  @AfterAll
  static void stop() {
    WITHOUT_TOKENS.close();
    WITH_TOKEN.close();
  }

  static List<String> foreign() {
    return List.of("Host: other.example:8080", "Host: other.example\r\nOrigin: http://other.example", "Host: localhost.other.example",
        "Host: 127.0.0.1.other.example", "Host: notlocalhost", "Host: 203.0.113.9", "Host: localhost\r\nX-Forwarded-For: 203.0.113.9",
        "Host: localhost\r\nforwarded: for=203.0.113.9", "Host: localhost\r\nX-Forwarded-Host: other.example",
        "Host: localhost\r\nX-Forwarded-Proto: https", "Host: localhost\r\nX-Real-IP: 203.0.113.9", "Host: localhost\r\nVia: 1.1 proxy",
        "Host: other.example\r\nAuthorization: Basic dTpw");
  }

  @ParameterizedTest
  @MethodSource("foreign")
  void foreign_request_reads_and_changes_nothing(String headers) {
    long before = WITHOUT_TOKENS.number("select count(*) from job");

    for (String response : List.of(enqueue(open, headers), get(open, "/v1/jobs", headers), get(open, "/metrics", headers))) {
      ErrorLeakTest.assertProblem(response, 403, "permission_denied");
      assertThat(response).contains("token create", "--allow-anonymous");
    }
    assertThat(WITHOUT_TOKENS.number("select count(*) from job")).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"localhost", "LocalHost:9", "localhost.", "agwp.localhost:8080", "127.0.0.1:8080", "127.0.1.1", "[::1]:8080", "0.0.0.0:80"})
  void loopback_host_is_served(String host) {
    assertThat(enqueue(open, "Host: " + host + "\r\nOrigin: http://" + host)).startsWith("HTTP/1.1 201");
    assertThat(get(secured, "/metrics", "Host: " + host)).startsWith("HTTP/1.1 200");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Host: 203.0.113.9:8080", "Host: localhost\r\nX-Forwarded-For: 203.0.113.9"})
  void probes_tokens_and_anonymous_access_work_from_anywhere(String headers) {
    assertThat(get(open, "/healthz", headers)).startsWith("HTTP/1.1 200");
    assertThat(get(open, "/readyz", headers)).startsWith("HTTP/1.1 200");
    assertThat(enqueue(anonymous, headers)).startsWith("HTTP/1.1 201");
    assertThat(get(anonymous, "/metrics", headers)).startsWith("HTTP/1.1 200");
    assertThat(enqueue(secured, headers + bearer)).startsWith("HTTP/1.1 201");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Host: other.example", "Host: localhost\r\nX-Forwarded-For: 203.0.113.9"})
  void metrics_of_a_loopback_server_need_a_token_from_elsewhere(String headers) {
    ErrorLeakTest.assertProblem(get(secured, "/metrics", headers), 401, "unauthenticated");
    assertThat(get(secured, "/metrics", headers + bearer)).startsWith("HTTP/1.1 200");
  }

  private static String get(RawHttp server, String path, String headers) {
    return server.send("GET " + path + " HTTP/1.1\r\n" + headers + "\r\n\r\n");
  }

  private static String enqueue(RawHttp server, String headers) {
    return server.send("POST /v1/jobs HTTP/1.1\r\n" + headers + "\r\nContent-Length: 14\r\n\r\n{\"queue\": \"q\"}");
  }
}
