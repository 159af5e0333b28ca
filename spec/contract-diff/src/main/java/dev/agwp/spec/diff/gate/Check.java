package dev.agwp.spec.diff.gate;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.Breaks;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Policy;
import dev.agwp.spec.diff.consumers.Consumers;
import dev.agwp.spec.diff.consumers.Traffic.Use;
import dev.agwp.spec.diff.gate.Approvals.Accepted;
import dev.agwp.spec.diff.report.Comparison;
import dev.agwp.spec.diff.report.DocumentResult;
import dev.agwp.spec.diff.report.Explanation;
import dev.agwp.spec.diff.report.Finding;
import dev.agwp.spec.diff.report.Report;
import dev.agwp.spec.diff.source.Background;
import dev.agwp.spec.diff.source.ChangeLines.Lines;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Compares the documents of one run, and collects the warnings that depend on all of them. Not thread-safe. */
final class Check {
  private static final int UNKNOWN_CALLS_MAX = 10;

  private final Gate gate;
  private final Policy policy;
  private final List<Use> uses;
  private final Approvals approvals;
  private final Set<String> unusedExtensions;
  private final Set<String> unknownCalls = new LinkedHashSet<>();
  private final List<String> invalidBases = new ArrayList<>();
  private final Set<Breaks> kindsWithoutSource;
  private int compared;
  private boolean passesWithoutSource = true;

  Check(Gate gate, Policy policy, List<Use> uses, Approvals approvals) {
    this.gate = gate;
    this.policy = policy;
    this.uses = uses;
    this.approvals = approvals;
    unusedExtensions = new LinkedHashSet<>(policy.extensions().keySet());
    kindsWithoutSource = EnumSet.copyOf(gate.counts());
    kindsWithoutSource.remove(Breaks.GENERATED_SOURCE);
  }

  /** If only the base is invalid, the new document repairs it: the result has a warning, and whatever can still be compared. */
  Comparison compare(BaseDocument base, Input newer) {
    try {
      Input older = base.input();
      return compare(older, newer, older.linesOfChangesTo(newer), gate.versionRule(), Gap.ofSharedFiles(older, newer));
    } catch (IllegalArgumentException failure) {
      String problem = base.problem(policy).orElseThrow(() -> failure);
      newer.validate(policy);
      base.requireRepairableBy(newer);
      invalidBases.add("The old document is invalid, so a breaking change may be missed: " + problem);
      Input older = base.completedFrom(newer, policy).orElse(null);
      if (older == null) {
        return compare(newer, newer, newer.linesOfChangesTo(newer), false, List.of(Gap.ofInvalidBase(newer, problem)));
      }
      List<Gap> gaps = new ArrayList<>(Gap.ofSharedFiles(older, newer));
      gaps.add(Gap.ofDanglingReferences(newer, problem));
      return compare(older, newer, older.linesOfChangesTo(newer), gate.versionRule(), gaps);
    }
  }

  /** A new document has no changes. Comparing it with itself validates it. */
  Comparison added(Input document) {
    return compare(document, document, document.linesOfChangesTo(document), false, List.of());
  }

  /** A deleted document loses all its content, and has no new version or new lines. */
  Comparison deleted(BaseDocument base) {
    Input document = base.input();
    Input empty = document.emptied();
    return compare(document, empty, document.linesOfChangesTo(empty).andThen(lines -> new Lines(lines.before(), lines.before())), false,
        List.of());
  }

  private Comparison compare(Input older, Input newer, Function<Change, Lines> lines, boolean versionRule, List<Gap> gaps) {
    Contract old = older.contract();
    Contract now = newer.contract();
    Consumers known = uses.isEmpty() ? null : new Consumers(uses, old, now);
    Supplier<Function<Change, Explanation>> explanations = Background.start(() -> Explanation.between(old, now, policy.stabilityExtensions()));
    List<Change> changes = new ArrayList<>(older.changesTo(newer, policy));
    Map<Change, Lines> gapLines = new HashMap<>();
    Map<Change, Explanation> explained = new HashMap<>();
    for (Gap gap : gaps) {
      changes.add(gap.change());
      gapLines.put(gap.change(), gap.lines());
      explained.put(gap.change(), gap.explanation());
    }
    String document = DocumentName.of(older.origin(), newer.origin(), now.document().at("/info/title").asText());
    Accepted accepted = approvals.apply(older.origin(), document, changes, old.version(), now.version());
    Gate documentGate = new Gate(gate.counts(), gate.severities(), accepted, versionRule);
    Function<Change, Explanation> explain = change -> explained.computeIfAbsent(change, explanations.get());
    List<Finding> findings = documentGate.judge(changes, old.version(), now.version(),
        change -> gapLines.containsKey(change) ? gapLines.get(change) : lines.apply(change),
        change -> known == null || gapLines.containsKey(change) ? null : known.touchedBy(change), explain);

    passesWithoutSource &= documentGate.passesWith(kindsWithoutSource, changes, old.version(), now.version(), explain);
    unusedExtensions.removeIf(name -> old.document().findValue(name) != null || now.document().findValue(name) != null);
    if (known != null) {
      if (compared == 0) {
        unknownCalls.addAll(known.unknown());
      }
      unknownCalls.retainAll(Set.copyOf(known.unknown()));
    }
    compared++;
    return older.comparedTo(newer, findings);
  }

  Report report(List<DocumentResult> documents) {
    Report plain = new Report(documents, "");
    if (!plain.fails() || !passesWithoutSource || kindsWithoutSource.isEmpty()) {
      return plain;
    }
    return new Report(documents,
        kindsWithoutSource.stream().map(kind -> kind.toString().replace(' ', '-')).collect(Collectors.joining(",", "--breaks=", "")));
  }

  List<String> warnings() {
    boolean several = compared > 1;
    List<String> warnings = new ArrayList<>(invalidBases);
    unusedExtensions
        .forEach(name -> warnings.add("--extensions: " + (several ? "no" : "neither") + " document has " + name + "; check its spelling"));
    if (!unknownCalls.isEmpty()) {
      warnings.add("--consumers: calls that match " + (several ? "no" : "neither") + " document: " + unknownCalls.size() + ", such as "
          + unknownCalls.stream().limit(UNKNOWN_CALLS_MAX).collect(Collectors.joining(", ")));
    }
    return warnings;
  }

  Approvals approvals() {
    return approvals;
  }
}
