package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The URLs that servers offer with every combination of their variables. */
final class ServerAddresses {
  /** Beyond this number, the remaining variables stay unexpanded, so the server equals only the same template. */
  private static final int MAX_COMBINATIONS = 10_000;
  /** Stands for any value of a variable without an enum. */
  private static final String ANY_VALUE = "{}";

  private ServerAddresses() {}

  static Set<String> of(Stream<JsonNode> servers) {
    return servers.flatMap(server -> expand(server).stream()).map(HttpNames::baseUrl).collect(Collectors.toSet());
  }

  private static List<String> expand(JsonNode server) {
    String template = server.path("url").asText();
    List<String> urls = List.of(template);
    for (Map.Entry<String, JsonNode> variable : server.path("variables").properties()) {
      String placeholder = "{" + variable.getKey() + "}";
      JsonNode listed = variable.getValue().path("enum");
      List<String> values = listed.isEmpty() ? List.of(variable.getValue().path("default").asText(), ANY_VALUE)
          : listed.valueStream().map(JsonNode::asText).toList();
      if (template.contains(placeholder) && (long) urls.size() * values.size() <= MAX_COMBINATIONS) {
        urls = urls.stream().flatMap(url -> values.stream().map(value -> url.replace(placeholder, value))).toList();
      }
    }
    return urls;
  }
}
