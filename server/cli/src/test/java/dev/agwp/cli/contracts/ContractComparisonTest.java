package dev.agwp.cli.contracts;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.agwp.spec.text.YamlDocument;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ContractComparisonTest {
  private static final String OBJECT = "properties: {a: {type: string}}";
  private static final String INLINE = """
      openapi: 3.1.0
      info: {title: Orders, version: '1'}
      paths:
        /charge:
          post:
            operationId: charge
            requestBody:
              content:
                application/json:
                  schema: {type: object, %s}
            responses:
              '200':
                description: Charged
                content:
                  application/json:
                    schema: {type: object, %s}
      """;
  private static final String NAMED = """
      openapi: 3.1.0
      info: {title: Orders, version: '1'}
      paths:
        /charge:
          post:
            requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Charge'}}}}
            responses: {'200': {description: Charged, content: {application/json: {schema: {$ref: '#/components/schemas/Payment'}}}}}
      components:
        schemas:
          Charge: {type: object, %s}
          Payment: {type: object, %s}
      """;

  /** Each row has the old and the new schema of a field, and the programs that break if the field is in the payload and in the result. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      type: string                    | type: string, description: Note   | ''                | ''
      type: string                    | type: string, deprecated: true    | ''                | ''
      type: string                    | type: string, x-sunset: soon      | ''                | ''
      enum: [a, b]                    | enum: [a, b, c]                   | workers           | readers
      enum: [a, b, c]                 | enum: [a, b]                      | producers         | workers
      enum: [a, b]                    | enum: [a, c]                      | producers workers | workers readers
      type: string                    | type: string, enum: [a]           | producers         | workers
      type: string, enum: [a]         | type: string                      | workers           | readers
      maxLength: 5                    | maxLength: 9                      | workers           | readers
      maxLength: 9                    | maxLength: 5                      | producers         | workers
      maxLength: 9, readOnly: true    | maxLength: 5, readOnly: true      | producers         | workers
      maximum: 9007199254740993.5     | maximum: 9007199254740993.4       | producers         | workers
      maximum: 10                     | maximum: 10.0                     | ''                | ''
      multipleOf: 2                   | multipleOf: 3                     | producers workers | workers readers
      pattern: ^[a-z]+$               | pattern: ^[a-z][a-z]*$            | ''                | ''
      pattern: ^[a-z]+$               | pattern: ^[a-z0-9]+$              | workers           | readers
      pattern: ^[a-z]+$               | pattern: ^[0-9]+$                 | producers workers | workers readers
      type: integer                   | type: string                      | producers workers | workers readers
      type: integer                   | type: number                      | workers           | readers
      type: string                    | type: [string, "null"]            | workers           | readers
      type: [string, "null"]          | type: string                      | producers         | workers
      type: integer, format: int32    | type: integer, format: int64      | workers           | readers
      type: string                    | type: string, format: date-time   | producers         | workers
      type: string                    | type: string, format: decimal     | producers         | workers
      type: string, format: decimal   | type: string                      | workers           | readers
      type: integer, default: 1       | type: integer, default: 2         | producers         | ''
      description: Anything           | properties: {b: {}}               | producers         | ''
      items: {maximum: 5}             | items: {maximum: 9}               | workers           | readers
      oneOf: [{type: string}]         | oneOf: [{type: string}, {type: array}] | workers      | readers
      $recursiveRef: a                | $recursiveRef: b                  | unknown           | unknown
      """)
  void change_of_a_field_breaks_the_expected_programs(String before, String after, String inPayload, String inResult) {
    String field = "properties: {a: {%s}}";
    assertBreaks(field.formatted(quotePattern(before)), field.formatted(quotePattern(after)), inPayload, inResult);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      properties: {a: {}}                             | properties: {a: {}, b: {}}                             | ''                | ''
      properties: {a: {}}                             | properties: {a: {}, b: {}}, required: [b]              | producers         | workers
      properties: {a: {}}                             | properties: {a: {}}, required: [a]                     | producers         | workers
      properties: {a: {}}, required: [a]              | properties: {a: {}}                                    | workers           | readers
      properties: {a: {}, b: {}}                      | properties: {a: {}}                                    | producers         | readers
      properties: {a: {}, b: {}}, required: [b]       | properties: {a: {}}                                    | producers workers | readers
      properties: {a: {}}                             | properties: {b: {}}                                    | producers         | readers
      properties: {a: {}}, required: [a]              | properties: {b: {}}, required: [b]                     | producers workers | workers readers
      properties: {a: {}}, additionalProperties: false | properties: {a: {}, b: {}}, additionalProperties: false | workers         | readers
      properties: {a: {}, b: {}}, additionalProperties: false | properties: {a: {}}, additionalProperties: false | producers       | workers readers
      properties: {a: {}}                             | properties: {a: {}}, additionalProperties: false       | ''                | workers
      properties: {a: {}}                             | properties: {a: {}}, additionalProperties: true        | ''                | ''
      properties: {a: {}}, additionalProperties: true | properties: {a: {}}                                    | producers         | ''
      properties: {a: {}}, additionalProperties: {type: string} | properties: {a: {}}                          | producers workers | readers
      additionalProperties: true                      | additionalProperties: true, properties: {b: {type: string}}  | producers   | ''
      additionalProperties: {}                        | additionalProperties: {}, properties: {b: {required: [c]}}   | producers   | ''
      additionalProperties: true                      | additionalProperties: true, properties: {b: {title: Any}}    | ''          | ''
      properties: {a: {}}, patternProperties: {^x: {}} | properties: {a: {}}                                   | producers workers | readers
      description: Anything                           | properties: {a: {}}                                    | producers         | ''
      properties: {a: {}, b: {}}                      | allOf: [{properties: {a: {}}}, {properties: {b: {}}}]  | ''                | ''
      """)
  void change_of_an_object_breaks_the_expected_programs(String before, String after, String inPayload, String inResult) {
    assertBreaks(before, after, inPayload, inResult);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      paths:                 | paths:\\n  /refund: {post: {responses: {200: {description: Done}}}} | workers           | producers
      /charge:               | /capture:                                                          | producers workers | producers workers
      /charge:               | /:                                                                 | producers workers | producers workers
      Charged, content:      | Charged, x-was:                                                    | readers           | workers
      Charge\\b              | Capture                                                            | ''                | ''
      post:                  | post:\\n      operationId: charge\\n      tags: [Money]              | ''                | ''
      post:                  | post:\\n      parameters: [{name: a, in: query, required: true}]    | ''                | ''
      post:                  | post:\\n      security: [{key: []}]                                 | ''                | ''
      requestBody: .         | requestBody: {required: true,                                      | ''                | ''
      responses: .           | responses: {404: {description: Missing},                           | ''                | ''
      """)
  void change_of_the_document_breaks_the_expected_programs(String pattern, String replacement, String forwards, String backwards) {
    String before = NAMED.formatted(OBJECT, OBJECT);
    String after = before.replaceAll(pattern, replacement.replace("\\n", "\n") + " ").replace(" '}", "'}");

    assertThat(after).isNotEqualTo(before);
    assertThat(broken(before, after)).isEqualTo(forwards);
    assertThat(broken(after, before)).isEqualTo(backwards);
  }

  @Test
  void job_type_without_a_request_body_has_an_empty_payload() {
    String optional = NAMED.formatted(OBJECT, OBJECT);
    String empty = optional.replaceFirst(" +requestBody: .*\n", "");

    assertThat(broken(empty, optional)).isEmpty();
    assertThat(broken(optional, empty)).isEqualTo("producers");
    assertThat(broken(empty, NAMED.formatted("required: [a], " + OBJECT, OBJECT))).isEqualTo("producers");
  }

  @Test
  void references_into_operations_are_followed_with_the_keywords_beside_them() {
    String shared = "properties: {b: {$ref: '#/paths/~1charge/post/requestBody/content/application~1json/schema/properties/a'%s}}";
    String document = INLINE.replace("3.1.0", "3.0.3");

    assertThat(broken(document.formatted(OBJECT, shared.formatted("")), document.formatted(OBJECT, shared.formatted(", maxLength: 5"))))
        .isEqualTo("workers");
  }

  @Test
  void changes_are_named_in_job_terms_at_their_lines() {
    String limited = "properties: {a: {type: string, maxLength: 5}}";

    assertThat(compare(INLINE.formatted(limited, OBJECT), INLINE.formatted(OBJECT, limited)))
        .extracting(ContractChange::location, ContractChange::message).containsExactlyInAnyOrder(
            tuple("new.yaml:10", "Removed `maxLength: 5` from property `a` of the payload of job type `charge`."),
            tuple("new.yaml:16", "Added `maxLength: 5` to property `a` of the result of job type `charge`."));
    assertThat(compare(NAMED.formatted(limited, OBJECT), NAMED.formatted(OBJECT, limited)))
        .extracting(ContractChange::location, ContractChange::message).containsExactlyInAnyOrder(
            tuple("new.yaml:10", "Removed `maxLength: 5` from payload property `Charge.a`."),
            tuple("new.yaml:11", "Added `maxLength: 5` to result property `Payment.a`."));
  }

  @Test
  void rename_and_new_required_field_name_the_safe_way() {
    String before = NAMED.formatted(OBJECT, OBJECT);

    assertThat(compare(before, NAMED.formatted("properties: {b: {type: integer}, c: {type: string}}", OBJECT))).extracting(ContractChange::advice)
        .containsOnly("", "To rename `a` safely, add `c` as optional, migrate all programs to it, then remove `a`.");
    assertThat(compare(before, NAMED.formatted("required: [b], properties: {a: {type: string}, b: {}}", OBJECT))).singleElement()
        .extracting(ContractChange::advice).asString().startsWith("Producers cannot send `b` until the contract declares it");
  }

  @Test
  void document_that_cannot_be_compared_needs_review() {
    assertThat(broken(NAMED.formatted(OBJECT, OBJECT), NAMED.formatted("properties: {a: {$ref: '#/missing'}}", OBJECT))).isEqualTo("unknown");
  }

  private static String quotePattern(String schema) {
    return schema.replaceFirst("pattern: (.*)", "pattern: '$1'");
  }

  private static void assertBreaks(String before, String after, String inPayload, String inResult) {
    for (String document : List.of(INLINE, NAMED)) {
      assertThat(broken(document.formatted(before, OBJECT), document.formatted(after, OBJECT))).as("in the payload").isEqualTo(inPayload);
      assertThat(broken(document.formatted(OBJECT, before), document.formatted(OBJECT, after))).as("in the result").isEqualTo(inResult);
    }
  }

  private static String broken(String before, String after) {
    return compare(before, after).stream().flatMap(change -> change.breaks().stream()).distinct().sorted().map(Party::word).collect(joining(" "));
  }

  private static List<ContractChange> compare(String before, String after) {
    return ContractComparison.between(file(before).document(), file(after));
  }

  private static ContractFile file(String text) {
    return new ContractFile("new.yaml", YamlDocument.read(text.getBytes(UTF_8), "new.yaml"));
  }
}
