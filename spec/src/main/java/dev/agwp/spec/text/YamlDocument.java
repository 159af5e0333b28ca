package dev.agwp.spec.text;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.CharacterCodingException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.events.CollectionStartEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** A YAML file as JSON, with the line of each value. Scalars follow YAML 1.2, so {@code no} is a string, and numbers keep all their digits. */
public final class YamlDocument extends TreeReader {
  private static final int MAX_CHARACTERS = 3 << 20;
  private static final int MAX_VALUES = 1_000_000;
  private static final int MAX_DEPTH = 100;
  private static final Pattern ESCAPE = Pattern.compile("\\\\.");
  private static final Resolver CORE_SCHEMA = new CoreSchema();

  private final String text;
  private final String file;
  /** By collection of {@link #written}, then by key or index. The root is the key "" of a missing node. */
  private final IdentityHashMap<JsonNode, Map<String, Source>> sources = new IdentityHashMap<>();
  /** The tree in which an alias shares the node of its anchor. */
  private final JsonNode written;
  private final JsonNode root;

  private record Source(int line, Event event) {}

  private YamlDocument(String text, String file) throws IOException {
    super(YamlEventParser.open(text, MAX_CHARACTERS, false), MAX_VALUES, MAX_DEPTH);
    this.text = text;
    this.file = file;
    written = read();
    root = written.isMissingNode() ? NODES.nullNode() : written.deepCopy();
  }

  /**
   * Reads a file.
   *
   * @param description names the file in errors, such as "checks file"
   * @throws InvalidInputException if the file is unreadable or is not one YAML document that JSON can represent
   */
  public static YamlDocument read(Path file, String description) {
    try {
      return read(TextFiles.bytes(file), file.toString());
    } catch (FileSystemException unreadable) {
      throw new InvalidInputException("Cannot read the " + description + ": " + unreadable.getMessage());
    }
  }

  /**
   * Reads UTF-8, or UTF-16 with a byte order mark.
   *
   * @param file names the content in errors
   * @throws InvalidInputException if the content is not one YAML document that JSON can represent
   */
  public static YamlDocument read(byte[] content, String file) {
    String text = "";
    try {
      text = jsonAsYaml(TextFiles.decodeYaml(content));
      return new YamlDocument(text, file);
    } catch (CharacterCodingException malformed) {
      throw new InvalidInputException(file + ": " + TextFiles.NOT_UTF_8);
    } catch (IOException invalid) {
      Problem problem = Problem.of(invalid, text);
      String kind = invalid.getCause() == null ? "" : "invalid YAML: ";
      throw new InvalidInputException(file + (problem.line() <= 0 ? "" : ":" + problem.line()) + ": " + kind + problem.cause());
    }
  }

  /** SnakeYAML rejects two forms of valid JSON: a tab between tokens, and an escaped slash. Other text is returned unchanged. */
  private static String jsonAsYaml(String text) {
    if (!text.stripLeading().startsWith("{")) {
      return text;
    }
    try (JsonParser json = new JsonFactory().createParser(text)) {
      json.nextToken();
      json.skipChildren();
      return ESCAPE.matcher(text.replace('\t', ' ')).replaceAll(escape -> escape.group().endsWith("/") ? "/" : "$0");
    } catch (IOException notJson) {
      return text;
    }
  }

  public JsonNode root() {
    return root;
  }

  /** Returns the decoded content of the file. */
  public String text() {
    return text;
  }

  /** Returns {@code FILE:LINE} of the value, or of its nearest ancestor if the file does not have the value. */
  public String location(JsonPointer pointer) {
    return source(pointer).map(source -> file + ":" + source.line()).orElseGet(() -> pointer.matches() ? file + ":1" : location(pointer.head()));
  }

  /** Returns an error that names the value's line. */
  public InvalidInputException error(JsonPointer pointer, String message) {
    return new InvalidInputException(location(pointer) + ": " + message);
  }

