package dev.agwp.spec.diff.source;

import dev.agwp.spec.ReferencePosition;
import dev.agwp.spec.SplitDocument;
import dev.agwp.spec.diff.document.Document;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The text of an OpenAPI document, in which operations, parameters and schemas are found with all that they refer to. */
final class DocumentSource {
  private static final Pattern FRAGMENT = Pattern.compile("#/?");

  private final SourceFiles source;
  private final Map<String, SourceNode> files = new HashMap<>();
  private final SourceNode root;
  private final Map<String, Operation> operations = new LinkedHashMap<>();
  private final Map<SourceNode, List<SourceNode>> references = new LinkedHashMap<>();
  private final Map<SourceNode, SourceNode> targets = new HashMap<>();

  DocumentSource(SourceFiles source) {
    this.source = source;
    root = file("");
    new ReferenceWalk().run();
    Stream.ofNullable(root.get("paths")).flatMap(paths -> chain(paths).stream()).flatMap(paths -> members(paths).stream())
        .forEach(this::gatherOperations);
    if (root.get("swagger") != null && root.get("openapi") == null) {
      SwaggerLines.addAliases(this);
    }
  }

  /**
   * A call as the text has it.
   *
   * @param path under {@code paths}: the operation stands in it, or in what it refers to
   */
  record Operation(SourceNode path, SourceNode node) {
    /** Method and path, where names of path parameters do not tell paths apart. */
    String key() {
      return method() + " " + Document.shape(path.key());
    }

    String methodAndPath() {
      return method() + " " + path.key();
    }

    private String method() {
      return node.key().toLowerCase(Locale.ROOT);
    }
  }

  private void gatherOperations(SourceNode path) {
    Map<String, SourceNode> methods = new LinkedHashMap<>();
    chain(path).forEach(item -> methods.putAll(item.members()));
    Stream<SourceNode> standard = methods.values().stream().filter(node -> Document.METHODS.contains(node.key()));
    Stream.concat(standard, members(methods.get("additionalOperations")).stream()).map(node -> new Operation(path, node)).forEach(
        // Paths that differ only in the names of their parameters each keep their lines.
        operation -> operations.put(operations.containsKey(operation.key()) ? operation.methodAndPath() : operation.key(), operation));
  }

  private SourceNode file(String path) {
    return files.computeIfAbsent(path, source::lines);
  }

  SourceNode root() {
    return root;
  }

  /** By {@link Operation#key()}. */
  Map<String, Operation> operations() {
    return operations;
  }

  /** As reports call it: its operationId, or the method and path of one that has none. */
  String nameOf(Operation operation) {
    return chain(operation.node()).stream().map(node -> node.text("operationId")).filter(id -> !id.isEmpty()).findFirst()
        .orElse(operation.methodAndPath());
  }

  Map<String, SourceNode> schemas() {
    SourceNode schemas = root.get("components") == null ? null : root.get("components").get("schemas");
    return schemas == null ? Map.of() : schemas.members();
  }

  /** The parameters of the path and of the operation, references followed. */
  List<SourceNode> parameters(Operation operation) {
    return Stream.of(operation.node(), operation.path()).flatMap(part -> chain(part).stream())
        .flatMap(part -> members(part.get("parameters")).stream()).map(this::chain).map(chain -> chain.get(chain.size() - 1)).toList();
  }

  /** The node, what it refers to, and so on. */
  private List<SourceNode> chain(SourceNode node) {
    List<SourceNode> chain = new ArrayList<>();
    for (SourceNode next = node; !chain.contains(next); next = follow(next)) {
      chain.add(next);
    }
    return chain;
  }

  /** The node itself where its reference leads nowhere. */
  SourceNode follow(SourceNode node) {
    SourceNode target = node.get("$ref") == null ? null : targets.computeIfAbsent(node, each -> referred(each.text("$ref"), each.file()));
    return target == null ? node : target;
  }

