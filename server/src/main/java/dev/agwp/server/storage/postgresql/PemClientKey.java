package dev.agwp.server.storage.postgresql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.agwp.server.tls.PemFiles;
import dev.agwp.spec.text.TextFiles;
import jakarta.annotation.Nullable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import org.postgresql.ssl.BaseX509KeyManager;
import org.postgresql.util.PSQLException;
import org.postgresql.util.PSQLState;

/**
 * A client certificate with its key as PKCS#8, PKCS#1 or SEC 1 PEM. Like the driver's own key managers, this one reads the files only if the
 * database requests a certificate, and keeps an error for {@link #throwKeyManagerException}.
 */
final class PemClientKey extends BaseX509KeyManager {
  private final Path certificateFile;
  private final Path keyFile;

  PemClientKey(Path certificateFile, Path keyFile) {
    this.certificateFile = certificateFile;
    this.keyFile = keyFile;
  }

  /** Whether the file is readable and contains a PEM key. */
  static boolean isIn(String file) {
    try {
      return Files.isRegularFile(Path.of(file)) && Files.readString(Path.of(file), ISO_8859_1).contains("PRIVATE KEY-----");
    } catch (IOException | InvalidPathException reportedByTheDriver) {
      return false;
    }
  }

  @Override
  public @Nullable X509Certificate[] getCertificateChain(String alias) {
    try {
      return PemFiles.certificates(certificateFile, TextFiles.bytes(certificateFile));
    } catch (IOException unusable) {
      error = new PSQLException("sslcert " + unusable.getMessage(), PSQLState.CONNECTION_FAILURE);
      return null;
    }
  }

  @Override
  public @Nullable PrivateKey getPrivateKey(String alias) {
    X509Certificate[] chain = getCertificateChain(alias);
    try {
      validateKeyFilePermissions(keyFile);
      return chain == null ? null : PemFiles.privateKey(keyFile, TextFiles.bytes(keyFile), chain[0].getPublicKey());
    } catch (PSQLException tooPermissive) {
      error = tooPermissive;
    } catch (IOException unusable) {
      error = new PSQLException("sslkey " + unusable.getMessage(), PSQLState.CONNECTION_FAILURE);
    }
    return null;
  }
}
