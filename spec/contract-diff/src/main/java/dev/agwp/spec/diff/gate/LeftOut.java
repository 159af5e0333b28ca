package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.document.Document;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Takes out of a document what is not for those whom the gate guards: paths, and whatever carries an extension such as {@code x-internal}. */
final class LeftOut {
  private final List<Pattern> paths;
  private final Set<String> extensions;

  private LeftOut(List<Pattern> paths, Set<String> extensions) {
    this.paths = paths;
    this.extensions = extensions;
  }

  /**
   * @param names paths, in which * stands for anything, and extensions
   * @throws IllegalArgumentException when one is neither
   */
  static LeftOut of(Set<String> names) {
    names.stream().filter(name -> !name.startsWith("/") && !name.startsWith("x-")).findFirst().ifPresent(name -> {
      throw new IllegalArgumentException("--leave-out takes paths such as /internal/* and extensions such as x-internal, got " + name);
    });
    return new LeftOut(names.stream().filter(name -> name.startsWith("/")).map(LeftOut::pattern).toList(),
        names.stream().filter(name -> name.startsWith("x-")).collect(Collectors.toSet()));
  }

  /** In which * stands for anything. */
  static Pattern pattern(String path) {
    return Pattern.compile("\\Q" + path.replace("*", "\\E.*\\Q") + "\\E");
  }

  /** @throws IllegalArgumentException when nothing would be left, which must not pass for no difference */
  void removeFrom(Contract contract) {
    if (paths.isEmpty() && extensions.isEmpty()) {
      return;
    }
    ObjectNode root = contract.document();
    boolean hadCalls = !new Document(contract).isCollection();
    Set<String> used = new Document(contract).schemasInUse();
    root.path("paths").properties().removeIf(path -> paths.stream().anyMatch(pattern -> pattern.matcher(path.getKey()).matches()));
    for (var part : root.properties()) {
      if (part.getKey().equals("components") || part.getKey().equals("x-files")) {
        // What is shared stays: something else may refer to it.
        part.getValue().forEach(shared -> shared.forEach(this::remove));
      } else {
        remove(part.getValue());
      }
    }
    if (hadCalls && new Document(contract).isCollection()) {
      throw new IllegalArgumentException("--leave-out excludes every operation, so there is nothing to compare");
    }
    if (root.at("/components/schemas") instanceof ObjectNode schemas) {
      // A subtype is in use without a reference, and so has no other place to be marked at.
      Set<JsonNode> references = Set.copyOf(root.findValues("$ref"));
      used.stream().filter(name -> isLeftOut(schemas.path(name)) && !references.contains(Document.toSchema(name).get("$ref")))
          .forEach(schemas::remove);
      used.removeAll(new Document(contract).schemasInUse());
      schemas.remove(used);
    }
  }

  private void remove(JsonNode node) {
    node.properties().removeIf(member -> isLeftOut(member.getValue()) && !hasNames(member.getKey(), member.getValue()));
    for (int i = node.size() - 1; i >= 0 && node instanceof ArrayNode list; i--) {
      if (isLeftOut(list.get(i))) {
        list.remove(i);
      }
    }
    node.forEach(this::remove);
  }

  /** A header or a property may be called as the extension is. */
  private static boolean hasNames(String key, JsonNode value) {
    return (key.equals("headers") || key.equals("properties")) && value.valueStream().allMatch(JsonNode::isObject);
  }

  private boolean isLeftOut(JsonNode node) {
    return extensions.stream().anyMatch(extension -> node.has(extension) && !node.get(extension).asText().equals("false"));
  }
}
