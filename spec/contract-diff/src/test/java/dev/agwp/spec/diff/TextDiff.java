package dev.agwp.spec.diff;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Which lines a text lost and got, counted from 1.
 *
 * @param removed of the older text
 * @param added of the newer text
 */
record TextDiff(Set<Integer> removed, Set<Integer> added) {

  /** Of JSON with a value on each line. */
  static TextDiff of(String before, String after) {
    return of(lines(before), lines(after));
  }

  /** Without what another line beside it changes. */
  private static List<String> lines(String json) {
    return json.lines().map(line -> line.replaceFirst(",$", "").replaceFirst("\\{ }$", "{").replaceFirst("\\[ ]$", "[")).toList();
  }

  /** From the end on: what was put between two alike begins where it begins, not where the next one does. */
  private static TextDiff of(List<String> before, List<String> after) {
    int end = 0;
    while (end < Math.min(before.size(), after.size()) && before.get(before.size() - 1 - end).equals(after.get(after.size() - 1 - end))) {
      end++;
    }
    int start = 0;
    while (start < Math.min(before.size(), after.size()) - end && before.get(start).equals(after.get(start))) {
      start++;
    }
    List<String> was = before.subList(start, before.size() - end);
    List<String> is = after.subList(start, after.size() - end);
    int[][] common = common(was, is);
    Set<Integer> removed = new TreeSet<>();
    Set<Integer> added = new TreeSet<>();
    for (int i = was.size(), j = is.size(); i > 0 || j > 0;) {
      if (i > 0 && j > 0 && was.get(i - 1).equals(is.get(j - 1))) {
        i--;
        j--;
      } else if (j == 0 || i > 0 && common[i - 1][j] >= common[i][j - 1]) {
        removed.add(start + i--);
      } else {
        added.add(start + j--);
      }
    }
    return new TextDiff(withContents(removed, before), withContents(added, after));
  }

  /** How many lines the beginnings of two texts have in common, of each two lengths. */
  private static int[][] common(List<String> was, List<String> is) {
    int[][] common = new int[was.size() + 1][is.size() + 1];
    for (int i = 1; i <= was.size(); i++) {
      for (int j = 1; j <= is.size(); j++) {
        common[i][j] = was.get(i - 1).equals(is.get(j - 1)) ? common[i - 1][j - 1] + 1 : Math.max(common[i - 1][j], common[i][j - 1]);
      }
    }
    return common;
  }

  /** What another name begins is another thing, though all within it is as it was. */
  private static Set<Integer> withContents(Set<Integer> lines, List<String> text) {
    Set<Integer> all = new TreeSet<>(lines);
    for (int line : lines) {
      for (int next = line + 1; next <= text.size() && indentation(text.get(next - 1)) > indentation(text.get(line - 1)); next++) {
        all.add(next);
      }
    }
    return all;
  }

  private static int indentation(String line) {
    return line.length() - line.stripLeading().length();
  }
}
