package dev.agwp.server.http.grizzly;

import static dev.agwp.server.http.grizzly.HandMadeClient.ALERT;
import static dev.agwp.server.http.grizzly.HandMadeClient.DATA;
import static dev.agwp.server.http.grizzly.HandMadeClient.HANDSHAKE;
import static dev.agwp.server.http.grizzly.HandMadeClient.plain;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.http.TlsFiles;
import dev.agwp.server.testing.Certificates;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.tls.PemFiles;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Map;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that keep to the form of TLS, and not to its sense. */
@CiTier
final class HostileTlsTest {
  private static final byte[] WARNING_NO_CERTIFICATE = {1, 41};
  private static final byte[] WARNING_USER_CANCELED = {1, 90};
  private static final byte[] CLOSE_NOTIFY = {1, 0};
  /** Longer than a test waits: no connection is ended for being late. */
  private static final Duration LONG = Duration.ofMinutes(2);

  @TempDir
  private static Path files;
  private static Certificates authority;
  @AutoClose
  private final TestDatabase database = TestDatabase.sqlite();

  @BeforeAll
  static void sign() {
    authority = new Certificates(files);
    authority.sign("server", "EC", "CN=server", "ip:127.0.0.1");
    authority.sign("worker", "EC", "CN=worker");
    authority.writeChain("server", files.resolve("cert.pem"));
    authority.writeKey("server", files.resolve("key.pem"));
    authority.writeChain("worker", files.resolve("worker.pem"));
    authority.writeChain("ca", files.resolve("ca.pem"));
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void the_certificate_of_another_is_good_for_nothing_without_its_key(boolean saysThatItHasNone) throws Exception {
    URI server = serve(1_000_000);
    try (HandMadeClient honest = stranger(server); HandMadeClient impostor = new HandMadeClient(server)) {
      honest.send(honest.get("/v1/jobs"));
      assertThat(honest.status()).isEqualTo("HTTP/1.1 401");

      impostor.show(certificate("worker.pem").getEncoded());

      assertEnds(() -> {
        if (saysThatItHasNone) {
          impostor.send(impostor.sealed(ALERT, WARNING_NO_CERTIFICATE));
        }
        impostor.finish();
        probe(impostor);
      });
    }
  }

  @Test
  @Thorough
  void a_session_is_not_resumed_once_its_certificate_has_expired() throws Exception {
    URI server = serve(1_000_000);
    authority.signEndingSoon("short-lived", "CN=worker", 20);
    Map<String, SSLContext> clients = Map.of("TLSv1.2", authority.client("short-lived"), "TLSv1.3", authority.client("short-lived"));
    for (String protocol : clients.keySet()) {
      assertThat(listJobs(clients.get(protocol), protocol, server)).isEqualTo("HTTP/1.1 200");
    }
    authority.writeChain("short-lived", files.resolve("short.pem"));
    Instant end = certificate("short.pem").getNotAfter().toInstant();

    await().atMost(LONG).until(() -> Instant.now().isAfter(end));

    clients.forEach((protocol, client) -> assertEnds(() -> listJobs(client, protocol, server)));
  }

  private static String listJobs(SSLContext client, String protocol, URI server) throws IOException {
    try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket(server.getHost(), server.getPort())) {
      socket.setSoTimeout(20_000);
      socket.setEnabledProtocols(new String[] {protocol});
      socket.getOutputStream().write("GET /v1/jobs HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
      byte[] status = new byte["HTTP/1.1 200".length()];
      new DataInputStream(socket.getInputStream()).readFully(status);
      return new String(status, US_ASCII);
    }
  }

  private static X509Certificate certificate(String file) throws IOException {
    return PemFiles.certificates(files.resolve(file), Files.readAllBytes(files.resolve(file)))[0];
  }

  @ParameterizedTest
  @CsvSource({"2, true", "205, false"})
  @Thorough
  void a_record_full_of_key_updates_ends_its_connection(int updates, boolean toBeAnswered) throws Exception {
    try (HandMadeClient client = stranger(serve(1_000_000))) {
      assertEnds(() -> {
        client.send(client.keyUpdates(updates, toBeAnswered));
        probe(client);
      });
    }
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  @Thorough
  void a_connection_has_a_kibibyte_of_key_updates(boolean toBeAnswered) throws Exception {
    try (HandMadeClient client = stranger(serve(1_000_000))) {
      for (int i = 0; i < 204; i++) {
        client.send(client.keyUpdates(1, toBeAnswered));
        assertThat(probe(client)).isEqualTo("HTTP/1.1 200");
      }

      assertEnds(() -> {
        client.send(client.keyUpdates(1, toBeAnswered));
        probe(client);
      });
    }
  }

  @Test
  @Thorough
  void a_request_may_come_a_byte_in_each_record() throws Exception {
    try (HandMadeClient client = stranger(serve(1_000_000))) {
      for (byte next : ("GET /healthz HTTP/1.1\r\nHost: " + "x".repeat(200) + "\r\n\r\n").getBytes(US_ASCII)) {
        client.send(client.sealed(DATA, new byte[] {next}));
      }

      assertThat(client.status()).isEqualTo("HTTP/1.1 200");
    }
  }

  @Test
  @Thorough
  void a_request_that_comes_together_with_the_end_of_its_client_is_answered() throws Exception {
    try (HandMadeClient client = stranger(serve(1_000_000))) {
      client.send(client.get("/healthz"), client.sealed(ALERT, CLOSE_NOTIFY, 4_000));

      assertThat(client.status()).isEqualTo("HTTP/1.1 200");
    }
  }

  /** For each of them the JDK would copy all before, on a thread that reads for all. */
  @Test
  @Thorough
  void a_hello_in_endless_crumbs_ends_its_connection() throws IOException {
    try (Socket client = halfAHello(serve(1_000_000))) {
      assertEnds(() -> {
        for (int i = 0; i < 200; i++) {
          client.getOutputStream().write(plain(HANDSHAKE, new byte[1]));
        }
        new DataInputStream(client.getInputStream()).readByte();
      });
    }
  }

  @Test
  @Thorough
  void a_handshake_that_is_blown_up_with_warnings_ends_its_connection() throws Exception {
    try (HandMadeClient client = new HandMadeClient(serve(1_000_000))) {
      assertEnds(() -> {
        for (int i = 0; i < 5; i++) {
          client.send(client.sealed(ALERT, WARNING_USER_CANCELED, 16_000));
        }
        client.show();
        client.finish();
        probe(client);
      });
    }
  }

  @Test
  @Thorough
  void where_unfinished_records_take_the_memory_for_them_who_has_stalled_is_closed_and_who_comes_is_served() throws Exception {
    URI server = serve(40_000);
    try (Socket one = halfAHello(server); Socket other = halfAHello(server); HandMadeClient honest = stranger(server)) {
      await().until(() -> hasEnded(one) || hasEnded(other));
      byte[] request = honest.sealed(DATA, "GET /healthz HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII), 16_000);

      honest.send(Arrays.copyOf(request, request.length - 1));

      await().until(() -> hasEnded(one) && hasEnded(other));
      honest.send(Arrays.copyOfRange(request, request.length - 1, request.length));
      assertThat(honest.status()).isEqualTo("HTTP/1.1 200");
    }
  }

  /** 16 of its 32 KiB. */
  private static Socket halfAHello(URI server) throws IOException {
    Socket socket = new Socket(server.getHost(), server.getPort());
    socket.setSoTimeout(20_000);
    byte[] half = new byte[16_000];
    half[0] = 1;
    half[2] = (byte) 0x80;
    socket.getOutputStream().write(plain(HANDSHAKE, half));
    return socket;
  }

  private static boolean hasEnded(Socket socket) {
    try {
      socket.setSoTimeout(100);
      socket.getInputStream().read();
      return true;
    } catch (IOException resetOrSilent) {
      return !(resetOrSilent instanceof SocketTimeoutException);
    }
  }

  private static void assertEnds(ThrowingCallable client) {
    assertThatThrownBy(client).isInstanceOf(IOException.class).isNotInstanceOf(SocketTimeoutException.class);
  }

  private static String probe(HandMadeClient client) throws IOException, GeneralSecurityException {
    client.send(client.get("/healthz"));
    return client.status();
  }

  private static HandMadeClient stranger(URI server) throws IOException, GeneralSecurityException {
    HandMadeClient client = new HandMadeClient(server);
    client.show();
    client.finish();
    return client;
  }

  private URI serve(long thirdOfMemory) {
    return database.serve(new Limits(100, 100, LONG, LONG, LONG, LONG, 3 * thirdOfMemory),
        new TlsFiles.Options(files.resolve("cert.pem"), files.resolve("key.pem"), files.resolve("ca.pem"), LONG)).base();
  }
}
