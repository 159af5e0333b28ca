package dev.agwp.server.access;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import ch.qos.logback.classic.Level;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWK;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import dev.agwp.testing.WallClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Where the keys of an issuer come from, and what becomes of a server whose issuer misbehaves. */
@CiTier
final class IssuerKeysTest {
  private static final TestIssuer ISSUER = new TestIssuer();
  private static final TestIssuer NEXT = new TestIssuer();
  private static final Map<String, Object> AS_EVER = Map.of();
  /** More often than one read may take, so that only the limit of the whole ends it. */
  private static final int DRIP_EVERY_MS = 200;

  @TempDir
  private Path folder;

  private static Api serve(TestDatabase database, String jwks) {
    return database.serve(new AccessOptions(false, false, List.of(TestIssuer.trusted(jwks)), 0, 0, Set.of()));
  }

  /** A server of keys that answers what it was last told to, and counts. */
  private static final class KeyServer implements AutoCloseable {
    private final HttpServer http;
    private final AtomicInteger asked = new AtomicInteger();
    private volatile int status = 200;
    private volatile String body;
    private volatile String accepted;
    private volatile String query;

    private KeyServer(String body) throws IOException {
      this.body = body;
      http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      http.createContext("/jwks", exchange -> {
        asked.incrementAndGet();
        accepted = exchange.getRequestHeaders().getFirst("Accept");
        query = exchange.getRequestURI().getQuery();
        byte[] bytes = this.body.getBytes(StandardCharsets.UTF_8);
        exchange.getResponseHeaders().set("Location", "/elsewhere");
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
      });
      http.createContext("/elsewhere", exchange -> {
        byte[] bytes = ISSUER.jwks().getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
      });
      http.start();
    }

    private String url() {
      return "http://127.0.0.1:" + http.getAddress().getPort() + "/jwks";
    }

    @Override
    public void close() {
      http.stop(0);
    }
  }

  @Test
  void a_server_starts_with_a_file_that_has_no_key_yet() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = serve(database, Files.writeString(folder.resolve("jwks.json"), "{\"keys\": []}").toString());

