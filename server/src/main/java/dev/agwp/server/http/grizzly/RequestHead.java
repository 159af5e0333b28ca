package dev.agwp.server.http.grizzly;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.regex.Pattern;
import org.glassfish.grizzly.Buffer;

/**
 * The head of a request as its bytes come in, looked at before Grizzly parses it. Refused is what Grizzly reads in one way and a proxy
 * before it may read in another (RFC 9112, 11.2): line ends, folded lines, control characters, lengths that contradict each other.
 *
 * <p>Empty lines before it are left out (RFC 9112, 2.2), and a value may hold bytes beyond ASCII (RFC 9110, 5.5).
 */
final class RequestHead {
  private static final String TOKEN_MARKS = "!#$%&'*+-.^_`|~";
  /** What RFC 3986 has in no host: where it ends for some readers, or what it can hold for none. */
  private static final String NO_HOST_MARKS = "/?#@\\ \t\"<>^`{|}";
  private static final int DELETE = 0x7f;
  /** What fits into 63 bits. Zeros before it make it no longer. */
  private static final Pattern LENGTH = Pattern.compile("0*+[0-9]{0,18}");

  enum Found { UNFINISHED, WHOLE, FAULTY }

  private int looked;
  private int emptyLines;
  private int begin;
  private int lineStart;
  private int lines;
  private boolean headersOnly;
  private boolean needsHost;
  private int hosts;
  private int lengths;
  private int codings;
  private boolean expectsMore;
  private String fault;

  /** Looks at the bytes that are new since the last time; the buffer begins with the head each time. */
  Found look(Buffer bytes) {
    int from = bytes.position();
    for (; from + looked < bytes.limit(); looked++) {
      if (looked == Limits.HEAD_BYTES_MAX) {
        return faulty("its first line and headers must be at most " + Limits.HEAD_BYTES_MAX + " bytes");
      }
      byte b = bytes.get(from + looked);
      boolean afterReturn = looked > 0 && bytes.get(from + looked - 1) == '\r';
      if (afterReturn != (b == '\n')) {
        return faulty("its first line and headers must end with CRLF and contain no other CR or LF");
      }
      if (isControl(b) && b != '\r' && b != '\n') {
        return faulty("its first line and headers must not contain control characters");
      }
      if (b == '\n') {
        String line = text(bytes, from + lineStart, from + looked - 1);
        lineStart = looked + 1;
        Found found = line.isEmpty() ? ofEmptyLine() : ofLine(line);
        if (found != Found.UNFINISHED) {
          return found;
        }
      }
    }
    return Found.UNFINISHED;
  }

  private Found ofEmptyLine() {
    if (lines > 0) {
      fault = faultOfAll();
      return fault == null ? Found.WHOLE : Found.FAULTY;
    }
    begin = lineStart;
    emptyLines++;
    return emptyLines > Limits.EMPTY_LINES_MAX ? faulty("at most " + Limits.EMPTY_LINES_MAX + " empty lines may precede it")
        : Found.UNFINISHED;
  }

  private Found ofLine(String line) {
    fault = faultOf(line);
    lines++;
    return fault == null ? Found.UNFINISHED : Found.FAULTY;
  }

  /** How many bytes of empty lines stand before it. */
  int begin() {
    return begin;
  }

  /** Whether any of its own bytes have come. */
  boolean hasBegun() {
    return looked > begin;
  }

  /** Whether an answer to it must have no body. */
  boolean asksForHeadersOnly() {
    return headersOnly;
  }

  /** What no line may hold: it could end one, or hide what stands before it, where a log or a terminal shows it. */
  static boolean isControl(byte b) {
    return b >= 0 && b < ' ' && b != '\t' || b == DELETE;
  }

  /** What is wrong with it, for the client. */
  String fault() {
    return fault;
  }

  private Found faulty(String why) {
    fault = why;
    return Found.FAULTY;
  }

  private static String text(Buffer bytes, int from, int to) {
    byte[] line = new byte[to - from];
    for (int i = from; i < to; i++) {
      line[i - from] = bytes.get(i);
    }
    return new String(line, StandardCharsets.ISO_8859_1);
  }

  private String faultOf(String line) {
    if (lines == 0) {
      return faultOfFirstLine(line);
    }
    return lines > Limits.HEADERS_MAX ? "it must have at most " + Limits.HEADERS_MAX + " headers" : faultOfHeader(line);
  }

  private String faultOfFirstLine(String line) {
    String[] parts = line.split(" ", -1);
    headersOnly = parts[0].equals("HEAD");
    needsHost = line.endsWith(" HTTP/1.1");
    // Grizzly passes over a tab at either end of the path, and ends the path at one within it.
    boolean wellFormed = parts.length == 3 && isToken(parts[0]) && !parts[1].isEmpty() && isAsciiWithout("\t", parts[1].strip())
        && (needsHost || parts[2].equals("HTTP/1.0"));
    return wellFormed ? null : "its first line must be METHOD PATH HTTP/1.1";
  }

  private String faultOfHeader(String line) {
    if (!isHeader(line)) {
      return "a header must be NAME: VALUE on one line, without a space before the colon";
    }
    int colon = line.indexOf(':');
    String value = line.substring(colon + 1).strip();
    switch (line.substring(0, colon).toLowerCase(Locale.ROOT)) {
      case "host" -> {
        hosts++;
        if (!isAsciiWithout(NO_HOST_MARKS, value)) {
          return "Host must be a host name or address, with an optional port";
        }
      }
      case "content-length" -> {
        lengths++;
        if (value.isEmpty() || !LENGTH.matcher(value).matches()) {
          return "Content-Length must be an integer";
        }
      }
      case "transfer-encoding" -> {
        codings++;
        if (!value.equalsIgnoreCase("chunked")) {
          return "Transfer-Encoding must be chunked, or absent";
        }
      }
      case "expect" -> expectsMore |= !value.equalsIgnoreCase("100-continue");
      default -> {}
    }
    return null;
  }

  private String faultOfAll() {
    if (hosts > 1 || hosts == 0 && needsHost) {
      return "it must have one Host";
    }
    if (expectsMore && lengths + codings == 0) {
      // Before a body it never mattered.
      return "Expect must be 100-continue, or absent";
    }
    return lengths + codings > 1 ? "it must have one Content-Length or one Transfer-Encoding, not both" : null;
  }

  static boolean isHeader(String line) {
    int colon = line.indexOf(':');
    return colon > 0 && isToken(line.substring(0, colon));
  }

  private static boolean isAsciiWithout(String marks, String text) {
    for (int i = 0; i < text.length(); i++) {
      if (text.charAt(i) >= DELETE || marks.indexOf(text.charAt(i)) >= 0) {
        return false;
      }
    }
    return true;
  }

  private static boolean isToken(String text) {
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      boolean letterOrDigit = c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9';
      if (!letterOrDigit && TOKEN_MARKS.indexOf(c) < 0) {
        return false;
      }
    }
    return !text.isEmpty();
  }
}
