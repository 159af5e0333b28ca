package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.swagger.SwaggerConversion;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Compares where clients call: an operation's own servers go before those of its path, and these before those of the document. */
final class ServerDiff {
  private static final String SCHEMES = SwaggerConversion.SCHEMES;

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final Map<JsonNode, Map<String, String>> urlsByServers = new HashMap<>();

  ServerDiff(Document before, Document after, Changes changes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
  }

  /** An operation in both documents. */
  record Match(Operation old, Operation now) {
    boolean hasMoved() {
      return !Document.shape(old.path()).equals(Document.shape(now.path()));
    }
  }

  /** Pairs operations by full URL, or else by key, so that a prefix can move between the paths and the server URL. The keys are the old ones. */
  Map<String, Match> match(Map<String, Operation> was, Map<String, Operation> is) {
    Map<String, Operation> byUrl = new HashMap<>();
    is.forEach((key, now) -> urls(servers(after, now)).values().forEach(base -> byUrl.putIfAbsent(withBase(key, base), now)));
    Map<String, Match> matches = new LinkedHashMap<>();
    was.forEach((key, old) -> {
      Collection<String> bases = urls(servers(before, old)).values();
      Operation same = is.get(key);
      boolean stays = same != null && !Collections.disjoint(bases, urls(servers(after, same)).values());
      Operation now = stays ? same : bases.stream().map(base -> byUrl.get(withBase(key, base)))
          .filter(found -> found != null && keepsSharedServers(new Match(old, found))).findFirst().orElse(same);
      if (now != null) {
        matches.put(key, new Match(old, now));
      }
    });
    return matches;
  }

  private static String withBase(String key, String base) {
    int path = key.indexOf(' ') + 1;
    return key.substring(0, path) + base + key.substring(path);
  }

  /** A server that is still listed is not reported as removed, so the operation must keep its URL there. */
  private boolean keepsSharedServers(Match match) {
    Map<String, String> is = urls(servers(after, match.now()));
    return urls(servers(before, match.old())).entrySet().stream().filter(url -> is.containsKey(url.getKey()) || is.containsValue(url.getValue()))
        .allMatch(url -> successor(url.getValue(), match).isPresent());
  }

  /** The new server under which the operation has the same full URL as under this old one. */
  private Optional<String> successor(String base, Match match) {
    String full = base + Document.shape(match.old().path());
    return urls(servers(after, match.now())).entrySet().stream().filter(url -> full.equals(url.getValue() + Document.shape(match.now().path())))
        .map(Map.Entry::getKey).findFirst();
  }

  void ofAll(Collection<Match> matches) {
    compare("servers", before.root().path("servers"), after.root().path("servers"),
        matches.stream().filter(match -> !hasOwn(match.old())).toList());
    schemes("servers", before.root().path(SCHEMES), after.root().path(SCHEMES), after.root().path("servers"));
  }

  void of(String place, Operation old, Operation now) {
    if (hasOwn(old) || hasOwn(now)) {
      compare(place + " servers", servers(before, old), servers(after, now), List.of(new Match(old, now)));
    }
    if (old.node().has(SCHEMES) || now.node().has(SCHEMES)) {
      schemes(place + " servers", schemes(before, old), schemes(after, now), servers(after, now));
    }
  }

  private static JsonNode schemes(Document document, Operation operation) {
    return (operation.node().has(SCHEMES) ? operation.node() : document.root()).path(SCHEMES);
  }

  /** Compares the schemes of a Swagger 2.0 document without a host, which no server URL can express. */
  private void schemes(String place, JsonNode old, JsonNode now, JsonNode newServers) {
    List<String> was = old.valueStream().map(scheme -> scheme.asText() + "://").toList();
    List<String> is = now.valueStream().map(scheme -> scheme.asText() + "://").toList();
    Collection<String> offered = is.isEmpty() ? urls(newServers).values() : is;
    // A relative URL leaves the scheme open.
    was.stream().filter(scheme -> offered.stream().allMatch(url -> url.contains("://") && !url.startsWith(scheme)))
        .forEach(scheme -> changes.removed(Rule.SERVER_URL_REMOVED, place, scheme));
    is.stream().filter(scheme -> !was.isEmpty() && !was.contains(scheme)).forEach(scheme -> changes.added(Rule.SERVER_URL_ADDED, place, scheme));
  }

