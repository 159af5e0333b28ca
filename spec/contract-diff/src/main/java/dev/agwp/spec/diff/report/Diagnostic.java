package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.source.Location;

/**
 * A message about a line, from the comparison or from the lint.
 *
 * @param description of the rule
 * @param related the line of the older document; null where there is none
 * @param identity what stays the same when lines move
 */
public record Diagnostic(
    String rule, String description, Severity severity, String place, String message, Location at, Location related, String identity) {

  /** As compilers write it, so that editors and review bots find the place. */
  public String line() {
    return Finding.line(at + ": " + severity + ": " + message + " [" + rule + "]") + "\n";
  }

  /** The command of a GitHub workflow that shows it beside its line. */
  public String annotation() {
    return "::" + (severity == Severity.info ? "notice" : severity) + " file=" + property(at.path()) + ",line=" + at.line() + ",title="
        + property(rule) + "::" + Finding.line(message + " [" + rule + "]").replace("%", "%25") + "\n";
  }

  private static String property(String text) {
    return Finding.line(text).replace("%", "%25").replace(":", "%3A").replace(",", "%2C");
  }
}
