package dev.agwp.spec.diff.report;

import java.util.List;
import java.util.function.Function;

/**
 * What a report tells of.
 *
 * @param title of the newer document
 * @param before the version of the older one
 * @param after the version of the newer one
 * @param findings what fails first
 * @param sources gives the lines of a file that a finding names
 */
public record Comparison(String title, String before, String after, List<Finding> findings, Function<String, List<String>> sources) {
  String summary() {
    if (findings.isEmpty()) {
      return before.equals(after) ? "No differences." : "No differences between " + before + " and " + after + ".";
    }
    long breaking = breaking();
    long passing = findings.stream().filter(finding -> finding.isBreaking() && !finding.fails()).count();
    long uncompared = findings.stream().filter(Finding::isUncompared).count();
    return (before.equals(after) ? "" : before + " → " + after + ": ") + findings.size() + (findings.size() == 1 ? " change, " : " changes, ")
        + (breaking == 0 ? "none" : String.valueOf(breaking)) + " breaking" + (passing == 0 ? "" : " (" + passing + " allowed)")
        + (uncompared == 0 ? "." : ", " + uncompared + " not compared.");
  }

  /** What fails, or somebody should look at: beside a line the rest would only be noise. */
  List<Finding> toLookAt() {
    return findings.stream().filter(finding -> finding.severity() == Severity.error || finding.severity() == Severity.warning).toList();
  }

  long breaking() {
    return findings.stream().filter(Finding::isBreaking).count();
  }
}
