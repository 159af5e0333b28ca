package dev.agwp.checks.file;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.text.YamlDocument;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;

/** Reads the single values of a {@code run} check. Each {@code label} names the value in an error, as in "run of check unit". */
record Scalars(YamlDocument document) {
  /** Returns a scalar as it is written, so that 3.10 and 0755 stay what they are. */
  String text(JsonPointer pointer) {
    if (document.root().at(pointer).isContainerNode() || document.sourceText(pointer).contains("\0")) {
      throw document.error(pointer, "the value must be a string or a number, without U+0000");
    }
    if (document.lostExclamationMark(pointer)) {
      throw document.error(pointer, "YAML would drop the ! at the start of this value; put the whole value in quotes");
    }
    return document.sourceText(pointer);
  }

  String script(JsonPointer pointer, String label, String example) {
    JsonNode value = document.root().at(pointer);
    String key = pointer.last().getMatchingProperty();
    if (!value.isValueNode() || value.isNull() || document.sourceText(pointer).isBlank()) {
      throw document.error(pointer, label + " must be a script, such as " + key + ": " + example + "; for several lines, write " + key + ": |");
    }
    if (document.joinedLines(pointer).filter(style -> style == ScalarStyle.PLAIN).isPresent()) {
      throw document.error(pointer, label + " has several lines, which YAML would join into one command; write " + key + ": |");
    }
    return text(pointer);
  }

  int integer(JsonPointer pointer, String label, int defaultValue, int min, int max) {
    JsonNode value = document.root().at(pointer);
    if (!value.isMissingNode() && !(value.isIntegralNumber() && value.canConvertToInt() && value.asInt() >= min && value.asInt() <= max)) {
      throw document.error(pointer, label + " must be an integer from " + min + " to " + max);
    }
    return value.asInt(defaultValue);
  }
}
