package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Syntax errors, the names of the settings file, and OpenAPI 3.2 in lint. */
final class InputSyntaxTest {
  private static final String DOCUMENT = "openapi: 3.2.0\npaths: {/books: {$ref: part.yaml}}\n";

  private final DocumentFiles files;

  InputSyntaxTest(@TempDir Path directory) {
    files = new DocumentFiles(directory);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      old/api.yaml      | a: 1;;;b: c: d       | line 4 | mapping values are not allowed
      new/part.yaml     | a:;  b: 1;;; c: 2    | line 5 | expected <block end>
      new/part.yaml     | a: 1;b: "open;c: 2   | line 2 | quoted scalar
      new/part.yaml     | a: 1;b: 2;a: 3       | line 3 | duplicate key a
      new/part.yaml     | a: 1;b: *missing     | line 2 | has no preceding anchor
      new/part.yaml     | a: 1;b: x\\by         | line 2 | U+0008
      new/part.yaml     | {"a": 1,;"b": 2;"c"} | line 3 | comma
      contract-diff.yml | format: json;a: b: c | line 2 | mapping values are not allowed
      """)
  void a_syntax_error_names_the_file_line_and_cause(String file, String lines, String line, String cause) throws IOException {
    files.writeBoth("api.yaml", DOCUMENT);
    files.writeBoth("part.yaml", "get: {}");
    files.write(file, lines.replace(';', '\n').translateEscapes());

    assertThat(files.compare().status()).isEqualTo(2);
    assertThat(files.compare().errors()).hasLineCount(1).contains(Path.of(file).getFileName() + ": ", line, cause);
  }

  @Test
  void settings_are_read_from_yml_unless_there_is_a_yaml_file() throws IOException {
    files.writeBoth("api.yaml", DOCUMENT);
    files.writeBoth("part.yaml", "{get: {}<, query: {}/>}");
    files.write("contract-diff.yml", "severity: {operation-removed: warning}");
    assertThat(files.compare().status()).isZero();

    files.write("contract-diff.yaml", "");
    assertThat(files.compare().status()).isEqualTo(1);
  }

  @Test
  void lint_checks_item_schemas_of_additional_operations() throws IOException {
    files.write("api.yaml", DOCUMENT);
    files.write("part.yaml", "additionalOperations: {WATCH: {responses: {200: {content: {application/jsonl: {itemSchema: {enum: [a, b]}}}}}}}");

    assertThat(Run.in(files.directory(), "lint", "api.yaml").output()).contains("closed-response-enum", "watch /books");
  }
}