  private static boolean hasOwn(Operation operation) {
    return operation.node().has("servers") || operation.item().has("servers");
  }

  private static JsonNode servers(Document document, Operation operation) {
    JsonNode around = operation.item().has("servers") ? operation.item() : document.root();
    return (operation.node().has("servers") ? operation.node() : around).path("servers");
  }

  /** @param users the operations that the old servers apply to */
  private void compare(String place, JsonNode old, JsonNode now, List<Match> users) {
    if (old.equals(now)) {
      return;
    }
    Map<String, String> was = urls(old);
    Map<String, String> is = urls(now);
    Set<String> offered = ServerAddresses.of(now.valueStream());
    Map<String, String> added = new TreeMap<>(is);
    added.keySet().removeAll(was.keySet());
    was.forEach((url, base) -> {
      if (is.containsKey(url) || added.entrySet().removeIf(other -> other.getKey().equalsIgnoreCase(url) && other.getValue().equals(base))) {
        return;
      }
      Stream<JsonNode> template = old.valueStream().filter(server -> withoutSlash(server.path("url").asText()).equals(url));
      if (offered.contains(base) && offered.containsAll(ServerAddresses.of(template))) {
        return;
      }
      Optional<String> moved = users.stream().filter(Match::hasMoved).findFirst().flatMap(match -> successor(base, match));
      if (moved.isPresent() && users.stream().allMatch(match -> successor(base, match).isPresent())) {
        changes.add(Rule.PATH_PREFIX_MOVED, place, url, moved.get());
        added.values().removeIf(other -> other.equals(is.get(moved.get())));
      } else if (users.stream().anyMatch(Match::hasMoved) || !isCompleted(old, base, offered)) {
        changes.removed(Rule.SERVER_URL_REMOVED, place, url);
      }
    });
    added.keySet().forEach(url -> changes.added(Rule.SERVER_URL_ADDED, place, url));
  }

  /** Whether the new servers only state what the old URL left open: its scheme, its host, or the whole URL if there was no server. */
  private boolean isCompleted(JsonNode old, String base, Set<String> offered) {
    if (base.startsWith("//")) {
      return offered.contains("https:" + base) || offered.contains("http:" + base);
    }
    // If the document's servers stay, an operation that gets its own has moved away from the others.
    JsonNode general = before.root().path("servers");
    // A first server that is only a path, such as /v2, moves every operation on the same host.
    boolean namesFirstHost = old.isEmpty() && offered.stream().anyMatch(url -> !url.equals(HttpNames.withoutOrigin(url)));
    return old.equals(general) && !general.equals(after.root().path("servers"))
        && (namesFirstHost || offered.stream().map(HttpNames::withoutOrigin).anyMatch(base::equals));
  }

  /**
   * Each server, and each value of its variables, as reports name it, mapped to the URL that results. Without servers, clients call the host that
   * the document came from.
   */
  private Map<String, String> urls(JsonNode servers) {
    return servers.isEmpty() ? Map.of("/", "") : urlsByServers.computeIfAbsent(servers, ServerDiff::expand);
  }

  private static Map<String, String> expand(JsonNode servers) {
    Map<String, String> urls = new TreeMap<>();
    servers.forEach(server -> {
      String url = withoutSlash(server.path("url").asText());
      urls.put(url, withDefaults(url, server));
      server.path("variables").forEachEntry((name, variable) -> {
        String placeholder = "{" + name + "}";
        Stream.concat(variable.path("enum").valueStream(), Stream.ofNullable(url.contains(placeholder) ? variable.get("default") : null))
            .map(JsonNode::asText).forEach(value -> urls.put(url + " " + name + "=" + value, withDefaults(url.replace(placeholder, value), server)));
      });
    });
    return urls;
  }

  private static String withDefaults(String template, JsonNode server) {
    String url = template;
    for (Map.Entry<String, JsonNode> variable : server.path("variables").properties()) {
      url = url.replace("{" + variable.getKey() + "}", variable.getValue().path("default").asText());
    }
    return HttpNames.baseUrl(url);
  }

  /** Paths begin with one. */
  private static String withoutSlash(String url) {
    return url.length() > 1 && url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }
}
