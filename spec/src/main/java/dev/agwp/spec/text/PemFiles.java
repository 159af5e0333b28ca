package dev.agwp.spec.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;

/** Certificates in PEM files, for servers and their clients. */
public final class PemFiles {
  /** What tools write into a file beside certificates, and the JDK stumbles over: a byte order mark, and the key. */
  private static final Pattern OTHERS =
      Pattern.compile("\\A\u00ef\u00bb\u00bf|-----BEGIN ([A-Z ]*(?:PRIVATE KEY|PARAMETERS))-----.*?-----END \\1-----", Pattern.DOTALL);

  private PemFiles() {}

  /**
   * What a client needs that trusts these authorities alone.
   *
   * @throws IOException when the file cannot be read or used; the message says why
   */
  public static SSLContext trusting(Path authorities) throws IOException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(null, trustManagers(authorities, read(authorities)), null);
      return context;
    } catch (GeneralSecurityException unusable) {
      throw new IOException(authorities + ": " + unusable.getMessage(), unusable);
    }
  }

  public static TrustManager[] trustManagers(Path authorities, byte[] pem) throws GeneralSecurityException, IOException {
    KeyStore store = emptyStore();
    for (Certificate authority : certificates(authorities, pem)) {
      store.setCertificateEntry("client-ca-" + store.size(), authority);
    }
    TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    return trust.getTrustManagers();
  }

  public static KeyStore emptyStore() throws GeneralSecurityException, IOException {
    KeyStore store = KeyStore.getInstance("PKCS12");
    store.load(null, null);
    return store;
  }

  public static Certificate[] certificates(Path file, byte[] pem) throws IOException {
    try {
      Certificate[] all = CertificateFactory.getInstance("X.509")
          .generateCertificates(new ByteArrayInputStream(withoutOthers(pem))).toArray(Certificate[]::new);
      if (all.length == 0) {
        throw new IOException(file + " contains no certificate; it must be PEM with BEGIN CERTIFICATE");
      }
      return all;
    } catch (GeneralSecurityException malformed) {
      throw new IOException(file + " does not contain valid PEM certificates: " + malformed.getMessage(), malformed);
    }
  }

  private static byte[] withoutOthers(byte[] pem) {
    return OTHERS.matcher(new String(pem, StandardCharsets.ISO_8859_1)).replaceAll("").getBytes(StandardCharsets.ISO_8859_1);
  }

  public static byte[] read(Path file) throws IOException {
    try {
      return Files.readAllBytes(file);
    } catch (NoSuchFileException missing) {
      throw new IOException("there is no file " + file, missing);
    } catch (AccessDeniedException denied) {
      throw new IOException(file + " is not readable by the user " + System.getProperty("user.name"), denied);
    } catch (IOException unreadable) {
      throw new IOException(file + " cannot be read: " + unreadable.getMessage(), unreadable);
    }
  }
}
