package dev.agwp.server.storage.postgresql;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.postgresql.Driver;
import org.postgresql.PGProperty;
import org.postgresql.ssl.DefaultJavaSSLFactory;

/** Verifies the certificate of a remote database by default. The driver's own default accepts any certificate, and plain text. */
public final class DefaultSslMode {
  /** Names are not resolved, because an attacker on the network may control DNS. */
  private static final Pattern LOOPBACK = Pattern.compile("(?i)|localhost|127(\\.\\d{1,3}){3}|\\[(::|(0:){7})1]");

  private DefaultSslMode() {}

  /** Returns a valid JDBC URL with {@code sslmode=verify-full}, unless it sets a mode or all its hosts are on this machine. */
  public static String addTo(String url) {
    Properties parts = Driver.parseURL(url, null);
    boolean isLocal = Stream.of(PGProperty.PG_HOST.getOrDefault(parts).split(",", -1)).allMatch(LOOPBACK.asMatchPredicate());
    if (isLocal || PGProperty.SSL_MODE.isPresent(parts) || PGProperty.SSL.isPresent(parts)) {
      return url;
    }
    String verified = url + (url.contains("?") ? "&" : "?") + "sslmode=verify-full";
    return usesCertificateFiles(parts) ? verified : verified + "&sslfactory=" + DefaultJavaSSLFactory.class.getName();
  }

  /** Otherwise Java's trust store applies, which has the public CAs. */
  private static boolean usesCertificateFiles(Properties parts) {
    Path defaults = Path.of(System.getProperty("user.home"), ".postgresql");
    return Stream.of(PGProperty.SSL_ROOT_CERT, PGProperty.SSL_CERT, PGProperty.SSL_KEY, PGProperty.SSL_FACTORY)
        .anyMatch(each -> each.isPresent(parts))
        || Stream.of("root.crt", "postgresql.crt").map(defaults::resolve).anyMatch(Files::exists);
  }
}
