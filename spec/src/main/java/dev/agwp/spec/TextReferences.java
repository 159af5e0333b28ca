package dev.agwp.spec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Replaces each reference to a text file, such as a description in Markdown or a code sample, by the content of that file, as bundlers do. */
final class TextReferences {
  private static final Set<String> CODE_SAMPLES = Set.of("x-codeSamples", "x-code-samples");
  private static final Set<String> TEXT_FIELDS = Set.of("description", "summary", "title", "example", "value");
  private static final Pattern YAML_OR_JSON = Pattern.compile("(?i).*\\.(ya?ml|json)");
  private static final Pattern MARKDOWN = Pattern.compile("(?i).*\\.(md|markdown)");

  /** What a reference may name at a position of the document. */
  private enum Position {
    STRUCTURE, TEXT, CODE_SAMPLE
  }

  private final Function<String, ObjectNode> readObject;
  private final UnaryOperator<String> readText;

  TextReferences(Function<String, ObjectNode> readObject, UnaryOperator<String> readText) {
    this.readObject = readObject;
    this.readText = readText;
  }

  /** Changes the content of one file in place. */
  void inline(ObjectNode content, String file) {
    inline(content, "", false, file);
  }

  private void inline(JsonNode node, String key, boolean inExtension, String file) {
    if (!(node instanceof ObjectNode object)) {
      node.forEach(element -> inline(element, key, inExtension, file));
      return;
    }
    for (Map.Entry<String, JsonNode> member : List.copyOf(object.properties())) {
      String name = member.getKey();
      // The keys of "properties" are names that the author chose, not keywords.
      boolean isKeyword = !key.equals("properties");
      boolean isExtension = inExtension || (isKeyword && name.startsWith("x-") && !SplitDocument.CALLS.contains(name));
      Position position = Position.STRUCTURE;
      if (CODE_SAMPLES.contains(key) && name.equals("source")) {
        position = Position.CODE_SAMPLE;
      } else if (isExtension || (isKeyword && TEXT_FIELDS.contains(name))) {
        position = Position.TEXT;
      }
      String reference = member.getValue().path("$ref").asText();
      if (namesWholeFile(reference) && isText(SplitDocument.file(reference, file), position)) {
        object.put(name, readText.apply(SplitDocument.file(reference, file)));
      } else {
        inline(member.getValue(), name, isExtension, file);
      }
    }
  }

  private static boolean namesWholeFile(String reference) {
    return !reference.isEmpty() && !reference.contains("#") && !SplitDocument.isUrl(reference);
  }

  private boolean isText(String target, Position position) {
    return switch (position) {
      case STRUCTURE -> false;
      case CODE_SAMPLE -> true;
      // Prose can happen to be valid YAML, and a schema can be in a file without the usual extension.
      case TEXT -> MARKDOWN.matcher(target).matches() || (!YAML_OR_JSON.matcher(target).matches() && !isObject(target));
    };
  }

  private boolean isObject(String target) {
    try {
      return readObject.apply(target).isObject();
    } catch (IllegalArgumentException notAnObject) {
      return false;
    }
  }
}
