package dev.agwp.spec.text;

import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/**
 * Reads one YAML or JSON document into a tree in a single pass. It resolves aliases and merge keys, and rejects duplicate keys and alias bombs.
 * A subclass chooses the types of scalars and records the positions that it needs.
 */
public abstract class TreeReader {
  protected static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final int MAX_EXPANDED_CHARACTERS = 64_000_000;

  protected final JsonParser parser;
  private final int maxValues;
  private final int maxDepth;
  private final Map<String, Anchor> anchors = new HashMap<>();
  /** The size of the document so far, as if its aliases were written out. */
  private long values;
  private long characters;
  /** The greatest depth within the collection that is being read. */
  private int deepest;
  private boolean hasAliases;

  /** A collection that aliases can refer to. Its node is missing until the collection ends. */
  private record Anchor(JsonNode node, long values, long characters, int height) {}

  /** The position and cause of an error. A line or column is 0 if it is unknown. */
  public record Problem(int line, int column, String cause) {
    public static Problem of(IOException error, String text) {
      // Jackson's own location is that of the last valid YAML token, which can be many lines earlier.
      if (error.getCause() instanceof MarkedYAMLException yaml && yaml.getProblemMark() != null) {
        Mark start = yaml.getContextMark();
        String context =
            yaml.getContext() == null || start == null ? "" : " (" + yaml.getContext() + " that starts on line " + (start.getLine() + 1) + ")";
        return new Problem(yaml.getProblemMark().getLine() + 1, yaml.getProblemMark().getColumn() + 1, yaml.getProblem() + context);
      }
      if (error.getCause() instanceof ReaderException reader) {
        int line = (int) text.substring(0, text.indexOf(reader.getCodePoint()) + 1).lines().count();
        return new Problem(line, 0, "the character U+%04X is not allowed".formatted(reader.getCodePoint()));
      }
      if (error instanceof JsonProcessingException json && json.getLocation() != null) {
        String cause = json.getOriginalMessage().lines().findFirst().orElse("").replaceFirst(" \\([^(]*(\\[Source: |Feature ').*", "")
            .replaceFirst("^Expected a field name.*", "a key must be a string; quote a value that starts with {");
        return new Problem(json.getLocation().getLineNr(), json.getLocation().getColumnNr(), cause);
      }
      return new Problem(0, 0, String.valueOf(error.getMessage()));
    }
  }

  /** The limits apply to what aliases expand to. */
  protected TreeReader(JsonParser parser, int maxValues, int maxDepth) {
    this.parser = parser;
    this.maxValues = maxValues;
    this.maxDepth = maxDepth;
  }

  /** Returns a parser whose scalars have the types of YAML 1.1. */
  protected static JsonParser yaml11(String text, int maxCharacters) throws IOException {
    return YamlEventParser.open(text, maxCharacters, true);
  }

  /** Returns the value of the current token. The key is that of the value, or its index in a list. */
  protected abstract JsonNode scalar(JsonNode parent, String key) throws IOException;

  /** Called at each token as it is written, before an alias is resolved. */
  protected void onToken() throws IOException {}

  /** Called at the start of each value. The line of a mapping's value is that of its key. */
  protected void onValue(JsonNode parent, String key, int line) throws IOException {}

  /** Called when a mapping inherits a key from the value of {@code <<}. */
  protected void onInherited(JsonNode target, JsonNode source, String key) {}

  /** Returns whether the value of a YAML key is merged into the key's mapping. */
  protected boolean isMerge(ScalarEvent key, JsonNode value, boolean followsMerge) throws IOException {
    return key.getTag() == null ? key.isPlain() && key.getValue().equals("<<") : key.getTag().equals(Tag.MERGE.getValue());
  }

  /** Returns the document, or a missing node if the text is empty. An alias shares the node of its anchor. */
  protected final JsonNode read() throws IOException {
    try (parser) {
      JsonNode root = next() == null ? NODES.missingNode() : value(NODES.missingNode(), "", line(), 0);
      if (parser.nextToken() != null) {
        throw error("expected a single document, but the file contains more than one");
      }
      return root;
    }
  }

  /** Returns a tree that is safe to modify, because its collections are not shared. */
  protected final JsonNode unshared(JsonNode root) {
    return hasAliases ? root.deepCopy() : root;
  }

  /** Returns the YAML event of the current token, or nothing for JSON. */
  protected final Optional<Event> event() {
    return parser instanceof YamlEventParser yaml ? Optional.of(yaml.event()) : Optional.empty();
  }

  protected final JsonParseException error(String message) {
    return new JsonParseException(parser, message, parser.currentTokenLocation());
  }

