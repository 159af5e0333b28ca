package dev.agwp.checks.run;

import static java.util.Objects.requireNonNull;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the tests of one suite. gotestsum and Gradle write each run of a retried test separately, and this class merges the runs. */
final class SuiteTests {
  private final Map<Integer, TestCase> byPosition = new LinkedHashMap<>();
  private final Map<List<String>, List<Integer>> failedPositions = new HashMap<>();
  private int nextPosition;

  /** Adds a test that is not a retry of another. */
  void add(TestCase test) {
    byPosition.put(nextPosition++, test);
  }

  /** Adds a run of the test with this identity. A pass replaces the test's earlier failures with one flaky test. */
  void addRun(List<String> identity, TestCase run) {
    if (run.failed()) {
      failedPositions.computeIfAbsent(identity, unused -> new ArrayList<>()).add(nextPosition);
    }
    List<Integer> failures = run.result() == TestCase.Result.PASSED ? failedPositions.remove(identity) : null;
    if (failures == null) {
      add(run);
      return;
    }
    List<TestCase> runs = new ArrayList<>();
    failures.forEach(position -> runs.add(requireNonNull(byPosition.remove(position))));
    runs.add(run);
    add(new TestCase(run.className(), run.name(), run.seconds(), TestCase.Result.FLAKY, runs.get(0).message(), runs.get(0).text(), runs));
  }

  List<TestCase> toList() {
    return List.copyOf(byPosition.values());
  }
}
