package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.spec.diff.report.Format;
import dev.agwp.spec.diff.source.GitRevisions;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A new document that repairs an invalid old one passes with a warning. A mistake in the setup does not. */
final class InvalidBaseTest {
  private static final String API = """
      openapi: 3.1.0
      info: {title: Library, version: 1.0.0}
      paths:
        /books:
          post:
            parameters: [{name: copies, in: query, schema: {type: integer, maximum: 9}}]
            requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Book'}}}}
      components:
        schemas:
          Book: {type: object}
      """;
  private static final String MALFORMED = API + "tags: [";
  private static final String SPLIT = API.replace("#/components/schemas/Book", "book.yaml");
  private static final String NOTHING_COMPARED = "Nothing was compared, because the old document is invalid.";

  private final DocumentFiles files;

  InvalidBaseTest(@TempDir Path directory) throws IOException {
    files = new DocumentFiles(directory);
    files.write("new/api.yaml", API);
  }

  @ParameterizedTest
  @EnumSource(value = Format.class, mode = EnumSource.Mode.EXCLUDE, names = {"accepted", "changelog"})
  void malformed_base_passes_with_a_warning(Format format) throws IOException {
    files.write("old/api.yaml", MALFORMED);

    Run run = run("--format=" + format);

    assertThat(run.status()).isZero();
    assertThat(run.output()).contains(NOTHING_COMPARED);
    assertThat(run.errors()).startsWith("The old document is invalid").contains("old/api.yaml: ");
  }

  @Test
  void repair_fails_if_the_project_sets_the_severity() throws IOException {
    files.write("old/api.yaml", MALFORMED);

    assertThat(run("--severity=not-compared=error").status()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"schemas/Book, schemas/Bok", "'Book: {type: object}', {}"})
  void rest_of_a_base_with_a_dangling_reference_is_compared(String valid, String invalid) throws IOException {
    files.write("old/api.yaml", API.replace(valid, invalid));
    assertThat(run("--all").status()).isZero();
    assertThat(run("--all").output()).contains("warning [not-compared]", "dangling references");

    files.write("new/api.yaml", API.replace("maximum: 9", "maximum: 5"));
    assertThat(run("--all").output()).contains("error [request-limit-tightened]");
  }

  @Test
  void invalid_new_document_is_reported_instead_of_the_base() throws IOException {
    files.write("old/api.yaml", MALFORMED);
    files.write("new/api.yaml", API.replace("schemas/Book'", "schemas/Bok'"));

    assertThat(run("--all").status()).isEqualTo(2);
    assertThat(run("--all").errors()).startsWith("new/api.yaml:7: ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<html>Not found</html>", "version https://git-lfs.github.com/spec/v1", "{openapi: 3.1.0, paths: {$ref: paths.yaml}}"})
  void wrong_or_incomplete_copy_is_not_a_repair(String old) throws IOException {
    files.write("old/api.yaml", old);

    assertThat(run("--all").status()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", MALFORMED})
  void invalid_revision_is_repaired(String old) throws IOException {
    String base = baseWith(old);
    files.write("new/api.yaml", API);

    assertThat(Run.in(files.directory(), base, "--documents=new/*").output()).contains(NOTHING_COMPARED, "Passed");
  }

  @Test
  void file_that_the_revision_lacks_is_a_repair_only_if_git_tracks_it() throws IOException {
    String base = baseWith(SPLIT);
    files.write("new/book.yaml", "type: object");
    assertThat(Run.in(files.directory(), base, "--documents=new/api.yaml").status()).isEqualTo(2);

    GitRevisions.lines(files.directory(), "add", ".");
    assertThat(Run.in(files.directory(), base, "--documents=new/api.yaml").output()).contains(NOTHING_COMPARED, "Passed");
  }

  /** Returns the option for a revision in which the document has this text. */
  private String baseWith(String text) throws IOException {
    files.write("new/api.yaml", text);
    GitRevisions.lines(files.directory(), "init", "--quiet");
    GitRevisions.lines(files.directory(), "add", ".");
    return "--base=" + GitRevisions.lines(files.directory(), "write-tree").get(0);
  }

  private Run run(String option) {
    return Run.in(files.directory(), "old/api.yaml", "new/api.yaml", option);
  }
}
