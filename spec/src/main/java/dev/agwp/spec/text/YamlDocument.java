package dev.agwp.spec.text;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.comments.CommentLine;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.reader.UnicodeReader;
import org.yaml.snakeyaml.resolver.Resolver;

/** A YAML file as JSON, with the line of each value. Scalars follow YAML 1.2, so {@code no} is a string, and numbers keep all their digits. */
public final class YamlDocument {
  private static final JsonNodeFactory JSON = JsonNodeFactory.instance;

  private final String file;
  /** The keys of both maps are JSON pointers, which need far less memory as strings. */
  private final Map<String, Integer> lines = new HashMap<>();
  private final Map<String, ScalarNode> scalars = new HashMap<>();
  /** Scalars that follow a lone exclamation mark, which YAML reads as a tag. */
  private final Set<Node> afterExclamationMark = new HashSet<>();
  private JsonNode root = JSON.nullNode();

  private YamlDocument(String file) {
    this.file = file;
  }

  /**
   * Reads a file.
   *
   * @param description names the file in errors, such as "checks file"
   * @throws InvalidInputException if the file is unreadable or is not one YAML document that JSON can represent
   */
  public static YamlDocument read(Path file, String description) {
    try (InputStream content = new FileInputStream(file.toFile())) {
      return read(content, file.toString());
    } catch (IOException unreadable) {
      throw new InvalidInputException("Cannot read the " + description + ": " + unreadable.getMessage());
    }
  }

  /**
   * Reads a stream.
   *
   * @param file names the stream in errors
   * @throws InvalidInputException if the content is not one YAML document that JSON can represent
   */
  public static YamlDocument read(InputStream content, String file) {
    YamlDocument document = new YamlDocument(file);
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(YamlExpansion.MAX_VALUES);
    options.setNestingDepthLimit(YamlExpansion.MAX_DEPTH);
    try {
      Node node = new Composer(new ParserImpl(new StreamReader(new UnicodeReader(content)), options), new CoreSchema(), options) {
        @Override
        protected Node composeScalarNode(String anchor, List<CommentLine> comments) {
          boolean tagged = parser.peekEvent() instanceof ScalarEvent event && "!".equals(event.getTag());
          Node scalar = super.composeScalarNode(anchor, comments);
          if (tagged) {
            document.afterExclamationMark.add(scalar);
          }
          return scalar;
        }
      }.getSingleNode();
      if (node != null) {
        YamlExpansion.validate(node, document::error);
        document.root = document.convert(node, JsonPointer.empty());
      }
      return document;
    } catch (MarkedYAMLException invalid) {
      String context = invalid.getContext() == null ? "" : invalid.getContext() + ", ";
      throw new InvalidInputException(file + ":" + (invalid.getProblemMark().getLine() + 1) + ": invalid YAML: " + context + invalid.getProblem());
    } catch (YAMLException invalid) {
      throw new InvalidInputException(
          file + ": " + (invalid.getCause() instanceof CharacterCodingException ? "the file is not valid UTF-8" : invalid.getMessage()));
    }
  }

  public JsonNode root() {
    return root;
  }

  /** Returns {@code FILE:LINE} of the value, or of its nearest ancestor if the file does not have the value. */
  public String location(JsonPointer pointer) {
    JsonPointer nearest = pointer;
    while (nearest != null && !lines.containsKey(nearest.toString())) {
      nearest = nearest.head();
    }
    return file + ":" + (nearest == null ? 1 : lines.getOrDefault(nearest.toString(), 1));
  }

  /** Returns an error that names the value's line. */
  public InvalidInputException error(JsonPointer pointer, String message) {
    return new InvalidInputException(location(pointer) + ": " + message);
  }

  /** Returns a scalar as the file spells it, without quotes, or the empty string if the file has no scalar there. */
  public String sourceText(JsonPointer pointer) {
    return Optional.ofNullable(scalars.get(pointer.toString())).map(ScalarNode::getValue).orElse("");
  }

  /** Returns whether YAML has dropped a leading {@code !} from the scalar, as it does in {@code run: ! grep x}. */
  public boolean lostExclamationMark(JsonPointer pointer) {
    return afterExclamationMark.contains(scalars.get(pointer.toString()));
  }

  /** Returns the style of a scalar whose lines YAML joins with spaces, or nothing for any other value. */
  public Optional<ScalarStyle> joinedLines(JsonPointer pointer) {
    return Optional.ofNullable(scalars.get(pointer.toString())).filter(scalar -> {
      int lineBreaks = scalar.getEndMark().getLine() - scalar.getStartMark().getLine();
      return switch (scalar.getScalarStyle()) {
        case LITERAL -> false;
        case FOLDED -> lineBreaks > 2;
        default -> lineBreaks > 0;
      };
    }).map(ScalarNode::getScalarStyle);
  }

