package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import dev.agwp.spec.diff.gate.Approvals.Accepted;
import dev.agwp.spec.diff.report.Explanation;
import dev.agwp.spec.diff.report.Finding;
import dev.agwp.spec.diff.report.Impact;
import dev.agwp.spec.diff.report.Severity;
import dev.agwp.spec.diff.source.ChangeLines.Lines;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides which changes fail a run.
 *
 * @param counts whose breaks do
 * @param severities what is decided for rules by themselves, which goes before all else but an accepted break
 * @param versionRule whether the version of the newer document must tell of what changed, and a new major one lets breaks pass
 */
record Gate(Set<Breaks> counts, Map<Rule, Severity> severities, Accepted accepted, boolean versionRule) {

  /**
   * What fails comes first, then what else breaks somebody, each in the order of the changes.
   *
   * @param lines where a change stands
   * @param consumers whom it touches; null where nobody said who there is
   */
  List<Finding> judge(List<Change> changes, String before, String after, Function<Change, Lines> lines, Function<Change, Impact> consumers,
      Function<Change, Explanation> explain) {
    VersionStep step = versionRule ? VersionStep.of(before, after) : null;
    List<Finding> findings = new ArrayList<>();
    for (Change change : changes) {
      Explanation explanation = explain.apply(change);
      Severity severity = severity(change, explanation);
      boolean mayBreak = usualSeverity(change.rule()) != Severity.info;
      String reason = mayBreak || severity == Severity.error ? accepted.reason(change, severity == Severity.error).orElse(null) : null;
      if (reason == null && mayBreak && step != null && step.tellsOfABreak()) {
        reason = "Version " + after + " allows breaking changes.";
      }
      if (severity != Severity.none) {
        findings.add(new Finding(change, reason == null ? severity : Severity.info, reason, lines.apply(change), consumers.apply(change),
            explanation));
      }
    }
    if (step != null && !step.tellsOf(findings)) {
      Change tooLow = new Change(Rule.VERSION_TOO_LOW, "info.version", before, after);
      findings.add(0, new Finding(tooLow, Severity.error, null, lines.apply(tooLow), null, explain.apply(tooLow)));
    }
    findings.sort(Comparator.comparing((Finding finding) -> !finding.fails()).thenComparing(finding -> !finding.isBreaking()));
    return findings;
  }

  /** Whether the changes would pass if only these kinds of break counted. */
  boolean passesWith(Set<Breaks> kinds, List<Change> changes, String before, String after, Function<Change, Explanation> explain) {
    return new Gate(kinds, severities, accepted, versionRule).judge(changes, before, after, change -> null, change -> null, explain).stream()
        .noneMatch(Finding::fails);
  }

  private Severity severity(Change change, Explanation explanation) {
    Severity usual = usualSeverity(change.rule());
    boolean onlyWarns = usual == Severity.error && (explanation.isUnstable() || Gap.isRepair(change));
    return severities.getOrDefault(change.rule(), onlyWarns ? Severity.warning : usual);
  }

  /** What was not compared could be any kind of break. A change that breaks only old servers is compatible unless that kind counts. */
  private Severity usualSeverity(Rule rule) {
    if (rule == Rule.NOT_COMPARED || rule.breaks().stream().anyMatch(counts::contains)) {
      return Severity.error;
    }
    return rule.isBreaking() ? Severity.warning : Severity.info;
  }
}
