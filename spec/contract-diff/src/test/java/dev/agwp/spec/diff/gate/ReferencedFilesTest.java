package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Documents that refer to other files: recursive schemas, descriptions and code samples. */
final class ReferencedFilesTest {
  private static final String RETURNS_NODE = "responses: {'200': {description: ok, content: {application/json: {schema: {$ref: '%s'}}}}}";

  @TempDir
  private Path directory;

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      node.yaml#/Node | {Node: {type: object, properties: {%s next: {$ref: '#/Node'}}}}
      node.yaml       | {type: object, properties: {%s children: {type: array, items: {$ref: node.yaml}}}}
      node.yaml       | {type: object, properties: {%s edge: {$ref: edge.yaml}}}
      """)
  void a_change_to_a_recursive_schema_in_another_file_is_reported(String reference, String schema) throws IOException {
    for (String version : new String[] {"old", "new"}) {
      document(version, RETURNS_NODE.formatted(reference));
      write(version + "/node.yaml", schema.formatted(version.equals("new") ? "weight: {type: integer}," : ""));
      write(version + "/edge.yaml", "{type: object, properties: {to: {$ref: node.yaml}}}");
    }

    Run run = compare();

    assertThat(run.status()).as(run.errors()).isZero();
    assertThat(run.output()).contains("weight", "new/node.yaml");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      x-codeSamples: [{lang: Shell, source: {$ref: list.sh}}]  | list.sh   | curl "$HOST/nodes"
      x-codeSamples: [{lang: JSON, source: {$ref: list.json}}] | list.json | [1, 2]
      x-notes: {$ref: notes.txt}                               | notes.txt | [unbalanced
      description: {$ref: list.md}                             | list.md   | * Lists nodes: all: of them
      """)
  void a_reference_to_a_text_file_is_accepted(String field, String file, String text) throws IOException {
    for (String version : new String[] {"old", "new"}) {
      document(version, field + (version.equals("new") ? ", deprecated: true" : ""));
      write(version + "/" + file, text);
    }

    Run run = compare();

    assertThat(run.status()).as(run.errors()).isZero();
    assertThat(run.output()).contains("Deprecated");
  }

  @Test
  void a_change_at_the_end_of_a_long_chain_of_schemas_is_reported() throws IOException {
    String chain = IntStream.range(0, 2_000).mapToObj(i -> "S%d: {type: object, properties: {next: {$ref: '#/S%d'}}}\n".formatted(i, i + 1))
        .collect(Collectors.joining());
    for (String version : new String[] {"old", "new"}) {
      document(version, RETURNS_NODE.formatted("chain.yaml#/S0"));
      String added = version.equals("new") ? "weight: {type: integer}," : "";
      write(version + "/chain.yaml", chain + "S2000: {type: object, properties: {" + added + " id: {type: string}}}");
    }

    Run run = compare();

    assertThat(run.status()).as(run.errors()).isZero();
    assertThat(run.output()).contains("weight");
  }

  @Test
  void a_description_in_a_markdown_file_is_compared_like_an_inline_one() throws IOException {
    document("old", "description: 'Note: lists nodes'");
    document("new", "description: {$ref: list.md}");
    write("new/list.md", "Note: lists nodes");
    assertThat(compare().output()).doesNotContain("listNodes");

    write("new/list.md", "Note: lists edges");
    assertThat(compare().output()).contains("listNodes");
  }

  @ParameterizedTest
  @CsvSource({"node.yaml", "node.txt"})
  void a_schema_in_a_file_that_is_not_an_object_is_an_error(String file) throws IOException {
    for (String version : new String[] {"old", "new"}) {
      document(version, RETURNS_NODE.formatted(file));
      write(version + "/" + file, "plain text");
    }

    Run run = compare();

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors()).contains(file, "not a YAML object");
  }

  private void document(String version, String fields) throws IOException {
    write(version + "/api.yaml",
        "openapi: 3.0.3\ninfo: {title: Graph, version: 1.0.0}\npaths: {/nodes: {get: {operationId: listNodes, " + fields + "}}}\n");
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(directory.resolve(file).getParent());
    Files.writeString(directory.resolve(file), text);
  }

  private Run compare() {
    return Run.in(directory, "old/api.yaml", "new/api.yaml", "--format=json");
  }
}
