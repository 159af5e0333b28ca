package dev.agwp.spec.diff.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.diff.gate.Run;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StabilityTest {
  private static final String BREAK = "parameters: [{name: q, in: query, required: <false|true>}]";
  private static final String USE = "responses: {'200': {description: OK, content: {application/json: {schema: {$ref: '#/components/schemas/A'}}}}}";
  private static final String SCHEMAS = """
      components:
        schemas:
          A: {type: object, properties: {b: {$ref: '#/components/schemas/B'}}}
          B: {type: object, properties: {id: {type: string}<, gone: {type: string}|>}}
      """;

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
      x-stability-level: draft                    ; draft
      x-stability: experimental                   ; alpha
      x-maturity: PUBLIC_BETA                     ; beta
      "x-state: 'Technical Preview; added in 9.0'"; beta
      x-alpha: true                               ; alpha
      x-beta: false, x-experimental: true         ; alpha
      x-beta: false                               ; stable
      x-status: not beta                          ; stable
      x-lifecycle: {maturity: beta}               ; stable
      x-stability: stable, x-beta: true           ; stable
      """)
  void break_only_warns_below_the_stable_level(String marks, String level) throws IOException {
    Run run = pair("", "/a: {get: {" + marks + ", BREAK}}", "").run();

    assertThat(run.status()).isEqualTo(level.equals("stable") ? 1 : 0);
    assertThat(run.output()).contains(level.equals("stable") ? "error [parameter-required]" : "marks the affected operations as " + level + ".");
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      0; ', x-beta: true'; '/a: {get: {BREAK}}'
      0; ''              ; '/a: {x-beta: true, get: {BREAK}}'
      1; ', x-beta: true'; '/a: {get: {x-status: live, BREAK}}'
      0; ''              ; '/a: {get: {<x-beta: true, |>BREAK}}'
      0; ''              ; '/a: {get: {x-beta: true, operationId: <one|two>, BREAK}}'
      0; ''              ; '/a: {get: {x-beta: true, callbacks: {done: {/c: {<post|put>: {}}}}}}'
      1; ''              ; '/a: {get: {x-beta: true, operationId: same}}, /b: {get: {operationId: same, BREAK}}'
      1; ''              ; '/a: {get: {x-beta: true, operationId: <one|two>}}, /b: {get: {operationId: <two|one>, BREAK}}'
      """)
  void level_is_inherited_and_comes_from_the_old_document(int status, String info, String paths) throws IOException {
    assertThat(pair(info, paths, "").run("--breaks=old-clients").status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      0; '/b: {get: {}}'
      0; '/b: {get: {x-alpha: true, USE}}'
      0; '/b: {get: {}}<|, /c: {get: {x-beta: true, USE}}>'
      1; '/b: {get: {USE}}'
      1; '/b: {get: {}}<|, /c: {get: {USE}}>'
      1; '/b: {get: {callbacks: {done: {/c: {post: {USE}}}}}}'
      """)
  void shared_schema_is_stable_if_a_stable_operation_uses_it_in_either_document(int status, String others) throws IOException {
    assertThat(pair("", "/a: {get: {x-beta: true, USE}}, " + others, SCHEMAS).run().status()).isEqualTo(status);
  }

  @Test
  void subtype_is_stable_if_a_stable_operation_extends_its_base() throws IOException {
    String extension = "responses: {'200': {content: {application/json: {schema: {allOf: [{$ref: '#/components/schemas/A'}, {required: [kind]}]}}}}}";
    String schemas = """
        components:
          schemas:
            A: {type: object, discriminator: {propertyName: kind}, properties: {kind: {type: string}}}
            B: {allOf: [{$ref: '#/components/schemas/A'}, {properties: {age: {type: <integer|string>}}}]}
        """;

    assertThat(pair("", "/a: {get: {x-beta: true, USE}}", schemas).run("--breaks=old-clients").status()).isZero();
    assertThat(pair("", "/a: {get: {x-beta: true, USE}}, /b: {get: {" + extension + "}}", schemas).run("--breaks=old-clients").status()).isOne();
  }

  @Test
  void unstable_operation_can_be_removed_with_the_schemas_that_only_it_uses() throws IOException {
    String schemas = SCHEMAS.replace("<, gone: {type: string}|>", "");
    String paths = "/b: {get: {}}<, /a: {get: {x-beta: true, USE}}|>";

    Run run = pair("", paths, "<" + schemas + "|>").run();

    assertThat(run.status()).isZero();
    assertThat(run.output()).contains("warning [operation-removed]", "warning [schema-removed]");
    assertThat(pair("", paths, "<" + schemas + "    Unused: {type: object}\n|>").run().status()).isOne();
  }

  @Test
  void server_belongs_to_all_operations() throws IOException {
    String servers = "servers: [{url: 'https://<old|new>.example.com'}]\n";

    assertThat(pair("", "/a: {get: {x-beta: true}}", servers).run().status()).isZero();
    assertThat(pair("", "/a: {get: {x-beta: true, operationId: servers}}, /b: {get: {}}", servers).run().status()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"stable, beta, 1, stability-lowered", "beta, alpha, 1, stability-lowered", "alpha, beta, 0, stability-raised"})
  void lowering_a_level_fails(String before, String after, int status, String rule) throws IOException {
    Run run = pair("", "/a: {get: {x-stability: <" + before + "|" + after + ">}}", "").run();

    assertThat(run.status()).isEqualTo(status);
    assertThat(run.output()).contains(rule);
  }

  @Test
  void project_replaces_the_common_extensions() throws IOException {
    Pair own = pair("", "/a: {get: {x-phase: preview, BREAK}}", "");
    assertThat(own.run().status()).isOne();
    assertThat(own.run("--stability-extensions=x-phase").status()).isZero();
    assertThat(pair("", "/a: {get: {x-beta: true, BREAK}}", "").run("--stability-extensions=none").status()).isOne();
  }

  @Test
  void unstable_break_needs_a_minor_version_and_has_its_own_changelog_heading() throws IOException {
    String document = "openapi: 3.1.0\ninfo: {title: Shop, version: <1.0.0|NEXT>}\npaths: {/a: {get: {x-beta: true, " + BREAK + "}}}\n";
    assertThat(Pair.write(directory, document.replace("NEXT", "1.0.1")).run("--version-rule").output()).contains("version-too-low");

    Pair minor = Pair.write(directory, document.replace("NEXT", "1.1.0"));

    assertThat(minor.run("--version-rule").status()).isZero();
    assertThat(minor.run("--format=json").output()).contains("\"stability\" : \"beta\"");
    assertThat(Run.in(directory, "changelog", "old.yaml", "new.yaml").output()).contains("### Breaking (unstable operations)\n");
    assertThat(Run.in(directory, "changelog", "--stability-extensions=none", "old.yaml", "new.yaml").output()).contains("### Breaking\n");
  }

  private Pair pair(String info, String paths, String rest) throws IOException {
    return Pair.write(directory, "openapi: 3.1.0\ninfo: {title: Shop, version: 1.0.0" + info + "}\npaths: {"
        + paths.replace("BREAK", BREAK).replace("USE", USE) + "}\n" + rest);
  }
}
