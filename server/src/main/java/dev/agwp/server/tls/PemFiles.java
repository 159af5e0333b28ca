package dev.agwp.server.tls;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.agwp.attestation.Pem;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.List;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;

/** Converts the content of PEM files for HTTPS and for PostgreSQL connections. Each {@link IOException} names the file and the cause. */
public final class PemFiles {
  private PemFiles() {}

  /** Returns at least one certificate. */
  public static X509Certificate[] certificates(Path file, byte[] content) throws IOException {
    try {
      List<X509Certificate> all = Pem.certificates(content);
      if (all.isEmpty()) {
        throw new IOException(file + " contains no certificate; it must be PEM with BEGIN CERTIFICATE");
      }
      return all.toArray(X509Certificate[]::new);
    } catch (CertificateException malformed) {
      throw new IOException(file + " does not contain valid PEM certificates as UTF-8 text: " + malformed.getMessage(), malformed);
    }
  }

  /** Reads an unencrypted PKCS#8, PKCS#1 or SEC 1 key for the certificate that has this public key. */
  public static PrivateKey privateKey(Path file, byte[] content, PublicKey publicKey) throws IOException {
    String pem = new String(content, ISO_8859_1);
    for (String name : List.of("PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY")) {
      try {
        List<byte[]> keys = Pem.blocks(name, pem);
        if (!keys.isEmpty()) {
          byte[] pkcs8 = name.equals("PRIVATE KEY") ? keys.get(0) : toPkcs8(keys.get(0), publicKey);
          return KeyFactory.getInstance(publicKey.getAlgorithm()).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
        }
      } catch (GeneralSecurityException | IOException | IllegalArgumentException malformed) {
        throw new IOException(file + " is not the " + publicKey.getAlgorithm() + " key that the certificate needs: " + malformed.getMessage(),
            malformed);
      }
    }
    throw new IOException(
        file + (pem.contains("ENCRYPTED") ? " is encrypted; decrypt it with openssl pkey" : " does not contain a PEM private key as UTF-8 text"));
  }

  /** The JDK reads only PKCS#8, which wraps a PKCS#1 or SEC 1 key with its algorithm and curve. */
  private static byte[] toPkcs8(byte[] key, PublicKey publicKey) throws IOException {
    return new PrivateKeyInfo(SubjectPublicKeyInfo.getInstance(publicKey.getEncoded()).getAlgorithm(), key).getEncoded();
  }

  /** Trusts the CAs in the file, and no others. */
  public static TrustManager[] trustManagers(Path file, byte[] content) throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (X509Certificate ca : certificates(file, content)) {
      store.setCertificateEntry("ca-" + store.size(), ca);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    return trust.getTrustManagers();
  }

  public static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }
}
