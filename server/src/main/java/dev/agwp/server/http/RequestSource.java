package dev.agwp.server.http;

import jakarta.annotation.Nullable;
import jakarta.ws.rs.container.ContainerRequestContext;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Detects requests that reach a loopback server from elsewhere: through a proxy, or from a web page whose name resolves to a loopback address (DNS
 * rebinding).
 *
 * @param hostHeader as the client sent it; null for HTTP/1.0 without one
 * @param listenHost the name or address that the server listens on
 */
public record RequestSource(@Nullable String hostHeader, String listenHost) {
  /** The request property that holds the source, because Jersey does not receive the original {@code Host}. */
  public static final String PROPERTY = "agwp.source";

  private static final List<String> PROXY_HEADERS =
      List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP", "Via");
  private static final Pattern PORT = Pattern.compile(":\\d*$");
  /** Names are never resolved, because an attacker controls the result. */
  private static final Pattern LOOPBACK =
      Pattern.compile("(?:.+\\.)?localhost\\.?|127(?:\\.\\d{1,3}){1,3}|0\\.0\\.0\\.0|\\[(?:::1?|0:0:0:0:0:0:0:1)]");

  /** Returns the reason why the request is not local, or nothing if it is. */
  public static Optional<String> whyNotLocal(ContainerRequestContext request) {
    if (!((RequestSource) request.getProperty(PROPERTY)).hasLocalHost()) {
      return Optional.of("the Host header is not localhost or a loopback address");
    }
    return PROXY_HEADERS.stream().filter(request.getHeaders()::containsKey).findFirst().map(name -> "the " + name + " header indicates a proxy");
  }

  private boolean hasLocalHost() {
    if (hostHeader == null) {
      return true;
    }
    String name = PORT.matcher(hostHeader).replaceFirst("").toLowerCase(Locale.ROOT);
    return name.equalsIgnoreCase(listenHost) || LOOPBACK.matcher(name).matches();
  }
}
