package dev.agwp.spec.diff.source;

import static dev.agwp.spec.diff.source.DocumentSource.members;

import dev.agwp.spec.diff.source.DocumentSource.Operation;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Follows the place of a change, such as {@code claimJob 200 application/json.jobs[]}, into the text of one of two documents. Each node has steps
 * that lead on from it, written as places write them. Names may hold what separates them, so that the longest step that fits is taken.
 */
final class PlaceFinder {
  private static final List<String> NAMED_BY_A_WORD = List.of("header", "link", "encoding");

  private final DocumentSource document;
  private final DocumentSource other;
  private final Map<String, SourceNode> calls;
  private final Map<String, SourceNode> components;
  private final Map<String, List<SourceNode>> namesakes;
  private final Map<SourceNode, Map<String, SourceNode>> stepsFrom = new HashMap<>();

  /** @param other the document that knows what this one has not, or by another name */
  PlaceFinder(DocumentSource document, DocumentSource other) {
    this.document = document;
    this.other = other;
    calls = calls();
    components = components();
    namesakes = document.references().keySet().stream().collect(Collectors.groupingBy(SourceNode::name, HashMap::new, Collectors.toList()));
  }

  /**
   * What a place is in this document.
   *
   * @param node the thing, or the nearest around it that is there
   * @param isThere whether it is the thing itself
   */
  record Found(SourceNode node, boolean isThere) {}

  Found operation(String name) {
    return new Found(calls.getOrDefault(name, document.root()), calls.containsKey(name));
  }

  /** @param ofSchema whether the place is the name of a schema, which an operation may have too */
  Found find(String place, boolean ofSchema) {
    if (!ofSchema) {
      Found found = from(document.root(), place, calls);
      // Properties follow the name of a schema, never that of an operation.
      if (found.node() != document.root() && !place.startsWith(longest(place, calls.keySet()) + ".")) {
        return found;
      }
    }
    Found found = component(place);
    if (found.isThere()) {
      return found;
    }
    // The other document may refer to it where this one refers to a schema of another name, or has one in its place.
    String schema = longest(place, other.schemas().keySet());
    return schema == null ? found
        : other.references().getOrDefault(other.schemas().get(schema), List.of()).stream().map(document::counterpart).filter(Objects::nonNull)
            .map(node -> from(node, place.substring(schema.length()), steps(node))).filter(Found::isThere).findFirst().orElse(found);
  }

  /** Files in different directories can share a name. The one that changed is meant. */
  private Found component(String place) {
    String name = longest(place, components.keySet());
    List<SourceNode> candidates = namesakes.getOrDefault(name, List.of());
    if (candidates.size() < 2 || document.schemas().containsKey(name)) {
      return from(document.root(), place, components);
    }
    List<SourceNode> changed =
        candidates.stream().filter(each -> other.counterpart(each) != null && !each.saysTheSameAs(other.counterpart(each))).toList();
    List<Found> found = (changed.isEmpty() ? candidates : changed).stream().map(each -> from(document.root(), place, Map.of(name, each))).toList();
    return found.stream().filter(Found::isThere).findFirst().orElse(found.get(0));
  }

  private Found from(SourceNode start, String place, Map<String, SourceNode> firstSteps) {
    SourceNode node = start;
    Map<String, SourceNode> steps = firstSteps;
    String rest = place;
    while (!rest.isEmpty()) {
      String step = longest(rest, steps.keySet());
      if (step == null) {
        return new Found(node, false);
      }
      node = steps.get(step);
      rest = rest.substring(step.length());
      steps = rest.isEmpty() ? Map.of() : stepsFrom.computeIfAbsent(node, this::steps);
    }
    return new Found(node, true);
  }

  /** Operations by the name that either document gives them. One that is not there leads to its path, or to all paths. */
  private Map<String, SourceNode> calls() {
    Map<String, SourceNode> calls = new LinkedHashMap<>();
    document.operations().forEach((key, operation) -> {
      calls.put(operation.methodAndPath(), operation.node());
      calls.put(document.nameOf(operation), operation.node());
    });
    other.operations().forEach((key, operation) -> {
      if (document.operations().containsKey(key)) {
        calls.putIfAbsent(other.nameOf(operation), document.operations().get(key).node());
      }
    });
    for (String section : List.of("webhooks", "x-webhooks")) {
      resolvedMembers(document.root().get(section)).forEach(webhook -> methods(webhook)
          .forEach((method, operation) -> calls.put("webhook " + webhook.key() + " " + method, operation)));
    }
    return calls;
  }

