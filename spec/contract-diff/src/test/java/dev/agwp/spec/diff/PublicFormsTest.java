package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.agwp.spec.Contract;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forms that were judged wrongly in public documents and in the corpora of other tools, rebuilt in small. */
final class PublicFormsTest {
  private static final String DOCUMENT = """
      openapi: 3.1.0
      paths: {/x: {post: {%s}}}
      components:
        schemas:
          Card: {type: object, required: [number], properties: {number: {type: string}}}
          Cash: {type: object, required: [till], properties: {till: {type: string}}}
          Open: {anyOf: [{type: string}, {type: string, enum: [a]}]}
      """;
  private static final Map<String, String> OPERATIONS = Map.of(
      "sent", "requestBody: {content: {application/json: {schema: {%s}}}}",
      "read", "responses: {'200': {content: {application/json: {schema: {%s}}}}}",
      "call", "%s",
      "error", "responses: {default: {content: {application/json: {schema: {type: string}}}}, %s}",
      "header", "responses: {'200': {headers: {Page: {%s}}}}");

  private static Contract contract(String where, String text) {
    String operation = OPERATIONS.get(where);
    return Contract.parse(DOCUMENT.formatted(operation.formatted(text.replaceAll("@(\\w+)", "{\\$ref: '#/components/schemas/$1'}"))));
  }

  @Test
  void a_limit_that_is_no_number_is_refused_with_its_place() {
    assertThatIllegalArgumentException().isThrownBy(() -> ContractDiff.between(contract("sent", ""), contract("sent", "maximum: many")))
        .withMessageStartingWith("post /x request application/json maximum: a limit must be a number");
  }

  @Test
  void a_first_server_takes_clients_away_from_where_the_document_is_served() {
    Contract without = contract("call", "");

    assertThat(ContractDiff.between(without, Contract.parse(without.yaml() + "servers: [{url: /v2}]")))
        .containsExactly(new Change(Rule.SERVER_URL_REMOVED, "servers", "/", ""), new Change(Rule.SERVER_URL_ADDED, "servers", "", "/v2"));
    assertThat(ContractDiff.between(without, Contract.parse(without.yaml() + "servers: [{url: /}]"))).isEmpty();
  }

