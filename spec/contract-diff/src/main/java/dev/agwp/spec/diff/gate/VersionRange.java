package dev.agwp.spec.diff.gate;

import java.lang.module.ModuleDescriptor.Version;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Versions of a contract: one, such as {@code 2.0.0}, or all within some limits, such as {@code >=2.0.0 <3.0.0}. */
final class VersionRange {
  private static final Pattern LIMIT = Pattern.compile("(>=|<=|>|<|)([^<>=]+)");

  private final String text;
  private final List<Limit> limits;

  private VersionRange(String text, List<Limit> limits) {
    this.text = text;
    this.limits = limits;
  }

  /** @param sign empty where it is this version alone */
  private record Limit(String sign, String version) {
    boolean allows(String given) {
      if (sign.isEmpty()) {
        return given.equals(version);
      }
      int order = number(given).compareTo(number(version));
      return sign.startsWith(">") && order > 0 || sign.startsWith("<") && order < 0 || sign.endsWith("=") && order == 0;
    }

    /** What follows a plus names a build, and has no order. */
    private static Version number(String version) {
      return Version.parse(version.replaceAll("^v|\\+.*", ""));
    }
  }

  /** @throws IllegalArgumentException when the text is neither a version nor limits of versions */
  static VersionRange parse(String text) {
    // A sign may stand apart from its version.
    String[] parts = text.strip().replaceAll("([<>=])\\s+", "$1").split("\\s+");
    return new VersionRange(text, Arrays.stream(parts).map(part -> {
      Matcher limit = LIMIT.matcher(part);
      if (!limit.matches() || !limit.group(1).isEmpty() && !limit.group(2).matches("v?\\d.*")) {
        throw new IllegalArgumentException("version must be a version such as 2.0.0 or a range such as \">=2.0.0 <3.0.0\", got " + text);
      }
      return new Limit(limit.group(1), limit.group(2));
    }).toList());
  }

  /** @throws IllegalArgumentException when the version is no number, and there are limits to compare it with */
  boolean holds(String version) {
    // A version can contain spaces, which otherwise separate limits.
    return text.equals(version) || limits.stream().allMatch(limit -> limit.allows(version));
  }

  /** Whether the range starts after the version. False if either is not a number. */
  boolean startsAfter(String version) {
    return isNumber(version) && limits.stream().filter(limit -> !limit.sign().startsWith("<") && isNumber(limit.version()))
        .anyMatch(limit -> new Limit(limit.sign().equals(">") ? "<=" : "<", limit.version()).allows(version));
  }

  private static boolean isNumber(String version) {
    return version.matches("v?\\d(.*[^-+])?");
  }

  @Override
  public String toString() {
    return text;
  }
}
