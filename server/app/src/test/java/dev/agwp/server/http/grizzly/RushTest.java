package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.DOUBLE;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.RawHttp;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.BufferedInputStream;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More connections at once than a server reads in a moment: they come while it is stopped, and it finds them all when it goes on. */
@Timed
@Thorough
final class RushTest {
  private static final int MANY = 1_500;
  private static final int ANSWER_MS_MAX = 60_000;
  /** Refused by the thread that reads it: who has an answer has been read. */
  private static final String NO_REQUEST = "no request\r\n\r\n";
  private static final String OPEN = "agwp_connections_open ";
  private static final String ENQUEUE = "POST /v1/jobs HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\nContent-Length: 13\r\n\r\n"
      + "{\"queue\":\"q\"}";
  static final String HEARTBEAT = "POST /v1/jobs/" + new UUID(0, 0) + "/heartbeat HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
      + "Content-Length: 14\r\n\r\n{\"worker\":\"w\"}";

  private final List<Socket> sockets = new ArrayList<>();
  @TempDir
  private Path folder;
  private Running server;

  @AfterEach
  void close() throws IOException {
    server.close();
    for (Socket socket : sockets) {
      socket.close();
    }
  }

  static int answered(List<Socket> sockets) throws IOException {
    int count = 0;
    for (Socket each : sockets) {
      count += Integer.signum(each.getInputStream().available());
    }
    return count;
  }

  @Test
  void a_request_is_served_however_much_of_it_had_come_and_so_is_the_next_on_its_connection() throws IOException {
    start();
    assertThat(answer(send(ENQUEUE))).startsWith("HTTP/1.1 201");
    stop();
    many(MANY / 10, NO_REQUEST);
    List<Socket> callers = new ArrayList<>();
    for (int bytes = 0; bytes <= ENQUEUE.length(); bytes++) {
      callers.add(send(ENQUEUE.substring(0, bytes)));
    }
    Socket probe = send(get("/healthz"));

    goOn();

    assertThat(answer(probe)).startsWith("HTTP/1.1 200");
    for (int bytes = 0; bytes < callers.size(); bytes++) {
      write(callers.get(bytes), ENQUEUE.substring(bytes));
    }
    write(probe, ENQUEUE);
    callers.add(probe);
    for (int bytes = 0; bytes < callers.size(); bytes++) {
      Socket caller = callers.get(bytes);
      assertThat(answer(caller)).as("after %d bytes", bytes).startsWith("HTTP/1.1 201");
      write(caller, get("/healthz"));
      assertThat(answer(caller)).startsWith("HTTP/1.1 200");
    }
  }

  @Test
  void connections_that_their_clients_have_closed_or_reset_meanwhile_are_forgotten_and_calls_are_worked_on_again() throws IOException {
    start();
    stop();
    List<Socket> gone = many(MANY / 5, get("/v1/queues"));
    for (int i = 0; i < gone.size(); i++) {
      gone.get(i).setSoLinger(i % 2 == 0, 0);
      gone.get(i).close();
    }

    goOn();

    assertThat(answer(send(ENQUEUE))).startsWith("HTTP/1.1 201");
    awaitOpen(0);
  }

  @EnabledOnOs(OS.LINUX)
  @ParameterizedTest
  @ValueSource(strings = {"--connections-max", "--connections-per-address-max"})
  void a_rush_takes_no_more_file_descriptors_than_the_limit_and_500(String limit) throws IOException {
    start(limit, "100");
    stop();
    File descriptors = new File("/proc/" + server.process().pid() + "/fd");
    // This server opens each jar of the tests' class path. The released server, which the limit describes, is one jar.
    int extraJars = openJars(descriptors) - 1;
    List<Socket> rush = many(MANY, "POST /v1/jobs HTTP/1.1\r\n");
    Socket last = send(NO_REQUEST);

    goOn();

    CompletableFuture<Void> allAccepted = CompletableFuture.runAsync(() -> awaitEnd(last), work -> new Thread(work, "last").start());
    int most = 0;
    while (!allAccepted.isDone()) {
      most = Math.max(most, descriptors.list().length - extraJars);
    }
    allAccepted.join();
    assertThat(most).as("of %d connections", rush.size()).isBetween(1, 100 + 500);
  }

  private static int openJars(File descriptors) throws IOException {
    int jars = 0;
    for (File descriptor : descriptors.listFiles()) {
      jars += descriptor.getCanonicalPath().endsWith(".jar") ? 1 : 0;
    }
    return jars;
  }

  /** Of its answer, or of the connection. */
  private static void awaitEnd(Socket socket) {
    try {
      answer(socket);
    } catch (SocketException reset) {
      // It was one too many.
    } catch (IOException silent) {
      throw new UncheckedIOException(silent);
    }
  }

  private void start(String... options) throws IOException {
    server = new AgwpCommand(folder).start(Stream.concat(Stream.of("serve", "--port", "0"), Stream.of(options)).toArray(String[]::new));
    assertThat(answer(send(get("/healthz")))).startsWith("HTTP/1.1 200");
    assertThat(answer(send(NO_REQUEST))).startsWith("HTTP/1.1 400");
  }

  /** And a few of this test's own. */
  private void awaitOpen(int connections) {
    await().atMost(Duration.ofMillis(ANSWER_MS_MAX)).untilAsserted(() -> assertThat(new RawHttp(server.address()).send(get("/metrics")).lines()
        .filter(line -> line.startsWith(OPEN)).map(line -> Double.valueOf(line.substring(OPEN.length()))))
        .singleElement(DOUBLE).isBetween(connections + 1.0, connections + 9.0));
  }

  private void stop() {
    Command.signal("STOP", server.process().toHandle());
  }

  private void goOn() {
    Command.signal("CONT", server.process().toHandle());
  }

  private static String get(String path) {
    return "GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
  }

  private List<Socket> many(int count, String request) throws IOException {
    List<Socket> some = new ArrayList<>();
    while (some.size() < count) {
      some.add(send(request));
    }
    return some;
  }

  private Socket send(String bytes) throws IOException {
    Socket socket = new Socket(server.address().getHost(), server.address().getPort());
    sockets.add(socket);
    socket.setSoTimeout(ANSWER_MS_MAX);
    write(socket, bytes);
    return socket;
  }

  static void write(Socket socket, String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(StandardCharsets.US_ASCII));
  }

  static String answer(Socket socket) throws IOException {
    return RawHttp.answer(new BufferedInputStream(socket.getInputStream()));
  }
}
