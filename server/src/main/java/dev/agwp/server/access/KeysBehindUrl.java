package dev.agwp.server.access;

import com.nimbusds.jose.KeySourceException;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.JWKSetCacheRefreshEvaluator;
import com.nimbusds.jose.jwk.source.JWKSetSource;
import com.nimbusds.jose.proc.SecurityContext;
import dev.agwp.server.outbound.Outbound;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.text.ParseException;
import java.util.regex.Pattern;
import org.apache.hc.client5.http.classic.methods.HttpGet;
import org.apache.hc.client5.http.impl.classic.CloseableHttpClient;
import org.apache.hc.core5.http.ClassicHttpResponse;
import org.apache.hc.core5.http.HttpHeaders;
import org.apache.hc.core5.io.CloseMode;

/** An issuer's JWK set behind a URL that the operator named. What answers there is not trusted to be short or quick. */
final class KeysBehindUrl implements JWKSetSource<SecurityContext> {
  private static final int BYTES_MAX = 256 * 1024;
  private static final int SILENT_SECONDS_MAX = 2;
  private static final int ALL_SECONDS_MAX = 5;
  private static final int OK = 200;
  private static final Pattern NOT_OF_A_URI = Pattern.compile("[ \"<>\\\\^`{|}]");

  private final String url;

  KeysBehindUrl(String url) {
    // Releases before 1.8.0 took what a URI cannot have, and a user, which they did not send. Nor is its password for the log.
    this.url = NOT_OF_A_URI.matcher(url.strip().replaceFirst("^(https?://)[^/?#]*@", "$1"))
        .replaceAll(odd -> "%%%02X".formatted((int) odd.group().charAt(0)));
    // Java reads its policy of cryptography from a file at the first use, and never again: that must not be in a moment without file descriptors.
    Outbound.client(1, SILENT_SECONDS_MAX, true).close(CloseMode.IMMEDIATE);
  }

  static boolean isUrl(String jwks) {
    return jwks.startsWith("https://") || jwks.startsWith("http://");
  }

  @Override
  public JWKSet getJWKSet(JWKSetCacheRefreshEvaluator evaluator, long currentTime, SecurityContext context) throws KeySourceException {
    try {
      return IssuerKeys.parsed(fetch());
    } catch (IOException | ParseException | IllegalArgumentException unreadable) {
      throw IssuerKeys.unreadable(url, unreadable);
    }
  }

  private String fetch() throws IOException {
    HttpGet get = new HttpGet(url);
    get.setHeader(HttpHeaders.ACCEPT, "application/jwk-set+json, application/json");
    try (CloseableHttpClient http = Outbound.client(1, SILENT_SECONDS_MAX, true)) {
      // As much again for its handshake, its headers and its chunks.
      return Outbound.within(ALL_SECONDS_MAX, 2 * BYTES_MAX, get, () -> http.execute(get, KeysBehindUrl::body));
    }
  }

  private static String body(ClassicHttpResponse answer) throws IOException {
    if (answer.getCode() != OK) {
      throw new IOException("it answers " + answer.getCode());
    }
    byte[] body = answer.getEntity().getContent().readNBytes(BYTES_MAX + 1);
    if (body.length > BYTES_MAX) {
      throw new IOException("it answers more than " + BYTES_MAX + " bytes");
    }
    return new String(body, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {}
}
