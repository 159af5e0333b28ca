package dev.agwp.server.storage.postgresql;

import dev.agwp.server.tls.PemFiles;
import dev.agwp.spec.text.TextFiles;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Objects;
import java.util.Properties;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import org.postgresql.PGProperty;
import org.postgresql.jdbc.SslMode;
import org.postgresql.ssl.LibPQFactory;
import org.postgresql.ssl.NonValidatingFactory;
import org.postgresql.util.OSUtil;
import org.postgresql.util.PSQLException;

/**
 * The driver's TLS with a {@link PemClientKey}, because the driver reads PEM keys only as PKCS#8 and assumes RSA. The superclass does not expose its
 * trust managers, so this class applies the same rules. The driver verifies the host name afterwards.
 */
public final class PemKeySocketFactory extends LibPQFactory {
  private final PemClientKey key;

  /** The driver calls this constructor for each connection, so replaced files take effect without a restart. */
  public PemKeySocketFactory(Properties properties) throws PSQLException, GeneralSecurityException, IOException {
    super(properties);
    key = new PemClientKey(file(properties, PGProperty.SSL_CERT, "postgresql.crt"), file(properties, PGProperty.SSL_KEY, "postgresql.pk8"));
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(new KeyManager[] {key}, trustManagers(properties), null);
    factory = context.getSocketFactory();
  }

  @Override
  public void throwKeyManagerException() throws PSQLException {
    key.throwKeyManagerException();
  }

  private static TrustManager[] trustManagers(Properties properties) throws PSQLException, GeneralSecurityException, IOException {
    if (!SslMode.of(properties).verifyCertificate()) {
      return new TrustManager[] {new NonValidatingFactory.NonValidatingTM()};
    }
    Path roots = file(properties, PGProperty.SSL_ROOT_CERT, "root.crt");
    return PemFiles.trustManagers(roots, TextFiles.bytes(roots));
  }

  private static Path file(Properties properties, PGProperty property, String defaultName) {
    Path directory = Path.of(OSUtil.getUserConfigRootDirectory(), OSUtil.isWindows() ? "" : ".postgresql");
    return Path.of(Objects.requireNonNullElse(property.getOrDefault(properties), directory.resolve(defaultName).toString()));
  }
}
