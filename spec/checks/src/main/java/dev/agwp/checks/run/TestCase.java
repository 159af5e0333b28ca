package dev.agwp.checks.run;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One test of a JUnit report.
 *
 * @param seconds as the report writes it, or the empty string
 * @param message the short reason of a failure, an error or a skip
 * @param text its details, such as a stack trace
 * @param runs the failures and the pass of a flaky test, if the report lists them as separate tests
 */
public record TestCase(String className, String name, String seconds, Result result, String message, String text, List<TestCase> runs) {
  /** A {@code FLAKY} test passed after a failure. The last three constants are named after their XML elements. */
  public enum Result {
    PASSED, FLAKY, FAILURE, ERROR, SKIPPED
  }

  private static final int MESSAGE_LINES = 8;

  public TestCase(String className, String name, String seconds, Result result, String message, String text) {
    this(className, name, seconds, result, message, text, List.of());
  }

  /** Returns the tests with each run as a test of its own. If the runner failed, runs with the same name may be different tests. */
  public static List<TestCase> separateRuns(List<TestCase> tests) {
    return tests.stream().flatMap(test -> test.runs.isEmpty() ? Stream.of(test) : test.runs.stream()).toList();
  }

  public boolean failed() {
    return result == Result.FAILURE || result == Result.ERROR;
  }

  /** Jest repeats the name as the class name. */
  public String fullName() {
    return className.isBlank() || name.strip().startsWith(className.strip()) ? name.strip() : className + "." + name;
  }

  /** Returns the first lines that say why the test failed. Jest has no message, and go-junit-report's is only "Failed". */
  public String reason() {
    boolean informative = message.strip().contains(" ") || text.isBlank();
    return (informative ? message : text).stripIndent().lines().filter(line -> !line.isBlank() && !line.matches("\\s+at \\S.*"))
        .limit(MESSAGE_LINES).collect(Collectors.joining("\n"));
  }
}
