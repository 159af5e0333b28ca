package dev.agwp.cli.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Outages of a mock of GitHub's token endpoint. */
@CiTier
@Timeout(60)
final class GitHubOidcTokenTest {
  private static final int DISCONNECT = 0;
  private static final Duration PATIENT = Duration.ofSeconds(50);

  private final HttpServer github = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final URI uri = URI.create("http://127.0.0.1:" + github.getAddress().getPort());
  /** The statuses of the next responses. The later ones have a token. */
  private final Queue<Integer> failures = new ConcurrentLinkedQueue<>();
  private final List<Long> requestNanos = new CopyOnWriteArrayList<>();
  private final StringWriter err = new StringWriter();
  private volatile int lifetimeSeconds = 300;
  private volatile String retryAfter = "";

  GitHubOidcTokenTest() throws IOException {
    github.createContext("/token", this::respond);
    github.start();
  }

  @AfterEach
  void stop() {
    github.stop(0);
  }

  @Test
  void first_token_is_awaited_through_server_errors_and_lost_connections() {
    // The JDK's client repeats a GET once by itself.
    failures.addAll(List.of(DISCONNECT, DISCONNECT, 500, 503));

    assertThat(source(PATIENT).current()).endsWith(".5");
    assertThat(err.toString().lines()).containsExactly("Cannot get an OIDC token from GitHub: no response from 127.0.0.1. Retrying for 50s.");
  }

  @Test
  void threads_share_the_delay_that_a_rate_limit_requests() {
    failures.add(429);
    retryAfter = "2";
    GitHubOidcToken source = source(PATIENT);

    List<CompletableFuture<String>> tokens =
        Stream.generate(() -> CompletableFuture.supplyAsync(source::current, task -> new Thread(task).start())).limit(3).toList();

    assertThat(tokens).extracting(CompletableFuture::join).allMatch(token -> token.endsWith(".2"));
    assertThat(Duration.ofNanos(requestNanos.get(1) - requestNanos.get(0))).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
  }

  @Test
  void renewal_keeps_the_valid_token_and_waits_once_it_has_expired() {
    lifetimeSeconds = 2;
    GitHubOidcToken source = source(PATIENT);
    assertThat(source.current()).endsWith(".1");
    failures.addAll(List.of(503, 502));

    await().atMost(PATIENT).until(() -> source.current().endsWith(".4"));

    assertThat(err.toString()).contains("Retrying for 50s.");
  }

  @Test
  void long_outage_fails_as_temporary_and_a_later_call_recovers() {
    failures.addAll(List.of(503, 503));
    GitHubOidcToken source = source(Duration.ofMillis(1500));

    assertThatThrownBy(source::current).hasMessageEndingWith("returned 503.")
        .isInstanceOfSatisfying(CallFailed.class, failed -> assertThat(failed.mayPass()).isTrue());
    await().atMost(PATIENT).ignoreException(CallFailed.class).until(() -> source.current().endsWith(".3"));
  }

  @Test
  void rejection_is_not_retried_by_the_source_or_the_command() {
    failures.add(403);
    CommandSpec command = new CommandLine(CommandSpec.create()).getCommandSpec();
    Server server = new Server(uri, AgwpClient.builder(uri).token(source(PATIENT)::current), AgwpClient.Builder::build, command);

    assertThatThrownBy(() -> server.readOnly(server.api()::listQueues)).hasMessageEndingWith("returned 403.")
        .isInstanceOfSatisfying(CallFailed.class, failed -> assertThat(failed.mayPass()).isFalse());
    assertThat(requestNanos).hasSize(1);
  }

  @Test
  void interrupt_ends_the_wait() {
    failures.add(503);
    retryAfter = "40";
    FutureTask<String> token = new FutureTask<>(source(PATIENT)::current);
    Thread thread = new Thread(token);
    thread.start();
    await().atMost(PATIENT).until(() -> err.toString().contains("Retrying"));

    thread.interrupt();

    assertThatThrownBy(token::get).hasRootCauseMessage("interrupted");
  }

  private GitHubOidcToken source(Duration retryFor) {
    return new GitHubOidcToken(uri + "/token", "request-token", "agwp", retryFor, new PrintWriter(err, true));
  }

  /** A token ends with the number of its request. */
  private void respond(HttpExchange exchange) throws IOException {
    requestNanos.add(System.nanoTime());
    Integer failure = failures.poll();
    if (failure == null) {
      String claims = Base64.getUrlEncoder().encodeToString(("{\"iat\": 0, \"exp\": " + lifetimeSeconds + "}").getBytes(UTF_8));
      exchange.sendResponseHeaders(200, 0);
      exchange.getResponseBody().write(("{\"value\": \"header." + claims + "." + requestNanos.size() + "\"}").getBytes(UTF_8));
    } else if (failure != DISCONNECT) {
      exchange.getResponseHeaders().set("Retry-After", retryAfter);
      exchange.sendResponseHeaders(failure, -1);
    }
    exchange.close();
  }
}
