package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Settings that name a general rule also cover the rules that refine it. */
final class RefinedRuleSettingsTest {
  @TempDir
  private Path directory;

  @BeforeEach
  void removeParameterAfterItsSunset() throws IOException {
    Files.writeString(directory.resolve("old.yaml"), shop("parameters: [{name: q, in: query, deprecated: true, x-sunset: 2020-01-01}]"));
    Files.writeString(directory.resolve("new.yaml"), shop(""));
  }

  private static String shop(String operation) {
    return "openapi: 3.1.0\ninfo: {version: 1.0.0}\npaths: {/orders: {get: {" + operation + "}}}";
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      parameter-removed=error                         | info [parameter-retired]
      parameter-removed=none                          | No differences
      parameter-removed=none,parameter-retired=error  | error [parameter-retired]
      """)
  void notice_period_allows_a_retirement_unless_its_own_severity_is_set(String severity, String expected) {
    assertThat(Run.in(directory, "old.yaml", "new.yaml", "--deprecation-days=30", "--severity", severity).output()).contains(expected);
  }

  @Test
  void refined_rule_inherits_severity_and_accepted_breaks() throws IOException {
    Files.writeString(directory.resolve("old.yaml"), shop("parameters: [{name: q, in: query, schema: {pattern: '(a+)\\1'}}]"));
    Files.writeString(directory.resolve("new.yaml"), shop("parameters: [{name: q, in: query, schema: {pattern: '(a*)\\1'}}]"));
    String entry = Run.in(directory, "old.yaml", "new.yaml", "--format=accepted").output();
    assertThat(entry).contains("request-pattern-undecided");
    Files.writeString(directory.resolve("accepted.yaml"),
        entry.replace("request-pattern-undecided", "request-limit-tightened").strip() + " The new pattern is wider.");

    assertThat(Run.in(directory, "old.yaml", "new.yaml", "--severity=request-limit-tightened=warning").output())
        .contains("warning [request-pattern-undecided]");
    assertThat(Run.in(directory, "old.yaml", "new.yaml", "--accepted=accepted.yaml").errors())
        .isEqualTo("All breaking changes are accepted by accepted.yaml.\n");
  }

  @Test
  void allowing_a_regrouping_does_not_allow_a_removed_field() throws IOException {
    Files.writeString(directory.resolve("old.yaml"), shop("parameters: [{name: paging, in: query, schema: {properties: {page: {}, size: {}}}}]"));
    Files.writeString(directory.resolve("new.yaml"), shop("parameters: [{name: page, in: query, schema: {}}]"));

    assertThat(Run.in(directory, "old.yaml", "new.yaml", "--severity=parameter-regrouped=none", "--format=oneline").output())
        .contains("error: Removed parameter `size` from `GET /orders`.");
  }

  @Test
  void sdk_extension_needs_no_new_version() throws IOException {
    Files.writeString(directory.resolve("old.yaml"), shop("x-page: cursor"));

    Run run = Run.in(directory, "old.yaml", "new.yaml", "--version-rule");

    assertThat(run.output()).contains("sdk-extension-removed");
    assertThat(run.status()).isZero();
  }
}
