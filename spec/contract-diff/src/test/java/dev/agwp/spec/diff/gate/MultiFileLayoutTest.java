package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.source.GitRevisions;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Documents with a reference at any position, read from files and from git. */
final class MultiFileLayoutTest {
  private static final String HEADER = "openapi: 3.2.0\ninfo: {title: Library, version: 1.0.0}\n";
  private static final String ACCEPTS = HEADER + "paths: {/books: {post: {requestBody: {content: {application/json: {schema: %s}}}}}}\n";
  private static final String TIGHTENED = "request-limit-tightened";

  private final DocumentFiles files;

  MultiFileLayoutTest(@TempDir Path directory) {
    files = new DocumentFiles(directory);
  }

  @Test
  void a_message_shows_a_reference_by_its_file_name() throws IOException {
    files.writeBoth("api.yaml", ACCEPTS.formatted("{type: array</, items: {$ref: models/Book.yaml}>}"));
    files.writeBoth("models/Book.yaml", "type: string");

    JsonNode change = Trees.json(files.compare().output()).at("/changes/0");

    assertThat(change.get("message").asText()).contains("\"models/Book.yaml\"");
    assertThat(change.get("after").asText()).contains("#/x-files/models~1Book.yaml");
  }

  @ParameterizedTest
  @CsvSource({"Book, 0", "Author, 1"})
  void an_accepted_break_can_name_the_root_file_in_a_reference(String accepted, int status) throws IOException {
    files.writeBoth("api.yaml", ACCEPTS.formatted("{$ref: Books.yaml}") + "components: {schemas: {Book: {type: string}}}");
    files.writeBoth("Books.yaml", "{type: array</, items: {$ref: 'api.yaml#/components/schemas/Book'}>}");
    files.write("contract-diff.yaml", "accepted: accepted.yaml\nbreaks: [old-clients]");
    files.write("accepted.yaml", """
        - rule: request-limit-tightened
          place: Books[]
          before: ''
          after: 'values {"$ref":"#/x-files/api.yaml/components/schemas/%s"}'
          version: 1.0.0
          justification: Every client already sends strings.
        """.formatted(accepted));

    assertThat(files.compare().status()).isEqualTo(status);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {properties: {$ref: part.yaml}}                   | title: {maxLength: <9/5>}                                 | request-limit-tightened
      {properties: {$ref: part.yaml}}                   | {next: {properties: {$ref: part.yaml}}, </a: {}>}         | request-property-added
      {allOf: {$ref: part.yaml}}                        | - maxLength: <9/5>                                        | request-limit-tightened
      {type: string, enum: {$ref: part.yaml}}           | [novel, poem<, play/>]                                    | request-enum-value-removed
      {$ref: 'part.yaml#title'}                         | $defs: {Title: {$anchor: title, maxLength: <9/5>}}        | request-limit-tightened
      {$ref: 'part.yaml#/A/items'}                      | {A: {$ref: '#/B'}, B: {items: {maxLength: <9/5>}}}        | request-limit-tightened
      {$ref: 'part.yaml#/Used'}                         | {Used: {maxLength: <9/5>}, Unused: {$ref: missing.yaml}}  | request-limit-tightened
      {$ref: part.yaml, example: {$ref: missing.json}}  | maxLength: <9/5>                                          | request-limit-tightened
      {maxLength: {$ref: 'part.yaml#/limit'}}           | limit: <9/5>                                              | request-limit-tightened
      {description: {$ref: 'part.yaml#/text'}}          | text: <A book/A volume>                                   | description-changed
      """)
  void a_change_behind_a_reference_in_a_schema_is_detected(String schema, String part, String rule) throws IOException {
    files.writeBoth("api.yaml", ACCEPTS.formatted(schema));
    files.writeBoth("part.yaml", part);

    assertThat(files.rules()).containsOnly(rule);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {get: {parameters: {$ref: part.yaml}}}                          | - {name: q, in: query, schema: {maxLength: <9/5>}}
      {query: {requestBody: {content: {$ref: part.yaml}}}}            | text/plain: {schema: {maxLength: <9/5>}}
      {put: {requestBody: {content: {text/csv: {$ref: part.yaml}}}}}  | schema: {maxLength: <9/5>}
      {get: {responses: {$ref: part.yaml}}}                           | 200: {content: {text/plain: {schema: {type: <string/integer>}}}}
      {additionalOperations: {$ref: part.yaml}}                       | PURGE: {parameters: [{name: q, in: query, required: <false/true>}]}
      """)
  void a_break_behind_a_reference_in_an_operation_is_located_in_its_file(String item, String part) throws IOException {
    files.writeBoth("api.yaml", HEADER + "paths: {/books: " + item + "}");
    files.writeBoth("part.yaml", "# A comment\n" + part);

    assertThat(files.compare().status()).isEqualTo(1);
    assertThat(files.location()).isEqualTo("new/part.yaml:2");
  }

