package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.Set;
import java.util.TreeSet;

/** Compares where clients call: an operation's own servers go before those of its path, and these before those of the document. */
final class ServerDiff {
  private final Document before;
  private final Document after;
  private final Changes changes;

  ServerDiff(Document before, Document after, Changes changes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
  }

  void ofAll() {
    compare("servers", urlsOrRoot(before.root().path("servers")), urlsOrRoot(after.root().path("servers")));
  }

  void of(String place, Operation old, Operation now) {
    if (hasOwn(old) || hasOwn(now)) {
      compare(place + " servers", urlsOrRoot(servers(before, old)), urlsOrRoot(servers(after, now)));
    }
  }

  private static boolean hasOwn(Operation operation) {
    return operation.node().has("servers") || operation.item().has("servers");
  }

  private static JsonNode servers(Document document, Operation operation) {
    JsonNode around = operation.item().has("servers") ? operation.item() : document.root();
    return (operation.node().has("servers") ? operation.node() : around).path("servers");
  }

  private void compare(String place, Set<String> was, Set<String> is) {
    was.stream().filter(url -> !is.contains(url)).forEach(url -> changes.removed(Rule.SERVER_URL_REMOVED, place, url));
    is.stream().filter(url -> !was.contains(url)).forEach(url -> changes.added(Rule.SERVER_URL_ADDED, place, url));
  }

  /** Where none is said, it is the server that the document came from. */
  private static Set<String> urlsOrRoot(JsonNode servers) {
    return servers.isEmpty() ? Set.of("/") : urls(servers);
  }

  /** With each value that a variable may have, or has where a client sets none. */
  private static Set<String> urls(JsonNode servers) {
    Set<String> urls = new TreeSet<>();
    servers.forEach(server -> {
      String url = withoutSlash(server.path("url").asText());
      urls.add(url);
      server.path("variables").forEachEntry((name, variable) -> {
        variable.path("enum").forEach(value -> urls.add(url + " " + name + "=" + value.asText()));
        if (variable.has("default") && url.contains("{" + name + "}")) {
          urls.add(url + " " + name + "=" + variable.get("default").asText());
        }
      });
    });
    return urls;
  }

  /** Paths begin with one. */
  private static String withoutSlash(String url) {
    return url.length() > 1 && url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }
}
