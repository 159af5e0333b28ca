package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import javax.net.SocketFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A server that may open fewer files than its callers open connections. */
@EnabledOnOs(OS.LINUX)
@Thorough
final class FewDescriptorsTest {
  private static final int LIMIT = 1_024;
  /** Less than it takes until idle connections are closed. */
  private static final Duration WITHIN = Duration.ofSeconds(30);

  private final List<Socket> idle = new ArrayList<>();
  @TempDir
  private Path folder;

  @AfterEach
  void hangUp() throws IOException {
    for (Socket socket : idle) {
      socket.close();
    }
  }

  @Test
  void it_says_so_keeps_some_for_probes_and_serves_again_when_the_callers_are_fewer() throws IOException {
    assertOutlivesACrowd(SocketFactory.getDefault(), "--health-port=0");
  }

  @Test
  void so_it_does_with_tls() throws IOException {
    Certificates authority = new Certificates(folder);
    authority.sign("server", "EC", "CN=server", "ip:127.0.0.1");
    authority.writeChain("server", folder.resolve("cert.pem"));
    authority.writeKey("server", folder.resolve("key.pem"));

    assertOutlivesACrowd(authority.client(null).getSocketFactory(), "--health-port=0", "--tls-cert", "cert.pem", "--tls-key", "key.pem");
  }

  @Test
  void where_they_suffice_for_only_some_spare_connections_a_newcomer_still_takes_the_place_of_a_silent_one() throws IOException {
    try (Running server = start("--health-port=0", "--connections-max", "720")) {
      crowd(server, 2 * LIMIT);

      assertThat(get(SocketFactory.getDefault(), server.address(), "/healthz")).startsWith("HTTP/1.1 200");
      hangUp();
      await().atMost(WITHIN).untilAsserted(() -> assertThat(new RawHttp(server.address()).send("GET /metrics HTTP/1.0\r\n\r\n"))
          .containsPattern("agwp_connections_ended_total\\{why=\"too_many\"} [1-9]"));
    }
  }

  @Test
  void without_a_port_for_probes_callers_get_them_all_as_ever() throws IOException {
    try (Running server = start()) {
      crowd(server, LIMIT);

      await().atMost(WITHIN).until(() -> Path.of("/proc/" + server.process().pid() + "/fd").toFile().list().length == LIMIT);
      assertThat(server.log()).content().contains("so new connections may wait");
    }
  }

  private void crowd(Running server, int connections) throws IOException {
    while (idle.size() < connections) {
      idle.add(new Socket(server.address().getHost(), server.address().getPort()));
    }
  }

  private void assertOutlivesACrowd(SocketFactory ofCalls, String... options) throws IOException {
    try (Running server = start(options)) {
      URI probes = URI.create(server.process().inputReader(StandardCharsets.UTF_8).readLine().replaceFirst(".* ", ""));
      crowd(server, LIMIT);
      await().atMost(WITHIN).until(() -> Files.readString(server.log()).contains("of 1024 file descriptors, so new connections may wait"));

      assertThat(server.log()).content().contains("1024 file descriptors are too few for --connections-max 10000", "to 10500", "option to 524");
      await().atMost(WITHIN).during(Duration.ofSeconds(1)).until(() -> get(SocketFactory.getDefault(), probes, "/healthz").contains(" 200 "));
      hangUp();
      assertThat(get(ofCalls, server.address(), "/v1/queues")).startsWith("HTTP/1.1 200");
    }
  }

  private Running start(String... options) throws IOException {
    AgwpCommand agwp = new AgwpCommand(folder);
    ProcessBuilder command = AgwpCommand.withDescriptors(LIMIT, agwp.command("serve", "--port", "0"));
    command.command().addAll(List.of(options));
    return agwp.start(command);
  }

  private static String get(SocketFactory kind, URI server, String path) throws IOException {
    try (Socket socket = kind.createSocket(server.getHost(), server.getPort())) {
      socket.setSoTimeout((int) WITHIN.toMillis());
      RushTest.write(socket, "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n");
      return RushTest.answer(socket);
    }
  }
}
