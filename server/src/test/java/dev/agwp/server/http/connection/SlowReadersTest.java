package dev.agwp.server.http.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.lease.Leases;
import dev.agwp.server.testing.AgwpCommand;
import dev.agwp.server.testing.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody can fill the heap by what it asks for under TLS and does not take. The heap is the least that the docs allow. */
final class SlowReadersTest {
  /** More than any request can store: on the loopback the kernel takes up to 4 MiB off the server, where on a network it takes little. */
  private static final int BYTES = 6_000_000;
  private static final int CROWD = 20;
  private static final String HEALTH = "GET /healthz HTTP/1.1\r\nHost: x\r\n\r\n";
  private static final String OK = "HTTP/1.1 200";
  private static final String UNAVAILABLE = "HTTP/1.1 503";

  private static TestDatabase database;
  private static Running server;
  private static SSLSocketFactory tls;
  private static String ended;
  private static String integration;
  private static String held;

  private final List<Socket> sockets = new ArrayList<>();

  @BeforeAll
  static void serve(@TempDir Path folder) throws IOException {
    database = TestDatabase.sqlite();
    Api api = database.serve();
    ended = api.aClaimedJob("w");
    api.call("complete", ended, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"eA==\"}").ok();
    api.patch("/v1/schedules/nightly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}").ok();
    Leases leases = Leases.of(api);
    integration = leases.integrate(leases.given("alice", "a"), List.of("a")).ok().get("integration_id").asText();
    String half = "\"' || hex(zeroblob(" + BYTES / 4 + ")) || '\"";
    String texts = "[" + half + ", " + half + "]";
    database.change("update attestation set body = zeroblob(" + BYTES + ")");
    database.change("update job set payload = '{\"a\": " + texts + "}'");
    database.change("update schedule set job = '{\"queue\": \"q\", \"payload\": {\"a\": " + texts + "}}'");
    database.change("update integration set paths = '" + texts + "'");
    held = api.aQueuedJob();
    api.claim("w", "\"lease_seconds\": 600");
    api.server().close();
    Certificates authority = new Certificates(folder);
    authority.sign("server", "EC", "CN=server", "ip:127.0.0.1");
    authority.writeChain("server", folder.resolve("cert.pem"));
    authority.writeKey("server", folder.resolve("key.pem"));
    tls = authority.client(null).getSocketFactory();
    server = new AgwpCommand(folder).serveWithHeap(256, "--db", database.url(), "--tls-cert", "cert.pem", "--tls-key", "key.pem");
  }

  @AfterEach
  void hangUp() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @AfterAll
  static void stop() {
    server.close();
    database.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/jobs/ENDED/attestation", "/v1/jobs/ENDED", "/v1/jobs?state=succeeded", "/v1/schedules/nightly",
      "/v1/integrations/INTEGRATION"})
  void a_crowd_that_takes_nothing_of_a_large_answer_is_refused_before_it_fills_the_heap(String path) throws IOException {
    String get = "GET " + path.replace("ENDED", ended).replace("INTEGRATION", integration) + " HTTP/1.1\r\nHost: x\r\n\r\n";
    List<String> told = new ArrayList<>();
    for (int i = 0; i < CROWD; i++) {
      told.add(statusOf(get));
    }

    assertThat(told).contains(OK, UNAVAILABLE).isSubsetOf(OK, UNAVAILABLE);
    assertThat(statusOf("POST /v1/jobs/" + held + "/heartbeat HTTP/1.1\r\nHost: x\r\nContent-Type: application/json\r\nContent-Length: 14\r\n\r\n"
        + "{\"worker\":\"w\"}")).isEqualTo(OK);
    hangUp();
    await().until(() -> statusOf(get).equals(OK));
  }

  @Test
  void strangers_who_send_request_after_request_and_take_no_answer_are_cut_off_before_they_fill_the_heap() throws IOException {
    byte[] many = HEALTH.repeat(100).getBytes(US_ASCII);
    List<CompletableFuture<Void>> strangers = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      OutputStream stranger = slowReader().getOutputStream();
      strangers.add(CompletableFuture.runAsync(() -> assertThatIOException().isThrownBy(() -> {
        while (true) {
          stranger.write(many);
        }
      }), task -> new Thread(task).start()));
    }

    strangers.forEach(stranger -> stranger.orTimeout(2, TimeUnit.MINUTES).join());

    assertThat(statusOf(HEALTH)).isEqualTo(OK);
  }

  /** On a connection of its own, which takes no more of the answer than that. */
  private String statusOf(String request) throws IOException {
    Socket client = slowReader();
    client.getOutputStream().write(request.getBytes(US_ASCII));
    return new String(client.getInputStream().readNBytes(OK.length()), US_ASCII);
  }

  private Socket slowReader() throws IOException {
    URI address = server.address();
    Socket plain = new Socket();
    sockets.add(plain);
    plain.setReceiveBufferSize(2048);
    plain.setTcpNoDelay(true);
    plain.setSoTimeout(20_000);
    plain.connect(new InetSocketAddress(address.getHost(), address.getPort()));
    return tls.createSocket(plain, address.getHost(), address.getPort(), true);
  }
}
