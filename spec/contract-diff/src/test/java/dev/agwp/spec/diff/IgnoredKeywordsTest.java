package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.Contract;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** OpenAPI 3.0 ignores keywords beside a reference, but a change to them is compared as its author means it. */
final class IgnoredKeywordsTest {
  private static Contract contract(String message, String keywords) {
    String content = "{content: {application/json: {schema: {required: [a], properties: {a: {$ref: '#/components/schemas/A', " + keywords + "}}}}}}";
    return Contract.parse("""
        openapi: 3.0.3
        paths: {/x: {post: {%s}}}
        components: {schemas: {A: {type: string, maxLength: 9}}}
        """.formatted(message.equals("request") ? "requestBody: " + content : "responses: {'200': " + content + "}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      response | ''             | nullable: true                 | response-null-allowed
      response | nullable: true | nullable: true, description: a | ''
      response | ''             | writeOnly: true                | response-write-only
      response | ''             | readOnly: true                 | ''
      request  | nullable: true | ''                             | request-null-refused
      request  | ''             | nullable: true                 | ''
      request  | ''             | maxLength: 5                   | request-limit-tightened
      request  | ''             | type: string, maxLength: 9     | ''
      request  | ''             | enum: [a]                      | request-enum-closed
      request  | ''             | readOnly: true                 | request-read-only
      request  | readOnly: true | ''                             | request-required-property-added
      """)
  void a_changed_keyword_is_compared(String message, String before, String after, String rule) {
    assertThat(ContractDiff.between(contract(message, before), contract(message, after)).stream().map(Change::rule)
        .filter(found -> found.breaks().contains(Breaks.OLD_CLIENTS)).map(Rule::id).collect(Collectors.joining(", "))).isEqualTo(rule);
  }
}
