package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Selects and groups the findings of one document for a report of one screen. */
record Digest(List<Finding> findings) {
  private static final int FAILING_GROUPS_MAX = 8;
  private static final int ALLOWED_GROUPS_MAX = 3;
  private static final int COMPATIBLE_LINES_MAX = 6;
  private static final List<Breaks> WORST_FIRST = List.of(Breaks.OLD_CLIENTS, Breaks.WIRE_ONLY, Breaks.OLD_SERVERS, Breaks.GENERATED_SOURCE);

  /**
   * The findings that share a rule and a severity.
   *
   * @param shown the groups that the report has room for
   */
  record Section(List<Finding> findings, List<ChangeGroup> shown) {
    Finding first() {
      return findings.get(0);
    }

    Rule rule() {
      return first().change().rule();
    }

    int omitted() {
      return findings.size() - shown.stream().mapToInt(group -> group.findings().size()).sum();
    }

    /** For example "breaks old clients (45 changes)". */
    String verdict() {
      return first().verdict() + (findings.size() == 1 ? "" : " (" + findings.size() + " changes)");
    }
  }

  List<Section> failing() {
    return sections(Finding::fails, FAILING_GROUPS_MAX);
  }

  /** Warnings, and breaks that were accepted or have a lower severity. */
  List<Section> allowed() {
    return sections(finding -> !finding.fails() && !isCompatible(finding), ALLOWED_GROUPS_MAX);
  }

  /** All compatible changes if they fit, or else the first group of each rule. Description edits are only counted. */
  List<Section> compatible() {
    Predicate<Finding> listed = finding -> isCompatible(finding) && !isDescription(finding);
    List<Section> all = sections(listed, Integer.MAX_VALUE);
    if (all.stream().mapToInt(section -> section.shown().size()).sum() <= COMPATIBLE_LINES_MAX) {
      return all;
    }
    return all.stream().limit(COMPATIBLE_LINES_MAX).map(section -> new Section(section.findings(), section.shown().subList(0, 1))).toList();
  }

  long compatibleCount() {
    return findings.stream().filter(Digest::isCompatible).count();
  }

  /** Counts the compatible changes that {@link #compatible} has no section for; empty if there are none. */
  String compatibleRest() {
    long descriptions = findings.stream().filter(finding -> isCompatible(finding) && isDescription(finding)).count();
    long others = compatibleCount() - descriptions - compatible().stream().mapToInt(section -> section.findings().size()).sum();
    List<String> counts = new ArrayList<>();
    if (others > 0) {
      counts.add(Prose.count(others, "other change"));
    }
    if (descriptions > 0) {
      counts.add(Prose.count(descriptions, "description edit"));
    }
    return counts.isEmpty() ? "" : Prose.list(counts) + ".";
  }

  static boolean isCompatible(Finding finding) {
    return finding.severity() == Severity.info && !finding.isBreaking();
  }

  private static boolean isDescription(Finding finding) {
    return finding.change().rule() == Rule.DESCRIPTION_CHANGED;
  }

  private List<Section> sections(Predicate<Finding> which, int groupsMax) {
    Map<String, List<Finding>> byRule = new LinkedHashMap<>();
    findings.stream().filter(which).sorted(Comparator.comparing(Finding::severity).thenComparingInt(Digest::rank))
        .forEach(finding -> byRule.computeIfAbsent(finding.severity() + " " + finding.change().rule().id(), key -> new ArrayList<>()).add(finding));
    return byRule.values().stream().map(equal -> new Section(equal, ChangeGroup.of(equal).stream().limit(groupsMax).toList())).toList();
  }

  /** Lower is worse. A new schema comes last, because it mostly accompanies the change that uses it. */
  private static int rank(Finding finding) {
    Rule rule = finding.change().rule();
    return rule.breaks().stream().mapToInt(WORST_FIRST::indexOf).min().orElse(WORST_FIRST.size() + (rule == Rule.SCHEMA_ADDED ? 1 : 0));
  }
}
