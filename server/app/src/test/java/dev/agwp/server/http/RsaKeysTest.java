package dev.agwp.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.testing.Certificates;
import dev.agwp.testing.CiTier;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates with RSA keys under 2,048 bits. */
@CiTier
final class RsaKeysTest {
  @TempDir
  private static Path directory;
  private static Certificates ca;

  @BeforeAll
  static void createCertificates() {
    ca = new Certificates(directory);
    ca.sign("server", "EC", "CN=server", "ip:127.0.0.1");
    ca.signRsa("short", "CN=short", 1024);
    ca.signRsa("long", "CN=long", 2048);
    for (String alias : List.of("ca", "server", "short")) {
      ca.writeChain(alias, directory.resolve(alias + ".crt"));
      ca.writeKey(alias, directory.resolve(alias + ".key"));
    }
  }

  @Test
  void short_server_key_is_rejected() {
    assertThatIOException().isThrownBy(() -> open("short", "ca")).withMessageContainingAll("short.crt", "CN=short", "1024 bits");
  }

  @Test
  void short_key_of_a_client_ca_is_rejected() {
    assertThatIOException().isThrownBy(() -> open("server", "short")).withMessageContainingAll("short.crt", "CN=short", "1024 bits");
  }

  @Test
  void client_certificate_with_a_short_key_is_rejected() throws IOException, InterruptedException {
    try (Running server = new AgwpCommand(directory).start("serve", "--port=0", "--tls-cert=server.crt", "--tls-key=server.key",
        "--tls-client-ca=ca.crt")) {
      assertThat(listQueues(server, "long")).isEqualTo(200);
      assertThatIOException().isThrownBy(() -> listQueues(server, "short"));
    }
  }

  private static void open(String server, String clientCa) throws IOException {
    TlsFiles.open(new TlsFiles.Options(directory.resolve(server + ".crt"), directory.resolve(server + ".key"), directory.resolve(clientCa + ".crt"),
        Duration.ofMinutes(1))).close();
  }

  private static int listQueues(Running server, String alias) throws IOException, InterruptedException {
    return HttpClient.newBuilder().sslContext(ca.client(alias)).build()
        .send(HttpRequest.newBuilder(server.address().resolve("/v1/queues")).build(), BodyHandlers.discarding()).statusCode();
  }
}
