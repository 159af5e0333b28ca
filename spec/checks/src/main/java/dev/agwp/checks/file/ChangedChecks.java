package dev.agwp.checks.file;

import static java.util.stream.Collectors.toMap;
import static java.util.stream.Collectors.toSet;

import dev.agwp.checks.run.RunSpec;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The checks of a commit that a pass of its base's checks does not cover.
 *
 * @param checks the new and changed checks, the checks after them, and the dependencies of both; in dependency order
 * @param notRun why each of the other new or changed checks must not run
 */
record ChangedChecks(List<Check> checks, Map<Check, String> notRun) {
  /** Each queue has its own workers, so the same name in another queue is another secret. */
  private record Secret(String queue, String name) {}

  /** Compares two lists of checks in dependency order. */
  static ChangedChecks between(List<Check> base, List<Check> own) {
    Map<String, Check> baseByName = base.stream().collect(toMap(Check::name, check -> check));
    Set<Secret> granted = base.stream().flatMap(ChangedChecks::secrets).collect(toSet());
    Set<String> selected = new HashSet<>();
    Map<Check, String> notRun = new LinkedHashMap<>();
    for (Check check : own) {
      Optional<String> obstacle = secrets(check).filter(secret -> !granted.contains(secret)).findFirst()
          .map(secret -> "it needs the secret " + secret.name() + ", which the base does not request in queue " + secret.queue())
          .or(() -> notRun.keySet().stream().map(Check::name).filter(check.after()::contains).findFirst()
              .map(name -> "it comes after " + name + ", which is not run"));
      Check original = baseByName.get(check.name());
      if (obstacle.isPresent()) {
        notRun.put(check, obstacle.get());
      } else if (original == null || !covers(original, check) || !Collections.disjoint(check.after(), selected)) {
        selected.add(check.name());
      }
    }
    addDependencies(own, selected);
    return new ChangedChecks(own.stream().filter(check -> selected.contains(check.name())).toList(), notRun);
  }

  /** Adds the direct and indirect dependencies of the selected checks. The checks are in dependency order. */
  static void addDependencies(List<Check> checks, Set<String> selected) {
    for (int i = checks.size() - 1; i >= 0; i--) {
      if (selected.contains(checks.get(i).name())) {
        selected.addAll(checks.get(i).after());
      }
    }
  }

  private static boolean covers(Check original, Check check) {
    return original.fields().equals(check.fields()) && original.hasPayloadOf(check.fields()) && (check.optional() || !original.optional());
  }

  private static Stream<Secret> secrets(Check check) {
    return check.isRun() ? RunSpec.of(check.payload()).secrets().stream().map(name -> new Secret(check.queue(), name)) : Stream.empty();
  }
}
