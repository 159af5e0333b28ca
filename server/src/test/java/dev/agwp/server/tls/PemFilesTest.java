package dev.agwp.server.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.agwp.server.testing.Certificates;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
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

    for (String pem : List.of(key + chain, chain + key, "\uFEFF" + chain, "\uFEFF" + chain.replace("\n", "\r\n"))) {
      assertThat(read(pem)).isEqualTo(read(chain));
    }
    assertThatIOException().isThrownBy(() -> read(chain + chain.substring(0, 100)));
  }

  @Test
  void der_certificate_is_read_and_a_utf16_file_is_explained() throws IOException, GeneralSecurityException {
    Certificates authority = new Certificates(folder);
    authority.sign("ec", "EC", "CN=server");
    Path file = folder.resolve("both.pem");
    authority.writeChain("ec", file);
    authority.writeKey("ec", folder.resolve("key.pem"));
    String pem = Files.readString(file) + Files.readString(folder.resolve("key.pem"));
    Certificate certificate = read(pem)[0];
    byte[] utf16 = ("\uFEFF" + pem).getBytes(StandardCharsets.UTF_16LE);

    assertThat(PemFiles.certificates(file, certificate.getEncoded())).singleElement().isEqualTo(certificate);
    assertThatIOException().isThrownBy(() -> PemFiles.certificates(file, utf16)).withMessageContainingAll("both.pem", "UTF-8");
    assertThatIOException().isThrownBy(() -> PemFiles.privateKey(file, utf16, certificate.getPublicKey()))
        .withMessageContainingAll("both.pem", "UTF-8");
  }

  private Certificate[] read(String pem) throws IOException {
    return PemFiles.certificates(folder, pem.getBytes(StandardCharsets.UTF_8));
  }
}
