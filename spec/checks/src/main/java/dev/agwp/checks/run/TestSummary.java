package dev.agwp.checks.run;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The counts and first failures of a check's tests, as its job's {@code result.tests} has them.
 *
 * @param total including failed, skipped and flaky tests
 * @param flaky how many tests passed after a failure
 * @param flakes the names of the first flaky tests
 */
public record TestSummary(int total, int failed, int skipped, List<Failure> failures, int flaky, List<String> flakes) {
  private static final int MAX_FAILURES = 50;
  private static final int MAX_FLAKES = 10;
  private static final int MAX_NAME_LENGTH = 300;
  private static final int MAX_MESSAGE_LENGTH = 600;

  /** A failed test. Its message can have several lines. */
  public record Failure(String name, String message) {}

  public static TestSummary of(List<TestCase> tests) {
    List<TestCase> failed = tests.stream().filter(TestCase::failed).toList();
    List<TestCase> flaky = tests.stream().filter(test -> test.result() == TestCase.Result.FLAKY).toList();
    return new TestSummary(tests.size(), failed.size(), (int) tests.stream().filter(test -> test.result() == TestCase.Result.SKIPPED).count(),
        failed.stream().limit(MAX_FAILURES)
            .map(test -> new Failure(shorten(test.fullName(), MAX_NAME_LENGTH), shorten(test.reason(), MAX_MESSAGE_LENGTH))).toList(),
        flaky.size(), flaky.stream().limit(MAX_FLAKES).map(test -> shorten(test.fullName(), MAX_NAME_LENGTH)).toList());
  }

  /** Returns the summary in a job's result, if it has one. */
  public static Optional<TestSummary> inResult(JsonNode result) {
    return Optional.of(result.path("tests")).filter(tests -> tests.path("total").isInt())
        .map(tests -> new TestSummary(tests.get("total").asInt(), tests.path("failed").asInt(), tests.path("skipped").asInt(), tests.path("failures")
            .valueStream().limit(MAX_FAILURES).map(each -> new Failure(each.path("name").asText(), each.path("message").asText())).toList(),
            tests.path("flaky").asInt(), tests.path("flakes").valueStream().limit(MAX_FLAKES).map(JsonNode::asText).toList()));
  }

  private static String shorten(String text, int maxLength) {
    return text.codePointCount(0, text.length()) <= maxLength ? text : text.substring(0, text.offsetByCodePoints(0, maxLength - 3)) + "...";
  }

  /** Returns a phrase such as "1 of 297 tests failed". */
  public String headline() {
    int count = failed > 0 ? total : total - skipped;
    return (failed > 0 ? failed + " of " : "") + count + (count == 1 ? " test " : " tests ") + (failed > 0 ? "failed" : "passed")
        + (skipped > 0 ? ", " + skipped + " skipped" : "") + (flaky > 0 ? ", " + flaky + " flaky" : "");
  }

  /** Returns each failed test's name, followed by the indented lines of its message. */
  public List<String> failureLines() {
    Stream<String> listed = failures.stream().flatMap(each -> Stream.concat(Stream.of(each.name), each.message.lines().map(line -> "    " + line)));
    return Stream.concat(listed, failed > failures.size() ? Stream.of("and " + (failed - failures.size()) + " more") : Stream.empty()).toList();
  }
}
