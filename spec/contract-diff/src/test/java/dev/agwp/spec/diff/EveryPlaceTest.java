package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.Contract;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Whatever a schema says is judged alike wherever it stands: what is sent may be loosened, what is answered may be tightened. */
final class EveryPlaceTest {
  private static final String NOTHING = "{type: string}";
  private static final Map<String, Boolean> SENT = Map.of("body", true, "property", true, "element", true, "parameter", true, "path", true,
      "answer", false, "answered property", false, "answered element", false, "header", false);

  /** A document in which one schema is another at one place. */
  private static Contract with(String place, String schema) {
    Map<String, String> at = Map.of(place, schema);
    return Contract.parse("""
        openapi: 3.1.0
        info: {title: Places, version: 1.0.0}
        paths:
          /a/{path}:
            post:
              parameters:
              - {name: parameter, in: query, schema: %s}
              - {name: path, in: path, required: true, schema: %s}
              requestBody: {content: {application/json: {schema: %s}, text/plain: {schema: {type: object, properties: {a: %s, b: {items: %s}}}}}}
              responses:
                '200':
                  description: x
                  headers: {A: {schema: %s}}
                  content: {application/json: {schema: %s}, text/plain: {schema: {type: object, properties: {a: %s, b: {items: %s}}}}}
        """.formatted(List.of("parameter", "path", "body", "property", "element", "header", "answer", "answered property", "answered element")
        .stream().map(each -> at.getOrDefault(each, NOTHING)).toArray()));
  }

  /** The second allows less than the first. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      type: string                              | type: string, maxLength: 5
      type: string, maxLength: 9                | type: string, maxLength: 5
      type: string                              | type: string, minLength: 5
      type: string, minLength: 2                | type: string, minLength: 5
      type: string                              | type: string, pattern: a
      type: string                              | type: string, enum: [a, b]
      type: string, enum: [a, b, c]             | type: string, enum: [a, b]
      type: string, enum: [a, b]                | type: string, const: a
      type: string                              | type: string, const: a
      type: string                              | type: string, format: uuid
      type: [string, integer]                   | type: string
      type: number                              | type: integer
      type: integer                             | type: integer, maximum: 9
      type: integer, maximum: 9                 | type: integer, maximum: 5
      type: integer                             | type: integer, minimum: 5
      type: integer, minimum: 5                 | type: integer, minimum: 9
      type: number                              | type: number, exclusiveMaximum: 9
      type: number, exclusiveMaximum: 9         | type: number, exclusiveMaximum: 5
      type: number, exclusiveMinimum: 5         | type: number, exclusiveMinimum: 9
      type: number, maximum: 9                  | type: number, exclusiveMaximum: 9
      type: integer                             | type: integer, multipleOf: 5
      type: integer, multipleOf: 5              | type: integer, multipleOf: 10
      type: array                               | type: array, maxItems: 5
      type: array, maxItems: 9                  | type: array, maxItems: 5
      type: array                               | type: array, minItems: 5
      type: array, minItems: 5                  | type: array, minItems: 9
      type: array                               | type: array, uniqueItems: true
      type: array                               | type: array, contains: {const: a}
      type: array, contains: {const: a}         | type: array, contains: {const: a}, minContains: 2
      type: array, contains: {const: a}         | type: array, contains: {const: a}, maxContains: 2
      type: array                               | type: array, items: {type: string}
      type: array, items: {type: string}        | type: array, items: {type: string, maxLength: 5}
      type: object                              | type: object, maxProperties: 5
      type: object, maxProperties: 9            | type: object, maxProperties: 5
      type: object                              | type: object, minProperties: 5
      type: object                              | type: object, required: [a]
      type: object, properties: {a: {}}         | type: object, properties: {a: {}}, required: [a]
      type: object                              | type: object, dependentRequired: {a: [b]}
      type: object                              | type: object, propertyNames: {maxLength: 5}
      type: object, additionalProperties: {}    | type: object, additionalProperties: {type: string}
      type: object                              | type: object, patternProperties: {a: {type: string}}
      type: object                              | type: object, not: {required: [a]}
      oneOf: [{const: a}, {type: integer}]      | type: integer
      anyOf: [{type: array}, {type: object}]    | type: array
      type: string                              | allOf: [{type: string}, {maxLength: 5}]
      type: object                              | type: object, allOf: [{required: [a]}]
      """)
  void what_is_sent_may_be_loosened_and_what_is_answered_tightened_at_every_place(String loose, String tight) {
    SENT.forEach((place, sent) -> {
      Contract more = with(place, "{" + loose + "}");
      Contract less = with(place, "{" + tight + "}");
      assertThat(breaksOldClients(more, less)).as("tightened in " + place).isEqualTo(sent);
      assertThat(breaksOldClients(less, more)).as("loosened in " + place).isEqualTo(!sent);
    });
  }

  @Test
  void null_matters_only_in_bodies() {
    SENT.forEach((place, sent) -> {
      boolean inBody = !List.of("parameter", "path", "header").contains(place);
      Contract nullable = with(place, "{type: [string, 'null']}");
      assertThat(breaksOldClients(nullable, with(place, NOTHING))).as("removed in " + place).isEqualTo(inBody && sent);
      assertThat(breaksOldClients(with(place, NOTHING), nullable)).as("added in " + place).isEqualTo(inBody && !sent);
    });
  }

  private static boolean breaksOldClients(Contract before, Contract after) {
    return ContractDiff.between(before, after).stream().anyMatch(change -> change.rule().breaks().contains(Breaks.OLD_CLIENTS));
  }
}
