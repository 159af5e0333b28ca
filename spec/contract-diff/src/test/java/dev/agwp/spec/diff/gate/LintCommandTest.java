package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.diff.lint.LintRule;
import dev.agwp.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What makes the next change break. */
final class LintCommandTest {
  private static final String SHOP = """
      openapi: 3.1.0
      paths:
        /orders:
          post:
            requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Sent'}}}}
            responses: {'200': {content: {application/json: {schema: {$ref: '#/components/schemas/Read'}}}}}
      webhooks: {paid: {post: {requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Hook'}}}}}}}
      components:
        schemas:
          Sent: {<Sent>}
          Read: {<Read>}
          Hook: {<Hook>}
      """;

  @TempDir
  private Path folder;

  private void write(String file, String name, String schema) throws IOException {
    Files.writeString(folder.resolve(file), SHOP.replace("<" + name + ">", schema).replaceAll("<\\w+>", ""));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      closed-response-enum   | Read   | 11 | enum: [a, b]                           | anyOf: [{type: string, enum: [a, b]}, {type: string}]
      closed-response-enum   | Hook   | 12 | enum: [a, b]                           | const: a
      closed-response-object | Read   | 11 | additionalProperties: false            | additionalProperties: {type: string}
      inline-schema          | Read[] | 11 | items: {properties: {a: {}}}           | items: {$ref: '#/components/schemas/Read'}
      missing-field-number   | Read.b | 11 | properties: {a: {x-protobuf-index: 1}, b: {}} | properties: {a: {}, b: {}}
      int64-in-json          | Read   | 11 | type: integer, format: int64           | type: integer, format: int64, maximum: 9007199254740991
      missing-limit          | Sent   | 10 | type: string, pattern: '^a+$'          | type: string, pattern: '^[a+]{1,9}$'
      missing-limit          | Sent   | 10 | type: array                            | allOf: [{type: array}, {maxItems: 9}]
      missing-limit          | Sent   | 10 | type: integer                          | type: integer, enum: [1, 2]
      missing-limit          | Sent[] | 10 | prefixItems: [{type: string}]          | prefixItems: [{type: string, maxLength: 9}]
      missing-limit          | Sent.* | 10 | patternProperties: {a: {type: string}} | patternProperties: {a: {type: boolean}}
      missing-limit          | Sent.a | 10 | properties: {a: {type: string}}        | properties: {a: {type: string, readOnly: true}}
      """)
  void what_makes_the_next_change_break_is_found(String rule, String place, int line, String risky, String safe) throws IOException {
    write("risky.yaml", place.substring(0, 4), risky);
    write("safe.yaml", place.substring(0, 4), safe);

    assertThat(Run.in(folder, "lint", "risky.yaml"))
        .isEqualTo(new Run(1, "risky.yaml:" + line + ": error: " + place + ": " + LintRule.of(rule).reason() + ". [" + rule + "]\n", ""));
    assertThat(Run.in(folder, "lint", "safe.yaml")).isEqualTo(new Run(0, "", ""));
    assertThat(Path.of("rules.md")).content().contains("| " + rule + " | " + LintRule.of(rule).reason() + " |");
  }

  @Test
  void a_subtype_that_only_a_discriminator_leads_to_is_checked() throws IOException {
    write("pets.yaml", "Read", """
        discriminator: {propertyName: kind}}
            Cat: {allOf: [{$ref: '#/components/schemas/Read'}, {properties: {colour: {enum: [black, white]}}}]""");

    assertThat(Run.in(folder, "lint", "pets.yaml").output()).hasLineCount(1).contains("Cat.colour", "[closed-response-enum]");
  }

  @Test
  void a_team_decides_which_hazards_fail_its_run() throws IOException {
    write("old.yaml", "Sent", "properties: {a: {type: string}}");
    write("new.yaml", "Sent", "properties: {a: {type: string}, b: {type: string}, c: {type: string}}");
    Files.writeString(folder.resolve("contract-diff.yaml"), "format: json\nlint: {baseline: old.yaml, ignore: ['*:Sent.b', Gone]}");

    Run run = Run.in(folder, "lint", "new.yaml", "--severity", "missing-limit=warning", "--format", "github");

    assertThat(run.status()).isZero();
    assertThat(run.output()).hasLineCount(1).startsWith("::warning file=new.yaml,line=10,title=missing-limit::Sent.c: ");
    assertThat(run.errors()).contains("Gone matches nothing");
    assertThat(Run.in(folder, "lint", "new.yaml", "--format", "sarif").output()).contains("\"ruleId\" : \"missing-limit\"", "\"startLine\" : 10");
    assertThat(Run.in(folder, "lint", "new.yaml", "--severity", "limit=none").errors()).contains("limit is not one of closed-response-enum");
    assertThat(Run.in(folder, "old.yaml", "new.yaml").status()).as("the comparison passes over the section").isZero();
  }

  @Test
  void our_contract_has_no_hazard_without_a_reason() {
    assertThat(Run.in(Checkout.path("spec"), "lint")).as("fix it, or give the reason in spec/contract-diff.yaml").isEqualTo(new Run(0, "", ""));
  }
}
