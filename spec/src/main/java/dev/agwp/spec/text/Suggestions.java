package dev.agwp.spec.text;

import java.util.Collection;
import java.util.Comparator;
import java.util.stream.IntStream;

/** Finds the word that a user most likely meant. */
public final class Suggestions {
  private Suggestions() {}

  /** Returns the most similar candidate, of which there must be one. A candidate that starts with the word comes first. */
  public static String nearest(String word, Collection<String> candidates) {
    return candidates.stream()
        .min(Comparator.comparing((String candidate) -> !candidate.startsWith(word)).thenComparingInt(candidate -> editDistance(word, candidate)))
        .orElseThrow();
  }

  /** The Levenshtein distance. Picocli's suggestions compare only the first two letters of an option. */
  public static int editDistance(String from, String to) {
    int[] row = IntStream.rangeClosed(0, to.length()).toArray();
    for (int i = 0; i < from.length(); i++) {
      int[] next = new int[row.length];
      next[0] = i + 1;
      for (int j = 0; j < to.length(); j++) {
        next[j + 1] = Math.min(row[j] + (from.charAt(i) == to.charAt(j) ? 0 : 1), Math.min(row[j + 1], next[j]) + 1);
      }
      row = next;
    }
    return row[to.length()];
  }
}
