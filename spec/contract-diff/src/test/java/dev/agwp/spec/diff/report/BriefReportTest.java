package dev.agwp.spec.diff.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.diff.gate.Run;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The table and Markdown reports without {@code --all}. */
final class BriefReportTest {
  private static final String LIMIT = "{name: limit, in: query, schema: {maximum: <100|50>}}";
  private static final String RENAMED = "  /renamed: {get: {operationId: <old|new>}}\n";

  @TempDir
  private Path directory;

  @Test
  void table_groups_equal_changes_puts_the_worst_first_and_counts_descriptions() throws IOException {
    write(RENAMED + operations(45, i -> "description: <Old|New> text., parameters: [" + LIMIT + "]") + "<|  /new: {get: {}}>\n");

    assertThat(run().output()).isEqualTo("""
        92 changes, 46 breaking.

        error [request-limit-tightened] breaks old clients (45 changes)
          Changed `maximum` of query parameter `limit` of `GET /p0`, `GET /p1`, `GET /p2`, `GET /p3`, `GET /p4` and 40 more from `100` to `50`. \
        Some requests that were valid will be rejected.
          at new.yaml:5, new.yaml:6, new.yaml:7 and 42 more; `--all` lists each change

        error [operation-id-changed] breaks generated source
          Changed the operation ID of `GET /renamed` from `old` to `new`. The generated method will be renamed.
          at new.yaml:4

        46 compatible changes, including 1 new operation
          - Added operation `GET /new`. [operation-added]
          - 45 description edits.

        Failed: 46 failing, 46 compatible. `--all` lists each change.
        To accept intended changes, run `contract-diff accept --justification TEXT` with the same arguments.
        """);
    assertThat(run("--format=markdown").output()).containsOnlyOnce("Changed `maximum`").doesNotContain("New text")
        .containsSubsequence("(45 changes)", "operation-id-changed", "45 description edits.", "\nFailed: 46 failing, 46 compatible.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=table", "--format=markdown"})
  void failures_that_do_not_fit_are_counted_and_all_lists_them(String format) throws IOException {
    write(operations(30, i -> "description: <Old|New>., parameters: [" + LIMIT.replace("limit", "limit" + i) + "]"));

    String brief = run(format).output();
    assertThat(brief.lines().filter(line -> line.contains("Changed `maximum`"))).hasSize(8);
    assertThat(brief).contains("22 more, which `--all` lists.");
    assertThat(run(format, "--all").output().lines().filter(line -> line.contains("Changed "))).hasSize(60);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=table", "--format=markdown"})
  void description_edit_is_shown_if_its_severity_is_raised(String format) throws IOException {
    write(operations(1, i -> "description: <Old|New> text."));

    assertThat(run(format).output()).contains("1 description edit.", "Passed: 0 failing, 1 compatible.").doesNotContain("New text");
    assertThat(run(format, "--severity=description-changed=warning").output()).contains("New text", "Passed: 0 failing, 1 allowed,");
    assertThat(run(format, "--severity=description-changed=error").output()).contains("New text", "Failed: 1 failing");
  }

  @Test
  void signatures_that_change_for_the_same_reason_share_a_line() throws IOException {
    write(operations(12, i -> "operationId: get" + i + "<|, parameters: [{name: trace, in: query, schema: {type: string}}]>"));

    assertThat(run().output()).containsOnlyOnce("Changed the generated method").contains("`GET /p4` and 7 more. The new argument is `trace`.");
  }

  @Test
  void removed_operations_are_grouped_by_whether_they_were_deprecated() throws IOException {
    write("  /kept: {get: {}}\n<" + operations(4, i -> "deprecated: " + (i < 2)) + "|>");

    assertThat(run().output()).contains("`GET /p0` and `GET /p1`. It was deprecated.", "`GET /p2` and `GET /p3`. It was not deprecated.");
  }

  @Test
  void accepted_change_is_not_grouped_with_an_equal_failing_one() throws IOException {
    write(operations(2, i -> "parameters: [" + LIMIT + "]"));
    Files.writeString(directory.resolve("accepted.yaml"), """
        - {rule: request-limit-tightened, place: get /p0 limit, before: maximum 100, after: maximum 50, version: 1.0.0,
           justification: No client requests more than 50.}
        """);

    assertThat(run("--accepted=accepted.yaml").output())
        .containsSubsequence("error [", "of `GET /p1` from", "info [", "of `GET /p0` from", "Accepted: No client", "Failed: 1 failing, 1 allowed");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --format=table                        | old-clients,wire-only
      --format=markdown                     | old-clients,wire-only
      --version-rule                        | old-clients,wire-only
      --breaks=generated-source,old-servers | old-servers
      """)
  void failure_of_generated_source_alone_ends_with_the_option_that_passes(String option, String kinds) throws IOException {
    write(RENAMED);
    Files.writeString(directory.resolve("new.yaml"), Files.readString(directory.resolve("new.yaml")).replace("1.0.0", "1.1.0"));

    Run run = run(option);

    assertThat(run.status()).isOne();
    assertThat(run.output()).endsWith("use `--breaks=" + kinds + "`.\n");
    assertThat((option.startsWith("--breaks") ? run("--breaks=" + kinds) : run(option, "--breaks=" + kinds)).status()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"--severity=operation-id-changed=error", "--breaks=generated-source", "--version-rule", "--breaks=old-clients"})
  void no_option_is_suggested_unless_it_turns_a_failure_into_a_pass(String option) throws IOException {
    write(RENAMED);

    assertThat(run(option).output()).contains("operation-id-changed").doesNotContain("--breaks");
  }

  private static String operations(int count, IntFunction<String> content) {
    return IntStream.range(0, count).mapToObj(i -> "  /p" + i + ": {get: {" + content.apply(i) + "}}\n").collect(Collectors.joining());
  }

  private void write(String paths) throws IOException {
    Pair.write(directory, "openapi: 3.0.3\ninfo: {title: Shop, version: 1.0.0}\npaths:\n" + paths);
  }

  private Run run(String... options) {
    return new Pair(directory).run(options);
  }
}
