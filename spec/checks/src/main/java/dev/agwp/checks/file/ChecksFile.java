package dev.agwp.checks.file;

import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.CanonicalJson;
import dev.agwp.checks.run.InputDigest;
import dev.agwp.checks.run.RunSpec;
import dev.agwp.spec.Contract;
import dev.agwp.spec.text.DisplayText;
import dev.agwp.spec.text.InvalidInputException;
import dev.agwp.spec.text.Suggestions;
import dev.agwp.spec.text.YamlDocument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The checks of a gate, validated and in dependency order. The job fields of a check come from the contract's EnqueueJobRequest. The server validates
 * their ranges and formats, and {@link #location} maps its errors to lines.
 */
public final class ChecksFile {
  /** The size of one enqueueJobs call. */
  static final int MAX_CHECKS = 1000;

  private static final JsonPointer CHECKS = JsonPointer.compile("/checks");
  private static final List<String> TOP_LEVEL_KEYS = List.of("checks", "defaults");

  private final YamlDocument document;
  /** The checks that each name in {@code after} stands for: one check, or all of a matrix. */
  private final Map<String, List<Check>> byName = new HashMap<>();
  /** The entry of each check, in the order of the file. */
  private final Map<String, CheckEntry> entries = new LinkedHashMap<>();
  private final Map<String, Check> sorted = new LinkedHashMap<>();

  private ChecksFile(YamlDocument document) {
    this.document = document;
    declare().forEach(check -> sort(check, new ArrayList<>()));
    if (sorted.values().stream().allMatch(Check::optional)) {
      throw document.error(CHECKS, "every check is optional, so every commit would pass");
    }
  }

  private ChecksFile(ChecksFile whole, Set<String> selected) {
    this.document = whole.document;
    for (Check check : whole.checks()) {
      if (selected.contains(check.name())) {
        entries.put(check.name(), whole.entry(check));
        sorted.put(check.name(), new Check(check.name(), check.fields(), false));
      }
    }
  }

  /**
   * Validates the content of a checks file.
   *
   * @throws InvalidInputException with the name and line of the first error
   */
  public static ChecksFile parse(byte[] content, String name) {
    return new ChecksFile(YamlDocument.read(content, name));
  }

  /** Returns the checks in the order of the file, except that each follows its dependencies. */
  public List<Check> checks() {
    return List.copyOf(sorted.values());
  }

  /**
   * Returns the part of the file that has the named checks and their dependencies, none of them optional.
   *
   * @param names as in {@code after}, the name of a matrix stands for all its combinations
   * @throws InvalidInputException if a name is unknown
   */
  ChecksFile select(List<String> names, String description) {
    Set<String> selected = new HashSet<>();
    for (String name : names) {
      List<Check> named = byName.get(name);
      if (named == null) {
        throw new InvalidInputException("--only names \"" + DisplayText.printable(name) + "\", which is not a check in " + description
            + "; did you mean " + Suggestions.nearest(name, new TreeSet<>(byName.keySet())) + "?");
      }
      named.forEach(check -> selected.add(check.name()));
    }
    ChangedChecks.addDependencies(checks(), selected);
    return new ChecksFile(this, selected);
  }

  /** Returns a digest that comments, layout and the order of keys do not change, but the spelling of a number does. */
  public String digest() {
    ObjectNode checks = JsonNodeFactory.instance.objectNode();
    sorted.forEach((name, check) -> checks.set(name, check.optional() ? check.fields().deepCopy().put("optional", true) : check.fields()));
    if (sorted.values().stream().anyMatch(Check::hasInputs)) {
      // A run with another version saw other files, so a gate must not resume it. No check's name has a space.
      checks.put("input digest", InputDigest.VERSION);
    }
    return CanonicalJson.verbatimDigest(withSortedKeys(checks));
  }

  private static JsonNode withSortedKeys(JsonNode value) {
    if (value.isArray()) {
      return JsonNodeFactory.instance.arrayNode().addAll(value.valueStream().map(ChecksFile::withSortedKeys).toList());
    }
    Map<String, JsonNode> members = new TreeMap<>();
    value.properties().forEach(member -> members.put(member.getKey(), withSortedKeys(member.getValue())));
    return value.isObject() ? new ObjectNode(JsonNodeFactory.instance, members) : value;
  }

  /** Returns a line for each value that will not do what the file appears to say. */
  public List<String> warnings() {
    return entries.values().stream().distinct().flatMap(CheckEntry::warnings).distinct().toList();
  }

  /** Returns {@code FILE:LINE} of a check's field, or of the check if it does not set the field. */
  public String location(Check check, String field) {
    return document.location(entry(check).pointer(field));
  }

  private CheckEntry entry(Check check) {
    return requireNonNull(entries.get(check.name()));
  }

  private List<Check> declare() {
    document.root().fieldNames().forEachRemaining(key -> {
      if (!TOP_LEVEL_KEYS.contains(key) && !key.startsWith("x-")) {
        throw document.error(JsonPointer.empty().appendProperty(key),
            "unknown key " + key + "; the top level has only checks, defaults, and keys that start with x- for anchors");
      }
    });
    if (document.root().has("defaults") && !document.root().get("defaults").isObject()) {
      throw document.error(CheckEntry.DEFAULTS, "defaults must be a mapping, such as {queue: ci}");
    }
    JsonNode checks = document.root().at(CHECKS);
    if (!checks.isObject() || checks.isEmpty()) {
      throw document.error(CHECKS, "checks must be a mapping of names to checks, such as checks: {unit: {run: make test}}");
    }
    JsonNode jobFields = Contract.load().schema("EnqueueJobRequest").path("properties");
    List<Check> declared = new ArrayList<>();
    checks.fieldNames().forEachRemaining(name -> {
      CheckEntry entry = new CheckEntry(document, jobFields, name, CHECKS.appendProperty(name));
      List<Check> expanded = entry.checks();
      define(name, expanded, entry);
      for (Check check : expanded) {
        entries.put(check.name(), entry);
        if (!check.name().equals(name)) {
          define(check.name(), List.of(check), entry);
        }
      }
      declared.addAll(expanded);
      if (declared.size() > MAX_CHECKS) {
        throw document.error(CHECKS.appendProperty(name), "a file can have at most " + MAX_CHECKS + " checks");
      }
    });
    return declared;
  }

  private void define(String name, List<Check> checks, CheckEntry entry) {
    if (byName.put(name, checks) != null) {
      throw document.error(entry.pointer("matrix"), "two checks are named " + name + "; rename one");
    }
  }

  /** Adds a check after its dependencies. {@code path} holds the checks that lead to it. */
  private void sort(Check check, List<String> path) {
    if (sorted.containsKey(check.name())) {
      return;
    }
    path.add(check.name());
    ObjectNode fields = check.fields().deepCopy();
    JsonNode after = check.fields().path("after");
    if (after.isArray()) {
      ArrayNode expanded = fields.putArray("after");
      for (int i = 0; i < after.size(); i++) {
        for (Check dependency : dependencies(check, after.get(i).asText(), entry(check).pointer("after").appendIndex(i), path)) {
          sort(dependency, path);
          expanded.add(dependency.name());
        }
      }
    }
    List<String> receives = fields.path("after").valueStream().map(JsonNode::asText)
        .filter(name -> !requireNonNull(sorted.get(name)).files().artifacts().isEmpty()).distinct().sorted().toList();
    if (check.isRun() && !receives.isEmpty()) {
      fields.set("payload", RunSpec.of(check.payload()).receiving(receives).toPayload());
    }
    path.remove(path.size() - 1);
    sorted.put(check.name(), new Check(check.name(), fields, check.optional()));
  }

  private List<Check> dependencies(Check check, String name, JsonPointer pointer, List<String> path) {
    List<Check> dependencies = byName.get(name);
    if (dependencies == null) {
      throw document.error(pointer, "after of check " + check.name() + " names " + name + ", which is not a check in this file; did you mean "
          + Suggestions.nearest(name, new TreeSet<>(byName.keySet())) + "?");
    }
    for (Check dependency : dependencies) {
      int start = path.indexOf(dependency.name());
      if (start >= 0) {
        throw document.error(pointer, "dependency cycle: " + String.join(" -> ", path.subList(start, path.size())) + " -> " + dependency.name());
      }
      if (dependency.optional() && !check.optional() && !check.fields().path("on_dependency_failure").asText().equals("run")) {
        throw document.error(pointer, "check " + check.name() + " needs the optional check " + name + " to pass; make both optional, or neither");
      }
    }
    return dependencies;
  }
}