  /** The question mark of a form stands for what it has before and after. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      read   | oneOf: [@Card, @Cash], discriminator: {propertyName: k, mapping: {?}} | ''      | c: Card       | variants-changed
      read   | oneOf: [@Card, @Cash], discriminator: {propertyName: k, mapping: {?}} | c: Card | d: Card       | variants-changed
      read   | oneOf: [@Card, @Cash], discriminator: {propertyName: k, mapping: {?}} | ''      | Card: Card    | ''
      header | schema: {type: object}, explode: ?                                    | false   | true          | encoding-changed
      header | schema: {type: integer}, explode: ?                                   | false   | true          | ''
      read   | $dynamicRef: "#?"                                                     | a       | b             | variants-changed
      read   | enum: [1], allOf: [{oneOf: [{const: 1}, {const: 2}, ?]}]              | ''      | {const: 3}    | ''
      sent   | enum: [1, 3], allOf: [{oneOf: [{const: 1}, {const: ?}]}]              | 3       | 2             | request-enum-value-removed
      read   | anyOf: [@Open, {type: string, enum: [?]}]                             | b       | b, c          | ''
      sent   | type: integer, minimum: 0, maximum: 9, ?                              | ''      | format: int32 | ''
      sent   | type: integer, minimum: 0, ?                                          | ''      | format: int32 | request-format-changed
      sent   | ? | allOf: [@Card] | oneOf: [@Card, @Cash], discriminator: {propertyName: number} | ''
      read   | ? | allOf: [@Card] | oneOf: [@Card, @Cash], discriminator: {propertyName: number} | response-variant-added
      read   | ? | type: object   | oneOf: [@Card, @Cash] | ''
      sent   | ? | type: object   | oneOf: [@Card, @Cash] | variants-may-overlap request-variant-removed
      sent   | oneOf: [{type: string}, {type: number}, ?] | '' | @Card | ''
      read   | oneOf: [{type: string}, {type: number}, ?] | '' | @Card | response-variant-added
      error  | ? | '' | "404": {content: {application/json: {schema: @Card}}} | response-type-changed
      error  | ? | '' | 5XX: {content: {application/json: {schema: @Card}}} | response-type-changed
      error  | ? | '' | "404": {content: {application/json: {schema: {type: string}}}} | ''
      call   | ? | '' | servers: [{url: "https://other.example"}] | server-url-removed
      call   | ? | '' | servers: [{url: /}] | ''
      sent   | allOf: [{additionalProperties: false ? properties: {a: {}}}]    | , | }, { | request-closed
      read   | allOf: [{additionalProperties: false ? properties: {a: {}}}]    | , | }, { | response-property-removed
      sent   | allOf: [{unevaluatedProperties: false ? properties: {a: {}}}]   | , | }, { | request-closed
      sent   | unevaluatedProperties: false, allOf: [{type: object ? properties: {a: {}}}] | , | }, { | ''
      sent   | type: [string, "null"], enum: [?]            | a, null | a | request-enum-value-removed
      sent   | type: [string, "null"], allOf: [{enum: [?]}] | a, null | a | request-enum-value-removed
      read   | type: [string, "null"], enum: [?]            | a, null | a | ''
      read   | type: [string, "null"], enum: [?]            | a | a, null | response-enum-value-added
      read   | type: [string, "null"], allOf: [{enum: [?]}] | a | a, null | response-enum-value-added
      sent   | type: [string, "null"], enum: [?]            | a | a, null | ''
      read   | ? | nullable: true, enum: [a] | anyOf: [{enum: [a]}, {type: "null"}] | ''
      sent   | ? | enum: [a, null] | anyOf: [{enum: [a]}, {type: "null"}] | ''
      sent   | oneOf: [@Card, @Cash, ?]     | '' | {required: [number]} | variants-may-overlap
      sent   | oneOf: [@Card, @Cash, ?]     | '' | {required: [iban]}   | ''
      sent   | oneOf: [{type: integer}, ?]  | '' | {type: number}       | variants-may-overlap
      sent   | oneOf: [{pattern: a}, ?]     | '' | {pattern: b}         | variants-may-overlap
      sent   | allOf: [{oneOf: [{type: integer}, {type: string}, ?]}] | '' | {type: number}  | variants-may-overlap
      sent   | allOf: [{oneOf: [{type: integer}, {type: string}, ?]}] | '' | {type: boolean} | ''
      sent   | allOf: [{?: [{type: integer}, {type: number}]}]        | anyOf | oneOf | variants-may-overlap
      sent   | oneOf: [{type: ?}, {type: "null"}] | string | [string, "null"] | variants-may-overlap
      sent   | oneOf: [{maximum: ?}, {minimum: 5}]              | 6 | 9 | variants-may-overlap
      sent   | oneOf: [{maximum: 6}, {minimum: 5, maximum: ?}]  | 8 | 9 | ''
      sent   | oneOf: [{enum: [a, b]}, {enum: [b, c, ?]}]       | '' | a | variants-may-overlap
      sent   | oneOf: [{enum: [a, b]}, {enum: [b, c, ?]}]       | '' | d | ''
      sent   | oneOf: [{minLength: 1}, {maxLength: 9, ?}]       | pattern: a | '' | variants-may-overlap
      sent   | oneOf: [{minLength: 1}, {maxLength: 9, description: ?}] | a | b | ''
      sent   | oneOf: [{minItems: 2}, {items: {maxLength: ?}}]  | 1 | 2 | variants-may-overlap
      sent   | oneOf: [{properties: {a: {}, b: {}}}, {required: [a, ?]}]       | b | '' | variants-may-overlap
      sent   | oneOf: [@Card, {properties: {number: {maxLength: ?}}}]          | 1 | 2  | variants-may-overlap
      sent   | oneOf: [@Card, {properties: {number: {}, till: {maxLength: ?}}}] | 1 | 2 | ''
      sent   | oneOf: [{enum: [a, ?, c]}] | b, m]}, {enum: [b | b]}, {enum: [m, b | request-enum-value-removed
      call   | parameters: [{name: ?, in: header}, {name: z, in: query}] | a | b | parameter-removed
      read   | ?: [@Card, @Cash]            | oneOf | anyOf | variants-may-overlap
      read   | ?: [@Card, {type: string}]   | oneOf | anyOf | ''
      sent   | oneOf: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}, ?] | '' | {properties: {k: {const: c}}} | ''
      sent   | oneOf: [{properties: {k: {const: a}}}, {type: string}, ?] | '' | {properties: {k: {const: c}}} | variants-may-overlap
      sent   | oneOf: [{properties: {k: {const: a}}}, {properties: {k: {enum: [?]}}}] | b, c | b]}}}, {properties: {k: {enum: [c \
        | request-enum-value-removed
      """)
  void forms_from_public_documents_break_only_when_their_meaning_does(String where, String form, String before, String after, String breaks) {
    List<Change> changes = Mutation.between(contract(where, form.replace("?", before)), contract(where, form.replace("?", after)));

    assertThat(changes.stream().map(Change::rule).filter(Rule::isBreaking).map(Rule::id).collect(Collectors.joining(" "))).isEqualTo(breaks);
  }
}
