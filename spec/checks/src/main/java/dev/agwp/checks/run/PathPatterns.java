package dev.agwp.checks.run;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Paths relative to the root of a checkout. A pattern matches a file, or a directory and everything in it. {@code *} and {@code ?} match within one
 * name, and a name of two stars matches any number of directories.
 */
public final class PathPatterns {
  private static final Pattern TOKEN = Pattern.compile("(?<=^|/)\\*\\*/|[*?]|[^*?]+");
  private static final Pattern FROM_FIRST_WILDCARD = Pattern.compile("[*?].*");

  private final List<Entry> entries;

  /** @param prefix the text before the first wildcard, which rules out most paths quickly */
  private record Entry(String text, String prefix, Pattern regex) {
    boolean matches(String path) {
      return path.startsWith(prefix) && regex.matcher(path).matches();
    }
  }

  public PathPatterns(List<String> patterns) {
    this.entries = patterns.stream().map(PathPatterns::compile).toList();
  }

  /** Removes {@code ./} at the start and {@code /} at the end, and reads {@code .} as everything. A leading {@code !} stays. */
  public static String normalize(String pattern) {
    String prefix = pattern.startsWith("!") ? "!" : "";
    String path = pattern.substring(prefix.length());
    return prefix + (path.matches("\\./?") ? "**" : path.replaceAll("^\\./|(?<=.)/$", ""));
  }

  /** Returns what is wrong with a normalized pattern, as a phrase that follows it. */
  public static Optional<String> problem(String pattern) {
    return pattern.startsWith("!") ? Optional.of("cannot exclude files; list those to include") : ArtifactName.problem(pattern);
  }

  /** As {@link #problem}, for an entry of {@code inputs}, which excludes files if it starts with {@code !}. */
  public static Optional<String> inputProblem(String pattern) {
    return ArtifactName.problem(pattern.startsWith("!") ? pattern.substring(1) : pattern);
  }

  private static Entry compile(String pattern) {
    String regex = TOKEN.matcher(pattern).replaceAll(token -> Matcher.quoteReplacement(switch (token.group()) {
      case "**/" -> "(?:.*/)?";
      case "*" -> "[^/]*";
      case "?" -> "[^/]";
      default -> Pattern.quote(token.group());
    }));
    return new Entry(pattern, FROM_FIRST_WILDCARD.matcher(pattern).replaceFirst(""), Pattern.compile(regex + "(?:/.*)?", Pattern.DOTALL));
  }

  public boolean matches(String path) {
    for (Entry entry : entries) {
      if (entry.matches(path)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether a path in this directory can match. */
  public boolean mayMatchBelow(String directory) {
    for (Entry entry : entries) {
      if (directory.startsWith(entry.prefix) || (entry.prefix.startsWith(directory) && entry.prefix.startsWith("/", directory.length()))) {
        return true;
      }
    }
    return false;
  }

  /** Returns the patterns that match none of the paths. */
  public List<String> unmatched(Collection<String> paths) {
    return entries.stream().filter(entry -> paths.stream().noneMatch(entry::matches)).map(Entry::text).toList();
  }
}
