package dev.agwp.server.http.grizzly;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.Certificates;
import dev.agwp.testing.Command;
import dev.agwp.testing.Thorough;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import javax.net.SocketFactory;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A stranger cannot fill the heap by what it sends or leaves unread. The server's heap is small, and it ends at the first OutOfMemoryError. */
@Thorough
final class PinnedMemoryTest {
  private static final byte[] HEAD_OF_A_RECORD = {0x17, 3, 3, 0x40, 0};
  /** So that each byte is read by itself. */
  private static final long BETWEEN_BYTES_NANOS = 1_000_000;
  /** After 10 s the server closes such a connection. */
  private static final long DRIP_NANOS_MAX = 6_000_000_000L;

  @TempDir
  private Path folder;
  private final List<Closeable> sockets = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    for (Closeable socket : sockets) {
      socket.close();
    }
  }

  @Test
  void a_record_of_tls_that_comes_a_byte_at_a_time_takes_no_more_than_its_bytes() throws IOException {
    Certificates authority = authority();
    try (Running server = serve("--tls-cert", "cert.pem", "--tls-key", "key.pem")) {
      List<OutputStream> clients = clients(server.address(), 8, HEAD_OF_A_RECORD);

      for (long i = 0, began = System.nanoTime(); i < 1_000 && System.nanoTime() - began < DRIP_NANOS_MAX; i++) {
        drip(clients, 0);
      }

      assertAlive(authority.client(null).getSocketFactory(), server.address());
    }
  }

  @Test
  void what_comes_behind_the_end_of_tls_is_not_kept() throws IOException {
    Certificates authority = authority();
    try (Running server = serve("--tls-cert", "cert.pem", "--tls-key", "key.pem")) {
      Socket below = connected(SocketFactory.getDefault(), server.address());
      SSLSocket tls = (SSLSocket) authority.client(null).getSocketFactory()
          .createSocket(new StaysOpen(below), server.address().getHost(), server.address().getPort(), false);
      tls.startHandshake();
      tls.shutdownOutput();

      assertThatThrownBy(() -> {
        for (int i = 0; i < 12_000; i++) {
          below.getOutputStream().write(HEAD_OF_A_RECORD);
          below.getOutputStream().write(new byte[1 << 14]);
        }
      }).as("its connection is ended").isInstanceOf(SocketException.class);

      assertAlive(authority.client(null).getSocketFactory(), server.address());
    }
  }

  @Test
  void a_connection_of_tls_keeps_no_buffer_of_its_last_answer() throws IOException {
    int crowd = 150;
    SocketFactory tls = authority().client(null).getSocketFactory();
    try (Running server = serve("--tls-cert", "cert.pem", "--tls-key", "key.pem")) {
      // Each of the server's threads keeps something of its first call.
      for (int i = 0; i < crowd; i++) {
        assertAlive(tls, server.address());
      }
      long before = heapBytes(server);

      for (int i = 0; i < crowd; i++) {
        assertAlive(tls, server.address());
      }

      assertThat((heapBytes(server) - before) / crowd).as("bytes for each, of which that buffer alone would be more").isLessThan(25_000);
    }
  }

  /** What is in use, after a collection. */
  private long heapBytes(Running server) {
    String classes =
        Command.run(folder, List.of(Command.ofJdk("jcmd"), String.valueOf(server.process().pid()), "GC.class_histogram")).output().strip();
    return Long.parseLong(classes.substring(classes.lastIndexOf(' ') + 1));
  }

  @Test
  void a_head_that_comes_a_byte_at_a_time_between_those_of_others_takes_no_more_than_its_bytes() throws IOException {
    try (Running server = serve()) {
      List<OutputStream> heads = clients(server.address(), 4, "GET / HTTP/1.1\r\nX: ".getBytes(US_ASCII));

      for (long i = 0, began = System.nanoTime(); i < 1_000 && System.nanoTime() - began < DRIP_NANOS_MAX; i++) {
        for (int other = 0; other < heads.size(); other++) {
          try (Socket refused = connected(SocketFactory.getDefault(), server.address())) {
            refused.getOutputStream().write(new byte[34_000]);
            refused.getInputStream().read();
          }
        }
        drip(heads, 'a');
      }

      assertAlive(SocketFactory.getDefault(), server.address());
    }
  }

  @Test
  void a_crowd_that_fetches_a_large_file_and_reads_little_of_it_is_refused_before_it_fills_the_heap() throws IOException {
    String path = "/docs/swagger-ui-bundle.js";
    try (Running server = serve()) {
      List<Socket> crowd = new ArrayList<>();
      for (int i = 0; i < 800; i++) {
        crowd.add(slowReader(server.address()));
      }

      for (Socket client : crowd) {
        client.getOutputStream().write(("GET " + path + " HTTP/1.1\r\nHost: localhost\r\n\r\n").getBytes(US_ASCII));
      }

      assertThat(crowd).extracting(PinnedMemoryTest::statusLine).contains("HTTP/1.1 200").isSubsetOf("HTTP/1.1 200", "HTTP/1.1 503", "closed");
      assertAlive(SocketFactory.getDefault(), server.address());
      close();
      await().until(() -> Api.at(server.address()).get(path).status() == 200);
    }
  }

  private Socket slowReader(URI server) throws IOException {
    Socket socket = new Socket();
    sockets.add(socket);
    socket.setReceiveBufferSize(2048);
    socket.setSoTimeout(20_000);
    socket.connect(new InetSocketAddress(server.getHost(), server.getPort()));
    return socket;
  }

  private static String statusLine(Socket client) throws IOException {
    try {
      return new String(client.getInputStream().readNBytes(12), US_ASCII);
    } catch (SocketException reset) {
      return "closed";
    }
  }

  /** Else the end of TLS would end what lies below it too. */
  private static final class StaysOpen extends Socket {
    private final Socket socket;

    StaysOpen(Socket socket) {
      this.socket = socket;
    }

    @Override
    public boolean isConnected() {
      return true;
    }

    @Override
    public InputStream getInputStream() throws IOException {
      return socket.getInputStream();
    }

    @Override
    public OutputStream getOutputStream() throws IOException {
      return socket.getOutputStream();
    }

    @Override
    public void shutdownOutput() {
      // More is to come.
    }
  }

  private static void drip(List<OutputStream> clients, int oneByte) throws IOException {
    for (OutputStream client : clients) {
      client.write(oneByte);
    }
    LockSupport.parkNanos(BETWEEN_BYTES_NANOS);
  }

  private List<OutputStream> clients(URI server, int count, byte[] first) throws IOException {
    List<OutputStream> clients = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      clients.add(connected(SocketFactory.getDefault(), server).getOutputStream());
      clients.get(i).write(first);
    }
    return clients;
  }

  private void assertAlive(SocketFactory factory, URI server) throws IOException {
    Socket probe = connected(factory, server);
    probe.getOutputStream().write("GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
    assertThat(probe.getInputStream().readNBytes(12)).asString(US_ASCII).isEqualTo("HTTP/1.1 200");
  }

  private Socket connected(SocketFactory factory, URI server) throws IOException {
    Socket socket = factory.createSocket(server.getHost(), server.getPort());
    sockets.add(socket);
    socket.setTcpNoDelay(true);
    socket.setSoTimeout(20_000);
    return socket;
  }

  private Certificates authority() {
    Certificates authority = new Certificates(folder);
    authority.sign("server", "EC", "CN=server", "ip:127.0.0.1");
    authority.writeChain("server", folder.resolve("cert.pem"));
    authority.writeKey("server", folder.resolve("key.pem"));
    return authority;
  }

  private Running serve(String... options) throws IOException {
    return new AgwpCommand(folder).serveWithHeap(96, options);
  }
}
