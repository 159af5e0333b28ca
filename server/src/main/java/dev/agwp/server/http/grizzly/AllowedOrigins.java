package dev.agwp.server.http.grizzly;

import static dev.agwp.server.problem.ErrorCode.PERMISSION_DENIED;

import dev.agwp.server.http.ServedPaths;
import dev.agwp.server.problem.ApiException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.glassfish.grizzly.http.Method;
import org.glassfish.grizzly.http.server.Request;
import org.glassfish.grizzly.http.server.Response;
import org.glassfish.grizzly.http.util.Header;
import org.glassfish.grizzly.http.util.HttpStatus;

/**
 * The origins whose pages a browser lets call the API (CORS, ADR-0056). Not a filter of Jersey, which has no part in the refusal of a body that
 * is too large or of a call too many: a page must be able to read those too.
 */
public final class AllowedOrigins {
  /** Allows only the server's own origin, and sends no CORS headers. */
  public static final AllowedOrigins NONE = new AllowedOrigins(Set.of());

  private static final Pattern ORIGIN = Pattern.compile("https?://(?:[\\w-]+(?:\\.[\\w-]+)*|\\[[0-9a-f:]+])(?::([1-9]\\d{0,4}))?");
  private static final int PORT_MAX = 65_535;
  private static final String API = "/v1/";
  /** So long a browser does not ask again, and goes on sending the calls of an origin that was taken off the list. */
  private static final String PREFLIGHT_KEPT_SECONDS = "600";

  private final Set<String> origins;

  private AllowedOrigins(Set<String> origins) {
    this.origins = origins;
  }

  /** @throws IllegalArgumentException when one is no origin; its message goes on after the name of the option */
  public static AllowedOrigins of(List<String> origins) {
    return new AllowedOrigins(origins.stream().map(AllowedOrigins::asBrowsersSendIt).collect(Collectors.toUnmodifiableSet()));
  }

  private static String asBrowsersSendIt(String given) {
    Matcher origin = ORIGIN.matcher(given.strip().toLowerCase(Locale.ROOT));
    if (!origin.matches() || origin.group(1) != null && Integer.parseInt(origin.group(1)) > PORT_MAX) {
      throw new IllegalArgumentException("must list individual origins, such as https://app.example or http://localhost:5173, without *, "
          + "a path or a trailing slash; got '" + given + "'");
    }
    return origin.group().replaceFirst(origin.group().startsWith("https:") ? ":443$" : ":80$", "");
  }

  /** Before anything else is done with the request: whatever becomes of it, a page that may call can read the answer. */
  void tell(Request request, Response response) {
    headers(request).forEach(response::setHeader);
  }

  /** What {@link #tell} says. */
  Map<String, String> headers(Request request) {
    if (!applyTo(request)) {
      return Map.of();
    }
    // Vary also where there is no origin, or a cache would give that answer to a page.
    return !isListed(request) ? Map.of("Vary", "Origin")
        : Map.of("Vary", "Origin", "Access-Control-Allow-Origin", request.getHeader("Origin"), "Access-Control-Expose-Headers", "*");
  }

  /** Whether a browser asks if a page of a listed origin may make a call. It sends no credential with that. */
  boolean isPreflight(Request request) {
    return applyTo(request) && isListed(request) && request.getMethod() == Method.OPTIONS
        && request.getHeader("Access-Control-Request-Method") != null;
  }

  /** The same for every path: that there is no such operation the call itself is told, in words that the page can read. */
  static void answerPreflight(Response response) {
    response.setStatus(HttpStatus.NO_CONTENT_204);
    response.setHeader("Access-Control-Allow-Methods", String.join(", ", ServedPaths.METHODS));
    // The star stands for all but this one.
    response.setHeader("Access-Control-Allow-Headers", "Authorization, *");
    response.setHeader("Access-Control-Max-Age", PREFLIGHT_KEPT_SECONDS);
  }

  /**
   * Rejects a request from a foreign origin. A browser sends some POSTs of any page without a preflight, so changes are rejected on every path:
   * an operation's path can be written without {@code /v1/} at its start. Reads outside the API pass, because a browser also sends an origin
   * for the dashboard's scripts.
   *
   * @return null where the request may go on
   */
  ApiException refusal(Request request) {
    boolean reads = request.getMethod() == Method.GET || request.getMethod() == Method.HEAD;
    if ((reads && !isOfApi(request)) || isListed(request) || !isOfAnotherOrigin(request)) {
      return null;
    }
    return new ApiException(PERMISSION_DENIED,
        "this origin is not allowed (CORS); the operator can allow it with --allow-origin. For the dashboard, a proxy must preserve Host");
  }

  private boolean applyTo(Request request) {
    return !origins.isEmpty() && isOfApi(request);
  }

  private static boolean isOfApi(Request request) {
    return request.getRequest().getRequestURIRef().getOriginalRequestURIBC().toString().startsWith(API);
  }

  private boolean isListed(Request request) {
    String origin = request.getHeader("Origin");
    return origin != null && origins.contains(origin);
  }

  /** The dashboard sends an origin too. A proxy may change Host, so the word of the browser counts where it gives one: over https and on loopback. */
  private static boolean isOfAnotherOrigin(Request request) {
    String origin = request.getHeader("Origin");
    if (origin == null) {
      return false;
    }
    String site = request.getHeader("Sec-Fetch-Site");
    return site == null ? !origin.endsWith("://" + request.getHeader(Header.Host)) : !site.equals("same-origin");
  }
}
