package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Extensions as rules, and the period of notice. */
final class PolicyTest {
  private static final String SHOP = """
      openapi: 3.1.0
      <root>
      info: {version: 1.0.0, <info>}
      paths:
        /orders:
          <path>
          post:
            operationId: order
            <operation>
            parameters: [{name: dry, in: query, <parameter>}]
            responses: {'200': {content: {application/json: {schema: {$ref: '#/components/schemas/Order'}}}, <response>}}
      webhooks: {paid: {post: {<webhook>}}}
      components:
        schemas:
          Order:
            allOf:
            - properties: {parent: {allOf: [{$ref: '#/components/schemas/Order'}]}, id: {<property>}}
      """;

  @TempDir
  private Path folder;

  private static String shop(String where, String text) {
    return SHOP.replace("<" + where + ">", text).replaceAll("<\\w+>", "");
  }

  private Run compare(String before, String after, String settings) throws IOException {
    Files.writeString(folder.resolve("old.yaml"), before);
    Files.writeString(folder.resolve("new.yaml"), after);
    Files.writeString(folder.resolve("contract-diff.yaml"), settings);
    return Run.in(folder, "old.yaml", "new.yaml", "--format", "oneline");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      added   | x-a: [r]          | x-a: [r, w] | loosened
      added   | x-a: false        | x-a: true   | loosened
      removed | x-a: {a: 1, b: 2} | x-a: {a: 1} | loosened
      removed | x-a: r            | ''          | loosened
      raised  | x-a: 9            | x-a: 10     | loosened
      lowered | x-a: 10           | x-a: 9      | loosened
      lowered | ''                | x-a: 9      | loosened
      changed | x-a: one          | x-a: two    | tightened
      """)
  void an_extension_breaks_in_the_direction_that_the_configuration_names(String when, String was, String is, String back) throws IOException {
    String settings = "extensions: {x-a: " + when + "}";

    Run forth = compare(shop("operation", was), shop("operation", is), settings);

    assertThat(forth.status()).isEqualTo(1);
    assertThat(forth.output()).hasLineCount(1).contains("`x-a` of `POST /orders`", "[extension-tightened]");
    assertThat(compare(shop("operation", is), shop("operation", was), settings).output()).hasLineCount(1).contains("[extension-" + back + "]");
  }

  @ParameterizedTest
  @CsvSource({"root, 2, x-a", "info, 3, info x-a", "path, 7, order x-a", "operation, 9, order x-a", "parameter, 10, order dry x-a",
      "response, 11, order 200 x-a", "webhook, 12, webhook paid post x-a", "property, 17, Order.id x-a"})
  void a_named_extension_is_compared_wherever_it_stands(String where, int line, String place) throws IOException {
    assertThat(compare(shop(where, "x-a: 1"), shop(where, "x-a: 2"), "extensions: {x-a: changed}").output())
        .hasLineCount(1).startsWith("new.yaml:" + line + ": error: Changed `x-a`").contains("from `1` to `2`");
    assertThat(Run.in(folder, "old.yaml", "new.yaml", "--format", "accepted").output()).contains("place: \"" + place + "\"");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {allOf: [{x-a: 1}, {x-a: 5}]}                          | {allOf: [{x-a: 2}, {x-a: 5}]}
      {x-a: 5, allOf: [{allOf: [{x-a: 1}]}]}                 | {x-a: 5, allOf: [{allOf: [{x-a: 2}]}]}
      {allOf: [{items: {x-a: 1}}, {items: {x-a: 5}}]}        | {allOf: [{items: {x-a: 2}}, {items: {x-a: 5}}]}
      {allOf: [{x-a: 1}, {type: object}]}                    | {x-a: 2, type: object}
      {oneOf: [{minimum: 0, x-a: 1}, {maximum: 0, x-a: 5}]}  | {oneOf: [{maximum: 0, x-a: 5}, {minimum: 0, x-a: 2}]}
      {oneOf: [{minimum: 0, x-a: 1}, {maximum: 0, x-a: 2}]}  | {oneOf: [{maximum: 0, x-a: 2}, {minimum: 0, x-a: 2}]}
      {allOf: [{title: a, x-a: 1}, {x-a: 2}]}                | {allOf: [{title: a, x-a: 2}, {x-a: 2}]}
      """)
  void an_extension_is_found_in_any_member_and_whatever_the_order_of_variants(String was, String is) throws IOException {
    Run run = compare(taking(was), taking(is), "extensions: {x-a: raised}");

    assertThat(run.output().lines().filter(line -> line.contains("[extension-"))).singleElement().asString()
        .contains("from `1` to `2`", "tightened");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {allOf: [{x-a: 1}, {x-a: 5}]} | {allOf: [{$ref: '#/components/schemas/One'}, {x-a: 5}]}
      {oneOf: [{x-a: 1}, {properties: {p: true}, x-a: 5}]} | {oneOf: [{properties: {p: false}, x-a: 1}, {properties: {p: true, q: {}}, x-a: 5}]}
      """)
  void an_extension_has_not_changed_where_its_member_is_given_a_name_or_its_variant_grows(String was, String is) throws IOException {
    Run run = compare(taking(was), taking(is), "extensions: {x-a: changed}");

    assertThat(run.errors()).isEmpty();
    assertThat(run.output()).doesNotContain("[extension-");
  }

  private static String taking(String schema) {
    return "openapi: 3.1.0\ncomponents: {schemas: {One: {x-a: 1}}}\npaths: {/x: {post: {requestBody: {content: {application/json: {schema: "
        + schema + "}}}}}}";
  }

  @Test
  void a_policy_that_cannot_be_applied_says_what_to_write() throws IOException {
    String before = shop("info", "x-a: one");
    String after = shop("info", "x-a: two");

    assertThat(compare(before, after, "extensions: {x-b: changed}").errors()).contains("neither document has x-b");
    assertThat(compare(before, after, "extensions: {a: changed}").errors()).contains("names that begin with x-");
    assertThat(compare(before, after, "extensions: {x-a: grown}").errors()).contains("changed, added, removed, raised, lowered");
    assertThat(compare(before, after, "extensions: {x-a: raised}").errors()).contains("not a number");
    assertThat(compare(before, after, "deprecation-days: -1").errors()).contains("must be 0 or more");
  }

  /** Days count from today; without the first, the deprecation has no date. */
  private static String deprecated(Integer since, int sunset) {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    return shop("operation", "deprecated: true\n      x-sunset: " + today.plusDays(sunset)
        + (since == null ? "" : "\n      x-deprecated-since: " + today.plusDays(since)));
  }

  @ParameterizedTest
  @CsvSource({"0, 89, 1", "0, 90, 0", ", 89, 1", ", 91, 0", ", -1, 1"})
  void a_sunset_leaves_callers_the_days_of_notice(Integer since, int sunset, int status) throws IOException {
    Run run = compare(shop("operation", ""), deprecated(since, sunset), "deprecation-days: 90");

    assertThat(run.status()).isEqualTo(status);
    assertThat(run.output().contains("[sunset-too-soon]")).isEqualTo(status == 1);
  }

  @ParameterizedTest
  @CsvSource({"-90, -1, retired, 0", ", -1, retired, 0", "-88, -1, removed, 1", "-200, 1, removed, 1"})
  void an_operation_may_go_once_its_sunset_and_its_notice_are_over(Integer since, int sunset, String rule, int status) throws IOException {
    String without = shop("operation", "").replaceFirst("(?s)paths:.*(?=webhooks:)", "");

    Run run = compare(deprecated(since, sunset), without, "deprecation-days: 90");

    assertThat(run.output()).contains("[operation-" + rule + "]");
    assertThat(run.status()).isEqualTo(status);
    assertThat(compare(deprecated(since, sunset), without, "").status()).isEqualTo(1);
  }
}
