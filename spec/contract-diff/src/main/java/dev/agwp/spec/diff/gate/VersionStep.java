package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.report.Finding;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** From one version to another, as Semantic Versioning reads them: before 1.0.0 a minor version tells of a break. */
enum VersionStep {
  NONE, PATCH, MINOR, MAJOR;

  private static final Pattern VERSION = Pattern.compile("v?(\\d{1,9})\\.(\\d{1,9})(?:\\.(\\d{1,9}))?(-[^+]*)?(?:\\+.*)?");

  /** @throws IllegalArgumentException when one is no such version */
  static VersionStep of(String before, String after) {
    Matcher was = parsed(before);
    Matcher is = parsed(after);
    int first = IntStream.rangeClosed(1, 3).filter(place -> number(is, place) != number(was, place)).findFirst().orElse(0);
    if (before.equals(after) || first != 0 && number(is, first) < number(was, first)) {
      return NONE;
    }
    VersionStep step = first == 0 ? NONE : at(first, is);
    // After a pre-release all may change that its release may change.
    VersionStep toRelease = was.group(4) == null ? NONE : at(number(was, 3) != 0 ? 3 : number(was, 2) != 0 ? 2 : 1, was);
    return step.compareTo(toRelease) > 0 ? step : toRelease;
  }

  /** @param place of the number that is raised: 1 for the major one */
  private static VersionStep at(int place, Matcher version) {
    List<VersionStep> steps = number(version, 1) == 0 ? List.of(MAJOR, MAJOR, MINOR) : List.of(MAJOR, MINOR, PATCH);
    return steps.get(place - 1);
  }

  private static Matcher parsed(String version) {
    Matcher parsed = VERSION.matcher(version);
    if (!parsed.matches()) {
      throw new IllegalArgumentException("--version-rule needs an info.version such as 1.2.0, got \"" + version + "\"");
    }
    return parsed;
  }

  private static int number(Matcher version, int group) {
    return version.group(group) == null ? 0 : Integer.parseInt(version.group(group));
  }

  boolean tellsOfABreak() {
    return this == MAJOR;
  }

  /** Whether it is as large as what was found asks for. Words ask for nothing. */
  boolean tellsOf(List<Finding> findings) {
    boolean breaks = findings.stream().anyMatch(finding -> finding.fails() && finding.isBreaking());
    return breaks ? this == MAJOR : coversAdditions(findings);
  }

  boolean coversAdditions(List<Finding> findings) {
    return compareTo(MINOR) >= 0 || findings.stream().noneMatch(finding -> finding.change().rule().needsNewVersion());
  }
}