  /** Null where there is no such thing in this document. */
  private SourceNode referred(String reference, String from) {
    if (SplitDocument.isUrl(reference)) {
      return null;
    }
    String[] parts = FRAGMENT.split(reference, 2);
    SourceNode target = file(SplitDocument.file(parts[0], from));
    if (parts.length == 1 || parts[1].isEmpty()) {
      return target;
    }
    for (String name : SplitDocument.decoded(parts[1]).split("/")) {
      target = target == null ? null : target.get(name.replace("~1", "/").replace("~0", "~"));
    }
    return target;
  }

  /** What stands here where that stands in another document; null when nothing does. */
  SourceNode counterpart(SourceNode inOther) {
    if (inOther.parent() == null) {
      return inOther.key().isEmpty() ? root : files.get(inOther.key());
    }
    SourceNode parent = counterpart(inOther.parent());
    return parent == null ? null : parent.get(inOther.key());
  }

  /** What is referred to, with what refers to it. */
  Map<SourceNode, List<SourceNode>> references() {
    return references;
  }

  /** Collects the references, and inlines those that {@link SplitDocument} inlines. Visits each node once, because references can form cycles. */
  private final class ReferenceWalk {
    private final Set<SourceNode> visited = new HashSet<>();
    private final Set<SourceNode> finished = new HashSet<>();
    private final Deque<Runnable> pending = new ArrayDeque<>();

    void run() {
      visit(root, ReferencePosition.EMBEDDED);
      while (!pending.isEmpty()) {
        pending.remove().run();
      }
    }

    private void visit(SourceNode node, ReferencePosition position) {
      if (position == ReferencePosition.MAPPING_TARGET && source.isJoined()) {
        pending.add(() -> add(node, referred(node.text(), node.file()), ReferencePosition.COMPONENT));
      }
      if (node.members().isEmpty() || position == ReferencePosition.EXAMPLE || position == ReferencePosition.CODE_SAMPLE || !visited.add(node)) {
        return;
      }
      node.members().forEach((key, member) -> visit(member, node.isList() ? position.element() : position.member(key)));
      if (node.get("$ref") != null) {
        SourceNode target = follow(node);
        if (position.inlinesObjects() || target.isList()) {
          visit(target, position);
          if (finished.contains(target)) {
            node.inline(target);
          }
        } else {
          pending.add(() -> add(node, follow(node), position));
        }
      }
      finished.add(node);
    }

    private void add(SourceNode node, SourceNode target, ReferencePosition position) {
      if (target != null && target != node && (target.parent() != null || !target.members().isEmpty())) {
        references.computeIfAbsent(target, each -> new ArrayList<>()).add(node);
        visit(target, position);
      }
    }
  }

  /** All in which a keyword of this node may stand, nearest first: itself, its schema, what it refers to, what allOf brings, elements of a list. */
  List<SourceNode> layers(SourceNode node) {
    List<SourceNode> layers = new ArrayList<>(List.of(node));
    for (int i = 0; i < layers.size(); i++) {
      SourceNode layer = layers.get(i);
      List<SourceNode> next = new ArrayList<>(layer.isList() ? members(layer) : members(layer.get("allOf")));
      next.add(layer.get("schema"));
      next.add(follow(layer));
      next.stream().filter(each -> each != null && !layers.contains(each)).forEach(layers::add);
    }
    return layers;
  }

  /** The layers of a node, then what refers to it: keywords may stand beside a reference too. */
  List<SourceNode> around(SourceNode node) {
    List<SourceNode> around = new ArrayList<>(layers(node));
    references().getOrDefault(node, List.of()).forEach(reference -> {
      around.add(reference);
      if (reference.parent() != null && reference.parent().key().equals("allOf")) {
        around.add(reference.parent().parent());
      }
    });
    return around;
  }

  static Collection<SourceNode> members(SourceNode node) {
    return node == null ? List.of() : node.members().values();
  }
}
