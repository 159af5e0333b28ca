package dev.agwp.spec.diff.document;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Inheritance as OpenAPI has it. A schema with a discriminator, its own or inherited, and without oneOf or anyOf is a base. It stands for those in
 * its mapping and for all that have it in their allOf, although no reference leads from it to them.
 */
public final class Subtypes {
  private static final String DISCRIMINATOR = "discriminator";

  private final Document document;
  private final boolean hasBases;
  /** Of a schema as it is written, the names of those that have it in their allOf. */
  private final Map<JsonNode, List<String>> children = new IdentityHashMap<>();
  private final Map<String, Optional<Map<String, String>>> known = new HashMap<>();

  Subtypes(Document document) {
    this.document = document;
    hasBases = document.root().findValue(DISCRIMINATOR) != null;
    if (hasBases) {
      document.schemas().forEach(this::noteParents);
    }
  }

  /** Another name for a schema is no other subtype. */
  private void noteParents(String name, JsonNode schema) {
    if (!schema.path("$ref").asText().startsWith(Document.SCHEMAS)) {
      parents(schema).forEach(parent -> children.computeIfAbsent(parent, none -> new ArrayList<>()).add(name));
    }
  }

  /** References to the subtypes of what a reference leads to, by the value that selects each; empty where that is no base. */
  public Optional<Map<String, String>> byValue(String reference) {
    return hasBases ? known.computeIfAbsent(reference, to -> find(end(document.target(to)))) : Optional.empty();
  }

  /** The bases that a schema refers to where it is used, alone or with additions. A named subtype does not lead to its own base. */
  public List<Reference> basesOf(JsonNode schema) {
    if (!hasBases) {
      return List.of();
    }
    Reference whole = document.reference(schema);
    Stream<Reference> own = Stream.ofNullable(whole != null || !schema.path("$ref").isTextual() ? whole
        : document.reference(Reference.to(schema.get("$ref").asText()))).filter(reference -> byValue(reference.to()).isPresent());
    return whole != null ? own.toList() : Stream.concat(own, schema.path("allOf").valueStream().flatMap(part -> basesOf(part).stream())).toList();
  }

  /** References to the subtypes, if there are any. */
  public Set<String> of(String reference) {
    return byValue(reference).<Set<String>>map(found -> new LinkedHashSet<>(found.values())).orElse(Set.of());
  }

  private Optional<Map<String, String>> find(JsonNode base) {
    List<JsonNode> line = withAncestors(base);
    JsonNode first = line.stream().filter(each -> each.path(DISCRIMINATOR).isObject()).findFirst().orElse(null);
    if (first == null || line.stream().anyMatch(each -> each.has("oneOf") || each.has("anyOf"))) {
      return Optional.empty();
    }
    Set<String> heirs = heirs(base);
    Map<String, String> found = new LinkedHashMap<>();
    first.at("/discriminator/mapping").forEachEntry((value, written) -> {
      String to = written.asText().startsWith("#/") ? written.asText() : reference(written.asText());
      // A mapping that is inherited names siblings too.
      if (first == base ? !document.target(to).isMissingNode() : heirs.contains(to)) {
        found.put(value, to);
      }
    });
    heirs.removeAll(found.values());
    heirs.forEach(heir -> found.putIfAbsent(Document.nameOf(heir), heir));
    return Optional.of(found);
  }

  private List<JsonNode> withAncestors(JsonNode schema) {
    List<JsonNode> line = new ArrayList<>(List.of(schema));
    Set<JsonNode> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int i = 0; i < line.size(); i++) {
      parents(line.get(i)).stream().filter(seen::add).forEach(line::add);
    }
    return line;
  }

  private Set<String> heirs(JsonNode base) {
    Set<String> heirs = new LinkedHashSet<>();
    List<JsonNode> family = new ArrayList<>(List.of(base));
    for (int i = 0; i < family.size(); i++) {
      children.getOrDefault(family.get(i), List.of()).stream().filter(name -> heirs.add(reference(name)))
          .forEach(name -> family.add(end(document.schemas().get(name))));
    }
    return heirs;
  }

  private List<JsonNode> parents(JsonNode schema) {
    return end(schema).path("allOf").valueStream().map(this::end).toList();
  }

  /** Where references lead. Those that lead nowhere are told by who needs what they name. */
  private JsonNode end(JsonNode schema) {
    JsonNode found = schema;
    for (int i = 0; i < Document.REFERENCES_MAX && found.path("$ref").isTextual(); i++) {
      found = document.target(found.get("$ref").asText());
    }
    return found;
  }

  private static String reference(String name) {
    return Document.toSchema(name).get("$ref").asText();
  }
}