  /** The members of a path item by lower-case name, including its additionalOperations. */
  private Map<String, SourceNode> methods(SourceNode item) {
    Map<String, SourceNode> methods = new LinkedHashMap<>();
    resolvedMembers(item).flatMap(member -> member.key().equals("additionalOperations") ? resolvedMembers(member) : Stream.of(member))
        .forEach(operation -> methods.putIfAbsent(operation.key().toLowerCase(Locale.ROOT), operation));
    return methods;
  }

  /** The members of a map that may be absent, or a reference to another file. */
  private Stream<SourceNode> resolvedMembers(SourceNode map) {
    return Stream.ofNullable(map).flatMap(node -> Stream.of(node, document.follow(node)).distinct()).flatMap(node -> members(node).stream());
  }

  private Map<String, SourceNode> components() {
    Map<String, SourceNode> components = new LinkedHashMap<>(document.root().members());
    members(document.root().get("info")).forEach(member -> components.put("info." + member.key(), member));
    resolvedMembers(document.root().get("components")).forEach(section -> resolvedMembers(section)
        .forEach(component -> components.put(section.key() + "." + component.key(), component)));
    document.references().keySet().forEach(shared -> components.put(shared.name(), shared));
    components.putAll(document.schemas());
    return components;
  }

  private Map<String, SourceNode> steps(SourceNode node) {
    Map<String, SourceNode> steps = new LinkedHashMap<>();
    document.operations().values().stream().filter(operation -> operation.node() == node).forEach(operation -> parameters(operation, steps));
    List<SourceNode> layers = document.layers(node);
    for (String variants : List.of("oneOf", "anyOf")) {
      List.copyOf(layers).forEach(layer -> members(layer.get(variants)).forEach(variant -> layers.addAll(document.layers(variant))));
    }
    for (SourceNode layer : layers) {
      add(steps, " request", layer.get("requestBody"));
      add(steps, "[]", layer.get("items"));
      add(steps, ".*", layer.get("additionalProperties"));
      resolvedMembers(layer.get("properties")).forEach(property -> add(steps, "." + property.key(), property));
      for (String keyword : List.of("responses", "content", "x-error-codes", "x-protobuf-enum")) {
        resolvedMembers(layer.get(keyword)).forEach(member -> add(steps, " " + member.key(), member));
      }
      members(layer.get("x-deprecated-enum-values")).forEach(value -> add(steps, " enum " + value.key(), value));
      for (String word : NAMED_BY_A_WORD) {
        resolvedMembers(layer.get(word + "s")).forEach(member -> add(steps, " " + word + " " + member.key(), member));
      }
      members(layer.get("callbacks")).forEach(callback -> members(document.follow(callback)).forEach(address -> methods(address)
          .forEach((method, call) -> add(steps, " callback " + callback.key() + " " + address.key() + " " + method, call))));
      members(layer).forEach(member -> add(steps, " " + (layer.isList() ? member.text("title") : member.key()), member));
      if (layer.key().equals("discriminator")) {
        members(layer.get("mapping")).forEach(value -> add(steps, " " + value.key(), value));
      }
    }
    // A place has the keyword of the new document.
    add(steps, " oneOf", steps.get(" anyOf"));
    add(steps, " anyOf", steps.get(" oneOf"));
    return steps;
  }

  private static void add(Map<String, SourceNode> steps, String step, SourceNode node) {
    if (node != null) {
      steps.putIfAbsent(step, node);
    }
  }

  /** Path parameters are the same when they stand at the same place, whatever their name. */
  private void parameters(Operation operation, Map<String, SourceNode> steps) {
    document.parameters(operation).forEach(parameter -> add(steps, " " + parameter.text("name"), parameter));
    Operation counterpart = other.operations().get(operation.key());
    if (counterpart != null) {
      List<String> here = names(operation.path().key());
      List<String> there = names(counterpart.path().key());
      IntStream.range(0, there.size()).forEach(i -> add(steps, " " + there.get(i), steps.get(" " + here.get(i))));
    }
  }

  private static List<String> names(String path) {
    return Stream.of(path.split("\\{")).skip(1).map(part -> part.replaceFirst("}.*", "")).toList();
  }

  /** The longest of the names with which the text begins; null when it begins with none. */
  private static String longest(String text, Set<String> names) {
    String longest = PlaceNames.longestPrefix(text, names::contains);
    return longest.isEmpty() ? null : longest;
  }
}