  private JsonNode convert(Node node, JsonPointer pointer) {
    lines.putIfAbsent(pointer.toString(), line(node));
    if (node instanceof MappingNode mapping && node.getTag().equals(Tag.MAP)) {
      return object(mapping, pointer);
    }
    if (node instanceof SequenceNode sequence && node.getTag().equals(Tag.SEQ)) {
      ArrayNode array = JSON.arrayNode();
      sequence.getValue().forEach(item -> array.add(convert(item, pointer.appendIndex(array.size()))));
      return array;
    }
    if (node instanceof ScalarNode scalar) {
      scalars.putIfAbsent(pointer.toString(), scalar);
      return scalar(scalar);
    }
    throw unsupportedTag(node);
  }

  private ObjectNode object(MappingNode mapping, JsonPointer pointer) {
    ObjectNode object = JSON.objectNode();
    for (NodeTuple entry : mapping.getValue()) {
      if (!(entry.getKeyNode() instanceof ScalarNode key)) {
        throw error(entry.getKeyNode(), "a key must be a string; quote a value that starts with {");
      }
      if (!key.getTag().equals(Tag.MERGE)) {
        if (object.has(key.getValue())) {
          throw error(key, "duplicate key " + key.getValue());
        }
        JsonPointer child = pointer.appendProperty(key.getValue());
        lines.putIfAbsent(child.toString(), line(key));
        object.set(key.getValue(), convert(entry.getValueNode(), child));
      }
    }
    mapping.getValue().stream().filter(entry -> entry.getKeyNode().getTag().equals(Tag.MERGE))
        .forEach(entry -> merge(entry.getValueNode(), object, pointer));
    return object;
  }

  private void merge(Node sources, ObjectNode target, JsonPointer pointer) {
    for (Node source : sources instanceof SequenceNode list ? list.getValue() : List.of(sources)) {
      if (!(convert(source, pointer) instanceof ObjectNode defaults)) {
        throw error(source, "<< can merge only mappings");
      }
      defaults.properties().forEach(field -> target.putIfAbsent(field.getKey(), field.getValue()));
    }
  }

  private JsonNode scalar(ScalarNode node) {
    Tag tag = node.getTag();
    String text = node.getValue();
    if (tag.equals(Tag.STR) || tag.equals(Tag.MERGE)) {
      return JSON.textNode(text);
    }
    if (tag.equals(Tag.NULL)) {
      return JSON.nullNode();
    }
    if (tag.equals(Tag.BOOL)) {
      return JSON.booleanNode(Boolean.parseBoolean(text));
    }
    if (!tag.equals(Tag.INT) && !tag.equals(Tag.FLOAT)) {
      throw unsupportedTag(node);
    }
    try {
      int radix = text.startsWith("0x") ? 16 : text.startsWith("0o") ? 8 : 10;
      return tag.equals(Tag.INT) ? JSON.numberNode(new BigInteger(radix == 10 ? text : text.substring(2), radix))
          : DecimalNode.valueOf(new BigDecimal(text));
    } catch (NumberFormatException notFinite) {
      throw error(node, text + " is not a number that JSON can represent; quote it to make it a string");
    }
  }

  private InvalidInputException unsupportedTag(Node node) {
    return error(node, "the tag " + node.getTag() + " is not supported; quote a value that starts with !");
  }

  private InvalidInputException error(Node node, String message) {
    return new InvalidInputException(file + ":" + line(node) + ": " + message);
  }

  private static int line(Node node) {
    return node.getStartMark().getLine() + 1;
  }

  /** The types of plain scalars in YAML 1.2, section 10.3. SnakeYAML's default is YAML 1.1. */
  private static final class CoreSchema extends Resolver {
    @Override
    protected void addImplicitResolvers() {
      addImplicitResolver(Tag.NULL, Pattern.compile("|~|null|Null|NULL"), null);
      addImplicitResolver(Tag.BOOL, Pattern.compile("true|True|TRUE|false|False|FALSE"), null);
      addImplicitResolver(Tag.INT, Pattern.compile("[-+]?[0-9]+|0o[0-7]+|0x[0-9a-fA-F]+"), null);
      addImplicitResolver(Tag.FLOAT, Pattern.compile("[-+]?((\\.[0-9]+|[0-9]+(\\.[0-9]*)?)([eE][-+]?[0-9]+)?|\\.(inf|Inf|INF))|\\.(nan|NaN|NAN)"),
          null);
      addImplicitResolver(Tag.MERGE, Pattern.compile("<<"), null);
    }
  }
}
