package dev.agwp.spec.diff.report;

import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Message text: plain sentences in which names and values are CommonMark code spans. */
final class Prose {
  private static final Pattern CODE_SPAN = Pattern.compile("(?<!`)(`++)(.+?)(?<!`)\\1(?!`)", Pattern.DOTALL);
  private static final Pattern WORD = Pattern.compile("(?:[^ `]*+`[^`]{1,40}`)?[^ ]*+ *");

  private Prose() {}

  /** Quotes a name or value. The delimiter is longer than any run of backticks in the value. */
  static String code(String value) {
    int longest = 0;
    int run = 0;
    for (int i = 0; i < value.length(); i++) {
      run = value.charAt(i) == '`' ? run + 1 : 0;
      longest = Math.max(longest, run);
    }
    String delimiter = "`".repeat(longest + 1);
    return delimiter + (longest > 0 ? " " + value + " " : value.isEmpty() ? "\"\"" : value) + delimiter;
  }

  /** Converts a message to markup, with one function for the plain text and another for the content of each code span. */
  static String render(String message, UnaryOperator<String> plain, UnaryOperator<String> code) {
    StringBuilder markup = new StringBuilder();
    Matcher span = CODE_SPAN.matcher(message);
    int end = 0;
    while (span.find()) {
      markup.append(plain.apply(message.substring(end, span.start())));
      markup.append(code.apply(span.group(1).length() > 1 ? span.group(2).strip() : span.group(2)));
      end = span.end();
    }
    return markup.append(plain.apply(message.substring(end))).toString();
  }

  /** Joins items as in "a, b and c". */
  static String list(List<String> items) {
    int last = items.size() - 1;
    return last < 1 ? String.join("", items) : String.join(", ", items.subList(0, last)) + " and " + items.get(last);
  }

  /** As {@link #list(List)}, but counts the items after the first {@code max}. */
  static String list(List<String> items, int max) {
    return items.size() <= max ? list(items) : String.join(", ", items.subList(0, max)) + " and " + (items.size() - max) + " more";
  }

  /** For example "1 change" or "2 changes". */
  static String count(long count, String noun) {
    return count + " " + noun + (count == 1 ? "" : "s");
  }

  static String truncated(String text, int charsMax) {
    return text.length() <= charsMax ? text : text.substring(0, charsMax) + "…";
  }

  /** Splits a message into plain text at the even indexes and code spans, with their delimiters, at the odd ones. */
  static List<String> split(String message) {
    List<String> parts = new ArrayList<>();
    Matcher span = CODE_SPAN.matcher(message);
    int end = 0;
    while (span.find()) {
      parts.add(message.substring(end, span.start()));
      parts.add(span.group());
      end = span.end();
    }
    parts.add(message.substring(end));
    return parts;
  }

  /** Breaks text at spaces and indents continuation lines. Words and short code spans stay whole, so that they can be copied. */
  static String wrap(String text, int width) {
    if (text.length() <= width) {
      return Finding.line(text) + "\n";
    }
    StringBuilder lines = new StringBuilder();
    String line = "";
    for (Matcher word = WORD.matcher(text); word.find() && !word.group().isEmpty();) {
      if (!line.isBlank() && line.length() + word.group().stripTrailing().length() > width) {
        // Each line is sanitised separately, because a break can move a workflow command to the start of a line.
        lines.append(Finding.line(line.stripTrailing())).append('\n');
        line = "  ";
      }
      line += word.group();
    }
    return lines.append(Finding.line(line)).append('\n').toString();
  }
}
