package dev.agwp.cli.jobs;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Prints a job's untrusted output to a terminal. Text, tabs, line feeds and colours (SGR) pass; all other control characters and escape sequences
 * are dropped. A character or a sequence may be split across calls.
 */
final class LogPrinter {
  private static final char ESCAPE = 0x1b;
  private static final char BELL = 0x07;
  private static final char STRING_TERMINATOR = 0x9c;
  private static final String CSI = ESCAPE + "[";
  private static final int MAX_SGR_LENGTH = 128;
  /** Excludes private sequences that also end in m, such as the one that changes xterm's keyboard mode. */
  private static final Pattern SGR_PARAMETERS = Pattern.compile("[0-9;:]{0," + MAX_SGR_LENGTH + "}");
  private static final Pattern SGR_ATTRIBUTE = Pattern.compile("(0*[34]8;0*(?:5;\\d*|2;\\d*;\\d*;\\d*)|[^;]*);");
  private static final Pattern CONCEAL = Pattern.compile("0*8(:.*)?");

  /** The parts of an escape sequence, as in ECMA-48. */
  private enum State { TEXT, AFTER_ESCAPE, INTERMEDIATE, CONTROL_SEQUENCE, CONTROL_STRING }

  private final PrintWriter out;
  private final CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder().onMalformedInput(CodingErrorAction.REPLACE);
  private final StringBuilder parameters = new StringBuilder();
  private final StringBuilder printable = new StringBuilder();
  private ByteBuffer undecoded = ByteBuffer.allocate(0);
  private State state = State.TEXT;
  private boolean coloured;
  private boolean lineOpen;
  private boolean afterCarriageReturn;

  LogPrinter(PrintWriter out) {
    this.out = out;
  }

  /** Returns the text without any escape sequences. */
  static String plainText(String output) {
    StringWriter text = new StringWriter();
    new LogPrinter(new PrintWriter(text)).print(output.getBytes(StandardCharsets.UTF_8));
    return text.toString().replaceAll(ESCAPE + "\\[[0-9;:]*m", "");
  }

  synchronized void print(byte[] data) {
    undecoded = ByteBuffer.allocate(undecoded.remaining() + data.length).put(undecoded).put(data).flip();
    decode(false);
    flush();
  }

  /** Ends a contiguous part of the log: drops an incomplete sequence, resets the colours and ends the line. */
  synchronized void endSection() {
    decode(true);
    decoder.reset();
    state = State.TEXT;
    if (coloured) {
      printable.append(CSI).append("0m");
      coloured = false;
    }
    if (lineOpen) {
      endLine();
    }
    flush();
  }

  private void decode(boolean endOfInput) {
    CharBuffer characters = CharBuffer.allocate(undecoded.remaining());
    decoder.decode(undecoded, characters, endOfInput);
    characters.flip();
    while (characters.hasRemaining()) {
      state = next(characters.get());
    }
  }

  private State next(char c) {
    if (c == ESCAPE) {
      return State.AFTER_ESCAPE;
    }
    if (state == State.CONTROL_STRING && c != '\n') {
      // A line feed ends the string too, so that a missing terminator cannot hide the rest of the log.
      return c == BELL || c == STRING_TERMINATOR ? State.TEXT : state;
    }
    if (state == State.TEXT || c < ' ' || c > '~') {
      text(c);
      return State.TEXT;
    }
    if (state == State.CONTROL_SEQUENCE) {
      return controlSequence(c);
    }
    if (state == State.AFTER_ESCAPE && c == '[') {
      parameters.setLength(0);
      return State.CONTROL_SEQUENCE;
    }
    if (state == State.AFTER_ESCAPE && "]PX^_".indexOf(c) >= 0) {
      return State.CONTROL_STRING;
    }
    return c < '0' ? State.INTERMEDIATE : State.TEXT;
  }

  private State controlSequence(char c) {
    if (c < '@') {
      if (parameters.length() <= MAX_SGR_LENGTH) {
        parameters.append(c);
      }
      return State.CONTROL_SEQUENCE;
    }
    if (c == 'm' && SGR_PARAMETERS.matcher(parameters).matches()) {
      List<String> attributes = withoutConceal(parameters.toString());
      if (!attributes.isEmpty()) {
        printable.append(CSI).append(String.join(";", attributes)).append(c);
        coloured = true;
      }
    }
    return State.TEXT;
  }

  /** Attribute 8 hides text. Within an extended colour, such as {@code 38;5;8}, the number has another meaning. */
  private static List<String> withoutConceal(String parameters) {
    return SGR_ATTRIBUTE.matcher(parameters + ";").results().map(attribute -> attribute.group(1))
        .filter(attribute -> !CONCEAL.matcher(attribute).matches()).toList();
  }

  private void text(char c) {
    if (c == '\n') {
      endLine();
    } else if (c == '\r') {
      afterCarriageReturn = true;
    } else if (c == '\t' || !(Character.isISOControl(c) || changesDirection(c))) {
      if (afterCarriageReturn && lineOpen) {
        // The text that would overwrite the line, as a progress bar does, gets a line of its own.
        endLine();
      }
      printable.append(c);
      lineOpen = true;
      afterCarriageReturn = false;
    }
  }

  /** Unicode's bidirectional embeddings, overrides and isolates, which reorder the text around them. */
  private static boolean changesDirection(char c) {
    return (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
  }

  private void endLine() {
    printable.append('\n');
    lineOpen = false;
  }

  private void flush() {
    out.append(printable).flush();
    printable.setLength(0);
  }
}
