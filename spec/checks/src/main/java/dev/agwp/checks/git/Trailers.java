package dev.agwp.checks.git;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The {@code Key: value} lines in the last paragraph of a commit message. */
public final class Trailers {
  private static final Pattern ENDS_WITH_TRAILERS = Pattern.compile("(?s).*\\n\\n((?:[\\w-]+: [^\\n]*\\n?)+)");

  private Trailers() {}

  /** Adds a trailer, unless the message has it. The message must not end with a line break. */
  public static String add(String message, String trailer) {
    Matcher trailers = ENDS_WITH_TRAILERS.matcher(message);
    if (!trailers.matches()) {
      return message + "\n\n" + trailer;
    }
    return trailers.group(1).lines().anyMatch(trailer::equalsIgnoreCase) ? message : message + "\n" + trailer;
  }
}
