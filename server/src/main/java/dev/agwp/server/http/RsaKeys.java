package dev.agwp.server.http;

import java.io.IOException;
import java.nio.file.Path;
import java.security.Security;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.security.interfaces.RSAPublicKey;

/** The minimum size of RSA keys. The JDK accepts 1,024 bits. */
public final class RsaKeys {
  /** RFC 7518, section 3.3, and RFC 9325, section 4.5. */
  public static final int MIN_BITS = 2_048;

  private static final String DISABLED_ALGORITHMS = "jdk.certpath.disabledAlgorithms";

  private RsaKeys() {}

  /** Makes this process reject a peer's certificate chain that has a shorter key. The JDK reads the rule once, so call this before any use of TLS. */
  public static void enforceForPeers() {
    String disabled = Security.getProperty(DISABLED_ALGORITHMS);
    Security.setProperty(DISABLED_ALGORITHMS, (disabled == null || disabled.isBlank() ? "" : disabled + ", ") + "RSA keySize < " + MIN_BITS);
  }

  /** @throws IOException if a certificate of the file has a shorter key */
  static void check(Path file, Certificate[] certificates) throws IOException {
    for (Certificate certificate : certificates) {
      if (certificate.getPublicKey() instanceof RSAPublicKey key && key.getModulus().bitLength() < MIN_BITS) {
        throw new IOException(file + ": the RSA key of " + ((X509Certificate) certificate).getSubjectX500Principal() + " has only "
            + key.getModulus().bitLength() + " bits; replace it with a key of at least " + MIN_BITS + " bits");
      }
    }
  }
}
