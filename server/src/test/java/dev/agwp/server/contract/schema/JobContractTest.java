package dev.agwp.server.contract.schema;

import static dev.agwp.server.contract.schema.TestContracts.checkField;
import static dev.agwp.server.contract.schema.TestContracts.contract;
import static dev.agwp.server.contract.schema.TestContracts.json;
import static dev.agwp.server.contract.schema.TestContracts.lines;
import static dev.agwp.server.contract.schema.TestContracts.quoted;
import static dev.agwp.server.contract.schema.TestContracts.withField;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The validation of payloads and results. */
final class JobContractTest {
  private static final String TOO_COMPLEX = "payload is too complex to validate against this schema";

  @Test
  void example_contract_accepts_a_charge_and_names_a_misspelt_field() throws IOException {
    JobContract orders = JobContract.compile(json(Files.readString(Path.of("../compat-tests/contracts/orders.yaml"))));
    String charge = json("{order_id: o-1, amount: '9.90', currency: eur, placed_at: '2027-03-27T09:00:00Z', hold_for: PT5S, signature: aGk=}");

    assertThat(orders.checkPayload("charge", charge)).isEmpty();
    assertThat(lines(orders.checkPayload("charge", charge.replace("amount", "amout"))))
        .containsExactly("payload/amout is not a field of this type; did you mean amount?", "payload/amount is required");
    assertThat(lines(orders.checkPayload("chrge", charge))).containsExactly("type is not a type of the queue's contract; did you mean charge?");
    assertThat(lines(orders.checkPayload(null, charge))).containsExactly("type is required; the queue's contract has charge");
    assertThat(orders.hasType("charge")).isTrue();
    assertThat(orders.hasType(null)).isFalse();
  }

  @Test
  void root_path_describes_jobs_without_a_type() {
    JobContract contract = JobContract.compile(json("{openapi: 3.1.0, paths: {/: {post: {responses: {'200': {description: Done}}}}}}"));

    assertThat(contract.hasType(null)).isTrue();
    assertThat(contract.checkPayload(null, "{}")).isEmpty();
    assertThat(lines(contract.checkPayload(null, "{\"a\": 1}"))).containsExactly("payload/a is not a field of this type");
    assertThat(lines(contract.checkPayload("a", "{}"))).singleElement().asString().startsWith("type must be omitted");
    assertThat(contract.checkResult(null, null)).isEmpty();
    assertThat(contract.checkResult(null, "{\"a\": 1}")).isEmpty();
  }

