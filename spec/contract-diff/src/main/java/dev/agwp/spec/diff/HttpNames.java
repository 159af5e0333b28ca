package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.Document;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Spellings that HTTP or OpenAPI treats as equivalent, and headers that OpenAPI ignores. */
final class HttpNames {
  private static final Set<String> IGNORED_PARAMETERS = Set.of("accept", "content-type", "authorization");
  private static final Pattern INSIGNIFICANT = Pattern.compile("charset=utf-?8|(boundary|q)=.*|");
  private static final Pattern ORIGIN = Pattern.compile("^([\\w+.-]+:)?//[^/]*");
  private static final Pattern DEFAULT_PORT = Pattern.compile("^(https://.*):443$|^(http://.*):80$");

  private HttpNames() {}

  /** Swagger 2.0 ignores no header. It has no bearer scheme, so its documents often declare Authorization as a parameter. */
  static boolean isIgnoredParameter(Document newer, JsonNode parameter) {
    return !newer.isFromSwagger() && parameter.path("in").asText().equals("header")
        && IGNORED_PARAMETERS.contains(parameter.path("name").asText().toLowerCase(Locale.ROOT));
  }

  /** A canonical media type. It keeps the parameters that can select another format, such as a version or a charset other than UTF-8. */
  static String mediaType(String written) {
    List<String> parts = Stream.of(written.toLowerCase(Locale.ROOT).replace("\"", "").split(";", -1)).map(String::strip).toList();
    Stream<String> parameters = parts.stream().skip(1).filter(parameter -> !INSIGNIFICANT.matcher(parameter).matches()).sorted();
    return Stream.concat(Stream.of(parts.get(0)), parameters).collect(Collectors.joining(";"));
  }

  static boolean isJson(String type) {
    return mediaType(type).matches("application/([^;]+\\+)?json(;.*)?");
  }

  /** Whether a range such as {@code image/*} or {@code application/*+json} includes another media type. */
  static boolean covers(String range, String type) {
    String wide = mediaType(range).split(";", -1)[0];
    String narrow = mediaType(type).split(";", -1)[0];
    return wide.contains("*") && !wide.equals(narrow) && (wide.equals("*/*")
        || (narrow.startsWith(wide.substring(0, wide.indexOf('*'))) && narrow.endsWith(wide.substring(wide.indexOf('*') + 1))));
  }

  /** Whether each of the canonical media types is in {@code wide}, or in one of its ranges. */
  static boolean coversAll(Set<String> wide, Set<String> types) {
    return types.stream().allMatch(type -> wide.contains(type) || wide.stream().anyMatch(range -> covers(range, type)));
  }

  /** The canonical media types of a comma-separated list. */
  static Set<String> mediaTypes(String list) {
    return Stream.of(list.split(",", -1)).map(HttpNames::mediaType).collect(Collectors.toSet());
  }

  static String withoutOrigin(String url) {
    return ORIGIN.matcher(url).replaceFirst("");
  }

  /** A server URL to which a path can be appended, with its scheme and host in lower case and without a default port. */
  static String baseUrl(String url) {
    String canonical = ORIGIN.matcher(url).replaceFirst(origin -> Matcher.quoteReplacement(
        DEFAULT_PORT.matcher(origin.group().toLowerCase(Locale.ROOT)).replaceFirst("$1$2")));
    return canonical.endsWith("/") ? canonical.substring(0, canonical.length() - 1) : canonical;
  }
}
