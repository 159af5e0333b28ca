package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.source.ChangeLines.Lines;
import java.util.regex.Pattern;

/**
 * A change and what it means for who runs the gate.
 *
 * @param accepted why it passes though it breaks somebody; null where nothing lets it pass
 * @param lines where it stands in both documents
 * @param impact whom it touches; null where nobody said who there is
 */
public record Finding(Change change, Severity severity, String accepted, Lines lines, Impact impact) {
  /** Reports for programs tell all. */
  private static final int TEXT_CHARS_MAX = 40;
  /** The last two begin a command to the runner of a workflow. */
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\x{FFFE}\\x{FFFF}]|^\\s*::|##\\[");

  public boolean fails() {
    return severity == Severity.error;
  }

  boolean isBreaking() {
    return change.rule().isBreaking();
  }

  /** Whom it breaks, and who of the known ones that are. */
  String whom() {
    String whom = Breaks.list(change.rule().breaks());
    return impact == null || !isBreaking() ? whom : impact + "; " + whom;
  }

  /** Whom it breaks, and whether it passes none the less. */
  String verdict() {
    String whom = isBreaking() ? "breaks " + whom() : "compatible";
    return whom + (accepted != null ? " (accepted)" : isBreaking() == fails() ? "" : isBreaking() ? " (passes)" : " (refused)");
  }

  /** What was and what is, in a few words. */
  String whatChanged() {
    if (change.before().isEmpty()) {
      return "+ " + shortened(change.after());
    }
    if (change.after().isEmpty()) {
      return "- " + shortened(change.before());
    }
    int same = beforeTheDifference(change.before(), change.after());
    return shortenedFrom(same, change.before()) + " → " + shortenedFrom(same, change.after());
  }

  /** How much to leave out at the beginning of two long texts, so that it shows where they differ. */
  private static int beforeTheDifference(String before, String after) {
    int same = 0;
    while (same < Math.min(before.length(), after.length()) && before.charAt(same) == after.charAt(same)) {
      same++;
    }
    return same < TEXT_CHARS_MAX / 2 ? 0 : same - TEXT_CHARS_MAX / 4;
  }

  private static String shortenedFrom(int start, String text) {
    return start == 0 || text.length() <= TEXT_CHARS_MAX ? shortened(text) : "…" + shortened(text.substring(start));
  }

  private static String shortened(String text) {
    return text.length() <= TEXT_CHARS_MAX ? text : text.substring(0, TEXT_CHARS_MAX) + "…";
  }

  /** All of it as a sentence, for where a change stands alone. */
  String sentence() {
    return line(change.place() + ": " + whatChanged() + "; " + verdict() + ": " + change.rule().reason() + ".");
  }

  Diagnostic diagnostic() {
    String description = (isBreaking() ? "Breaks " + Breaks.list(change.rule().breaks()) : "Compatible") + ": " + change.rule().reason() + ".";
    return new Diagnostic(change.rule().id(), description, severity, change.place(), sentence(), lines.after(), lines.before(),
        change.place() + "\n" + change.before() + "\n" + change.after());
  }

  /** A name may hold what would look like a line of its own, move a terminal's cursor, or be refused in XML. */
  public static String line(String text) {
    return CONTROL.matcher(text).replaceAll("?");
  }
}
