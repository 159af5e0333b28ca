package dev.agwp.checks.git;

import java.util.Optional;
import java.util.regex.Pattern;

/** The line in the last commit of a rebased series that names the commit before the series. Only that last commit is gated. */
public final class SeriesTrailer {
  private static final String KEY = "Gated-onto: ";
  private static final Pattern LINE = Pattern.compile("(?m)^" + KEY + "(\\p{XDigit}{40,64})$\\n?");

  private SeriesTrailer() {}

  public static Optional<GitCommit> base(String message) {
    return LINE.matcher(message).results().findFirst().map(line -> new GitCommit(line.group(1)));
  }

  public static String remove(String message) {
    return LINE.matcher(message).replaceAll("").stripTrailing();
  }

  public static String add(String message, GitCommit base) {
    return Trailers.add(message, KEY + base.id());
  }
}
