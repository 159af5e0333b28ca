package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.Policy.BreaksWhen;
import dev.agwp.spec.diff.document.Document;
import dev.agwp.spec.diff.document.Document.Operation;
import dev.agwp.spec.diff.document.JsonValues;
import dev.agwp.spec.diff.document.Reference;
import dev.agwp.spec.diff.document.SchemaForm;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares the extensions that a policy names, on everything that both documents have. */
final class ExtensionDiff {
  private static final Set<String> DATA = Set.of("example", "examples", "enum", "const");
  /** Keywords whose members have free names, each with what a place writes before such a name. */
  private static final Map<String, String> NAMED =
      Map.of("properties", ".", "responses", " ", "headers", " header ", "links", " link ", "callbacks", " callback ");
  private static final Map<String, String> STEPS =
      Map.of("schema", "", "items", "[]", "additionalProperties", ".*", "requestBody", " request");

  private final Document before;
  private final Document after;
  private final Changes changes;
  private final Map<String, BreaksWhen> extensions;
  private final Set<String> sharedPlaces = new HashSet<>();
  /** Schemas may contain themselves. */
  private final Set<List<JsonNode>> open = new HashSet<>();

  ExtensionDiff(Document before, Document after, Changes changes, Map<String, BreaksWhen> extensions) {
    this.before = before;
    this.after = after;
    this.changes = changes;
    this.extensions = extensions;
  }

  void outsideOfOperations() {
    if (extensions.isEmpty()) {
      return;
    }
    values("", before.root(), after.root());
    for (String section : List.of("info", "servers", "tags", "externalDocs")) {
      walk(section, before.root().path(section), after.root().path(section));
    }
    for (String section : List.of("paths", "components")) {
      values(section, before.root().path(section), after.root().path(section));
    }
    Map<String, Operation> webhooks = after.webhooks();
    before.webhooks().forEach((key, old) -> {
      if (webhooks.containsKey(key)) {
        operation("webhook " + key, old, webhooks.get(key));
      }
    });
    before.root().path("components").properties().forEach(section -> members(section.getKey().equals("schemas") ? "" : section.getKey() + ".",
        section.getValue(), after.root().path("components").path(section.getKey())));
  }

  void operation(String place, Operation old, Operation now) {
    if (extensions.isEmpty()) {
      return;
    }
    walk(place, withItsPath(old), withItsPath(now));
    Map<String, JsonNode> parameters = ParameterDiff.byKey(after, now);
    ParameterDiff.byKey(before, old).forEach((key, parameter) -> {
      if (parameters.containsKey(key)) {
        walk(place + " " + after.follow(parameters.get(key)).path("name").asText(), parameter, parameters.get(key));
      }
    });
  }

  /** An operation inherits the extensions of its path. */
  private ObjectNode withItsPath(Operation operation) {
    ObjectNode merged = JsonNodeFactory.instance.objectNode();
    Stream.concat(extensions.keySet().stream(), Stream.of("servers")).filter(operation.item()::has)
        .forEach(name -> merged.set(name, operation.item().get(name)));
    operation.node().properties().forEach(member -> merged.set(member.getKey(), member.getValue()));
    return merged.without("parameters");
  }

  private void walk(String place, JsonNode old, JsonNode now) {
    if (old.isArray() && now.isArray()) {
      elements(place, old, now);
    } else if (target(before, old) != null && target(after, now) != null) {
      references(place, old, now);
    } else if (old.isObject() && now.isObject() && open.add(List.of(old, now))) {
      JsonNode oldWhole = resolved(before, old);
      JsonNode nowWhole = resolved(after, now);
      contents(place, oldWhole, nowWhole);
      overwritten(place, old, now, oldWhole, nowWhole);
      open.remove(List.of(old, now));
    }
  }

  /** Null where the node is written in its place. */
  private static Reference target(Document document, JsonNode node) {
    return node.size() == 1 && node.path("$ref").isTextual() ? new Reference(node.get("$ref").asText(), null) : document.reference(node);
  }

  /** What is shared is reported once, under its own name. */
  private void references(String place, JsonNode old, JsonNode now) {
    values(place, old, now);
    Reference was = target(before, old);
    Reference is = target(after, now);
    if (was.beside() != null && is.beside() != null) {
      values(place, was.beside(), is.beside());
    }
    if (sharedPlaces.add(was.to() + " " + is.to())) {
      walk(Document.nameOf(is.to()), before.follow(was.alone()), after.follow(is.alone()));
    }
  }

  private static JsonNode resolved(Document document, JsonNode node) {
    return Stream.of("$ref", "allOf", "oneOf", "anyOf").anyMatch(node::has) ? document.schema(node) : node;
  }

  /** Where several members of allOf have an extension, the schema that they make has only the last. The others are compared where they stay. */
  private void overwritten(String place, JsonNode old, JsonNode now, JsonNode oldWhole, JsonNode nowWhole) {
    pairs(old.path("allOf"), now.path("allOf"), (was, is) -> {
      extensions.keySet().stream().filter(name -> was.has(name) && is.has(name))
          .filter(name -> !was.get(name).equals(oldWhole.get(name)) || !is.get(name).equals(nowWhole.get(name)))
          .forEach(name -> value(place, name, was.get(name), is.get(name)));
      overwritten(place, was, is, oldWhole, nowWhole);
    });
  }

