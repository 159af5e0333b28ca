package dev.agwp.spec.pattern;

/** A pattern cannot be translated. The caller words the message for its users. */
public final class PatternException extends Exception {
  private static final long serialVersionUID = 1;

  /** Why the pattern cannot be translated. */
  public enum Kind {
    MALFORMED, UNSUPPORTED, TOO_LARGE
  }

  private final Kind kind;
  private final String syntax;

  private PatternException(Kind kind, String syntax) {
    this.kind = kind;
    this.syntax = syntax;
  }

  static PatternException unsupported(String syntax) {
    return new PatternException(Kind.UNSUPPORTED, syntax);
  }

  static PatternException malformed() {
    return new PatternException(Kind.MALFORMED, "");
  }

  public static PatternException tooLarge() {
    return new PatternException(Kind.TOO_LARGE, "");
  }

  public Kind kind() {
    return kind;
  }

  /** Returns the unsupported part of the pattern, or an empty string for another kind. */
  public String syntax() {
    return syntax;
  }
}
