package dev.agwp.spec.text;

/** Writes arguments for a POSIX shell. */
public final class ShellWords {
  private ShellWords() {}

  /** Returns the text as one word, in quotes only if it needs them. */
  public static String quote(String text) {
    return text.matches("[\\w:./-]+") ? text : "'" + text.replace("'", "'\\''") + "'";
  }
}
