package dev.agwp.spec;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.io.IOException;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.reader.ReaderException;

/** Describes a YAML or JSON syntax error in one line, with its position and cause. */
final class SyntaxErrors {
  private SyntaxErrors() {}

  static String describe(IOException error, String text) {
    // Jackson's own location is that of the last valid YAML token, which can be many lines earlier.
    if (error.getCause() instanceof MarkedYAMLException yaml && yaml.getProblemMark() != null) {
      String context = yaml.getContext() == null || yaml.getContextMark() == null ? ""
          : " (" + yaml.getContext() + " that starts on line " + (yaml.getContextMark().getLine() + 1) + ")";
      return position(yaml.getProblemMark().getLine() + 1, yaml.getProblemMark().getColumn() + 1) + yaml.getProblem() + context;
    }
    if (error.getCause() instanceof ReaderException reader) {
      long line = text.substring(0, text.indexOf(reader.getCodePoint()) + 1).lines().count();
      return "line %s: the character U+%04X is not allowed".formatted(line, reader.getCodePoint());
    }
    if (error instanceof JsonProcessingException json && json.getLocation() != null) {
      String cause = json.getOriginalMessage().lines().findFirst().orElse("").replaceFirst(" \\([^(]*(\\[Source: |Feature ').*", "");
      return position(json.getLocation().getLineNr(), json.getLocation().getColumnNr()) + cause;
    }
    return String.valueOf(error.getMessage());
  }

  private static String position(int line, int column) {
    return "line " + line + ", column " + column + ": ";
  }
}