  private void contents(String place, JsonNode old, JsonNode now) {
    values(place, old, now);
    old.fieldNames().forEachRemaining(key -> {
      if (key.equals("content")) {
        mediaTypes(place, old.get(key), now.path(key));
      } else if (NAMED.containsKey(key)) {
        members(place + NAMED.get(key), old.get(key), now.path(key));
      } else if (key.equals(SchemaForm.VARIANTS)) {
        elements(place, variants(old), variants(now));
      } else if (!DATA.contains(key) && !key.startsWith("x-")) {
        walk(place + STEPS.getOrDefault(key, " " + key), old.get(key), now.path(key));
      }
    });
  }

  private static JsonNode variants(JsonNode schema) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    schema.path(SchemaForm.VARIANTS).forEach(group -> group.forEach(list -> list.forEach(all::add)));
    return all;
  }

  private void members(String prefix, JsonNode old, JsonNode now) {
    old.properties().forEach(member -> walk(prefix + member.getKey(), member.getValue(), now.path(member.getKey())));
  }

  private void mediaTypes(String place, JsonNode old, JsonNode now) {
    old.forEachEntry((type, body) -> now.forEachEntry((other, same) -> {
      if (now.has(type) ? other.equals(type) : HttpNames.mediaType(other).equals(HttpNames.mediaType(type))) {
        walk(place + " " + other, body, same);
      }
    }));
  }

  private void elements(String place, JsonNode old, JsonNode now) {
    pairs(old, now, (was, is) -> walk(place, was, is));
  }

  /** Elements are paired by what names them, those that are most alike first, so that their order says nothing. */
  private void pairs(JsonNode old, JsonNode now, BiConsumer<JsonNode, JsonNode> compare) {
    List<JsonNode> olds = old.valueStream().collect(Collectors.toCollection(ArrayList::new));
    List<JsonNode> unpaired = now.valueStream().collect(Collectors.toCollection(ArrayList::new));
    for (UnaryOperator<JsonNode> likeness : List.<UnaryOperator<JsonNode>>of(whole -> whole, this::withoutExtensions, ExtensionDiff::names)) {
      List<JsonNode> likenesses = unpaired.stream().map(likeness).collect(Collectors.toCollection(ArrayList::new));
      for (Iterator<JsonNode> each = olds.iterator(); each.hasNext();) {
        JsonNode element = each.next();
        int at = likenesses.indexOf(likeness.apply(element));
        if (at >= 0) {
          each.remove();
          likenesses.remove(at);
          compare.accept(element, unpaired.remove(at));
        }
      }
    }
  }

  private static ObjectNode names(JsonNode element) {
    ObjectNode names = JsonNodeFactory.instance.objectNode();
    Stream.of("$ref", "name", "url", "type").filter(element::has).forEach(key -> names.set(key, element.get(key)));
    return names;
  }

  private JsonNode withoutExtensions(JsonNode element) {
    JsonNode copy = element.deepCopy();
    extensions.keySet().forEach(name -> removeEverywhere(name, copy));
    return copy;
  }

  private static void removeEverywhere(String key, JsonNode node) {
    if (node instanceof ObjectNode object) {
      object.remove(key);
    }
    node.forEach(child -> removeEverywhere(key, child));
  }

  private void values(String owner, JsonNode old, JsonNode now) {
    extensions.keySet().forEach(name -> value(owner, name, old.path(name), now.path(name)));
  }

  private void value(String owner, String name, JsonNode was, JsonNode is) {
    BreaksWhen when = extensions.get(name);
    if (when == BreaksWhen.changed ? !JsonValues.areEqual(was, is) : !entries(was).equals(entries(is))) {
      String place = (owner + " " + name).strip();
      changes.changed(breaks(place, when, was, is) ? Rule.EXTENSION_TIGHTENED : Rule.EXTENSION_LOOSENED, place, was, is);
    }
  }

  private static boolean breaks(String place, BreaksWhen when, JsonNode was, JsonNode is) {
    return switch (when) {
      case changed -> true;
      case added -> !entries(was).containsAll(entries(is));
      case removed -> !entries(is).containsAll(entries(was));
      case raised -> !is.isMissingNode() && (was.isMissingNode() || number(place, is).compareTo(number(place, was)) > 0);
      case lowered -> !is.isMissingNode() && (was.isMissingNode() || number(place, is).compareTo(number(place, was)) < 0);
    };
  }

  /** The elements of a list, the members of an object, or the one value. A flag that is false says nothing. */
  private static Set<Object> entries(JsonNode written) {
    JsonNode value = JsonValues.canonical(written);
    Set<Object> entries = new HashSet<>(value.properties());
    if (value.isArray()) {
      value.forEach(entries::add);
    } else if (value.isValueNode() && !(value.isBoolean() && !value.asBoolean())) {
      entries.add(value);
    }
    return entries;
  }

  private static BigDecimal number(String place, JsonNode value) {
    if (!value.isNumber()) {
      throw new IllegalArgumentException(place + " is " + value + ", not a number: in --extensions, set it to changed, added or removed");
    }
    return value.decimalValue();
  }
}
