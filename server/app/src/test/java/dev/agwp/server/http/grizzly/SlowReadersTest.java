package dev.agwp.server.http.grizzly;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.lease.Leases;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLSocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody can fill the heap by what it asks for and does not take. */
@Thorough
final class SlowReadersTest {
  /** More than any request can store: on the loopback the kernel takes up to 4 MiB off the server, where on a network it takes little. */
  private static final int BYTES = 6_000_000;
  private static final Duration LONG = Duration.ofMinutes(1);
  /** One such answer may lie unread, and there is no room to read another beside it. */
  private static final Limits TIGHT = new Limits(1_000, 1_000, LONG, LONG, LONG, LONG, 39_000_000);
  private static final String OK = "HTTP/1.1 200";

  private final List<Socket> sockets = new ArrayList<>();

  @AfterEach
  void hangUp() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/jobs/ENDED/attestation", "/v1/jobs/ENDED", "/v1/jobs/ENDED?wait_seconds=1", "/v1/jobs?state=succeeded",
      "/v1/jobs/QUEUED", "/v1/jobs/QUEUED?wait_seconds=1", "/v1/schedules/nightly", "/v1/integrations/INTEGRATION"})
  void while_large_answers_lie_unread_more_are_refused_and_holders_are_served(String template) throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve(TIGHT);
      String path = withAllLarge(database, api, template);
      String held = api.aClaimedJob("w");
      assertThat(statusOf(slowReader(api.base()), path)).isEqualTo(OK);

      await().atMost(LONG).until(() -> statusOf(slowReader(api.base()), path).equals("HTTP/1.1 503"));

      api.call("heartbeat", held, "w").ok();
      hangUp();
      await().atMost(LONG).until(() -> statusOf(slowReader(api.base()), path).equals(OK));
      hangUp();
    }
  }

  /** Makes one of each thing that is read, and answers the path with its id. */
  private static String withAllLarge(TestDatabase database, Api api, String template) {
    String ended = api.aClaimedJob("w");
    api.call("complete", ended, "w", "\"attestation\": {\"media_type\": \"text/plain\", \"body\": \"eA==\"}").ok();
    String queued = api.post("/v1/jobs", "{\"queue\": \"unclaimed\"}").ok().get("job_id").asText();
    api.patch("/v1/schedules/nightly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}").ok();
    Leases leases = Leases.of(api);
    String integration = leases.integrate(leases.given("alice", "a"), List.of("a")).ok().get("integration_id").asText();
    String half = "\"' || hex(zeroblob(" + BYTES / 4 + ")) || '\"";
    String texts = "[" + half + ", " + half + "]";
    database.change("update attestation set body = zeroblob(" + BYTES + ")");
    database.change("update job_definition set payload = '{\"a\": " + texts + "}'");
    database.change("update schedule set job = '{\"queue\": \"q\", \"payload\": {\"a\": " + texts + "}}'");
    database.change("update integration set paths = '" + texts + "'");
    return template.replace("ENDED", ended).replace("QUEUED", queued).replace("INTEGRATION", integration);
  }

  /** Under TLS, where an answer holds the most, and with the least heap that the docs allow. */
  @Test
  void strangers_who_send_request_after_request_and_take_no_answer_are_cut_off_before_they_fill_the_heap(@TempDir Path folder) throws IOException {
    Certificates authority = new Certificates(folder);
    authority.sign("server", "EC", "CN=server", "ip:127.0.0.1");
    authority.writeChain("server", folder.resolve("cert.pem"));
    authority.writeKey("server", folder.resolve("key.pem"));
    SSLSocketFactory tls = authority.client(null).getSocketFactory();
    try (Running server = new AgwpCommand(folder).serveWithHeap(256, "--tls-cert", "cert.pem", "--tls-key", "key.pem")) {
      List<CompletableFuture<Void>> strangers = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        OutputStream stranger = slowReader(server.address(), tls).getOutputStream();
        strangers.add(CompletableFuture.runAsync(() -> askUntilCutOff(stranger), task -> new Thread(task).start()));
      }

      strangers.forEach(stranger -> stranger.orTimeout(3, TimeUnit.MINUTES).join());

      assertThat(statusOf(slowReader(server.address(), tls), "/healthz")).isEqualTo(OK);
    }
  }

  private static void askUntilCutOff(OutputStream stranger) {
    byte[] many = get("/healthz").repeat(100).getBytes(US_ASCII);
    assertThatIOException().isThrownBy(() -> {
      while (true) {
        stranger.write(many);
      }
    });
  }

  private static String get(String path) {
    return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
  }

  /** It takes no more of the answer than that. */
  private static String statusOf(Socket client, String path) throws IOException {
    client.getOutputStream().write(get(path).getBytes(US_ASCII));
    return new String(client.getInputStream().readNBytes(OK.length()), US_ASCII);
  }

  private Socket slowReader(URI server, SSLSocketFactory tls) throws IOException {
    return tls.createSocket(slowReader(server), server.getHost(), server.getPort(), true);
  }

  private Socket slowReader(URI server) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(2048);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(20_000);
    socket.connect(new InetSocketAddress(server.getHost(), server.getPort()));
    return socket;
  }
}