  /** Returns a scalar as the file spells it, without quotes, or the empty string if the file has no scalar there. */
  public String sourceText(JsonPointer pointer) {
    return scalarAt(pointer).map(ScalarEvent::getValue).orElse("");
  }

  /** Returns whether YAML has dropped a leading {@code !} from the scalar, as it does in {@code run: ! grep x}. */
  public boolean lostExclamationMark(JsonPointer pointer) {
    return scalarAt(pointer).filter(scalar -> "!".equals(scalar.getTag())).isPresent();
  }

  /** Returns the style of a scalar whose lines YAML joins with spaces, or nothing for any other value. */
  public Optional<ScalarStyle> joinedLines(JsonPointer pointer) {
    return scalarAt(pointer).filter(scalar -> {
      int lineBreaks = scalar.getEndMark().getLine() - scalar.getStartMark().getLine();
      return switch (scalar.getScalarStyle()) {
        case LITERAL -> false;
        case FOLDED -> lineBreaks > 2;
        default -> lineBreaks > 0;
      };
    }).map(ScalarEvent::getScalarStyle);
  }

  private Optional<Source> source(JsonPointer pointer) {
    if (written.at(pointer).isMissingNode()) {
      return Optional.empty();
    }
    return Optional.ofNullable(
        pointer.matches() ? sourcesIn(NODES.missingNode()).get("") : sourcesIn(written.at(pointer.head())).get(pointer.last().getMatchingProperty()));
  }

  private Optional<ScalarEvent> scalarAt(JsonPointer pointer) {
    return source(pointer).map(Source::event).filter(ScalarEvent.class::isInstance).map(ScalarEvent.class::cast);
  }

  private Map<String, Source> sourcesIn(JsonNode collection) {
    return sources.computeIfAbsent(collection, unused -> new HashMap<>());
  }

  @Override
  protected void onValue(JsonNode parent, String key, int line) throws IOException {
    Event event = event().orElseThrow();
    if (event instanceof CollectionStartEvent start && isExplicit(start.getTag())
        && !start.getTag().equals((start instanceof MappingStartEvent ? Tag.MAP : Tag.SEQ).getValue())) {
      throw unsupportedTag(start.getTag());
    }
    sourcesIn(parent).put(key, new Source(line, event));
  }

  @Override
  protected void onInherited(JsonNode target, JsonNode source, String key) {
    sourcesIn(target).put(key, sourcesIn(source).get(key));
  }

  @Override
  protected JsonNode scalar(JsonNode parent, String key) throws IOException {
    ScalarEvent scalar = (ScalarEvent) event().orElseThrow();
    String text = scalar.getValue();
    Tag tag = isExplicit(scalar.getTag()) ? new Tag(scalar.getTag())
        : CORE_SCHEMA.resolve(NodeId.scalar, text, scalar.getImplicit().canOmitTagInPlainScalar());
    if (tag.equals(Tag.STR) || tag.equals(Tag.MERGE)) {
      return NODES.textNode(text);
    }
    if (tag.equals(Tag.NULL)) {
      return NODES.nullNode();
    }
    if (tag.equals(Tag.BOOL)) {
      return NODES.booleanNode(Boolean.parseBoolean(text));
    }
    if (!tag.equals(Tag.INT) && !tag.equals(Tag.FLOAT)) {
      throw unsupportedTag(tag.getValue());
    }
    try {
      int radix = text.startsWith("0x") ? 16 : text.startsWith("0o") ? 8 : 10;
      return tag.equals(Tag.INT) ? NODES.numberNode(new BigInteger(radix == 10 ? text : text.substring(2), radix))
          : DecimalNode.valueOf(new BigDecimal(text));
    } catch (NumberFormatException notFinite) {
      throw error(text + " is not a number that JSON can represent; quote it to make it a string");
    }
  }

  private static boolean isExplicit(String tag) {
    return tag != null && !tag.equals("!");
  }

  private IOException unsupportedTag(String tag) {
    return error("the tag " + tag + " is not supported; quote a value that starts with !");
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
    }
  }
}
