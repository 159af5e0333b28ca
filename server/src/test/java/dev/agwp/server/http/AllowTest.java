package dev.agwp.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.Contract;
import dev.agwp.testing.CiTier;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What `Allow` says of a path is what the path does. */
@CiTier
final class AllowTest {
  private static final TestDatabase DATABASE = TestDatabase.sqlite();
  private static final Set<String> METHODS =
      Set.of("GET", "HEAD", "POST", "PATCH", "PUT", "DELETE", "OPTIONS", "TRACE", "BREW", "get");
  private static final Pattern ALLOW = Pattern.compile("\r\nAllow: ([A-Z, ]*)\r\n");
  private static RawHttp raw;

  @BeforeAll
  static void serve() {
    raw = new RawHttp(DATABASE.serve().base());
  }

  @AfterAll
  static void stop() {
    DATABASE.close();
  }

  /** Each path of the contract, and the methods that the document says a request for it may have. */
  private static Map<String, Set<String>> promised() {
    Map<String, Set<String>> promised = new TreeMap<>();
    Contract contract = Contract.load();
    contract.operations().forEach(asked -> contract.operations().stream()
        .filter(operation -> asked.path().matches(operation.path().replaceAll("\\{[^}]*}", "[^/]+")))
        .forEach(operation -> promised.computeIfAbsent(asked.path().replaceAll("[{}]", ""), path -> new TreeSet<>())
            .addAll(operation.method().equalsIgnoreCase("get") ? Set.of("GET", "HEAD") : Set.of(operation.method().toUpperCase(Locale.ROOT)))));
    return promised;
  }

  static Stream<String> pathsOfTheContract() {
    return promised().keySet().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("pathsOfTheContract")
  void a_path_of_the_contract_allows_what_the_document_has(String path) {
    assertAllows(path, promised().get(path));
    assertAllows(path + "/", promised().get(path));
    assertAllows(path + ";a=b", promised().get(path));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"/", "/healthz", "/healthz/", "/readyz", "/metrics", "/openapi.yaml", "/docs", "/docs/", "/docs/start.js",
      "/docs/openapi.json", "/agwp.proto", "/docs/swagger-ui.css", "/ui", "/ui/main.js", "http://b/healthz"})
  void a_path_beside_the_contract_allows_reading(String path) {
    assertAllows(path, Set.of("GET", "HEAD"));
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"/v1/nothing", "/v1", "//v1/jobs", "/V1/jobs", "/docs/a/b", "*", "healthz"})
  void an_unknown_path_allows_nothing(String path) {
    for (String method : METHODS) {
      String answer = ask(method, path);
      if (ServedPaths.METHODS.contains(method)) {
        assertThat(answer).as(method).startsWith("HTTP/1.1 404");
      } else {
        ErrorLeakTest.assertProblem(answer, 405, "method_not_allowed");
        assertThat(allowed(answer)).as(method).isEmpty();
      }
    }
  }

  private static void assertAllows(String path, Set<String> methods) {
    List<String> before = DATABASE.everything();
    for (String method : METHODS) {
      String answer = ask(method, path);
      if (methods.contains(method)) {
        assertThat(answer).as(method).doesNotStartWith("HTTP/1.1 405");
      } else {
        assertThat(answer).as(method).startsWith("HTTP/1.1 405");
        assertThat(allowed(answer)).as(method).isEqualTo(new TreeSet<>(methods));
      }
    }
    assertThat(DATABASE.everything()).isEqualTo(before);
  }

  private static Set<String> allowed(String answer) {
    Matcher allow = ALLOW.matcher(answer);
    assertThat(allow.find()).as(answer).isTrue();
    return allow.group(1).isEmpty() ? Set.of() : new TreeSet<>(Set.of(allow.group(1).split(", ")));
  }

  private static String ask(String method, String path) {
    boolean hasBody = Set.of("POST", "PATCH", "PUT").contains(method);
    return raw.send(method + " " + path + " HTTP/1.1", hasBody ? "Content-Type: application/json\r\nContent-Length: 2\r\n" : "",
        hasBody ? new byte[] {'{', '}'} : new byte[0]);
  }
}
