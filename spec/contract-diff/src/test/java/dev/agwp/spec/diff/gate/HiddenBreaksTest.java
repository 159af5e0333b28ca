package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Breaks that one part of a document could hide behind another. */
final class HiddenBreaksTest {
  @TempDir
  private Path folder;

  /** The question mark of a form stands for what it has before and after. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      sent    | allOf: [{pattern: ?}, {pattern: z}]                                       | a      | b                  | 1
      sent    | allOf: [{pattern: z}, ?]                                                  | ''     | {pattern: z}       | 0
      sent    | allOf: [{multipleOf: ?}, {multipleOf: 7}]                                 | 2      | 4                  | 1
      sent    | allOf: [{multipleOf: ?}, {multipleOf: 7}]                                 | 4      | 2                  | 0
      sent    | allOf: [{not: {const: ?}}, {not: {const: 7}}]                             | 1      | 2                  | 1
      sent    | allOf: [{if: {minimum: 1}, then: {maximum: ?}}, {if: {}, then: {}}]       | 9      | 5                  | 1
      sent    | type: array, items: ?                                                     | {}     | false              | 1
      read    | type: array, items: ?                                                     | false  | {type: string}     | 1
      sent    | type: array, items: [{type: ?}]                                           | string | integer            | 1
      sent    | unevaluatedProperties: ?                                                  | true   | {type: string}     | 1
      sent    | dependencies: {a: [?]}                                                    | b      | b, c               | 1
      read    | dependentRequired: {a: [?]}                                               | b      | c                  | 1
      read    | pattern: ?                                                                | a      | b                  | 1
      read    | multipleOf: ?                                                             | 2      | 3                  | 1
      read    | multipleOf: ?                                                             | 2      | 4                  | 0
      sent    | additionalProperties: {type: string}, properties: {?}                     | ''     | a: {type: integer} | 1
      sent    | additionalProperties: {type: string}, properties: {?}                     | ''     | a: {type: string}  | 0
      sent    | ?: [{required: [mail]}, {required: [phone]}]                              | anyOf  | oneOf              | 1
      sent    | ?: [{properties: {k: {const: a}}}, {properties: {k: {const: b}}}]         | anyOf  | oneOf              | 0
      sent    | additionalProperties: false, patternProperties: {?}                       | ^x: {} | ''                 | 1
      sent    | additionalProperties: {}, patternProperties: {?}                          | ^x: {} | ''                 | 0
      read    | additionalProperties: {type: integer}, patternProperties: {?}             | ''     | ^x: {type: string} | 1
      sent    | items: {type: integer}, prefixItems: [?]                                  | {type: string}  | ''        | 1
      sent    | items: {type: integer}, prefixItems: [?]                                  | {type: integer} | ''        | 0
      sent    | enum: [a, b], ?                                                           | ''     | const: a           | 1
      sent    | enum: [SE, off, ?]                                                        | NO     | ''                 | 1
      sent    | enum: [SE, ?]                                                             | NO     | '"NO"'             | 0
      sent    | enum: [on, off], const: ?                                                 | on     | off                | 1
      sent    | enum: [1.0, 2.0], const: ?                                                | 1      | 2                  | 1
      sent    | const: a, enum: [b, ?]                                                    | a      | ''                 | 1
      sent    | enum: [1, ?]                                                              | True   | true               | 0
      sent    | maxLength: ?, example: {$ref: "https://example.com/users/1"}              | 1      | 2                  | 0
      sent    | properties: {example: {$ref: "#/nowhere", maxLength: ?}}                  | 1      | 2                  | 2
      content | "text/*": {schema: {}}, ?                        | '' | text/csv: {schema: {maxLength: 2}}             | 1
      answers | 2XX: {content: {a/b: {schema: {type: string}}}}, ? | '' | 200: {content: {a/b: {schema: {type: array}}}} | 1
      """)
  void no_part_of_a_document_hides_a_break_of_old_clients(String where, String form, String before, String after, int status) throws IOException {
    Files.writeString(folder.resolve("old.yaml"), document(where, form.replace("?", before)));
    Files.writeString(folder.resolve("new.yaml"), document(where, form.replace("?", after)));

    Run run = Run.in(folder, "old.yaml", "new.yaml", "--breaks", "old-clients");

    assertThat(run.status()).as(form + run).isEqualTo(status);
  }

  /** A request takes A. The question mark stands for what is added, an arrow for a reference to the schema of that name. */
  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      3.1.0 | A: {→B}, B: {→C, ?}, C: {type: object}                                       | required: [a]                            | 1
      3.0.3 | A: {→B}, B: {→C, ?}, C: {type: object}                                       | required: [a]                            | 0
      3.1.0 | A: {→B}, B: {→C, ?}, C: {type: object}                                       | description: Words                       | 0
      3.1.0 | A: {→B, ?}, B: {type: object}                                                | required: [a]                            | 1
      3.1.0 | A: {allOf: [{→B}]}, B: {→C, ?}, C: {type: string}                            | maxLength: 2                             | 1
      3.1.0 | A: {properties: {a: {→B}}}, B: {→C, ?}, C: {type: string}                    | maxLength: 2                             | 1
      3.1.0 | A: {anyOf: [{→B, ?}, {type: integer}]}, B: {type: string}                    | maxLength: 2                             | 1
      3.1.0 | A: {anyOf: [{→B, ?}, {type: integer}]}, B: {type: string}                    | x-note: 1                                | 0
      3.1.0 | A: {anyOf: [{→B, ?}, {type: integer}]}, B: {type: string}                    | nullable: false                          | 0
      3.1.0 | A: {oneOf: [{→B, ?}, {type: integer}]}, B: {type: string}                    | deprecated: true                         | 0
      3.1.0 | A: {anyOf: [{→B}, {type: integer}]}, B: {→C, ?}, C: {type: string}           | maxLength: 2                             | 1
      3.1.0 | A: {anyOf: [{→B, ?}, {type: integer}]}, B: {}                                | type: string                             | 1
      3.1.0 | A: {anyOf: [{→B, ?}, {type: string, enum: [a]}]}, B: {type: string}          | maxLength: 2                             | 1
      3.1.0 | A: {→B, ?}, B: {type: object}                                                | oneOf: [{required: [a]}, {maxItems: 1}]  | 1
      3.1.0 | A: {→B, minimum: 0}, B: {oneOf: [{type: integer}, {type: string}, ?]}        | {type: number}                           | 1
      3.1.0 | A: {→B}, B: {→C, properties: {b: {→B}}, ?}, C: {properties: {a: {→A}}}       | required: [b]                            | 1
      """)
  void what_stands_beside_a_reference_counts_at_every_step(String version, String schemas, String added, int status) throws IOException {
    String document = "openapi: %s\npaths: {/x: {post: {requestBody: {content: {a/b: {schema: {→A}}}}}}}\ncomponents: {schemas: {%s}}"
        .formatted(version, schemas).replaceAll("→(\\w)", "\\$ref: '#/components/schemas/$1'");
    Files.writeString(folder.resolve("old.yaml"), document.replace("?", ""));
    Files.writeString(folder.resolve("new.yaml"), document.replace("?", added));

    Run run = Run.in(folder, "old.yaml", "new.yaml", "--breaks", "old-clients");

    assertThat(run.status()).as(schemas + run).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      nullable: true            | ''
      x-extensible-enum: [a, b] | x-extensible-enum: [a]
      default: a                | default: b
      x-server-default: a       | x-server-default: b
      """)
  void what_is_said_of_values_beside_a_reference_among_alternatives_is_compared(String before, String after) throws IOException {
    String document = """
        openapi: 3.1.0
        paths: {/x: {post: {requestBody: {content: {a/b: {schema: {anyOf: [{$ref: '#/components/schemas/B', %s}, {type: integer}]}}}}}}}
        components: {schemas: {B: {type: string}}}""";
    Files.writeString(folder.resolve("old.yaml"), document.formatted(before));
    Files.writeString(folder.resolve("new.yaml"), document.formatted(after));

    assertThat(Run.in(folder, "old.yaml", "new.yaml", "--breaks", "old-clients").status()).isOne();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      default: v1                 | default: v2                 | 1
      default: v1, enum: [v1, v2] | default: v2, enum: [v1, v2] | 0
      """)
  void a_variable_of_a_server_keeps_the_value_that_clients_were_made_with(String before, String after, int status) throws IOException {
    String document = "openapi: 3.1.0\npaths: {}\nservers: [{url: 'https://api.example/{base}', variables: {base: {%s}}}]";
    Files.writeString(folder.resolve("old.yaml"), document.formatted(before));
    Files.writeString(folder.resolve("new.yaml"), document.formatted(after));

    assertThat(Run.in(folder, "old.yaml", "new.yaml").status()).isEqualTo(status);
  }

  @Test
  void a_subtype_that_is_marked_is_left_out() throws IOException {
    String document = """
        openapi: 3.1.0
        paths: {/x: {post: {requestBody: {content: {a/b: {schema: {$ref: '#/components/schemas/Pet'}}}}}}}
        components:
          schemas:
            Pet: {discriminator: {propertyName: kind}}
            Dog: {x-internal: true, allOf: [{$ref: '#/components/schemas/Pet'}], maxProperties: %d}""";
    Files.writeString(folder.resolve("old.yaml"), document.formatted(2));
    Files.writeString(folder.resolve("new.yaml"), document.formatted(1));

    assertThat(Run.in(folder, "old.yaml", "new.yaml").status()).isOne();
    assertThat(Run.in(folder, "old.yaml", "new.yaml", "--leave-out", "x-internal").status()).isZero();
  }

  @Test
  void paths_that_all_stand_in_another_file_are_compared() throws IOException {
    Files.writeString(folder.resolve("old {v}.yaml"), "/x:\n  get: {}\n  put: {}");
    Files.writeString(folder.resolve("new 100%.yaml"), "/x:\n  get: {}");
    Files.writeString(folder.resolve("old.yaml"), "openapi: 3.1.0\npaths: {$ref: old%20%7Bv%7D.yaml}");
    Files.writeString(folder.resolve("new.yaml"), "openapi: 3.1.0\npaths: {$ref: new 100%.yaml}");
    Files.writeString(folder.resolve("far.yaml"), "openapi: 3.1.0\npaths: {$ref: 'https://api.example/paths.yaml'}");

    assertThat(Run.in(folder, "old.yaml", "new.yaml", "--format", "github").toString()).contains("operation-removed", "PUT /x");
    assertThat(Run.in(folder, "far.yaml", "far.yaml").toString()).contains("paths is a reference that cannot be resolved");
  }

  private static String document(String where, String text) {
    String operation = switch (where) {
      case "sent" -> "requestBody: {content: {application/json: {schema: {%s}}}}";
      case "read" -> "responses: {'200': {content: {application/json: {schema: {%s}}}}}";
      case "content" -> "requestBody: {content: {%s}}";
      default -> "responses: {%s}";
    };
    return "openapi: 3.1.0\npaths: {/x: {post: {" + operation.formatted(text) + "}}}";
  }
}
