package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** Compares with which credentials and which scopes a caller is let in. */
final class AccessDiff {
  /** The way of those that send nothing. A document that asks for nothing says it by not saying anything. */
  private static final JsonNode NO_CREDENTIALS = JsonNodeFactory.instance.objectNode();
  private static final String SCOPES = "x-scopes";

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final boolean knewScopes;
  private final Map<String, String> renames = new HashMap<>();

  AccessDiff(Document before, Document after, Changes changes) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    knewScopes = before.operations(Set.of()).values().stream().anyMatch(operation -> operation.node().has(SCOPES));
    findRenames();
  }

  void schemes() {
    before.root().at("/components/securitySchemes").properties().forEach(scheme -> {
      JsonNode old = before.follow(scheme.getValue());
      JsonNode now = after.follow(after.root().at("/components/securitySchemes").path(scheme.getKey()));
      if (!now.isMissingNode()) {
        scheme(changes, "securitySchemes." + scheme.getKey() + " ", old, now);
      }
    });
  }

  private static void scheme(Changes changes, String place, JsonNode old, JsonNode now) {
    for (String keyword : List.of("type", "scheme", "in", "name", "openIdConnectUrl")) {
      boolean caseInsensitive = keyword.equals("scheme") || keyword.equals("name") && old.path("in").asText().equals("header");
      if (!caseInsensitive || !old.path(keyword).asText().equalsIgnoreCase(now.path(keyword).asText())) {
        changes.changed(Rule.SECURITY_TIGHTENED, place + keyword, old.path(keyword), now.path(keyword));
      }
    }
    old.path("flows").forEachEntry((name, flow) -> flow(changes, place + "flows " + name, flow, now.path("flows").path(name)));
    now.path("flows").properties().stream().filter(flow -> !old.path("flows").has(flow.getKey()))
        .forEach(flow -> changes.added(Rule.SECURITY_LOOSENED, place + "flows", flow.getKey()));
  }

  /**
   * Pairs each removed scheme with an added one that accepts the same credentials. Schemes that stay are never paired: two bearer schemes can
   * stand for different tokens. Identical definitions are paired first, then the others in document order.
   */
  private void findRenames() {
    JsonNode was = before.root().at("/components/securitySchemes");
    JsonNode is = after.root().at("/components/securitySchemes");
    for (BiPredicate<JsonNode, JsonNode> same : List.<BiPredicate<JsonNode, JsonNode>>of(JsonNode::equals, AccessDiff::acceptsSameCredentials)) {
      was.forEachEntry((from, old) -> is.forEachEntry((to, now) -> {
        if (!is.has(from) && !was.has(to) && !renames.containsValue(to) && same.test(before.follow(old), after.follow(now))) {
          renames.putIfAbsent(from, to);
        }
      }));
    }
  }

  private static boolean acceptsSameCredentials(JsonNode old, JsonNode now) {
    Changes found = new Changes();
    scheme(found, "", old, now);
    return found.list().stream().noneMatch(change -> change.rule().isBreaking());
  }

  /** Reports a rename here, where the scheme is known to be in use. */
  private JsonNode withNewNames(JsonNode way) {
    ObjectNode renamed = JsonNodeFactory.instance.objectNode();
    way.forEachEntry((name, scopes) -> {
      renamed.set(renames.getOrDefault(name, name), scopes);
      if (renames.containsKey(name)) {
        changes.add(Rule.SECURITY_SCHEME_RENAMED, "securitySchemes." + renames.get(name), name, renames.get(name));
      }
    });
    return renamed;
  }

  private static void flow(Changes changes, String place, JsonNode old, JsonNode now) {
    if (now.isMissingNode()) {
      changes.removed(Rule.SECURITY_TIGHTENED, place, place.substring(place.lastIndexOf(' ') + 1));
      return;
    }
    for (String url : List.of("authorizationUrl", "deviceAuthorizationUrl", "tokenUrl", "refreshUrl")) {
      changes.changed(Rule.SECURITY_TIGHTENED, place + " " + url, old.path(url), now.path(url));
    }
    old.path("scopes").fieldNames().forEachRemaining(scope -> {
      if (!now.path("scopes").has(scope)) {
        changes.removed(Rule.SECURITY_TIGHTENED, place + " scopes", scope);
      }
    });
    now.path("scopes").fieldNames().forEachRemaining(scope -> {
      if (!old.path("scopes").has(scope)) {
        changes.added(Rule.SECURITY_LOOSENED, place + " scopes", scope);
      }
    });
  }

  void compare(String place, JsonNode old, JsonNode now) {
    security(place, old.path("security"), now.path("security"));
    scopes(place, old.path(SCOPES), now.path(SCOPES));
  }

  /** Each entry is one way to be let in; it stays open to whoever had it as long as some way asks for no more. */
  private void security(String place, JsonNode old, JsonNode now) {
    Set<JsonNode> was = ways(old, before.root().path("security"));
    Set<JsonNode> is = ways(now, after.root().path("security"));
    if (was.equals(is)) {
      return;
    }
    Set<JsonNode> renamed = was.stream().map(this::withNewNames).collect(Collectors.toSet());
    if (!renamed.equals(is)) {
      boolean tighter = renamed.stream().anyMatch(way -> is.stream().noneMatch(other -> asksNoMore(other, way)));
      changes.add(tighter ? Rule.SECURITY_TIGHTENED : Rule.SECURITY_LOOSENED, place, was.toString(), is.toString());
    }
  }

  private static boolean asksNoMore(JsonNode way, JsonNode than) {
    return way.properties().stream()
        .allMatch(scheme -> than.has(scheme.getKey()) && each(than.get(scheme.getKey())).containsAll(each(scheme.getValue())));
  }

  private static Set<JsonNode> ways(JsonNode own, JsonNode general) {
    Set<JsonNode> ways = new LinkedHashSet<>();
    (own.isMissingNode() ? general : own).forEach(ways::add);
    return ways.isEmpty() ? Set.of(NO_CREDENTIALS) : ways;
  }

  /** All that are named are needed. Where none was named anywhere, credentials had none that could be missing. */
  private void scopes(String place, JsonNode old, JsonNode now) {
    Set<JsonNode> was = each(old);
    Set<JsonNode> is = each(now);
    if (!was.equals(is)) {
      changes.add(!knewScopes ? Rule.SCOPES_INTRODUCED : was.containsAll(is) ? Rule.SCOPES_LOOSENED : Rule.SCOPES_TIGHTENED,
          place, Change.text(old), Change.text(now));
    }
  }

  private static Set<JsonNode> each(JsonNode names) {
    Set<JsonNode> each = new LinkedHashSet<>();
    names.forEach(each::add);
    return names.isTextual() ? Set.of(names) : each;
  }
}
