package dev.agwp.spec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.text.TreeReader;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.events.ScalarEvent;

/**
 * OpenAPI documents and contract-diff's own files as Jackson's trees. Scalars follow YAML 1.1, as they do in client generators. There is no
 * ObjectMapper, because setting one up takes as long as reading a contract.
 */
public final class Trees extends TreeReader {
  private static final int MAX_CHARACTERS = 64 * 1024 * 1024;
  private static final int MAX_VALUES = 2_500_000;
  private static final int MAX_DEPTH = 1000;
  /** YAML may begin with a brace too. */
  private static final Pattern JSON_BEGINS = Pattern.compile("\\s*\\{\\s*[\"}]");
  private static final JsonFactory JSON = new JsonFactory();

  private final Listener listener;
  /** The source text of each decimal number under the key {@code version}. */
  private final IdentityHashMap<JsonNode, String> decimals = new IdentityHashMap<>();

  private Trees(JsonParser parser, Listener listener) {
    super(parser, MAX_VALUES, MAX_DEPTH);
    this.listener = listener;
  }

  /** Is shown the parser at each token of the text as it is written. */
  public interface Listener {
    Listener NONE = parser -> {};

    void at(JsonParser parser) throws IOException;
  }

  /** @throws IllegalArgumentException when the text is not one YAML or JSON object without duplicate keys */
  public static ObjectNode object(String text, Listener listener) {
    if (value(text, listener) instanceof ObjectNode object) {
      return object;
    }
    throw new IllegalArgumentException("not a YAML object");
  }

  /** @throws IllegalArgumentException with the line and the cause, if the text is not one YAML or JSON value without duplicate keys */
  public static JsonNode value(String text, Listener listener) {
    return parse(text, JSON_BEGINS.matcher(text).lookingAt(), listener);
  }

  /** As {@link #value}, but always reads YAML. Returns a missing node for an empty text. */
  public static JsonNode parseYaml(String text) {
    return parse(text, false, Listener.NONE);
  }

  public static JsonNode json(String text) throws IOException {
    return new Trees(JSON.createParser(text), Listener.NONE).tree();
  }

  /** What {@code toString} of the tree gives. */
  public static String toJson(JsonNode tree) {
    StringWriter text = new StringWriter();
    try (JsonParser tokens = tree.traverse(); JsonGenerator json = JSON.createGenerator(text)) {
      tokens.nextToken();
      json.copyCurrentStructure(tokens);
    } catch (IOException tooDeep) {
      throw new UncheckedIOException(tooDeep);
    }
    return text.toString();
  }

  private static JsonNode parse(String text, boolean isJson, Listener listener) {
    try {
      return new Trees(isJson ? JSON.createParser(text) : yaml11(text, MAX_CHARACTERS), listener).tree();
    } catch (IOException malformed) {
      Problem problem = Problem.of(malformed, text);
      String position = problem.line() <= 0 ? "" : "line " + problem.line() + (problem.column() <= 0 ? "" : ", column " + problem.column()) + ": ";
      throw new IllegalArgumentException((isJson ? "not JSON: " : "not YAML: ") + position + problem.cause(), malformed);
    }
  }

  /** The version 1.10, of a document or in a list of accepted breaks, is not the number 1.1. */
  private JsonNode tree() throws IOException {
    JsonNode root = unshared(read());
    for (JsonNode versioned : root.isArray() ? root : List.of(root.path("info"))) {
      if (versioned instanceof ObjectNode object && decimals.containsKey(object.get("version"))) {
        object.put("version", decimals.get(object.get("version")));
      }
    }
    return root;
  }

  @Override
  protected void onToken() throws IOException {
    listener.at(parser);
  }

  @Override
  protected JsonNode scalar(JsonNode parent, String key) throws IOException {
    return switch (parser.currentToken()) {
      case VALUE_NUMBER_INT -> switch (parser.getNumberType()) {
        case INT -> NODES.numberNode(parser.getIntValue());
        case LONG -> NODES.numberNode(parser.getLongValue());
        default -> NODES.numberNode(parser.getBigIntegerValue());
      };
      case VALUE_NUMBER_FLOAT -> {
        JsonNode decimal = NODES.numberNode(parser.getDoubleValue());
        if (key.equals("version")) {
          decimals.put(decimal, parser.getText());
        }
        yield decimal;
      }
      case VALUE_TRUE, VALUE_FALSE -> {
        // In a list or as a constant, yes, no, on and off are meant as words: NO is Norway.
        boolean isWord = (parent.isArray() || key.equals("const")) && !parser.getText().equalsIgnoreCase(parser.currentToken().asString());
        yield isWord ? NODES.textNode(parser.getText()) : NODES.booleanNode(parser.getBooleanValue());
      }
      case VALUE_NULL -> NODES.nullNode();
      case VALUE_EMBEDDED_OBJECT -> NODES.binaryNode(parser.getBinaryValue());
      default -> NODES.textNode(parser.getText());
    };
  }

  /** Tools disagree on a quoted, tagged or repeated merge key, so a change behind one could pass unseen. */
  @Override
  protected boolean isMerge(ScalarEvent key, JsonNode value, boolean followsMerge) throws IOException {
    boolean isMerge = value.isContainerNode() && key.getValue().equals("<<");
    if (value.isContainerNode() && isMerge != super.isMerge(key, value, followsMerge)) {
      throw error(key, "a merge key must be << without quotes; to use << as a name, write the document as JSON");
    }
    if (isMerge && followsMerge) {
      throw error(key, "duplicate key <<; merge a list, as in <<: [*a, *b]");
    }
    return isMerge;
  }
}
