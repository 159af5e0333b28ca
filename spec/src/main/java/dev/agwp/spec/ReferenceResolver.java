package dev.agwp.spec;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Finds the target of a reference among the files of a document. Paths are relative to the directory of the root file, whose own path is empty. */
final class ReferenceResolver {
  private static final int MAX_HOPS = 50;
  private static final Pattern YAML_OR_JSON = Pattern.compile("(?i).*\\.(ya?ml|json)");
  private static final Pattern MARKDOWN = Pattern.compile("(?i).*\\.(md|markdown)");

  private final JsonNode root;
  private final String rootName;
  private final Function<String, ? extends JsonNode> readTree;
  private final UnaryOperator<String> readText;
  private final Map<String, JsonNode> files = new LinkedHashMap<>();

  /** A node and its location. The node is missing if the file has nothing at the pointer. */
  record Target(String file, String pointer, JsonNode node) {
    /** The reference to this location within the joined document. */
    String reference() {
      return (file.isEmpty() ? "#" : SplitDocument.FILES + escape(file)) + pointer;
    }

    Target member(String key) {
      JsonNode member = node.isArray() ? node.at(JsonPointer.empty().appendProperty(key)) : node.path(key);
      return new Target(file, pointer + "/" + escape(key), member);
    }

    private static String escape(String key) {
      return key.replace("~", "~0").replace("/", "~1").replace("%", "%25");
    }
  }

  ReferenceResolver(JsonNode root, String rootName, Function<String, ? extends JsonNode> readTree, UnaryOperator<String> readText) {
    this.root = root;
    this.rootName = rootName;
    this.readTree = readTree;
    this.readText = readText;
  }

  /** The YAML and JSON files read so far, without the root file. */
  Map<String, JsonNode> files() {
    return files;
  }

  /** Whether a reference is a URL other than the document's own {@code $self}. */
  boolean isRemote(String reference) {
    return SplitDocument.isUrl(reference) && !reference.startsWith(root.path("$self").asText() + "#");
  }

  /** The location exactly as the reference names it. Throws IllegalArgumentException if the file cannot be read or parsed. */
  Target locate(String reference, String from, ReferencePosition position) {
    int hash = reference.indexOf('#');
    String pointer = hash < 0 ? "" : reference.substring(hash + 1);
    String file = SplitDocument.isUrl(reference) ? "" : SplitDocument.file(hash < 0 ? reference : reference.substring(0, hash), from);
    if (hash < 0 && !file.isEmpty() && isText(file, position)) {
      return new Target(file, "", TextNode.valueOf(readText.apply(file)));
    }
    // Schemas only: a change to another component has a different place, on which accepted breaks depend, if the reference names no file.
    if (file.equals(rootName) && (pointer.startsWith("/components/schemas/") || pointer.startsWith("/definitions/"))) {
      file = "";
    }
    JsonNode content = content(file);
    boolean isPointer = pointer.isEmpty() || pointer.startsWith("/");
    return new Target(file, pointer, isPointer ? content.at(SplitDocument.decoded(pointer)) : MissingNode.getInstance());
  }

  /** Also finds a target that is named by its {@code $anchor}, or whose pointer passes through other references. */
  Target resolve(Target located) {
    return resolve(located, 0);
  }

  private Target resolve(Target located, int hops) {
    if (!located.node().isMissingNode() || hops == MAX_HOPS) {
      return located;
    }
    Target found = new Target(located.file(), "", content(located.file()));
    if (located.pointer().equals("/")) {
      return found;
    }
    if (!located.pointer().startsWith("/")) {
      return anchor(found, located);
    }
    JsonPointer rest = JsonPointer.compile(SplitDocument.decoded(located.pointer()));
    while (!rest.matches() && !found.member(rest.getMatchingProperty()).node().isMissingNode()) {
      found = found.member(rest.getMatchingProperty());
      rest = rest.tail();
    }
    String via = found.node().path("$ref").asText();
    if (via.isEmpty() || isRemote(via)) {
      return located;
    }
    String reference = via + (via.contains("#") ? "" : "#") + rest.toString().replace("%", "%25");
    return resolve(locate(reference, found.file(), ReferencePosition.COMPONENT), hops + 1);
  }

  private static Target anchor(Target within, Target wanted) {
    if (wanted.pointer().equals(within.node().path("$anchor").textValue())) {
      return within;
    }
    var keys = within.node().fieldNames();
    for (int i = 0; i < within.node().size(); i++) {
      Target found = anchor(within.member(keys.hasNext() ? keys.next() : String.valueOf(i)), wanted);
      if (!found.node().isMissingNode()) {
        return found;
      }
    }
    return wanted;
  }

  private JsonNode content(String file) {
    return file.isEmpty() ? root : files.computeIfAbsent(file, readTree);
  }

  private boolean isText(String file, ReferencePosition position) {
    return switch (position) {
      case CODE -> true;
      // Prose can happen to be valid YAML, and a schema can be in a file without the usual extension.
      case TEXT, EXAMPLE, CODE_SAMPLE -> !YAML_OR_JSON.matcher(file).matches() && (MARKDOWN.matcher(file).matches() || !isObject(file));
      default -> false;
    };
  }

  private boolean isObject(String file) {
    try {
      return readTree.apply(file).isObject();
    } catch (IllegalArgumentException notAnObject) {
      return false;
    }
  }
}
