package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.diff.source.GitRevisions;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The error for a dangling reference starts with the file and line of the reference. */
final class DanglingReferenceTest {
  private static final String OPENAPI = """
      openapi: 3.1.0
      paths:
        /books:
          post:
            requestBody:
              content:
                application/json:
                  schema:
                    description: A book.
                    %s
      """;

  private final DocumentFiles files;

  DanglingReferenceTest(@TempDir Path directory) throws IOException {
    files = new DocumentFiles(directory);
    files.writeBoth("parts/book.yaml", "Book: {type: object}");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      $ref: '#/components/schemas/No'                    | #/components/schemas/No points to a target that does not exist
      $ref: '#anchor'                                    | #anchor points to a target that does not exist
      $ref: 'parts/book.yaml#/No'                        | parts/book.yaml#/No points to a target that does not exist
      $ref: no.yaml                                      | no.yaml cannot be resolved: new/no.yaml: there is no such file
      allOf: [{}, {$ref: '#/components/schemas/No'}]     | #/components/schemas/No points to a target that does not exist
      oneOf: [{type: 'null'}, {$ref: 'parts/book.yaml#/No'}] | parts/book.yaml#/No points to a target that does not exist
      enum: {$ref: 'parts/book.yaml#/No'}                | parts/book.yaml#/No points to a target that does not exist
      """)
  void names_the_line_in_either_document(String schema, String problem) throws IOException {
    files.write("old/api.yaml", OPENAPI.formatted("$ref: 'parts/book.yaml#/Book'"));
    files.write("new/api.yaml", OPENAPI.formatted(schema));

    assertError(files.compare(), "new/api.yaml:10: the reference " + problem);
    assertThat(Run.in(files.directory(), "new/api.yaml", "old/api.yaml").errors()).contains("new/api.yaml:10: the reference " + problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"#/No", "../api.yaml#/components/schemas/No", "book.yaml#/No", "no.json"})
  void names_the_referenced_json_file_that_has_the_reference(String reference) throws IOException {
    files.writeBoth("api.yaml", OPENAPI.formatted("$ref: parts/list.json"));
    files.write("old/parts/list.json", "{\"items\": {}}");
    files.write("new/parts/list.json", "{\n\"items\": {\n\"$ref\": \"" + reference + "\"}}");

    assertThat(files.compare().status()).isEqualTo(2);
    assertThat(files.compare().errors()).startsWith("new/parts/list.json:3: the reference " + reference + " ");
  }

  @Test
  void an_equal_reference_in_an_example_is_neither_an_error_nor_reported() throws IOException {
    String example = "example: {$ref: '#/No'}";
    files.writeBoth("api.yaml", OPENAPI.formatted(example + "\n              items: {}"));
    assertThat(files.compare().status()).isZero();

    files.write("new/api.yaml", OPENAPI.formatted(example + "\n              items: {$ref: '#/No'}"));
    assertError(files.compare(), "new/api.yaml:11: the reference #/No points to a target that does not exist");
  }

  @Test
  void names_the_line_of_dangling_paths() throws IOException {
    files.writeBoth("api.yaml", "openapi: 3.1.0\npaths:\n  $ref: 'parts/book.yaml#/No'");

    assertError(files.compare(), "new/api.yaml:3: the reference parts/book.yaml#/No points to a target that does not exist");
  }

  @Test
  void names_the_line_of_a_yaml_anchor() throws IOException {
    files.writeBoth("api.yaml", "x-shared: &book\n  $ref: '#/No'\n" + OPENAPI.formatted("items: *book"));

    assertError(files.compare(), "new/api.yaml:2: the reference #/No points to a target that does not exist");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
      parameters: [{$ref: '%s'}]                 | #/parameters/No
      responses: {200: {$ref: '%s'}}             | #/responses/No
      responses: {200: {schema: {$ref: '%s'}}}   | #/definitions/No
      responses: {200: {schema: {$ref: '%s'}}}   | #/responses/No/schema
      responses: {200: {schema: {$ref: '%s'}}}   | parts/book.yaml#/No
      """)
  void shows_a_swagger_reference_as_it_was_written(String operation, String reference) throws IOException {
    String swagger = "swagger: '2.0'\npaths:\n  /books:\n    get:\n      ";
    files.write("old/api.yaml", swagger + "responses: {200: {schema: {type: object}}}");
    files.write("new/api.yaml", swagger + operation.formatted(reference));

    assertError(files.compare(), "new/api.yaml:5: the reference " + reference + " points to a target that does not exist");
  }

  @Test
  void names_the_revision() throws IOException {
    files.writeBoth("api.yaml", OPENAPI.formatted("$ref: 'parts/book.yaml#/Book'"));
    files.write("old/parts/book.yaml", "Book:\n  $ref: '#/No'");
    GitRevisions.lines(files.directory(), "init", "--quiet");
    GitRevisions.lines(files.directory(), "add", ".");
    String tree = GitRevisions.lines(files.directory(), "write-tree").get(0);

    assertError(Run.in(files.directory(), "new/api.yaml", tree + ":old/api.yaml"), tree + ":old/parts/book.yaml:2: the reference #/No points to a "
        + "target that does not exist");
  }

  @Test
  void lint_names_the_line() throws IOException {
    files.write("api.yaml", OPENAPI.formatted("$ref: '#/No'"));

    assertError(Run.in(files.directory(), "lint", "api.yaml"), "api.yaml:10: the reference #/No points to a target that does not exist");
  }

  private static void assertError(Run run, String message) {
    assertThat(run.errors().strip()).isEqualTo(message);
    assertThat(run.status()).isEqualTo(2);
  }
}
