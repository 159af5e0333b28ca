package dev.agwp.spec.diff.generated;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.regex.Pattern;

/** The Java identifiers that the generator derives from the names in a document. */
final class JavaNames {
  private static final Pattern WORD_BREAK = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])|[^\\p{L}\\d]+");

  private JavaNames() {}

  static String type(String name) {
    StringBuilder result = new StringBuilder();
    boolean startsWord = true;
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if (Character.isLetterOrDigit(c)) {
        result.append(startsWord ? Character.toUpperCase(c) : c);
      }
      startsWord = !Character.isLetterOrDigit(c);
    }
    return result.isEmpty() ? name : result.toString();
  }

  static String variable(String name) {
    String type = type(name);
    return type.isEmpty() ? type : Character.toLowerCase(type.charAt(0)) + type.substring(1);
  }

  static String constant(JsonNode value) {
    if (value.isNumber()) {
      return "NUMBER_" + value.asText().replace("-", "MINUS_").replace(".", "_DOT_");
    }
    String name = WORD_BREAK.matcher(value.asText()).replaceAll("_").toUpperCase(Locale.ROOT);
    return name.isEmpty() ? "EMPTY" : Character.isDigit(name.charAt(0)) ? "_" + name : name;
  }
}
