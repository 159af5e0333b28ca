package dev.agwp.spec.text;

import java.io.IOException;
import java.io.Writer;
import java.nio.CharBuffer;

/**
 * Keeps a CI runner from reading printed text as a command, by inserting a space. Runners accept {@code ##[error]}, {@code ##vso[} and
 * {@code ##teamcity[} anywhere in a line, and {@code ::error::} at its start. A command may be split across writes.
 */
public final class CiCommandFilter extends Writer {
  /** How much of a command the end of the text has matched. */
  private enum State { LINE_START, COLON, TWO_COLONS, TEXT, HASH, TWO_HASHES }

  private final Writer out;
  private State state = State.LINE_START;

  public CiCommandFilter(Writer out) {
    this.out = out;
  }

  /** Filters text that may be printed at the start of a line. */
  public static String apply(String text) {
    return new CiCommandFilter(Writer.nullWriter()).filter(text);
  }

  /** Filters a line of JSON with an escape instead of a space, so that its strings keep their values. */
  public static String applyToJson(String json) {
    return json.replaceAll("(##[A-Za-z]*)\\[", "$1\\\\u005b");
  }

  @Override
  public void write(char[] characters, int offset, int length) throws IOException {
    out.write(filter(CharBuffer.wrap(characters, offset, length)));
  }

  private String filter(CharSequence text) {
    StringBuilder filtered = new StringBuilder(text.length());
    text.chars().forEach(c -> {
      if ((state == State.TWO_HASHES && c == '[') || (state == State.TWO_COLONS && Character.isLetter(c))) {
        filtered.append(' ');
      }
      filtered.append((char) c);
      state = next(c);
    });
    return filtered.toString();
  }

  private State next(int c) {
    if (c == '\n' || c == '\r' || (state == State.LINE_START && (Character.isWhitespace(c) || Character.isSpaceChar(c)))) {
      return State.LINE_START;
    }
    if (c == '#') {
      return state == State.HASH || state == State.TWO_HASHES ? State.TWO_HASHES : State.HASH;
    }
    return switch (state) {
      case LINE_START -> c == ':' ? State.COLON : State.TEXT;
      case COLON -> c == ':' ? State.TWO_COLONS : State.TEXT;
      case TWO_HASHES -> Character.isLetter(c) ? State.TWO_HASHES : State.TEXT;
      default -> State.TEXT;
    };
  }

  @Override
  public void flush() throws IOException {
    out.flush();
  }

  @Override
  public void close() throws IOException {
    out.close();
  }
}
