package dev.agwp.spec.diff;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Distinguishes path parameters that change places from ones that are only renamed. */
final class PathTemplates {
  private static final Pattern PARAMETER = Pattern.compile("\\{([^}]*)}");
  private static final Set<String> GENERIC = Set.of("id", "uuid", "name", "key", "slug", "code", "number");

  private PathTemplates() {}

  /**
   * Whether a name moves to the position of another parameter. A generic name can move by renaming alone: from
   * {@code /users/{id}/posts/{postId}} to {@code /users/{userId}/posts/{id}}, each position keeps its meaning.
   */
  static boolean areReordered(String oldPath, String newPath) {
    List<String> was = names(oldPath);
    List<String> is = names(newPath);
    if (Set.copyOf(was).equals(Set.copyOf(is))) {
      return !was.equals(is);
    }
    return was.size() == is.size() && IntStream.range(0, was.size()).anyMatch(from -> {
      String name = was.get(from);
      int to = is.indexOf(name);
      return to >= 0 && !GENERIC.contains(name) && !is.get(from).contains(name) && !was.get(to).contains(name);
    });
  }

  private static List<String> names(String path) {
    return PARAMETER.matcher(path).results().map(match -> match.group(1).toLowerCase(Locale.ROOT).replaceAll("[-_]", "")).toList();
  }
}
