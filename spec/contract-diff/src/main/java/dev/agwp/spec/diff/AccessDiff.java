package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares with which credentials and which scopes a caller is let in. */
final class AccessDiff {
  private static final String SCOPES = "x-scopes";
  /** The fields that have a meaning for each type of scheme. */
  private static final Map<String, List<String>> SCHEME_FIELDS = Map.of("apiKey", List.of("in", "name"), "http", List.of("scheme"),
      "openIdConnect", List.of("openIdConnectUrl"), "oauth2", List.of(), "mutualTLS", List.of());
  /** The URLs that each OAuth flow uses, besides {@code refreshUrl}. */
  private static final Map<String, List<String>> FLOW_URLS = Map.of("implicit", List.of("authorizationUrl"), "password", List.of("tokenUrl"),
      "clientCredentials", List.of("tokenUrl"), "authorizationCode", List.of("authorizationUrl", "tokenUrl"),
      "deviceAuthorization", List.of("deviceAuthorizationUrl", "tokenUrl"));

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
    changes.changed(Rule.SECURITY_TIGHTENED, place + "type", old.path("type"), now.path("type"));
    String type = old.path("type").asText();
    for (String keyword : SCHEME_FIELDS.getOrDefault(type, List.of("scheme", "in", "name", "openIdConnectUrl"))) {
      boolean caseInsensitive = keyword.equals("scheme") || keyword.equals("name") && old.path("in").asText().equals("header");
      if (!caseInsensitive || !old.path(keyword).asText().equalsIgnoreCase(now.path(keyword).asText())) {
        changes.changed(Rule.SECURITY_TIGHTENED, place + keyword, old.path(keyword), now.path(keyword));
      }
    }
    if (!type.equals("oauth2") && SCHEME_FIELDS.containsKey(type)) {
      return;
    }
    old.path("flows").forEachEntry((name, flow) -> flow(changes, place + "flows " + name, name, flow, now.path("flows").path(name)));
    now.path("flows").properties().stream().filter(flow -> !old.path("flows").has(flow.getKey()))
        .forEach(flow -> changes.added(Rule.SECURITY_HARMLESS, place + "flows", flow.getKey()));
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

  private static void flow(Changes changes, String place, String name, JsonNode old, JsonNode now) {
    if (now.isMissingNode()) {
      changes.removed(Rule.SECURITY_TIGHTENED, place, name);
      return;
    }
    Stream.concat(FLOW_URLS.getOrDefault(name, List.of("authorizationUrl", "tokenUrl")).stream(), Stream.of("refreshUrl")).forEach(
        url -> changes.changed(old.has(url) ? Rule.SECURITY_TIGHTENED : Rule.SECURITY_HARMLESS, place + " " + url, old.path(url), now.path(url)));
    old.path("scopes").fieldNames().forEachRemaining(scope -> {
      if (!now.path("scopes").has(scope)) {
        changes.removed(Rule.SECURITY_TIGHTENED, place + " scopes", scope);
      }
    });
    now.path("scopes").fieldNames().forEachRemaining(scope -> {
      if (!old.path("scopes").has(scope)) {
        changes.added(Rule.SECURITY_HARMLESS, place + " scopes", scope);
      }
    });
  }

  void compare(String place, Operation old, Operation now) {
    security(place, new Credentials(before, old), new Credentials(after, now));
    scopes(place, old.node().path(SCOPES), now.node().path(SCOPES));
  }

  /** A client keeps its access as long as some requirement asks for no more than the one that it meets. */
  private void security(String place, Credentials old, Credentials now) {
    Set<JsonNode> was = old.alternatives();
    Set<JsonNode> is = now.alternatives();
    if (was.equals(is)) {
      return;
    }
    Set<JsonNode> renamed = was.stream().map(this::withNewNames).collect(Collectors.toSet());
    if (renamed.equals(is)) {
      return;
    }
    boolean tighter = renamed.stream().anyMatch(met -> !admits(is, met, scheme -> old.requiresAsParameter(now.carrier(scheme))));
    // A client chooses to use a new scheme, so that alone does not break old servers.
    boolean looser = is.stream().filter(met -> met.propertyStream().map(Map.Entry::getKey).allMatch(this::wasDefined))
        .anyMatch(met -> !admits(renamed, met, scheme -> now.requiresAsParameter(old.carrier(scheme))));
    changes.add(tighter ? Rule.SECURITY_TIGHTENED : looser ? Rule.SECURITY_LOOSENED : Rule.SECURITY_HARMLESS, place, was.toString(), is.toString());
  }

  private boolean wasDefined(String scheme) {
    return before.root().at("/components/securitySchemes").has(scheme) || renames.containsValue(scheme);
  }

  /**
   * Whether a client that meets one requirement also meets one of the alternatives.
   *
   * @param sentAsParameter whether the client sends the credentials of a scheme as a parameter
   */
  private static boolean admits(Set<JsonNode> alternatives, JsonNode met, Predicate<String> sentAsParameter) {
    return alternatives.stream()
        .anyMatch(requirement -> requirement.propertyStream().allMatch(scheme -> (met.has(scheme.getKey()) || sentAsParameter.test(scheme.getKey()))
            && each(met.path(scheme.getKey())).containsAll(each(scheme.getValue()))));
  }

  /** Every listed scope is required. */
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
