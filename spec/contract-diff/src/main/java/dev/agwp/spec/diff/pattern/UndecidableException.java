package dev.agwp.spec.diff.pattern;

/** Patterns cannot be compared, because of unsupported syntax or a size limit. The message is a full sentence for the report. */
public final class UndecidableException extends Exception {
  private static final long serialVersionUID = 1;

  private UndecidableException(String message) {
    super(message);
  }

  static UndecidableException unsupported(String syntax) {
    return new UndecidableException("The comparison does not support `" + syntax + "` in a pattern.");
  }

  static UndecidableException malformed() {
    return new UndecidableException("A pattern is not a valid ECMA-262 regular expression.");
  }

  static UndecidableException tooLarge() {
    return new UndecidableException("The comparison exceeded its size limit.");
  }
}
