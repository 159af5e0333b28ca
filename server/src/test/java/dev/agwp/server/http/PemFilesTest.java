package dev.agwp.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agwp.server.testing.Certificates;
import dev.agwp.spec.text.PemFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of certificates as tools write them. */
final class PemFilesTest {
  @TempDir
  private Path folder;

  @Test
  void a_key_or_a_byte_order_mark_beside_certificates_is_passed_over_and_half_a_certificate_is_not() throws IOException {
    Certificates authority = new Certificates(folder);
    authority.sign("ec", "EC", "CN=server");
    authority.writeChain("ec", folder.resolve("cert.pem"));
    authority.writeKey("ec", folder.resolve("key.pem"));
    String chain = Files.readString(folder.resolve("cert.pem"));
    String key = Files.readString(folder.resolve("key.pem"));

    for (String pem : List.of(key + chain, chain + key, "\uFEFF" + chain)) {
      assertThat(read(pem)).isEqualTo(read(chain));
    }
    assertThatIOException().isThrownBy(() -> read(chain + chain.substring(0, 100)));
  }

  private Certificate[] read(String pem) throws IOException {
    return PemFiles.certificates(folder, pem.getBytes(StandardCharsets.UTF_8));
  }
}