      api.as(ISSUER.token(AS_EVER)).get("/v1/queues").refused(401, "unauthenticated");
    }
  }

  @Test
  @Extended
  void a_file_of_keys_that_changes_is_read_again_within_seconds_and_a_broken_one_changes_nothing() throws IOException {
    Path file = Files.writeString(folder.resolve("jwks.json"), ISSUER.jwks());
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = serve(database, file.toString());

      Files.writeString(file, "{\"keys\": [");
      api.as(ISSUER.token(AS_EVER)).get("/v1/queues").ok();
      await().during(3, SECONDS).atMost(WallClock.seconds(5), SECONDS)
          .until(() -> api.as(ISSUER.token(AS_EVER)).get("/v1/queues").status() == 200);

      Files.writeString(file, NEXT.jwks());
      await().atMost(WallClock.seconds(5), SECONDS).until(() -> api.as(NEXT.token(AS_EVER)).get("/v1/queues").status() == 200);
      api.as(ISSUER.token(Map.of("jti", "another"))).get("/v1/queues").refused(401, "unauthenticated");
    }
  }

  @Test
  void a_file_that_holds_no_keys_is_refused_at_the_start() throws IOException {
    Path broken = Files.writeString(folder.resolve("broken.json"), "no keys");
    try (TestDatabase database = TestDatabase.sqlite()) {
      for (String jwks : List.of(folder.resolve("missing.json").toString(), broken.toString(), folder.toString(), "ftp://x/jwks")) {
        assertThatThrownBy(() -> serve(database, jwks)).as(jwks).isInstanceOf(BadAccessOptions.class).hasMessageContaining("--jwt-jwks " + jwks);
      }
    }
  }

  @Test
  void a_key_of_an_unknown_curve_does_not_hide_the_others() throws Exception {
    String odd = "{\"kty\": \"EC\", \"crv\": \"BP-256\", \"x\": \"AQ\", \"y\": \"AQ\"}, ";
    String jwks = ISSUER.jwks().replaceFirst("\\[", "[" + odd).replace("\"RSA\"", "\"RSA\", \"crv\": \"\"");

    assertThat(IssuerKeys.parsed(jwks)).isEqualTo(JWKSet.parse(ISSUER.jwks()));
  }

  @Test
  void a_url_is_asked_once_for_many_tokens_and_made_up_kids_do_not_make_the_server_hammer_it() throws IOException {
    try (KeyServer keys = new KeyServer(ISSUER.jwks()); TestDatabase database = TestDatabase.sqlite()) {
      Api api = serve(database, keys.url());
      for (int i = 0; i < 20; i++) {
        api.as(ISSUER.token(Map.of("jti", "token-" + i))).get("/v1/queues").ok();
      }
      assertThat(keys.asked.get()).isEqualTo(1);

      for (int i = 0; i < 20; i++) {
        Map<String, Object> madeUp = Map.of("alg", "RS256", "kid", "kid-" + i);
        api.as(ISSUER.signedBy("RS256", madeUp, TestIssuer.claims(AS_EVER))).get("/v1/queues").refused(401, "unauthenticated");
      }
      assertThat(keys.asked.get()).isLessThanOrEqualTo(3);
      api.as(ISSUER.token(Map.of("jti", "after"))).get("/v1/queues").ok();
    }
  }

  @Test
  void a_new_key_is_found_at_once_by_its_kid() throws IOException {
    try (KeyServer keys = new KeyServer(ISSUER.jwks()); TestDatabase database = TestDatabase.sqlite()) {
      Api api = serve(database, keys.url());
      api.as(ISSUER.token(AS_EVER)).get("/v1/queues").ok();

      keys.body = NEXT.jwks().replace("\"rsa\"", "\"rsa-2\"");

      api.as(NEXT.signedBy("RS256", Map.of("alg", "RS256", "kid", "rsa-2"), TestIssuer.claims(AS_EVER))).get("/v1/queues").ok();
    }
  }

  @Test
  void a_url_that_answers_no_keys_is_the_servers_trouble_and_not_the_callers() throws IOException {
    for (String trouble : List.of("500", "302", "not JSON", "too long", "null", "{\"keys\": [null]}")) {
      try (KeyServer keys = new KeyServer("no keys"); TestDatabase database = TestDatabase.sqlite()) {
        keys.status = trouble.matches("\\d+") ? Integer.parseInt(trouble) : 200;
        keys.body = trouble.equals("too long") ? ISSUER.jwks() + " ".repeat(300 * 1024) : trouble;

        Api.Answer answer = serve(database, keys.url()).as(ISSUER.token(AS_EVER)).get("/v1/queues");

        assertThat(answer.status() + " " + answer.code()).as(trouble).isEqualTo("503 unavailable");
        assertThat(answer.text()).doesNotContain("127.0.0.1", "nimbus");
      }
    }
  }

  @Test
  void tokens_that_cannot_be_checked_do_not_fill_the_log_and_it_has_no_password_of_the_url() throws IOException {
    try (KeyServer keys = new KeyServer("no keys"); TestDatabase database = TestDatabase.sqlite();
        LogLines log = LogLines.of(IssuerKeys.class.getPackageName())) {
      Api api = serve(database, keys.url().replace("//", "//me:tulip@"));
      for (int i = 0; i < 50; i++) {
        api.as(ISSUER.token(AS_EVER)).get("/v1/queues").refused(503, "unavailable");
      }

      assertThat(log.lines()).filteredOn(line -> line.getLevel() == Level.WARN && line.getFormattedMessage().contains(keys.url()))
          .hasSize(keys.asked.get()).hasSizeBetween(1, 2);
      assertThat(log.lines()).noneMatch(line -> line.getFormattedMessage().contains("tulip"));
      assertThat(log.lines()).noneMatch(line -> line.getLevel() == Level.WARN && line.getLoggerName().equals(JwtIdentities.class.getName()));
      assertThat(log.lines()).noneMatch(line -> line.getLoggerName().equals(RejectionLog.class.getName()));
    }
  }

  @Test
  void keys_that_have_not_been_read_for_too_long_are_missed_by_every_token_and_none_is_called_forged() throws Exception {
    try (KeyServer server = new KeyServer(ISSUER.jwks())) {
      IssuerKeys keys = new IssuerKeys(new KeysBehindUrl(server.url()), 1_000, 900, 0, 1);
      JWSHeader header = new JWSHeader(JWSAlgorithm.RS256);
      assertThat(keys.of(header)).isNotEmpty();

      server.status = 500;

      await().untilAsserted(() -> assertThatThrownBy(() -> keys.of(header)).isInstanceOf(KeySourceException.class));
      for (int i = 0; i < 20; i++) {
        assertThatThrownBy(() -> keys.of(header)).isInstanceOf(KeySourceException.class);
      }
      server.status = 200;
      await().ignoreExceptions().until(() -> !keys.of(header).isEmpty());
    }
  }

  @Test
  @Thorough
  void while_keys_are_slow_to_come_one_token_waits_for_them_and_those_of_known_keys_are_served() throws Exception {
    SlowSource source = new SlowSource();
    IssuerKeys keys = new IssuerKeys(source, 60_000, 30_000, 0, 120_000);
    source.answers.add(JWKSet.parse(ISSUER.jwks()));
    assertThat(keys.of(withKid("rsa"))).hasSize(1);
    FutureTask<List<JWK>> waiting = source.readFor(() -> keys.of(withKid("rsa-2")), 2);

    assertTimeoutPreemptively(Duration.ofSeconds(8), () -> {
      for (int i = 0; i < 100; i++) {
        assertThat(keys.of(withKid("rsa"))).hasSize(1);
        assertThatThrownBy(() -> keys.of(withKid("made-up"))).isInstanceOf(KeySourceException.class);
      }
    });

    source.answers.add(JWKSet.parse(NEXT.jwks().replace("\"rsa\"", "\"rsa-2\"")));
    assertThat(waiting.get()).hasSize(1);
    assertThat(keys.of(withKid("rsa"))).as("withdrawn").isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"60000, false, true", "0, false, false", "0, true, true"})
  void during_a_slow_read_keys_that_are_long_due_serve_only_in_an_outage(long dueMsMax, boolean outage, boolean serve) throws Exception {
    SlowSource source = new SlowSource();
    IssuerKeys keys = new IssuerKeys(source, 1_000, 1, dueMsMax, 120_000);
    source.answers.add(JWKSet.parse(ISSUER.jwks()));
    keys.of(withKid("rsa"));
    if (outage) {
      source.answers.add(SlowSource.FAILURE);
    }
    FutureTask<List<JWK>> waiting = source.readFor(
        () -> await().pollInSameThread().atMost(30, SECONDS).until(() -> keys.of(withKid("rsa")), List::isEmpty), outage ? 3 : 2);

    if (serve) {
      assertThat(keys.of(withKid("rsa"))).hasSize(1);
    } else {
      assertThatThrownBy(() -> keys.of(withKid("rsa"))).isInstanceOf(KeySourceException.class);
    }

    // A key that is not found is looked for once more.
    source.answers.addAll(List.of(new JWKSet(), new JWKSet()));
    assertThat(waiting.get()).isEmpty();
  }

  @Test
  void all_tokens_wait_for_the_first_read() throws Exception {
    SlowSource source = new SlowSource();
    IssuerKeys keys = new IssuerKeys(source, 60_000, 30_000, 0, 120_000);
    source.readFor(() -> keys.of(withKid("rsa")), 1);
    FutureTask<List<JWK>> second = source.readFor(() -> keys.of(withKid("rsa")), 1);

    assertThatThrownBy(() -> second.get(1_500, MILLISECONDS)).isInstanceOf(TimeoutException.class);

    source.answers.add(JWKSet.parse(ISSUER.jwks()));
    assertThat(second.get()).hasSize(1);
  }

  private static JWSHeader withKid(String kid) {
    return new JWSHeader.Builder(JWSAlgorithm.RS256).keyID(kid).build();
  }

  /** An issuer that answers when it is given an answer. */
  private static final class SlowSource implements JWKSetSource<SecurityContext> {
    private static final JWKSet FAILURE = new JWKSet();

    private final BlockingQueue<JWKSet> answers = new LinkedBlockingQueue<>();
    private final AtomicInteger reads = new AtomicInteger();

    /** Asks in another thread, and returns when so many reads have begun. */
    private FutureTask<List<JWK>> readFor(Callable<List<JWK>> token, int begun) {
      FutureTask<List<JWK>> asking = new FutureTask<>(token);
      new Thread(asking).start();
      await().until(() -> reads.get() == begun);
      return asking;
    }

    @Override
    public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long currentTime, SecurityContext context) throws KeySourceException {
      reads.incrementAndGet();
      JWKSet answer = await().atMost(30, SECONDS).until(answers::poll, Objects::nonNull);
      if (answer == FAILURE) {
        throw IssuerKeys.unreadable("the issuer", new IOException("it is away"));
      }
      return answer;
    }

    @Override
    public void close() {}
  }

  @Test
  void a_url_that_drips_holds_a_caller_only_for_seconds() throws IOException {
    CountDownLatch over = new CountDownLatch(1);
    try (KeyServer keys = new KeyServer("{}"); TestDatabase database = TestDatabase.sqlite()) {
      keys.http.createContext("/drip", exchange -> drip(exchange, over));
      Api api = serve(database, keys.url().replace("/jwks", "/drip"));

      assertThat(api.as(ISSUER.token(AS_EVER)).get("/v1/queues").status()).isEqualTo(503);
      over.countDown();
    }
  }

  @Test
  void a_url_is_asked_for_a_set_of_keys_which_may_have_256_kib() throws IOException {
    String padded = ISSUER.jwks() + " ".repeat(256 * 1024 - ISSUER.jwks().length());
    try (KeyServer keys = new KeyServer(padded); TestDatabase database = TestDatabase.sqlite()) {
      serve(database, keys.url()).as(ISSUER.token(AS_EVER)).get("/v1/queues").ok();

      assertThat(keys.accepted).startsWith("application/jwk-set+json");
    }
  }

  @Test
  void a_url_may_have_a_user_and_what_no_uri_has_as_ever() throws IOException {
    try (KeyServer keys = new KeyServer(ISSUER.jwks()); TestDatabase database = TestDatabase.sqlite()) {
      serve(database, keys.url().replace("//", "//me:secret@") + "?of=a|b&c={x}^ ").as(ISSUER.token(AS_EVER)).get("/v1/queues").ok();

      assertThat(keys.query).isEqualTo("of=a|b&c={x}^");
    }
  }

  @Test
  void a_url_that_says_nothing_holds_a_caller_only_for_seconds() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress()); TestDatabase database = TestDatabase.sqlite()) {
      Api api = serve(database, "http://127.0.0.1:" + silent.getLocalPort() + "/jwks");

      Api.Answer answer = api.as(ISSUER.token(AS_EVER)).getLater("/v1/queues").orTimeout(9, TimeUnit.SECONDS).join();

      answer.refused(503, "unavailable");
    }
  }

  @ParameterizedTest
  @CsvSource({"'HTTP/1.1 200 OK\r\nX: ', a, 200, no response within 5 seconds",
      "'', 'HTTP/1.1 103 Early Hints\r\n\r\n', 0, the response has more than"})
  @Thorough
  void a_url_whose_headers_never_end_is_given_up(String first, String again, int everyMs, String why) throws Exception {
    try (ServerSocket issuer = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      IssuerKeys keys = IssuerKeys.of("http://127.0.0.1:" + issuer.getLocalPort() + "/jwks");
      FutureTask<List<JWK>> read = new FutureTask<>(() -> keys.of(new JWSHeader(JWSAlgorithm.RS256)));
      new Thread(read).start();

      try (Socket call = issuer.accept()) {
        call.getOutputStream().write(first.getBytes(StandardCharsets.US_ASCII));
        assertThatThrownBy(() -> {
          for (long end = System.nanoTime() + SECONDS.toNanos(15); System.nanoTime() - end < 0; LockSupport.parkNanos(everyMs * 1_000_000L)) {
            call.getOutputStream().write(again.getBytes(StandardCharsets.US_ASCII));
          }
        }).isInstanceOf(IOException.class);
      }

      assertThatThrownBy(read::get).cause().isInstanceOf(KeySourceException.class).hasMessageContaining(why);
    }
  }

  private static void drip(HttpExchange exchange, CountDownLatch over) throws IOException {
    exchange.sendResponseHeaders(200, 0);
    try (exchange) {
      while (!over.await(DRIP_EVERY_MS, MILLISECONDS)) {
        exchange.getResponseBody().write(' ');
        exchange.getResponseBody().flush();
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
