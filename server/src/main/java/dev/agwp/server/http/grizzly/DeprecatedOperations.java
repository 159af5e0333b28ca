package dev.agwp.server.http.grizzly;

import dev.agwp.spec.Contract;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.glassfish.grizzly.http.server.Request;

/**
 * Tells the callers of what the contract marks as deprecated since when it is and until when it works, on every answer (RFC 9745, RFC 8594).
 * Not a filter of Jersey, which has no part in refusals of what cannot be read or has no format.
 */
final class DeprecatedOperations {
  /** With two digits for the day, which RFC_1123_DATE_TIME of the JDK does not write. */
  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ENGLISH).withZone(ZoneOffset.UTC);
  private static final Pattern PARAMETER = Pattern.compile("\\{[^}]*}");

  /** Those with the most letters of their own first, as Jersey looks for them; none where nothing is deprecated. */
  private final List<Route> routes;

  /** @param headers none for an operation that goes on */
  private record Route(String method, Pattern path, int letters, Map<String, String> headers) {
    boolean leads(String toMethod, String toPath) {
      return method.equals(toMethod) && path.matcher(toPath).matches();
    }
  }

  /** @throws IllegalStateException when a deprecated operation does not say since when, or a date is none */
  DeprecatedOperations(Contract contract) {
    List<Route> all = contract.operations().stream()
        .map(DeprecatedOperations::route)
        .sorted(Comparator.comparing(Route::letters).reversed())
        .toList();
    routes = all.stream().allMatch(route -> route.headers().isEmpty()) ? List.of() : all;
  }

  private static Route route(Contract.Operation operation) {
    String letters = PARAMETER.matcher(operation.path()).replaceAll("");
    Pattern path = Pattern.compile("\\Q" + PARAMETER.matcher(operation.path()).replaceAll("\\\\E[^/]+\\\\Q") + "\\E/?");
    boolean deprecated = operation.node().path("deprecated").asBoolean();
    return new Route(operation.method().toUpperCase(Locale.ROOT), path, letters.length(), deprecated ? headers(operation) : Map.of());
  }

  private static Map<String, String> headers(Contract.Operation operation) {
    Map<String, String> headers = new LinkedHashMap<>();
    headers.put("Deprecation", "@" + midnight(operation, "x-deprecated-since").getEpochSecond());
    boolean ends = operation.node().has("x-sunset");
    if (ends) {
      headers.put("Sunset", HTTP_DATE.format(midnight(operation, "x-sunset")));
    }
    String page = operation.node().path("x-deprecation-page").asText();
    if (!page.isEmpty()) {
      headers.put("Link", "<" + page + ">; rel=\"deprecation\"" + (ends ? ", <" + page + ">; rel=\"sunset\"" : ""));
    }
    return headers;
  }

  private static Instant midnight(Contract.Operation operation, String key) {
    try {
      return LocalDate.parse(operation.node().path(key).asText()).atStartOfDay(ZoneOffset.UTC).toInstant();
    } catch (DateTimeException malformed) {
      throw new IllegalStateException(operation.id() + " is deprecated, but its " + key + " is not a date", malformed);
    }
  }

  /** For the answer, whatever becomes of the request. */
  Map<String, String> headers(Request request) {
    if (routes.isEmpty()) {
      return Map.of();
    }
    // Parameters of a segment, as in /v1/jobs;a=b, are no part of the path to Jersey either.
    String path = request.getRequestURI().replaceAll(";[^/]*", "");
    String method = request.getMethod().getMethodString();
    return routes.stream().filter(route -> route.leads(method.equals("HEAD") ? "GET" : method, path)).findFirst()
        .map(Route::headers).orElse(Map.of());
  }
}
