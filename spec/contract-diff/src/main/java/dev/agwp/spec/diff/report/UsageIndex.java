package dev.agwp.spec.diff.report;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The operations of a document and the components that they use. Each component is scanned once, however many operations reach it. */
final class UsageIndex {
  /** The side of an exchange, as rule ids name it. Clients read the request of a webhook, so that request counts as a response. */
  enum Side {
    REQUEST, RESPONSE, ANY
  }

  /**
   * An operation, webhook or callback.
   *
   * @param name the text with which its places start
   * @param label its name for people
   * @param parent the operation that declares a callback
   */
  record Endpoint(Operation operation, String name, String label, boolean isCalledByServer, Optional<Endpoint> parent) {
    Endpoint owner() {
      return parent.orElse(this);
    }
  }

  private record Use(Endpoint endpoint, Side side) {}

  /** A vertex of the reversed reference graph. */
  private static final class Node {
    final Set<Node> referrers = new HashSet<>();
    /** Indexes into {@code uses}. */
    final BitSet uses = new BitSet();
  }

  private static final Set<String> DATA_KEYWORDS = Set.of("example", "examples", "const", "enum");

  private final Document document;
  private final Map<String, Endpoint> endpoints = new HashMap<>();
  private final List<Endpoint> owners = new ArrayList<>();
  private final List<Use> uses = new ArrayList<>();
  private final Map<String, Node> nodes = new HashMap<>();
  private final Map<String, List<String>> referencesByName = new HashMap<>();
  private final Map<String, BitSet> usesByReference = new HashMap<>();
  private final Deque<String> unscanned = new ArrayDeque<>();

  UsageIndex(Document document) {
    this.document = document;
    for (Operation operation : document.operations(document.twins()).values()) {
      Endpoint endpoint = new Endpoint(operation, operation.name(), method(operation) + " " + operation.path(), false, Optional.empty());
      add(endpoint);
      addCallbacks(endpoint);
    }
    document.webhooks().forEach((key, webhook) -> add(new Endpoint(webhook, "webhook " + key, "webhook " + webhook.path(), true, Optional.empty())));
    while (!unscanned.isEmpty()) {
      String reference = unscanned.remove();
      scan(document.target(reference), node(reference), true);
    }
  }

  private void addCallbacks(Endpoint parent) {
    document.callbacks(parent.operation()).forEach((key, callback) -> add(
        new Endpoint(callback, parent.name() + " callback " + key, "a callback of " + parent.label(), true, Optional.of(parent))));
  }

  static String method(Operation operation) {
    return operation.method().toUpperCase(Locale.ROOT);
  }

  private void add(Endpoint endpoint) {
    endpoints.putIfAbsent(endpoint.name(), endpoint);
    if (endpoint.parent().isEmpty()) {
      owners.add(endpoint);
    }
    Operation operation = endpoint.operation();
    Node request = use(endpoint, endpoint.isCalledByServer() ? Side.RESPONSE : Side.REQUEST);
    scan(operation.node().path("requestBody"), request, false);
    document.parameters(operation).forEach(parameter -> scan(parameter, request, false));
    scan(operation.node().path("responses"), use(endpoint, endpoint.isCalledByServer() ? Side.REQUEST : Side.RESPONSE), false);
    Node security = use(endpoint, Side.ANY);
    for (JsonNode requirement : (operation.node().has("security") ? operation.node() : document.root()).path("security")) {
      requirement.fieldNames().forEachRemaining(scheme -> node("#/components/securitySchemes/" + scheme).referrers.add(security));
    }
  }

  private Node use(Endpoint endpoint, Side side) {
    Node node = new Node();
    node.uses.set(uses.size());
    uses.add(new Use(endpoint, side));
    return node;
  }

  /** A reference to a base schema also reaches its subtypes, unless the referrer only inherits from the base. */
  private void scan(JsonNode value, Node owner, boolean inherits) {
    if (value.path("$ref").isTextual()) {
      String reference = value.path("$ref").asText();
      node(reference).referrers.add(owner);
      if (!inherits) {
        document.subtypes().of(reference).forEach(subtype -> node(subtype).referrers.add(owner));
      }
    }
    if (!inherits && value.has("allOf")) {
      // An inline schema that extends a base stands for the base's subtypes.
      document.subtypes().basesOf(value).forEach(base -> document.subtypes().of(base.to()).forEach(subtype -> node(subtype).referrers.add(owner)));
    }
    if (value.isArray()) {
      value.forEach(element -> scan(element, owner, inherits));
    }
    for (Map.Entry<String, JsonNode> member : value.properties()) {
      if (member.getKey().equals("properties")) {
        member.getValue().forEach(property -> scan(property, owner, false));
      } else if (member.getValue().isContainerNode() && !DATA_KEYWORDS.contains(member.getKey())) {
        scan(member.getValue(), owner, member.getKey().equals("allOf") && (inherits || document.reference(value) == null));
      }
    }
  }

  private Node node(String reference) {
    return nodes.computeIfAbsent(reference, key -> {
      referencesByName.computeIfAbsent(Document.nameOf(reference), name -> new ArrayList<>()).add(reference);
      unscanned.add(reference);
      return new Node();
    });
  }

  Document document() {
    return document;
  }

  /** Keyed by the text with which their places start. */
  Map<String, Endpoint> endpoints() {
    return endpoints;
  }

  /** All operations and webhooks, including those that share an operationId. */
  List<Endpoint> owners() {
    return owners;
  }

  /** The references in use that have this name. Files in different directories can share a name. */
  List<String> references(String name) {
    return referencesByName.getOrDefault(name, List.of());
  }

  /** The endpoints that reach any of the references, directly or indirectly, in document order. */
  List<Endpoint> users(List<String> references, Side side) {
    BitSet all = new BitSet();
    references.forEach(reference -> all.or(usesByReference.computeIfAbsent(reference, this::findUses)));
    return all.stream().mapToObj(uses::get).filter(use -> side == Side.ANY || use.side() == side).map(Use::endpoint).toList();
  }

  private BitSet findUses(String reference) {
    BitSet found = new BitSet();
    Set<Node> visited = new HashSet<>();
    Deque<Node> pending = new ArrayDeque<>(List.of(node(reference)));
    while (!pending.isEmpty()) {
      Node node = pending.remove();
      if (visited.add(node)) {
        found.or(node.uses);
        pending.addAll(node.referrers);
      }
    }
    return found;
  }
}
