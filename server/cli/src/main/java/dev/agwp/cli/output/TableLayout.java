package dev.agwp.cli.output;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The column widths of a {@link Table}, and the cutting of text to a width. */
final class TableLayout {
  static final int GAP = 2;

  /** Characters that occupy two terminal columns. */
  private static final Pattern WIDE = Pattern
      .compile("[\\p{IsHan}\\p{IsHangul}\\u3000-\\u30ff\\uff01-\\uff60\\u2705\\u274c\\x{1f300}-\\x{1faff}]");

  /** One way to save space: narrows a column to {@code width}, or hides the column if the width is 0. */
  record Step(int column, int width) {}

  private TableLayout() {}

  /** Applies steps until the table fits, then returns the spare space to the narrowed columns, most important first. */
  static int[] fit(int[] natural, List<Step> steps, int available) {
    int[] widths = natural.clone();
    int applied = 0;
    for (; applied < steps.size() && total(widths) > available; applied++) {
      Step step = steps.get(applied);
      widths[step.column()] = Math.min(widths[step.column()], step.width());
    }
    for (int i = applied - 1; i >= 0; i--) {
      int column = steps.get(i).column();
      if (widths[column] > 0) {
        widths[column] += Math.max(0, Math.min(natural[column] - widths[column], available - total(widths)));
      }
    }
    return widths;
  }

  static int total(int[] widths) {
    return Arrays.stream(widths).filter(width -> width > 0).map(width -> width + GAP).sum() - GAP;
  }

  static int width(String text) {
    return text.codePoints().map(TableLayout::width).sum();
  }

  private static int width(int codePoint) {
    return codePoint > Byte.MAX_VALUE && WIDE.matcher(Character.toString(codePoint)).matches() ? 2 : 1;
  }

  /** Returns the longest prefix that fits. */
  static String start(String text, int available) {
    int end = 0;
    for (int used = 0; end < text.length(); end = text.offsetByCodePoints(end, 1)) {
      used += width(text.codePointAt(end));
      if (used > available) {
        break;
      }
    }
    return text.substring(0, end);
  }

  /** Returns the longest suffix that fits. */
  static String end(String text, int available) {
    return text.substring(text.length() - start(new StringBuilder(text).reverse().toString(), available).length());
  }

  /** Breaks lines at spaces, and within a word only if the word is wider than a line. */
  static List<String> wrap(String text, int available) {
    List<String> lines = new ArrayList<>();
    String rest = text;
    for (String line = start(rest, available); line.length() < rest.length(); line = start(rest, available)) {
      int space = rest.lastIndexOf(' ', line.length());
      int end = space > 0 ? space : line.length();
      lines.add(rest.substring(0, end));
      rest = rest.substring(end).stripLeading();
    }
    lines.add(rest);
    return lines;
  }

  static int[] naturalWidths(List<List<String>> rows) {
    return IntStream.range(0, rows.get(0).size()).map(column -> rows.stream().mapToInt(row -> width(row.get(column))).max().orElse(0)).toArray();
  }
}
