package dev.agwp.server.contract.schema;

import static dev.agwp.server.contract.schema.TestContracts.SCHEMA;
import static dev.agwp.server.contract.schema.TestContracts.document;
import static dev.agwp.server.contract.schema.TestContracts.json;
import static dev.agwp.server.contract.schema.TestContracts.lines;
import static dev.agwp.server.contract.schema.TestContracts.rejection;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which documents are contracts, and where the error of any other points. */
final class ContractDocumentTest {
  private static final String FIRST = "{$ref: '#/components/schemas/S0'}";

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      []                                 | document must be an object
      {swagger: '2.0'}                   | document/openapi must be a version of OpenAPI
      {openapi: 4.0.0}                   | document/openapi must be a version of OpenAPI
      {openapi: 3.1.0}                   | document/paths must have at least one job type
      {openapi: 3.0.3, paths: {x-a: {}}} | document/paths must have at least one job type
      {openapi: 3.1.0, jsonSchemaDialect: 'urn:other'}                       | document/jsonSchemaDialect must name JSON Schema 2020-12
      {openapi: 3.1.0, paths: {/a/b: {post: {}}}}                            | document/paths/~1a~1b must be a slash and a job type
      {openapi: 3.1.0, paths: {/a: {}}}                                      | document/paths/~1a/post is required
      {openapi: 3.1.0, paths: {/a: {post: {}, get: {}}}}                     | document/paths/~1a/get is not allowed
      {openapi: 3.1.0, paths: {/a: {$ref: '#/paths/~1a'}}}                   | document/paths/~1a refers to itself
      {openapi: 3.1.0, paths: {/a: {$ref: '#/x-a', post: {}}}, x-a: {}}      | document/paths/~1a/post is not allowed beside $ref
      {openapi: 3.1.0, info: {description: {$ref: a.md}}}                    | document/info/description/$ref must not point outside
      {openapi: 3.1.0, components: {examples: {value: {$ref: a.json}}}}      | document/components/examples/value/$ref must not point outside
      {openapi: 3.1.0, components: {schemas: {Unused: {$ref: 'file:a'}}}}    | document/components/schemas/Unused/$ref must not point outside
      {openapi: 3.1.0, components: {headers: {H: {schema: {$ref: '#/no'}}}}} | document/components/headers/H/schema/$ref points to a target that
      """)
  void invalid_document_is_rejected(String document, String error) {
    assertThat(rejection(json(document))).startsWith(error);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {requestbody: {}}                                         | /requestbody is not a known field; did you mean requestBody?
      {requestBody: {}}                                         | /requestBody/content must have the media type application/json
      {requestBody: {content: {text/plain: {}}}}                | /requestBody/content must have the media type application/json
      {requestBody: {content: {application/json: {shema: {}}}}} | /requestBody/content/application~1json/shema is not a known field
      {responses: {'201': {content: {application/json: {}}}}}   | /responses/201 must not have content
      {responses: {2XX: {content: {application/json: {}}}}}     | /responses/2XX must not have content
      {responses: {'200': {content: {text/plain: {}}}}}         | /responses/200/content must have the media type application/json
      {responses: {'200': {schema: {}}}}                        | /responses/200/schema is not a known field
      {responses: {ok: {}}}                                     | /responses/ok must be an HTTP status
      {responses: {'400': {$ref: other.yaml}}}                  | /responses/400/$ref must not point outside
      """)
  void invalid_operation_is_rejected(String operation, String error) {
    assertThat(rejection(json("{openapi: 3.1.0, paths: {/a: {post: " + operation + "}}}"))).startsWith("document/paths/~1a/post" + error);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {type: strng}                           | /type is not a JSON type; did you mean string?
      {type: [object, null]}                  | /type/1 must be a string; in YAML, write 'null' in quotes
      {required: true}                        | /required must be an array of property names
      {required: [1]}                         | /required/0 must be a string
      {dependentRequired: {a: b}}             | /dependentRequired/a must be an array of property names
      {propertes: {}}                         | /propertes is not a schema keyword; did you mean properties?
      {properties: {a: string}}               | /properties/a must be a schema
      {properties: []}                        | /properties must be an object
      {items: [{}]}                           | /items must be a schema
      {allOf: []}                             | /allOf must be an array with at least one item
      {enum: []}                              | /enum must be an array with at least one item
      {minLength: -1}                         | /minLength must be an integer of at least 0
      {maxItems: 1.5}                         | /maxItems must be an integer of at least 0
      {minimum: '1'}                          | /minimum must be a number
      {exclusiveMinimum: true}                | /exclusiveMinimum must be a number, or a boolean beside minimum
      {multipleOf: 0}                         | /multipleOf must be a number greater than 0
      {nullable: 'true'}                      | /nullable must be a boolean
      {format: 1}                             | /format must be a string
      {examples: {}}                          | /examples must be an array
      {$id: 'urn:a'}                          | /$id is not supported
      {$dynamicRef: '#a'}                     | /$dynamicRef is not supported
      {$schema: 'urn:draft-07'}               | /$schema must name JSON Schema 2020-12
      {$ref: 1}                               | /$ref must be a string
      {$ref: '#anchor'}                       | /$ref must be a JSON pointer
      {$ref: '#/component/schemas/A'}         | /$ref points to a target that does not exist; did you mean components?
      {$defs: {a: {$ref: a.yaml}}}            | /$defs/a/$ref must not point outside the document
      {propertyNames: {pattern: '(a+)+'}}     | /propertyNames/pattern can take exponential time
      {patternProperties: {'(a+)+': {}}}      | /patternProperties/(a+)+ can take exponential time
      {type: string}                          | ` must allow an object, because a payload`
      false                                   | ` must allow an object`
      {enum: [a]}                             | ` must allow an object`
      {allOf: [{}, {type: array}]}            | ` must allow an object`
      {oneOf: [{type: array}, {const: null}]} | ` must allow an object`
      {discriminator: {propertyName: k, mapping: {a: a/b.yaml}}} | /discriminator/mapping/a must not point outside the document
      {discriminator: {propertyName: k, mapping: {a: Missing}}}  | /discriminator/mapping/a points to a target that does not exist
      """)
  void invalid_schema_is_rejected(String schema, String error) {
    assertThat(rejection(document(schema, ""))).startsWith(SCHEMA + error);
  }

  @Test
  void malformed_json_is_rejected() {
    assertThat(rejection("{} {}")).startsWith("document must be well-formed JSON");
    assertThat(rejection("{\"a\": 1e99999999999}")).startsWith("document must be well-formed JSON");
    assertThat(rejection("")).isEqualTo("document must be an object");
  }

  @Test
  void result_that_is_no_object_gets_the_wrapped_form_as_a_hint() {
    String responses = "{'200': {content: {application/json: {schema: {type: integer}}}}}";

    assertThat(rejection(json("{openapi: 3.1.0, paths: {/a: {post: {responses: " + responses + "}}}}")))
        .contains("must allow an object", "{\"value\": ...}");
  }

  @Test
  void data_and_annotations_are_not_references() {
    JobContract contract = JobContract.compile(json("""
        openapi: 3.2.0
        x-source: {$ref: a.yaml}
        paths:
          /job:
            post:
              requestBody:
                content:
                  application/json:
                    example: {$ref: a.yaml}
                    examples: {first: {value: {$ref: a.yaml}}}
                    schema:
                      $schema: https://json-schema.org/draft/2020-12/schema
                      title: A job
                      x-go-type: {$ref: a.yaml}
                      default: {$ref: a.yaml}
                      examples: [{$ref: a.yaml}]
                      properties:
                        $ref: {type: string, format: unknown, readOnly: true}
                        $id: {enum: [{$ref: a.yaml}], const: {$ref: a.yaml}}
        """));

    assertThat(contract.checkPayload("job", json("{$ref: text, $id: {$ref: a.yaml}}"))).isEmpty();
    assertThat(lines(contract.checkPayload("job", json("{$ref: 1}")))).containsExactly("payload/$ref must be a string");
  }

  @Test
  void references_to_path_items_bodies_and_responses_are_followed() {
    JobContract contract = JobContract.compile(json("""
        openapi: 3.0.3
        paths:
          /job: {$ref: '#/components/pathItems/Job'}
        components:
          pathItems:
            Job: {post: {requestBody: {$ref: '#/components/requestBodies/In'}, responses: {'200': {$ref: '#/components/responses/Out'}, '204': {}}}}
          requestBodies:
            In: {content: {application/json: {schema: {$ref: '#/x-files/a~1b%20c/0', required: [b]}}}}
          responses:
            Out: {content: {application/json: {schema: {required: [c]}}}}
        x-files: {a/b c: [{required: [a]}]}
        """));

    assertThat(lines(contract.checkPayload("job", "{}"))).containsExactlyInAnyOrder("payload/a is required", "payload/b is required");
    assertThat(lines(contract.checkResult("job", "{}"))).containsExactly("result/c is required");
  }

  @Test
  void error_in_a_referenced_schema_points_to_where_it_is_written() {
    assertThat(rejection(document(FIRST, "S0: {properties: {id: {pattern: '('}}}")))
        .isEqualTo("document/components/schemas/S0/properties/id/pattern is not a valid ECMA-262 regular expression");
  }

  @ParameterizedTest
  @ValueSource(strings = {"properties: {kind: {enum: [cat, dog]}}",
      "oneOf: [{properties: {kind: {const: cat}}}, {properties: {kind: {type: string}}}]",
      "properties: {kind: {enum: [cat, dog]}}, anyOf: [{required: [purrs]}, {required: [barks]}]"})
  void discriminator_without_tagged_variants_is_rejected(String keywords) {
    assertThat(rejection(document(FIRST, "S0: {discriminator: {propertyName: kind}, " + keywords + "}")))
        .startsWith("document/components/schemas/S0/discriminator must be beside a oneOf or anyOf in which each variant has a const or an enum");
  }

  @Test
  void discriminator_with_tagged_variants_is_accepted() {
    JobContract contract = JobContract.compile(document("{discriminator: {propertyName: kind}, oneOf: [" + FIRST + ", " + reference(1) + "]}",
        "S0: {allOf: [{required: [kind]}, {properties: {kind: {const: cat}}}]}, S1: {properties: {kind: " + reference(2) + "}}, S2: {enum: [dog]}"));

    assertThat(contract.checkPayload("job", json("{kind: dog}"))).isEmpty();
    assertThat(lines(contract.checkPayload("job", json("{kind: bogus}")))).containsExactly("payload/kind must be cat or dog");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {required: [id], properties: {id: {readOnly: true}}}                          | readOnly
      {required: [id], properties: {id: {writeOnly: true, nullable: true}}}         | writeOnly
      {required: [id], allOf: [{properties: {id: {allOf: [{readOnly: true}]}}}]}    | readOnly
      """)
  void required_property_that_openapi_omits_is_rejected(String schema, String flag) {
    assertThat(rejection(document(FIRST, "S0: " + schema)))
        .startsWith("document/components/schemas/S0 must not require the " + flag + " property id; use separate schemas");
  }

  @Test
  void payload_may_require_a_write_only_property_and_a_result_a_read_only_one() {
    JobContract contract = JobContract.compile(json("""
        openapi: 3.1.0
        paths:
          /job:
            post:
              requestBody: {content: {application/json: {schema: {required: [key], properties: {key: {writeOnly: true}, id: {readOnly: true}}}}}}
              responses: {'200': {content: {application/json: {schema: {required: [id], properties: {id: {readOnly: true}}}}}}}
        """));

    assertThat(lines(contract.checkPayload("job", "{}"))).containsExactly("payload/key is required");
    assertThat(lines(contract.checkResult("job", "{}"))).containsExactly("result/id is required");
  }

  @Test
  void recursive_schema_is_rejected() {
    assertThat(rejection(document(FIRST, "S0: {items: " + reference(1) + "}, S1: {properties: {back: " + FIRST + "}}")))
        .startsWith("document/components/schemas/S1/properties/back/$ref makes the schema recursive");
  }

  @Test
  void depth_is_limited_to_32_levels() {
    JobContract.compile(chain(31, i -> "{items: " + reference(i + 1) + "}"));

    assertThat(rejection(document("{items: " + FIRST + "}", schemas(31, i -> "{items: " + reference(i + 1) + "}", "{}")))).contains("32 levels");
    assertThat(rejection(chain(5000, i -> reference(i + 1)))).contains("more than 32 references");
  }

  @Test
  void reference_bombs_are_rejected() {
    IntFunction<String> doubling = i -> "{allOf: [" + reference(i + 1) + ", " + reference(i + 1) + "]}";

    assertThat(rejection(chain(30, doubling))).contains("limit of 10000 schemas");
    assertThat(rejection(document(FIRST, schemas(8, doubling, "{enum: [{}, " + "a".repeat(100_000) + "]}")))).contains("2000000 characters");
  }

  private static String chain(int links, IntFunction<String> link) {
    return document(FIRST, schemas(links, link, "{}"));
  }

  private static String schemas(int links, IntFunction<String> link, String last) {
    return IntStream.rangeClosed(0, links).mapToObj(i -> "S" + i + ": " + (i == links ? last : link.apply(i))).collect(Collectors.joining(",\n"));
  }

  private static String reference(int index) {
    return "{$ref: '#/components/schemas/S" + index + "'}";
  }
}