  protected final JsonParseException error(Event event, String message) {
    Mark mark = event.getStartMark();
    return new JsonParseException(parser, message, new JsonLocation(ContentReference.unknown(), -1, mark.getLine() + 1, mark.getColumn() + 1));
  }

  private JsonToken next() throws IOException {
    if (parser.nextToken() != null) {
      onToken();
    }
    return parser.currentToken();
  }

  private int line() {
    return parser.currentTokenLocation().getLineNr();
  }

  private JsonNode value(JsonNode parent, String key, int line, int depth) throws IOException {
    Event written = event().orElse(null);
    if (parser instanceof YamlEventParser yaml) {
      yaml.resolveScalarAlias();
    }
    onValue(parent, key, line);
    if (event().orElse(null) instanceof AliasEvent alias) {
      return alias(alias, depth);
    }
    if (parser.currentToken().isScalarValue()) {
      count(1, parser.getTextLength(), depth);
      if (written instanceof AliasEvent alias) {
        checkExpansion(alias);
      }
      return scalar(parent, key);
    }
    if (depth > maxDepth) {
      throw error("the document has more than " + maxDepth + " levels");
    }
    return written instanceof CollectionStartEvent start && start.getAnchor() != null ? anchored(start.getAnchor(), depth) : collection(depth);
  }

  private JsonNode collection(int depth) throws IOException {
    count(1, 0, depth);
    if (parser.hasToken(JsonToken.START_OBJECT)) {
      return mapping(depth);
    }
    ArrayNode list = NODES.arrayNode();
    while (next() != JsonToken.END_ARRAY) {
      list.add(value(list, String.valueOf(list.size()), line(), depth + 1));
    }
    return list;
  }

  private ObjectNode mapping(int depth) throws IOException {
    ObjectNode mapping = NODES.objectNode();
    List<JsonNode> merged = new ArrayList<>();
    while (next() != JsonToken.END_OBJECT) {
      String key = parser.currentName();
      JsonLocation location = parser.currentTokenLocation();
      Event keyEvent = event().orElse(null);
      characters += key.length();
      next();
      JsonNode value = value(mapping, key, location.getLineNr(), depth + 1);
      if (keyEvent instanceof ScalarEvent yamlKey && isMerge(yamlKey, value, !merged.isEmpty())) {
        merged.addAll(value.isArray() ? value.valueStream().toList() : List.of(value));
        if (!merged.stream().allMatch(JsonNode::isObject)) {
          throw error(yamlKey, "<< can merge only mappings");
        }
      } else if (mapping.replace(key, value) != null) {
        throw new JsonParseException(parser, "duplicate key " + key, location);
      }
    }
    for (JsonNode source : merged) {
      source.forEachEntry((key, value) -> {
        if (mapping.putIfAbsent(key, value) == null) {
          onInherited(mapping, source, key);
        }
      });
    }
    return mapping;
  }

  private JsonNode anchored(String name, int depth) throws IOException {
    Anchor start = new Anchor(NODES.missingNode(), values, characters, 0);
    int deepestBefore = deepest;
    anchors.put(name, start);
    deepest = depth;
    JsonNode node = collection(depth);
    // An anchor of the same name within the collection is later, so it stays.
    anchors.replace(name, start, new Anchor(node, values - start.values, characters - start.characters, deepest - depth));
    deepest = Math.max(deepest, deepestBefore);
    return node;
  }

  private JsonNode alias(AliasEvent alias, int depth) throws IOException {
    Anchor anchor = anchors.get(alias.getAnchor());
    if (anchor == null || anchor.node.isMissingNode()) {
      throw error(anchor == null ? "the alias *" + alias.getAnchor() + " has no preceding anchor"
          : "an alias contains itself: *" + alias.getAnchor() + " is inside the value that it refers to");
    }
    hasAliases = true;
    count(anchor.values, anchor.characters, depth + anchor.height);
    checkExpansion(alias);
    return anchor.node;
  }

  private void count(long moreValues, long moreCharacters, int depth) {
    values += moreValues;
    characters += moreCharacters;
    deepest = Math.max(deepest, depth);
  }

  private void checkExpansion(AliasEvent alias) throws IOException {
    if (values > maxValues || characters > MAX_EXPANDED_CHARACTERS || deepest > maxDepth) {
      String limit = values > maxValues ? maxValues + " values" : deepest > maxDepth ? maxDepth + " levels" : MAX_EXPANDED_CHARACTERS + " characters";
      throw error(alias, "the aliases expand to more than " + limit + "; use fewer aliases inside anchors");
    }
  }
}
