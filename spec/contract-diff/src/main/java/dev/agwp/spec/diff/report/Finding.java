package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.source.ChangeLines.Lines;
import dev.agwp.spec.diff.source.Location;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A change and what it means for who runs the gate.
 *
 * @param accepted why it passes though it breaks somebody; null where nothing lets it pass
 * @param lines where it stands in both documents
 * @param impact whom it touches; null where nobody said who there is
 */
public record Finding(Change change, Severity severity, String accepted, Lines lines, Impact impact, Explanation explanation) {
  /** The last two begin a command to the runner of a workflow. */
  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\x{FFFE}\\x{FFFF}]|^[\\s\\p{Z}]*::|##\\[");

  public boolean fails() {
    return severity == Severity.error;
  }

  /** A change that breaks only old servers is compatible unless the gate counts it. */
  public boolean isBreaking() {
    return change.rule().isBreaking() || (!change.rule().breaks().isEmpty() && (severity != Severity.info || accepted != null));
  }

  boolean isUncompared() {
    return change.rule() == Rule.NOT_COMPARED;
  }

  /** For example "breaks old clients and generated source", or "compatible". */
  String verdict() {
    if (!isBreaking()) {
      return isUncompared() ? "needs review" : fails() ? "not allowed" : "compatible";
    }
    return "breaks " + Prose.list(change.rule().breaks().stream().map(Finding::audience).toList());
  }

  private static String audience(Breaks breaks) {
    return breaks == Breaks.WIRE_ONLY ? "the Protobuf wire format" : breaks.toString();
  }

  /** What changed, the consequence and who is affected, as sentences on one line. */
  String message() {
    return line(explanation.sentence() + " " + consequences());
  }

  /** The message without its first sentence. */
  String consequences() {
    return sentences(change.detail(), change.rule().reason(), Explanation.usage(explanation.usedBy()), remarks());
  }

  /** The affected consumers and the justification, where known. */
  String remarks() {
    return sentences(consumers(), accepted == null ? instability() : "Accepted: " + accepted.replace('\n', ' '));
  }

  /** Whether this is a break that passes and affects only draft, alpha or beta operations. */
  boolean isUnstableBreak() {
    return isBreaking() && !fails() && explanation.isUnstable();
  }

  private String instability() {
    boolean isAllowed = isUnstableBreak() || (isUncompared() && !fails() && explanation.isUnstable());
    return isAllowed ? "Allowed because the old document marks the affected operations as " + explanation.stability() + "." : "";
  }

  /** A changelog states the reason once for each rule, and who is affected only for a break. */
  String changelogMessage() {
    return sentences(explanation.sentence(), change.detail(), isBreaking() ? Explanation.usage(explanation.usedBy()) : "", consumers());
  }

  private String consumers() {
    return impact == null || !isBreaking() ? "" : "Affects " + impact + ".";
  }

  static String sentences(String... parts) {
    return Stream.of(parts).filter(part -> !part.isEmpty()).collect(Collectors.joining(" "));
  }

  /** The line in the new document, or in the old one for a removal that leaves no parent except the file itself. */
  Location location() {
    return change.after().isEmpty() && lines.after().line() == 1 && lines.before().line() > 1 ? lines.before() : lines.after();
  }

  /** The location and, for a removal, the line that the old document had. */
  String locations(UnaryOperator<String> quote) {
    String here = location().toString();
    String old = lines.before().toString();
    return quote.apply(here) + (change.after().isEmpty() && !old.equals(here) ? " (was " + quote.apply(old) + ")" : "");
  }

  Diagnostic diagnostic() {
    return diagnostic(UnaryOperator.identity());
  }

  /** @param qualify distinguishes the identity from that of an equal change in another document */
  Diagnostic diagnostic(UnaryOperator<String> qualify) {
    String description = sentences(change.rule().reason(), isBreaking() ? "This " + verdict() + "." : "");
    return new Diagnostic(change.rule().id(), description, severity, change.place(), message(), location(), lines.before(),
        qualify.apply(change.place() + "\n" + change.before() + "\n" + change.after()));
  }

  /** A name may hold what would look like a line of its own, move a terminal's cursor, or be refused in XML. */
  public static String line(String text) {
    return CONTROL.matcher(text).replaceAll("?");
  }
}
