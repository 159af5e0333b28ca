package dev.agwp.spec.diff;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Contract;
import dev.agwp.spec.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes that no caller can notice, each beside a similar change that is a real break. */
final class RuleCasesTest {
  private static final Map<String, String> OPERATIONS = Map.of(
      "request", "requestBody: {content: {application/json: {schema: {FRAGMENT}}}}",
      "response", "responses: {200: {content: {application/json: {schema: {FRAGMENT}}}}}",
      "content", "responses: {200: {content: {FRAGMENT}}}",
      "parameters", "parameters: [FRAGMENT]",
      "operation", "FRAGMENT");
  /** These rules accompany many others and have their own tests, so a case checks them only if it lists them. */
  static final List<Rule> GENERATED_CLIENT =
      List.of(Rule.GENERATED_SIGNATURE_CHANGED, Rule.GENERATED_TYPE_CHANGED, Rule.GENERATED_MEMBER_REMOVED);

  record Case(String name, JsonNode fields) {
    List<Rule> rules() {
      return fields.get("rules").valueStream().map(id -> Rule.of(id.asText())).toList();
    }

    Policy policy() {
      return new Policy(fields.has("extension") ? Map.of(fields.get("extension").asText(), Policy.BreaksWhen.changed) : Map.of(),
          fields.has("days") ? fields.get("days").asInt() : null);
    }

    Contract contract(boolean old) {
      String document = OPERATIONS.keySet().stream().filter(fields::has).findFirst()
          .map(kind -> OPERATIONS.get(kind).replace("FRAGMENT", fields.get(kind).asText()))
          .map(operation -> "paths: {/pets: {post: {" + operation + "}}}, components: {" + fields.path("components").asText() + "}")
          .orElseGet(() -> fields.get("document").asText());
      return Contract.parse("---\n{openapi: 3.2.0, info: {version: 1.0.0}, " + document.replaceAll("«(.*?)¦(.*?)»", old ? "$1" : "$2")
          .replaceAll("@(\\w+)", "{\\$ref: '#/components/schemas/$1'}")
          .replace("PAST", "deprecated: true, x-deprecated-since: 2020-01-01, x-sunset: 2021-01-01")
          .replace("FUTURE", "deprecated: true, x-sunset: 2999-01-01") + "}");
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static List<Case> cases() throws IOException {
    List<Case> cases = new ArrayList<>();
    for (String file : List.of("rule-cases.yaml", "schema-cases.yaml")) {
      Trees.parseYaml(Files.readString(Path.of("src/test/resources/dev/agwp/spec/diff", file)))
          .forEachEntry((name, fields) -> cases.add(new Case(name, fields)));
    }
    return cases;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void exactly_the_expected_rules_are_reported(Case example) {
    List<Change> changes = ContractDiff.between(example.contract(true), example.contract(false), example.policy()).stream()
        .filter(change -> !GENERATED_CLIENT.contains(change.rule()) || example.rules().contains(change.rule())).toList();

    assertThat(changes).extracting(Change::rule).hasSameElementsAs(example.rules());
    if (example.fields().has("detail")) {
      assertThat(changes).extracting(Change::detail).containsExactly(example.fields().get("detail").asText());
    }
  }

  @Test
  void a_refined_rule_breaks_nobody_that_the_earlier_rule_did_not() {
    for (Rule rule : Rule.values()) {
      rule.earlier().ifPresent(earlier -> assertThat(rule.breaks()).as(rule.id()).isSubsetOf(earlier.breaks()));
    }
  }

  @Test
  void detail_is_not_part_of_the_identity_of_a_change() {
    Change plain = new Change(Rule.PATTERN_REWRITTEN, "Pet.name", "a", "b");

    assertThat(new Change(plain.rule(), plain.place(), "a", "b", "More.")).isEqualTo(plain).hasSameHashCodeAs(plain);
  }
}
