package dev.agwp.spec.diff.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes the reports call compatible, and in which order they list them. */
final class CompatibleChangesTest {
  private static final String MANY_KINDS = """
        /orders:
          post:
            description: <Old|New>.
            x-error-codes: {<|late: Too late.>}
            parameters:
              - {name: size, in: query, schema: {type: integer, maximum: <5|9><|, default: 1>}}
              - {name: sort, in: query, schema: {type: string, enum: [up<|, down>]}}
              <|- {name: note, in: query, schema: {type: string}}>
            responses:
              '200': {description: OK, content: {application/json: {schema: {type: object, properties: {a: {}<|, b: {}>}}}}}
              <|'404': {description: Missing}>
        /last: {get: {deprecated: <false|true>}}
      """;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"--format=table", "--format=markdown"})
  void new_operations_are_all_named_and_come_before_other_changes(String format) throws IOException {
    String report = pair(MANY_KINDS + repeat(14, "<|  /new#: {get: {}}>") + "<|webhooks: {paid: {post: {}}}>\n")
        .run(format, "--breaks=old-clients").output();

    assertThat(report).contains(repeat(14, "`GET /new#`").split("\n")).containsSubsequence("including 14 new operations and 1 new webhook",
        "operation-added", "webhook-added", "operation-deprecated", "parameter-added", "response-property-added", "request-enum-value-added");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=markdown", "--format=html"})
  void full_reports_rank_compatible_changes(String format) throws IOException {
    assertThat(pair(MANY_KINDS + "<|  /new: {get: {}}>\n").run(format, "--all").output())
        .containsSubsequence("operation-added", "operation-deprecated", "parameter-added", "error-code-added", "description-changed");
  }

  @Test
  void new_operations_that_do_not_fit_are_counted() throws IOException {
    assertThat(pair(MANY_KINDS + repeat(40, "<|  /new#: {get: {}}>")).run().output())
        .contains("including 40 new operations", "operation-deprecated").containsOnlyOnce("[operation-added, 15 more]");
  }

  @Test
  void changelog_has_one_item_for_a_status_that_many_operations_gain() throws IOException {
    String changelog = pair(repeat(20, "  /p#: {get: {responses: {'200': {description: OK}<|, '401': {description: No}>}}}"))
        .run("--format=changelog").output();

    assertThat(changelog).containsOnlyOnce("401").contains("and 15 more");
  }

  @ParameterizedTest
  @ValueSource(strings = {"table", "markdown", "changelog", "html", "junit"})
  void change_for_old_servers_is_a_break_only_if_that_kind_is_selected(String format) throws IOException {
    Pair pair = pair("  /p: {get: {parameters: [{name: size, in: query, schema: {type: integer, maximum: <5|9>}}]}}\n");

    assertThat(pair.run("--format=" + format).output()).contains("request-limit-loosened").doesNotContain("breaks old", "Breaking", "<skipped");
    assertThat(pair.run("--format=" + format, "--breaks=old-servers").output()).contains("breaks old servers").doesNotContain("Compatible");
  }

  @ParameterizedTest
  @ValueSource(strings = {"--format=table", "--format=markdown", "--format=html"})
  void uncompared_change_is_never_called_compatible(String format) throws IOException {
    Pair pair = uncompared();

    for (String all : new String[] {"--all=false", "--all=true"}) {
      assertThat(pair.run(format, all, "--severity=not-compared=info").output()).contains("1 not compared.")
          .doesNotContain("1 compatible", "Compatible");
    }
  }

  @Test
  void failing_uncompared_change_has_an_entry_to_accept_and_is_in_the_changelog() throws IOException {
    assertThat(uncompared().run("--format=accepted").output()).contains("rule: not-compared");
    assertThat(uncompared().run("--format=changelog").output()).contains("not-compared").doesNotContain("No changes");
  }

  private Pair uncompared() throws IOException {
    return pair("  /p: {get: {parameters: [{name: q, in: query, schema: {$recursiveRef: '<#|#/a>'}}]}}\n");
  }

  private static String repeat(int count, String line) {
    return IntStream.range(0, count).mapToObj(i -> line.replace("#", String.valueOf(i)) + "\n").collect(Collectors.joining());
  }

  private Pair pair(String paths) throws IOException {
    return Pair.write(directory, "openapi: 3.1.0\ninfo: {title: Shop, version: 1.0.0}\npaths:\n" + paths);
  }
}
