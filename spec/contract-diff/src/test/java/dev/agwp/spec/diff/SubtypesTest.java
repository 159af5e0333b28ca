package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.Contract;
import dev.agwp.spec.diff.document.Document;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A call that names a base takes and answers its subtypes, although no reference leads to them. */
final class SubtypesTest {
  private static final String DOCUMENT = """
      openapi: 3.0.3
      paths: {/x: {post: {%s}}}
      components:
        schemas:
          Pet: {type: object, properties: {kind: {type: string}}, discriminator: {propertyName: kind, mapping: {cat: Cat, <mapping>}}}
          Cat: {allOf: [@Pet, {properties: {lives: {}}, <cat>}]}
          Dog: {allOf: [@Pet, {<dog>}]}
          Manx: {allOf: [@Cat, {<manx>}]}
          Home: {properties: {pets: {type: array, items: @Pet}}}
          Plain: {type: object}
          Toy: {allOf: [@Plain, {<toy>}]}
          <more>
      """;

  private static Contract contract(String call, String part, String text) {
    String content = "{content: {a/b: {schema: @" + call.split(" ")[1] + "}}}";
    String document = DOCUMENT.formatted(call.startsWith("sends") ? "requestBody: " + content : "responses: {'200': " + content + "}");
    return Contract.parse(
        document.replace("<" + part + ">", text).replaceAll("<\\w+>", "").replaceAll("@(\\w+)", "{\\$ref: '#/components/schemas/$1'}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      sends Pet   | cat     | ''                   | maxProperties: 3     | Cat, Manx
      sends Pet   | cat     | maxProperties: 3     | ''                   | ''
      sends Pet   | dog     | ''                   | maxProperties: 3     | Dog
      sends Home  | manx    | ''                   | maxProperties: 3     | Manx
      sends Cat   | manx    | ''                   | maxProperties: 3     | Manx
      sends Cat   | dog     | ''                   | maxProperties: 3     | ''
      sends Plain | toy     | ''                   | maxProperties: 3     | ''
      reads Pet   | dog     | properties: {a: {}}  | ''                   | Dog.a
      sends Pet   | mapping | dog: Dog             | ''                   | Pet discriminator
      sends Pet   | mapping | toy: Toy             | ''                   | Pet discriminator
      sends Pet   | mapping | ''                   | Dog: Dog             | ''
      sends Pet   | mapping | gone: Nowhere        | ''                   | ''
      sends Pet   | more    | ''                   | Eel: {allOf: [@Pet]} | ''
      reads Pet   | more    | ''                   | Eel: {allOf: [@Pet]} | Pet discriminator
      reads Pet   | more    | ''                   | Kitty: @Cat          | ''
      reads Cat   | more    | ''                   | Eel: {allOf: [@Pet]} | ''
      sends Pet   | more    | Eel: {allOf: [@Pet]} | Eel: {}              | Pet discriminator
      sends Pet   | more    | Eel: {allOf: [@Eel]} | Eel: {allOf: [@No]}  | ''
      """)
  void subtypes_break_as_their_base_is_used(String call, String part, String before, String after, String broken) {
    assertThat(ContractDiff.between(contract(call, part, before), contract(call, part, after)).stream()
        .filter(change -> change.rule().breaks().contains(Breaks.OLD_CLIENTS)).map(Change::place).sorted().collect(Collectors.joining(", ")))
        .isEqualTo(broken);
  }

  @Test
  void a_subtype_does_not_put_its_siblings_in_use() {
    assertThat(new Document(contract("sends Cat", "more", "")).schemasInUse()).containsExactlyInAnyOrder("Cat", "Pet", "Manx");
    assertThat(new Document(contract("sends Home", "more", "")).schemasInUse()).containsExactlyInAnyOrder("Home", "Pet", "Cat", "Dog", "Manx");
  }
}
