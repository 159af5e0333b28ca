package dev.agwp.spec.diff.consumers;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads who calls what from a HAR file, Prometheus metrics, an access log or a list. */
public final class Traffic {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String METRIC = "agwp_calls_total";
  private static final Pattern OF_METRICS = Pattern.compile("(?m)^(?:# TYPE \\w+ \\w+$|" + METRIC + "\\{)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"([^\"]*)\"");
  /** One word, or a few of which none is the dash of an empty field. */
  private static final String USER = "\\S+|[^-\\s]\\S*(?: [^-\\s\\[]\\S*){1,8}";
  /** The Common Log Format, with the referrer and user agent of the combined one. */
  private static final Pattern LOG_LINE = Pattern.compile(
      "(?<host>\\S+) \\S+ (?<user>" + USER + ") \\[[^]]*] \"(?<call>.*?)(?: HTTP/[\\d.]+)?\" \\d{3} \\S+(?: \"[^\"]*\" \"(?<agent>[^\"]*)\")?.*");

  private Traffic() {}

  /**
   * A call that a consumer makes.
   *
   * @param called an operationId, or a method and a URL
   * @param sent names of the fields of the request; null where they are not known
   * @param read names of the fields of the response; null where they are not known
   */
  public record Use(String consumer, String called, Set<String> sent, Set<String> read) {}

  /** @throws IllegalArgumentException when the text is in none of the formats, or has no call */
  public static List<Use> parse(String text) {
    Stream<String> lines = text.lines().map(String::strip).filter(line -> !line.isEmpty() && !line.startsWith("#"));
    List<Use> uses = (text.stripLeading().startsWith("{") ? har(text)
        : OF_METRICS.matcher(text).find() ? lines.filter(line -> line.startsWith(METRIC + "{")).map(Traffic::series) : lines.map(Traffic::line))
        .distinct().toList();
    if (uses.isEmpty()) {
      throw new IllegalArgumentException("no calls found: expected a HAR file, an access log, metrics with " + METRIC + ", or a list");
    }
    return uses;
  }

  private static Use series(String line) {
    Map<String, String> labels = new HashMap<>();
    LABEL.matcher(line).results().forEach(label -> labels.put(label.group(1), label.group(2)));
    if (!labels.containsKey("principal") || !labels.containsKey("operation")) {
      throw new IllegalArgumentException(METRIC + " needs the labels principal and operation, got " + line);
    }
    return new Use(labels.get("principal"), labels.get("operation"), null, null);
  }

  /** Of an access log, or {@code billing-worker POST /v1/jobs/claim}, or {@code billing-worker claimJob}; fields may follow the last two. */
  private static Use line(String line) {
    Matcher logged = LOG_LINE.matcher(line);
    if (logged.matches()) {
      String consumer = Stream.of(logged.group("user"), logged.group("agent") == null ? "" : product(logged.group("agent")))
          .filter(name -> !name.isEmpty() && !name.equals("-")).findFirst().orElse(logged.group("host"));
      return new Use(consumer, logged.group("call"), null, null);
    }
    List<String> words = List.of(line.split("\\s+"));
    if (words.size() < 2) {
      throw new IllegalArgumentException("expected a consumer followed by an operationId, or by a method and a path, got " + line);
    }
    int firstField = words.size() > 2 && words.get(2).contains("/") ? 3 : 2;
    Set<String> fields = words.size() == firstField ? null : Set.copyOf(words.subList(firstField, words.size()));
    return new Use(words.get(0), String.join(" ", words.subList(1, firstField)), fields, fields);
  }

  private static String product(String userAgent) {
    return userAgent.split("[/ ]", 2)[0];
  }

  private static Stream<Use> har(String text) {
    try {
      return JSON.readTree(text).at("/log/entries").valueStream().map(Traffic::entry);
    } catch (JsonProcessingException malformed) {
      throw new IllegalArgumentException("invalid JSON in HAR file: " + malformed.getOriginalMessage(), malformed);
    }
  }

  private static Use entry(JsonNode entry) {
    JsonNode request = entry.path("request");
    String consumer = request.path("headers").valueStream().filter(header -> header.path("name").asText().equalsIgnoreCase("User-Agent"))
        .map(header -> product(header.path("value").asText())).findFirst().orElse("unknown");
    return new Use(consumer, request.path("method").asText() + " " + request.path("url").asText(),
        fields(request.at("/postData/text").asText()), fields(entry.at("/response/content/text").asText()));
  }

  /** Null for a body that is left out, cut short or not JSON: it may have any field. */
  private static Set<String> fields(String body) {
    try {
      JsonNode json = JSON.readTree(body);
      return json.isContainerNode() ? names(json).collect(Collectors.toSet()) : null;
    } catch (JsonProcessingException notJson) {
      return null;
    }
  }

  private static Stream<String> names(JsonNode body) {
    return Stream.concat(body.propertyStream().map(Map.Entry::getKey), body.valueStream().flatMap(Traffic::names));
  }
}