  @Test
  void declared_result_is_required_and_open() {
    JobContract contract = contract("{properties: {a: {type: string}}}");

    assertThat(contract.checkResult("job", json("{a: text, added: 1}"))).isEmpty();
    assertThat(lines(contract.checkResult("job", json("{a: 1}")))).containsExactly("result/a must be a string");
    assertThat(lines(contract.checkResult("job", null))).containsExactly("result is required");
    assertThat(contract.checkResult("other", null)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {type: string}                         | "a"          | null            | v must be a string
      {type: [integer, 'null']}              | 7            | "7"             | v must be an integer or null
      {type: integer}                        | 1999         | 1999.0          | v must be an integer without a fraction or an exponent
      {type: integer}                        | 9223372036854775808 | 1E+3     | v must be an integer without a fraction or an exponent
      {type: string, nullable: true}         | null         | 1               | v must be a string
      {enum: [eur, usd], nullable: true}     | null         | "secret"        | v must be one of eur, usd
      {enum: [1, '2', {a: 1, b: [2]}]}       | {"b":[2.0],"a":1e0} | 2        | v must be one of 1, "2", {"a":1,"b":[2]}
      {const: 100}                           | 1.00e2       | 1e999999999     | v must be 100
      {const: 0}                             | -0.00        | false           | v must be 0
      {maximum: 9007199254740992}            | -1e999999999 | 9007199254740993 | v must be at most 9007199254740992
      {minimum: 0.1}                         | 0.1          | 0.09999999999999999999 | v must be at least 0.1
      {exclusiveMaximum: 5}                  | 4.9          | 5.0             | v must be less than 5
      {minimum: 0, exclusiveMinimum: true}   | 1e-999999999 | 0               | v must be greater than 0
      {maximum: 1, exclusiveMaximum: false}  | 1            | 2               | v must be at most 1
      {multipleOf: 0.01}                     | 19.990       | 19.999          | v must be a multiple of 0.01
      {multipleOf: 64}                       | 1e999999999  | 1e5             | v must be a multiple of 64
      {multipleOf: 3}                        | -3e999999999 | 1e999999999     | v must be a multiple of 3
      {maxLength: 1}                         | "😀"         | "ab"            | v must have at most 1 character
      {minLength: 2, maxLength: 4294967297}  | "ab"         | "a"             | v must have at least 2 characters
      {pattern: '^a$'}                       | 1            | "b"             | v must match ^a$
      {minItems: 1}                          | [1]          | []              | v must have at least 1 item
      {maxItems: 0}                          | []           | [1]             | v must have at most 0 items
      {uniqueItems: true}                    | [1,"1",[1]]  | [[10],[1e1]]    | v must not have duplicate items
      {items: {type: string}}                | ["a"]        | ["a",1]         | v/1 must be a string
      {prefixItems: [{}], items: false}      | [1]          | [1,2]           | v/1 is not allowed
      {prefixItems: [{}], unevaluatedItems: false} | [1]    | [1,2]           | v/1 is not allowed
      {contains: {const: 1}}                 | [2,1]        | [2]             | v must have at least 1 item that fits the schema under contains
      {contains: {}, maxContains: 2}         | [1,1]        | [1,1,1]         | v must have at most 2 items that fit the schema under contains
      {minProperties: 1}                     | {"a":1}      | {}              | v must have at least 1 field
      {maxProperties: 0}                     | {}           | {"a":1}         | v must have at most 0 fields
      {required: [a/b]}                      | {"a/b":1}    | {}              | v/a~1b is required
      {dependentRequired: {a: [b]}}          | {}           | {"a":1}         | v/b is required together with a
      {properties: {a: false}}               | {}           | {"a":1}         | v/a is not allowed
      {propertyNames: {maxLength: 1}}        | {"a":1}      | {"ab":1}        | v/ab has a name that must have at most 1 character
      {patternProperties: {^a: {const: 1}}}  | {"b":2}      | {"ab":2}        | v/ab must be 1
      {not: {type: string}}                  | 1            | "a"             | v must not fit the schema under not
      {if: {const: 1}, else: {type: string}} | 1            | 2               | v must be a string
      {oneOf: [{minimum: 1}, {maximum: 2}]}  | 3            | 1               | v must fit exactly one alternative of oneOf, but fits several
      {oneOf: [{const: a}, {const: b}]}      | "b"          | "c"             | v must be a or b
      {anyOf: [{type: 'null'}, {type: string}]}                  | null | 1    | v must be a string
      {anyOf: [{type: string}, {type: array}, {type: 'null'}]}   | []   | 1    | v must be a string or an array
      {anyOf: [{type: string}, {type: integer, minimum: 1}]}     | 1    | 0    | v must be at least 1
      {anyOf: [{type: object, required: [a]}, {type: 'null'}]}   | null | {}   | v/a is required
      """)
  void keyword_is_enforced(String schema, String valid, String invalid, String error) {
    JobContract contract = withField(schema);

    assertThat(checkField(contract, valid)).isEmpty();
    assertThat(checkField(contract, invalid)).containsExactly("payload/" + error);
  }

  @Test
  void tag_selects_the_alternative_whose_errors_are_reported() {
    JobContract contract = contract("""
        {oneOf: [{properties: {kind: {const: card}, number: {}, expiry: {}}, required: [number, expiry]},
                 {properties: {kind: {enum: [cash]}}}]}""");

    assertThat(lines(contract.checkPayload("job", json("{kind: card}")))).containsExactly("payload/number is required", "payload/expiry is required");
    assertThat(lines(contract.checkPayload("job", json("{kind: secret}")))).containsExactly("payload/kind must be cash or card");
  }

  @Test
  void unevaluated_properties_counts_only_the_alternatives_that_fit() {
    JobContract contract = contract("{anyOf: [{properties: {a: {const: 1}}}, {properties: {b: {const: 1}}}], unevaluatedProperties: false}");

    assertThat(contract.checkResult("job", json("{a: 1, b: 1}"))).isEmpty();
    assertThat(lines(contract.checkResult("job", json("{a: 1, b: 2}")))).containsExactly("result/b is not a field of this type");
  }

  @Test
  void fields_of_a_failing_part_are_not_reported_as_unevaluated() {
    JobContract contract = contract("{allOf: [{properties: {a: {}, b: {const: 1}}}], unevaluatedProperties: false}");

    assertThat(lines(contract.checkResult("job", json("{a: 1, b: 2}")))).containsExactly("result/b must be 1");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      {properties: {a: {}}}                                                 | {a: 1, z: 1}       | v/z
      {properties: {a: {}}, additionalProperties: false}                    | {z: 1}             | v/z
      {properties: {}}                                                      | {z: 1}             | v/z
      {allOf: [{properties: {a: {}}}, {properties: {b: {}}}, {}]}           | {a: 1, b: 1, z: 1} | v/z
      {anyOf: [{properties: {a: {}}}, {properties: {b: {}}}]}               | {a: 1, b: 1, z: 1} | v/z
      {anyOf: [{properties: {a: {}}}, {type: 'null'}, {enum: [x]}]}         | {z: 1}             | v/z
      {properties: {a: {}}, nullable: true}                                 | {z: 1}             | v/z
      {properties: {a: {}}, oneOf: [{required: [a]}, {required: [b]}]}      | {b: 1, z: 1}       | v/z
      {properties: {a: {}}, if: {}, then: {properties: {b: {}}}}            | {b: 1, z: 1}       | v/z
      {properties: {a: {}}, dependentSchemas: {a: {properties: {b: {}}}}}   | {a: 1, b: 1, z: 1} | v/z
      {items: {properties: {a: {}}}, nullable: true}                        | [{a: 1}, {z: 1}]   | v/1/z
      {prefixItems: [{properties: {z: {}}}], items: {properties: {a: {}}}}  | [{z: 1}, {z: 1}]   | v/1/z
      {additionalProperties: {properties: {a: {}}}}                         | {k: {z: 1}}        | v/k/z
      {patternProperties: {^k: {properties: {a: {}}}}}                      | {j: {z: 1}, k: {z: 1}} | v/k/z
      {allOf: [{properties: {k: {properties: {a: {}}}}}, {properties: {k: {}}}]} | {k: {z: 1}}   | v/k/z
      {anyOf: [{properties: {k: {properties: {a: {}}}}}, {properties: {k: {}}}]} | {k: {z: 1}}   |
      {type: object}                                                        | {z: 1}             |
      {properties: {a: {}}, additionalProperties: true}                     | {z: {y: 1}}        |
      {properties: {a: {}}, unevaluatedProperties: {type: integer}}         | {z: 1}             |
      {properties: {a: {}}, patternProperties: {^x: {}}}                    | {z: 1}             |
      {anyOf: [{properties: {a: {properties: {}}}}, {type: object}]}        | {a: {y: 1}, z: 1}  |
      {anyOf: [{type: array, items: {properties: {}}}, {type: array}]}      | [{z: 1}]           |
      """)
  void payload_object_is_closed_unless_its_schema_opens_it(String schema, String value, String unknown) {
    List<String> errors = checkField(withField(schema), json(value));

    if (unknown == null) {
      assertThat(errors).isEmpty();
    } else {
      assertThat(errors).singleElement().asString().startsWith("payload/" + unknown + " is not a field of this type");
    }
  }

  @Test
  void keys_are_shortened_and_escaped() {
    assertThat(lines(contract("{properties: {}}").checkPayload("job", "{" + quoted("größe\n~") + ": 1, " + quoted("k".repeat(5000)) + ": 1}")))
        .containsExactly("payload/größe\\u000a~0 is not a field of this type", "payload/" + "k".repeat(100) + "... is not a field of this type");
  }

  @Test
  void number_that_cannot_be_read_is_an_error() {
    assertThat(checkField(withField("{}"), "1.0E+99999999999")).singleElement().asString().startsWith("payload must be well-formed JSON");
  }

  @Test
  void errors_are_limited_to_ten() {
    String numbers = list(100_000, i -> "1");

    assertThat(checkField(withField("{items: {type: string}}"), numbers)).hasSize(10);
    assertThat(checkField(withField("{items: {type: string}, nullable: true}"), numbers)).hasSize(10);
    assertThat(lines(contract("{properties: {}}").checkPayload("job", object(20_000)))).hasSize(10);
  }

  @Test
  void large_payloads_fit_the_budget_of_ordinary_schemas() {
    String variants = list(20, i -> "{type: object, required: [k], properties: {k: {const: " + i + "}, n: {type: string, maxLength: 9}}}");

    assertThat(checkField(withField("{type: array, items: {type: integer, format: int32, minimum: 0, nullable: true}}"), list(130_000, i -> "1")))
        .isEmpty();
    assertThat(checkField(withField("{items: {oneOf: " + variants + "}}"), list(8000, i -> "{\"k\":" + i % 20 + ",\"n\":\"some name\"}"))).isEmpty();
    assertThat(checkField(withField("{uniqueItems: true}"), list(20_000, i -> "[" + i + "," + -31 * i + "]"))).isEmpty();
    assertThat(checkField(withField("{pattern: '^[a-z]+(-[a-z]+)*$'}"), quoted("ab-".repeat(85_000) + "c"))).isEmpty();
  }

  @Test
  void expensive_validation_is_stopped() {
    String manyParts = "{allOf: " + Collections.nCopies(2000, "{minimum: 0}") + "}";

    assertThat(checkField(withField("{items: " + manyParts + "}"), list(2000, i -> "1"))).containsExactly(TOO_COMPLEX);
    assertThat(checkField(withField("{pattern: 'a{2000}b'}"), quoted("a".repeat(10_000)))).containsExactly(TOO_COMPLEX);
    assertThat(checkField(withField("{patternProperties: {'a{2000}b': {}}}"), "{" + quoted("a".repeat(10_000)) + ": 1}"))
        .containsExactly(TOO_COMPLEX);
  }

  private static String list(int size, IntFunction<String> item) {
    return IntStream.range(0, size).mapToObj(item).collect(Collectors.joining(",", "[", "]"));
  }

  private static String object(int size) {
    return IntStream.range(0, size).mapToObj(i -> "\"k" + i + "\":1").collect(Collectors.joining(",", "{", "}"));
  }
}
