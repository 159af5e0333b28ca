package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Selects and groups the findings of one document for a report of one screen. */
record Digest(List<Finding> findings) {
  private static final int FAILING_GROUPS_MAX = 8;
  private static final int ALLOWED_GROUPS_MAX = 3;
  private static final int NEW_OPERATIONS_MAX = 25;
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

    /** The sentences of the groups, each followed by the rule. The last one also counts the omitted changes. */
    List<String> lines(UnaryOperator<String> prose, String quotedRule, String brackets) {
      return IntStream.range(0, shown.size()).mapToObj(i -> prose.apply(shown.get(i).sentence()) + " "
          + brackets.formatted(quotedRule + (i < shown.size() - 1 || omitted() == 0 ? "" : ", " + omitted() + " more"))).toList();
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

  /**
   * New operations and webhooks, which have room of their own. Then all other compatible changes if they fit, or else the first group of each
   * of the most interesting rules. Description edits are only counted.
   */
  List<Section> compatible() {
    List<Section> others = sections(finding -> isCompatible(finding) && !isNewOperation(finding) && !isDescription(finding), Integer.MAX_VALUE);
    if (others.stream().mapToInt(section -> section.shown().size()).sum() > COMPATIBLE_LINES_MAX) {
      others = others.stream().limit(COMPATIBLE_LINES_MAX).map(section -> new Section(section.findings(), section.shown().subList(0, 1))).toList();
    }
    return Stream.concat(newOperations(), others.stream()).toList();
  }

  /** One line for each, because a group names only its first members. */
  private Stream<Section> newOperations() {
    return sections(finding -> isCompatible(finding) && isNewOperation(finding), 0).stream().map(section -> new Section(section.findings(),
        section.findings().stream().limit(NEW_OPERATIONS_MAX).map(finding -> new ChangeGroup(List.of(finding), 0)).toList()));
  }

  /** For example ", including 14 new operations and 1 new webhook"; empty if there are none, or if there is only one compatible change. */
  String highlights() {
    List<String> counts = newOperations()
        .map(section -> Prose.count(section.findings().size(), section.rule() == Rule.WEBHOOK_ADDED ? "new webhook" : "new operation")).toList();
    return counts.isEmpty() || compatibleCount() == 1 ? "" : ", including " + Prose.list(counts);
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
    return finding.severity() == Severity.info && !finding.isBreaking() && !finding.isUncompared();
  }

  private static boolean isNewOperation(Finding finding) {
    return Topic.of(finding) == Topic.NEW_OPERATION;
  }

  private static boolean isDescription(Finding finding) {
    return finding.change().rule() == Rule.DESCRIPTION_CHANGED;
  }

  private List<Section> sections(Predicate<Finding> which, int groupsMax) {
    Map<String, List<Finding>> byRule = new LinkedHashMap<>();
    findings.stream().filter(which).sorted(Comparator.comparing(Finding::severity).thenComparingInt(Digest::rank).thenComparing(Topic.ORDER))
        .forEach(finding -> byRule.computeIfAbsent(finding.severity() + " " + finding.change().rule().id(), key -> new ArrayList<>()).add(finding));
    return byRule.values().stream().map(equal -> new Section(equal, ChangeGroup.of(equal).stream().limit(groupsMax).toList())).toList();
  }

  /** Lower is worse, and compatible changes come last. */
  private static int rank(Finding finding) {
    return finding.isBreaking() ? finding.change().rule().breaks().stream().mapToInt(WORST_FIRST::indexOf).min().orElseThrow() : WORST_FIRST.size();
  }
}