  @Test
  void components_can_be_listed_in_an_index_file() throws IOException {
    files.writeBoth("api.yaml", ACCEPTS.formatted("{$ref: '#/components/schemas/Book'}") + "components: {schemas: {$ref: schemas/index.yaml}}");
    files.writeBoth("schemas/index.yaml", "Book: {$ref: Book.yaml}\nTitle: {maxLength: <9/5>}");
    files.writeBoth("schemas/Book.yaml", "properties: {title: {$ref: 'index.yaml#/Title'}, sequel: {$ref: '../api.yaml#/components/schemas/Book'}}");

    assertThat(files.rules()).containsExactly(TIGHTENED);
    assertThat(files.location()).isEqualTo("new/schemas/index.yaml:2");
  }

  @Test
  void a_subtype_that_only_a_discriminator_mapping_names_is_compared() throws IOException {
    files.writeBoth("api.yaml", ACCEPTS.formatted("{$ref: schemas/Book.yaml}"));
    files.writeBoth("schemas/Book.yaml", "discriminator: {propertyName: kind, mapping: {novel: ./Novel.yaml, stale: ./Missing.yaml}}");
    files.writeBoth("schemas/Novel.yaml", "allOf:\n- $ref: Book.yaml\n- properties: {hero: {maxLength: <9/5>}}");

    assertThat(files.rules()).containsExactly(TIGHTENED);
    assertThat(files.location()).isEqualTo("new/schemas/Novel.yaml:3");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Book.yaml                 | {}
      models.yaml#/Book         | {}
      Book.yaml                 | {Book: {$ref: Book.yaml}}
      '#/components/schemas/Book' | {Book: {$ref: Book.yaml}}
      """)
  void moving_a_schema_to_another_file_is_no_change_and_hides_none(String reference, String schemas) throws IOException {
    String book = "{properties: {title: {maxLength: 9}}}";
    String bundled = ACCEPTS.formatted("{$ref: '#/components/schemas/Book'}") + "components: {schemas: {Book: " + book + "}}";
    files.write("old/api.yaml", bundled);
    files.write("new/api.yaml", ACCEPTS.formatted("{$ref: '" + reference + "'}") + "components: {schemas: " + schemas + "}");
    files.write("new/Book.yaml", book);
    files.write("new/models.yaml", "Book: " + book);
    assertThat(files.rules()).isEmpty();

    files.write("old/api.yaml", bundled.replace("9", "20"));
    assertThat(files.rules()).containsExactly(TIGHTENED);
  }

  @Test
  void a_reference_to_the_documents_own_url_is_local() throws IOException {
    files.writeBoth("api.yaml", ACCEPTS.formatted("{$ref: 'urn:library#/components/schemas/Title'}")
        + "$self: urn:library\ncomponents: {schemas: {Title: {maxLength: <9/5>}}}");

    assertThat(files.rules()).containsExactly(TIGHTENED);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      {$ref: 'part.yaml#/Missing'}    | Book: {}                     | part.yaml#/Missing points to a target that does not exist
      {enum: {$ref: 'part.yaml#/No'}} | Book: {}                     | part.yaml#/No points to a target that does not exist
      {$ref: part.yaml}               | items: {$ref: missing.yaml}  | part.yaml:1: the reference missing.yaml cannot be resolved: new/missing.yaml
      {allOf: {$ref: part.yaml}}      | - allOf: {$ref: part.yaml}   | part.yaml is circular
      {properties: {$ref: part.yaml}} | ''                           | part.yaml, which is not a YAML object
      """)
  void a_broken_reference_is_an_error(String schema, String part, String error) throws IOException {
    files.writeBoth("api.yaml", ACCEPTS.formatted(schema));
    files.writeBoth("part.yaml", part);

    assertThat(files.compare().status()).isEqualTo(2);
    assertThat(files.compare().errors()).contains(error);
  }

  @Test
  void exponential_inlining_is_an_error() throws IOException {
    StringBuilder part = new StringBuilder("v40: [a]\n");
    for (int i = 0; i < 40; i++) {
      part.append("v%s: [{$ref: '#/v%s'}, {$ref: '#/v%s'}%s]\n".formatted(i, i + 1, i + 1, ", a".repeat(100)));
    }
    files.writeBoth("api.yaml", ACCEPTS.formatted("{enum: {$ref: 'part.yaml#/v0'}}"));
    files.writeBoth("part.yaml", part.toString());

    assertThat(files.compare().errors()).contains("the references expand to more than");
  }

  @Test
  void all_files_are_read_from_the_git_revision_or_the_index() throws IOException {
    Path repository = files.directory();
    files.write("api.yaml", ACCEPTS.formatted("{example: {$ref: missing.json}, description: {$ref: empty.md}, items: {$ref: 'a b/Title.yaml'}}"));
    files.write("empty.md", "");
    files.write("a b/Title.yaml", "{description: Größe, maxLength: 9}");
    GitRevisions.lines(repository, "init", "--quiet");
    GitRevisions.lines(repository, "add", ".");
    String tree = GitRevisions.lines(repository, "write-tree").get(0);
    files.write("a b/Title.yaml", "{description: Größe, maxLength: 5}");

    assertThat(Run.in(repository, tree + ":api.yaml", ":api.yaml").status()).isZero();
    assertThat(Run.in(repository, tree + ":api.yaml", "api.yaml", "--format=json").output()).contains(TIGHTENED).doesNotContain("description-");
  }
}
