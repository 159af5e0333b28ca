package dev.agwp.cli.contracts;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.text.CiCommandFilter;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeId;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.resolver.Resolver;

/** Writes JSON as YAML that has the same values in YAML 1.1 and 1.2. The text is ASCII, so it survives any terminal encoding. */
final class YamlWriter {
  private static final Pattern ALWAYS_A_STRING = Pattern.compile("(?!(?i:y|n|yes|no|on|off|true|false|null)$)[A-Za-z/$].*");
  private static final Resolver TYPES = new Resolver();
  /** A number with a larger exponent keeps the exponent. */
  private static final int MAX_PLAIN_SCALE = 30;

  private YamlWriter() {}

  /** Returns the text without its last line break. */
  static String write(JsonNode value) {
    DumperOptions options = new DumperOptions();
    options.setAllowUnicode(false);
    options.setSplitLines(false);
    options.setIndicatorIndent(2);
    options.setIndentWithIndicator(true);
    StringWriter text = new StringWriter();
    new Yaml(options).serialize(node(value), text);
    // Only double-quoted strings contain what the filter replaces, and they have the escapes of JSON.
    return CiCommandFilter.applyToJson(text.toString()).replaceFirst("\n\\z", "");
  }

  private static Node node(JsonNode value) {
    if (value.isObject()) {
      return new MappingNode(Tag.MAP, value.propertyStream().map(field -> new NodeTuple(string(field.getKey()), node(field.getValue()))).toList(),
          FlowStyle.BLOCK);
    }
    if (value.isArray()) {
      return new SequenceNode(Tag.SEQ, value.valueStream().map(YamlWriter::node).toList(), FlowStyle.BLOCK);
    }
    if (value.isTextual()) {
      return string(value.asText());
    }
    String text = value.isFloatingPointNumber() ? decimal(value.decimalValue()) : value.asText();
    return new ScalarNode(TYPES.resolve(NodeId.scalar, text, true), text, null, null, ScalarStyle.PLAIN);
  }

  /** In YAML 1.1, an exponent requires a decimal point. */
  private static String decimal(BigDecimal number) {
    return Math.abs((long) number.scale()) <= MAX_PLAIN_SCALE ? number.toPlainString() : number.toString().replaceFirst("^(-?\\d)E", "$1.0E");
  }

  /** The emitter changes to a stricter style if the text needs one. */
  private static Node string(String text) {
    boolean needsEscapes = text.chars().anyMatch(c -> (c < ' ' && c != '\n') || c > '~') || !CiCommandFilter.apply(text).equals(text);
    ScalarStyle style = needsEscapes ? ScalarStyle.DOUBLE_QUOTED
        : text.contains("\n") ? ScalarStyle.LITERAL : ALWAYS_A_STRING.matcher(text).matches() ? ScalarStyle.PLAIN : ScalarStyle.SINGLE_QUOTED;
    return new ScalarNode(Tag.STR, text, null, null, style);
  }
}
