package dev.agwp.checks.file;

import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The value of a check's key, which can name variables of the check's matrix as <code>$NAME</code> or <code>${NAME}</code>. */
record MatrixTemplate(CheckEntry entry, String key, String text) {
  private static final Pattern VARIABLE = Pattern.compile("\\$(?:([A-Za-z_]\\w*)|\\{([A-Za-z_]\\w*)})");

  boolean uses(String variable) {
    return VARIABLE.matcher(text).results().map(MatrixTemplate::name).anyMatch(variable::equals);
  }

  /** Returns the text for one combination. A {@code $} in a variable's value is not expanded again. */
  String expand(Map<String, String> combination) {
    return VARIABLE.matcher(text).replaceAll(reference -> {
      String value = combination.get(name(reference));
      if (value == null) {
        throw entry.error(key, "uses $" + name(reference) + ", but "
            + (combination.isEmpty() ? "the check has no matrix" : "its matrix has only " + String.join(", ", combination.keySet())));
      }
      return Matcher.quoteReplacement(value);
    });
  }

  private static String name(MatchResult reference) {
    return Objects.requireNonNullElse(reference.group(1), reference.group(2));
  }
}
