package dev.agwp.spec.diff.report;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Changes under one rule whose sentences differ in at most one name or value, so that one sentence describes them all.
 *
 * @param varying the index of that name or value in {@link Prose#split}
 */
record ChangeGroup(List<Finding> findings, int varying) {
  private static final int NAMES_MAX = 5;
  private static final int LOCATIONS_MAX = 3;
  private static final int VALUE_CHARS_MAX = 160;

  /** A sentence without its varying part, and the other text that must be equal within a group. */
  private record Template(List<String> parts, int varying, String remarks) {}

  /** Puts each finding into the largest group that it fits. The groups are in the order of their first findings. */
  static List<ChangeGroup> of(List<Finding> findings) {
    Map<Template, Integer> sizes = new HashMap<>();
    findings.stream().flatMap(ChangeGroup::templates).forEach(template -> sizes.merge(template, 1, Integer::sum));
    Map<Template, List<Finding>> groups = new LinkedHashMap<>();
    for (Finding finding : findings) {
      Template largest = templates(finding).max(Comparator.comparing((Template each) -> sizes.getOrDefault(each, 0))).orElseThrow();
      groups.computeIfAbsent(largest, key -> new ArrayList<>()).add(finding);
    }
    return groups.entrySet().stream().map(group -> new ChangeGroup(group.getValue(), group.getKey().varying())).toList();
  }

  private static Stream<Template> templates(Finding finding) {
    List<String> parts = parts(finding);
    String remarks = finding.change().detail() + "\n" + finding.remarks();
    Stream<Template> withGap = IntStream.range(0, parts.size() / 2).mapToObj(span -> {
      List<String> rest = new ArrayList<>(parts);
      rest.remove(2 * span + 1);
      return new Template(rest, 2 * span + 1, remarks);
    });
    return Stream.concat(Stream.of(new Template(parts, 0, remarks)), withGap);
  }

  /** No two methods have the same signature, so a group omits the signatures if the detail states what changed. */
  private static List<String> parts(Finding finding) {
    String sentence = finding.explanation().sentence();
    Change change = finding.change();
    return Prose.split(change.rule() != Rule.GENERATED_SIGNATURE_CHANGED || change.detail().isEmpty() ? sentence
        : sentence.replace(" from " + Prose.code(change.before()) + " to " + Prose.code(change.after()), ""));
  }

  /** For example "Added query parameter `limit` to `GET /a`, `GET /b` and 43 more." Long values are truncated. */
  String sentence() {
    List<String> names = names();
    List<String> parts = new ArrayList<>(findings.size() == 1 ? Prose.split(findings.get(0).explanation().sentence()) : parts(findings.get(0)));
    parts.set(varying, Prose.list(names, NAMES_MAX));
    return Prose.render(String.join("", parts), UnaryOperator.identity(), value -> Prose.code(Prose.truncated(value, VALUE_CHARS_MAX)));
  }

  private List<String> names() {
    return findings.stream().map(finding -> parts(finding).get(varying)).distinct().toList();
  }

  /** @param reason the consequence; empty if the report states it elsewhere */
  String message(String reason) {
    Finding first = findings.get(0);
    List<String> usedBy = findings.stream().flatMap(finding -> finding.explanation().usedBy().stream()).distinct().toList();
    return Finding.line(Finding.sentences(sentence(), first.change().detail(), reason, Explanation.usage(usedBy), first.remarks()));
  }

  String locations(UnaryOperator<String> quote) {
    if (findings.size() == 1) {
      return findings.get(0).locations(quote);
    }
    List<String> locations = findings.stream().map(finding -> finding.location().toString()).distinct().map(quote).toList();
    return Prose.list(locations, LOCATIONS_MAX) + (names().size() > NAMES_MAX ? "; `--all` lists each change" : "");
  }
}
