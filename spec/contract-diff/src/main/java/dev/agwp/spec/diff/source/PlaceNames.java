package dev.agwp.spec.diff.source;

import java.util.function.Predicate;

/** Splits names off the place of a change. Names can contain the separators of a place, so the longest known name wins. */
public final class PlaceNames {
  private static final String SEPARATORS = " .[";

  private PlaceNames() {}

  /** Returns the longest known name with which the place starts, or an empty string. */
  public static String longestPrefix(String place, Predicate<String> isKnown) {
    for (int end = place.length(); end > 0; end--) {
      if (end == place.length() || SEPARATORS.indexOf(place.charAt(end)) >= 0) {
        String name = place.substring(0, end);
        if (!name.isBlank() && isKnown.test(name)) {
          return name;
        }
      }
    }
    return "";
  }
}
