package dev.agwp.spec;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLParser;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.LoaderOptions;

/** YAML and JSON as Jackson's trees, without an ObjectMapper: setting one up takes as long as reading a contract. */
public final class Trees {
  private static final int CHARACTERS_MAX = 64 * 1024 * 1024;
  /** YAML may begin with a brace too. */
  private static final Pattern JSON_BEGINS = Pattern.compile("\\s*\\{\\s*[\"}]");
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final JsonFactory JSON = JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

  private final JsonParser parser;
  private final Listener listener;

  private Trees(JsonParser parser, Listener listener) {
    this.parser = parser;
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

  /** As {@link #yaml}, but a syntax error is an IllegalArgumentException with the line and the cause. */
  public static JsonNode parseYaml(String text) {
    return parse(text, false, Listener.NONE);
  }

  private static JsonNode parse(String text, boolean isJson, Listener listener) {
    try {
      return isJson ? read(JSON, text, listener) : Yaml.read(text, listener);
    } catch (IOException malformed) {
      throw new IllegalArgumentException((isJson ? "not JSON: " : "not YAML: ") + SyntaxErrors.describe(malformed, text), malformed);
    }
  }

  /** A missing node for an empty text. */
  public static JsonNode yaml(String text) throws IOException {
    return Yaml.read(text, Listener.NONE);
  }

  public static JsonNode json(String text) throws IOException {
    return read(JSON, text, Listener.NONE);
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

  /** Not loaded by a server, which reads no YAML. */
  private static final class Yaml {
    private static final JsonFactory FORMAT =
        YAMLFactory.builder().loaderOptions(limits()).enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build();

    private static JsonNode read(String text, Listener listener) throws IOException {
      boolean[] hasAliasOrMerge = {YamlAliases.mayHaveMergeTag(text)};
      JsonNode asWritten = Trees.read(FORMAT, text, parser -> {
        hasAliasOrMerge[0] |= ((YAMLParser) parser).isCurrentAlias() || YamlAliases.isMergeKey(parser);
        listener.at(parser);
      });
      // Most documents have none of these, and reading them twice takes time.
      String writtenOut = hasAliasOrMerge[0] ? YamlAliases.writtenOut(text, limits()) : text;
      JsonNode tree = writtenOut.equals(text) ? asWritten : Trees.read(FORMAT, writtenOut, Listener.NONE);
      if (hasAliasOrMerge[0]) {
        YamlAliases.merge(tree);
      }
      return tree;
    }

    private static LoaderOptions limits() {
      LoaderOptions limits = new LoaderOptions();
      limits.setCodePointLimit(CHARACTERS_MAX);
      return limits;
    }
  }

  private static JsonNode read(JsonFactory format, String text, Listener listener) throws IOException {
    try (JsonParser parser = format.createParser(text)) {
      Trees reader = new Trees(parser, listener);
      JsonNode tree = reader.next() == null ? NODES.missingNode() : reader.value();
      if (parser.nextToken() != null) {
        throw new JsonParseException(parser, "the file contains more than one document");
      }
      return tree;
    }
  }

  private JsonToken next() throws IOException {
    if (parser.nextToken() != null) {
      listener.at(parser);
    }
    return parser.currentToken();
  }

  /** The parser limits how deep this goes. */
  private JsonNode value() throws IOException {
    return switch (parser.currentToken()) {
      case START_OBJECT -> members();
      case START_ARRAY -> elements();
      case VALUE_NUMBER_INT -> integer();
      case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
      case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
      case VALUE_NULL -> NODES.nullNode();
      case VALUE_EMBEDDED_OBJECT -> NODES.binaryNode(parser.getBinaryValue());
      default -> NODES.textNode(parser.getText());
    };
  }

  private ObjectNode members() throws IOException {
    ObjectNode object = NODES.objectNode();
    while (next() != JsonToken.END_OBJECT) {
      String name = parser.currentName();
      next();
      object.set(name, name.equals("const") ? wordOrValue() : name.equals("version") ? version() : value());
    }
    return object;
  }

  private ArrayNode elements() throws IOException {
    ArrayNode list = NODES.arrayNode();
    while (next() != JsonToken.END_ARRAY) {
      list.add(wordOrValue());
    }
    return list;
  }

  /** YAML 1.1 has yes, no, on and off for booleans, and 1.2 has not. In a list, or as a constant, they are meant as words: NO is Norway. */
  private JsonNode wordOrValue() throws IOException {
    JsonNode value = value();
    return value.isBoolean() && !parser.getText().equalsIgnoreCase(value.asText()) ? NODES.textNode(parser.getText()) : value;
  }

  /** The version 1.10, of a document or in a list of accepted breaks, is not the number 1.1. */
  private JsonNode version() throws IOException {
    JsonNode value = value();
    boolean isVersion = value.isDouble() && parser.getParsingContext().pathAsPointer().toString().matches("/(?:info|\\d+)/version");
    return isVersion ? NODES.textNode(parser.getText()) : value;
  }

  private JsonNode integer() throws IOException {
    return switch (parser.getNumberType()) {
      case INT -> NODES.numberNode(parser.getIntValue());
      case LONG -> NODES.numberNode(parser.getLongValue());
      default -> NODES.numberNode(parser.getBigIntegerValue());
    };
  }
}
