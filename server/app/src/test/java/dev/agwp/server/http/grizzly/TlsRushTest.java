package dev.agwp.server.http.grizzly;

import static dev.agwp.server.http.grizzly.RushTest.answer;
import static dev.agwp.server.http.grizzly.RushTest.answered;
import static dev.agwp.server.http.grizzly.RushTest.write;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.http.TlsFiles;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.File;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More handshakes are asked for at once than a server makes in a second: all with one hello, which costs this test next to nothing. */
@Timed
@Isolated("its handshakes take all processors")
@Thorough
final class TlsRushTest {
  private static final int MANY = Math.min(4_000, 600 * Runtime.getRuntime().availableProcessors());
  private static final int RECORD_OF_HANDSHAKE = 22;
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final long MIB = 1024 * 1024;

  @TempDir
  private static Path files;
  private static SSLContext client;
  private static byte[] hello;

  @AutoClose
  private final TestDatabase database = TestDatabase.sqlite();
  private final List<Socket> sockets = new ArrayList<>();
  private URI server;

  @BeforeAll
  static void sign() throws IOException {
    Certificates authority = new Certificates(files);
    authority.sign("server", "RSA", "CN=server", "ip:127.0.0.1");
    authority.writeChain("server", files.resolve("cert.pem"));
    authority.writeKey("server", files.resolve("key.pem"));
    client = authority.client(null);
    SSLEngine engine = client.createSSLEngine();
    engine.setUseClientMode(true);
    ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), record);
    hello = Arrays.copyOf(record.array(), record.position());
  }

  @AfterEach
  void close() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  @Test
  void who_connects_behind_a_rush_of_handshakes_is_answered_before_most_of_them_are_made() throws IOException {
    serve(LONG);
    List<Socket> earlier = rush();

    assertThat(waiting(connect(client.getSocketFactory()))).isPositive();

    assertThat(answered(earlier)).isLessThan(MANY / 2);
  }

  /** Their hellos come while the server is stopped. A selector tells in no order which connections are ready. */
  @Test
  void of_those_who_are_read_at_once_the_newest_are_those_who_connected_last() throws IOException {
    try (AgwpCommand.Running running = new AgwpCommand(files).start(arguments())) {
      server = running.address();
      List<Socket> all = accepted();
      Command.signal("STOP", running.process().toHandle());
      greet(all);
      Command.signal("CONT", running.process().toHandle());

      assertThat(handshakesOf(all.subList(MANY - 12, MANY))).isEqualTo(12);

      assertThat(answered(all)).isLessThan(MANY / 2);
    }
  }

  @Test
  void who_has_come_early_does_not_wait_for_all_who_came_later() throws IOException {
    serve(LONG);
    List<Socket> all = rush();

    assertThat(handshakesOf(all.subList(0, MANY / 5))).isEqualTo(MANY / 5);

    assertThat(answered(all.subList(MANY / 5, MANY))).isLessThan(MANY / 2);
  }

  @Test
  void a_rush_that_is_larger_than_the_limit_of_connections_waits_with_the_system_and_is_served() throws IOException {
    serve(new Limits(10 * MANY, 4 * MANY / 5, LONG, LONG, LONG, LONG, 768 * MIB));

    for (Socket each : rush()) {
      assertThat(each.getInputStream().read()).isEqualTo(RECORD_OF_HANDSHAKE);
      each.close();
    }
  }

  @Test
  void a_server_with_little_memory_leaves_most_of_a_rush_with_the_system() throws IOException {
    serve(new Limits(10 * MANY, 10 * MANY, LONG, LONG, LONG, LONG, 3 * MIB));
    SSLSocket open = (SSLSocket) connect(client.getSocketFactory());
    open.startHandshake();

    handshakesOf(rush().subList(0, MANY / 10));

    assertThat(waiting(open)).isLessThan(MANY / 3.0);
  }

  /** Connections go to three readers in turns, and all hellos to one: in one case at least nothing slows down that which accepts. */
  @EnabledOnOs(OS.LINUX)
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void a_server_with_few_file_descriptors_does_not_give_them_all_to_those_who_wait(int reader) throws IOException {
    int limit = 1_300;
    AgwpCommand agwp = new AgwpCommand(files);
    ProcessBuilder command = AgwpCommand.withDescriptors(limit, agwp.command(arguments()));
    command.environment().put("JDK_JAVA_OPTIONS", "-XX:ActiveProcessorCount=2");

    try (AgwpCommand.Running running = agwp.start(command)) {
      server = running.address();
      assertThat(waiting(connect(client.getSocketFactory()))).isZero();
      List<Socket> asking = new ArrayList<>();
      for (int i = 0; asking.size() < limit; i++) {
        Socket socket = connect(SocketFactory.getDefault());
        if (i % 3 == reader) {
          socket.getOutputStream().write(hello);
          asking.add(socket);
        } else {
          socket.close();
        }
      }

      assertThat(handshakesOf(asking.subList(0, 200))).isEqualTo(200);

      assertThat(new File("/proc/" + running.process().pid() + "/fd").list().length).isLessThan(limit - 10);
    }
  }

  @Test
  void a_heartbeat_on_a_connection_that_was_open_goes_before_the_handshakes_of_others() throws IOException {
    serve(LONG);
    Socket holder = connect(client.getSocketFactory());
    write(holder, RushTest.HEARTBEAT);
    assertThat(answer(holder)).startsWith("HTTP/1.1 404");
    List<Socket> earlier = accepted();
    greet(earlier);

    write(holder, RushTest.HEARTBEAT);

    assertThat(answer(holder)).startsWith("HTTP/1.1 404");
    assertThat(answered(earlier)).isLessThan(MANY / 2);
  }

  @Test
  void clients_that_give_up_while_they_wait_cost_no_handshake() throws IOException {
    serve(LONG);
    List<Socket> impatient = rush();

    for (Socket each : impatient) {
      each.shutdownOutput();
    }

    assertThat(handshakesOf(impatient)).isLessThan(MANY / 2);
    assertThat(waiting(connect(client.getSocketFactory()))).isZero();
  }

  @Test
  void everybody_who_waits_gets_a_handshake_and_the_wait_is_no_part_of_its_time() throws IOException {
    // So that no class is loaded within the short time.
    serve(LONG);
    serve(Duration.ofSeconds(1));

    assertThat(handshakesOf(rush())).isEqualTo(MANY);
  }

  /** Waits until each has an answer, or is closed. */
  private static int handshakesOf(List<Socket> clients) throws IOException {
    int count = 0;
    for (Socket each : clients) {
      count += each.getInputStream().read() == RECORD_OF_HANDSHAKE ? 1 : 0;
    }
    return count;
  }

  private List<Socket> rush() throws IOException {
    return many(hello);
  }

  /** They have said nothing yet. */
  private List<Socket> accepted() throws IOException {
    List<Socket> silent = many(new byte[0]);
    // Accepted after all of them.
    assertThat(waiting(connect(client.getSocketFactory()))).isZero();
    return silent;
  }

  private static void greet(List<Socket> clients) throws IOException {
    for (Socket each : clients) {
      each.getOutputStream().write(hello);
    }
  }

  private List<Socket> many(byte[] sent) throws IOException {
    List<Socket> many = new ArrayList<>();
    while (many.size() < MANY) {
      Socket socket = connect(SocketFactory.getDefault());
      socket.getOutputStream().write(sent);
      many.add(socket);
    }
    return many;
  }

  /** As the metrics tell on this connection. */
  private static double waiting(Socket socket) throws IOException {
    write(socket, "GET /metrics HTTP/1.0\r\n\r\n");
    String metrics = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return Double.parseDouble(metrics.replaceAll("(?s).*\nagwp_tls_handshakes_waiting (\\S+).*", "$1"));
  }

  private Socket connect(SocketFactory kind) throws IOException {
    Socket socket = kind.createSocket(server.getHost(), server.getPort());
    sockets.add(socket);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout((int) LONG.toMillis());
    return socket;
  }

  private String[] arguments() {
    return new String[] {"serve", "--port", "0", "--db", database.url(), "--tls-cert", "cert.pem", "--tls-key", "key.pem"};
  }

  private void serve(Duration forHandshake) throws IOException {
    serve(new Limits(10 * MANY, 10 * MANY, forHandshake, LONG, LONG, LONG, 768 * MIB));
  }

  private void serve(Limits limits) throws IOException {
    server = database.serve(limits, new TlsFiles.Options(files.resolve("cert.pem"), files.resolve("key.pem"), null, LONG)).base();
    assertThat(waiting(connect(client.getSocketFactory()))).isZero();
  }
}
