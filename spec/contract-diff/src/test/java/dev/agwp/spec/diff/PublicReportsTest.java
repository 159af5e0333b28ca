package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.Contract;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;

/** What people reported of other tools that compare contracts, and what ours says. */
final class PublicReportsTest {
  private static final String SHARED = """
      components:
        schemas:
          Named: {type: object, required: [a], properties: {a: {type: string}}}
          Tree: {type: object, properties: {children: {type: array, items: {$ref: '#/components/schemas/Tree'}}}}
      """;

  /** @param where the text stands: a path with its operations, or the schema of what is sent or answered */
  private static Contract contract(String version, String where, String text) {
    String path = switch (where) {
      case "sent" -> "/x: {post: {requestBody: {content: {application/json: {schema: {" + text + "}}}}}}";
      case "answered" -> "/x: {get: {responses: {'200': {content: {application/json: {schema: {" + text + "}}}}}}}";
      default -> text;
    };
    return Contract.parse("openapi: " + version + "\ninfo: {version: 1.0.0}\npaths:\n  " + path + "\n" + SHARED);
  }

  /** Whether old clients break, nobody does, or there is nothing to tell. */
  private static String judged(Contract before, Contract after) {
    List<Change> changes = Mutation.between(before, after);
    boolean breaks = changes.stream().anyMatch(change -> change.rule().breaks().contains(Breaks.OLD_CLIENTS));
    return changes.isEmpty() ? "silent" : breaks ? "breaks" : "compatible";
  }

  @ParameterizedTest
  @CsvFileSource(resources = "public-reports.csv", delimiter = '|', useHeadersInDisplayName = true)
  void what_others_got_wrong_is_judged_by_what_callers_see(String report, String judged, String where, String before, String after) {
    assertThat(judged(contract("3.1.0", where, before), contract("3.1.0", where, after))).as(report).isEqualTo(judged);
  }

  /** oasdiff/oasdiff#606, #714: the same, written as each version of OpenAPI does. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      type: number, minimum: 1, exclusiveMinimum: true | type: number, exclusiveMinimum: 1
      type: string, nullable: true                     | type: [string, 'null']
      type: string, format: byte                       | type: string, contentEncoding: base64
      """)
  void an_upgrade_from_3_0_to_3_1_changes_nothing_by_itself(String before, String after) {
    assertThat(judged(contract("3.0.3", "sent", before), contract("3.1.0", "sent", after))).isEqualTo("silent");
  }
}
