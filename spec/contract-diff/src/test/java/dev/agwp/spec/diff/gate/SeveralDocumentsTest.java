package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialects;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.report.Format;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.xml.sax.InputSource;

/** {@code --base} and {@code --documents} in a real git repository. */
final class SeveralDocumentsTest {
  private static final String API = """
      openapi: 3.0.3
      info: {title: %s, version: 1.0.0}
      paths:
        /items:
          get:
            operationId: list
            parameters: [{name: limit, in: query, schema: {maximum: %d}}]
            responses: {'200': {description: All.}}
      """;
  private static final String ENTRY = """
      - {rule: request-limit-tightened, place: list limit, before: maximum 100, after: maximum 50, version: 1.0.0,
         justification: No client requests more than 50.}
      """;

  @TempDir
  private Path directory;

  @BeforeEach
  void commitTwoDocuments() throws IOException {
    write("api/orders.yaml", API.formatted("Orders", 100));
    write("api/v1/users.yaml", API.formatted("Users", 100));
    write("api/parts/item.yaml", "type: object\n");
    write("api/chart.yaml", "{{ if .Values.openapi }}\n");
    write("api/tool.json", "{\"openapi\": {\"generator\": \"java\"}}");
    write(".gitignore", "build/\n");
    git("init", "-q");
    commit();
  }

  @Test
  void glob_selects_root_documents_that_git_does_not_ignore() throws IOException {
    write("api/build/copy.yaml", API.formatted("Copy", 100));

    assertThat(statuses("api/**")).containsExactly("api/orders.yaml existing", "api/v1/users.yaml existing");
    assertThat(statuses("api/**/*.yaml", "./api/orders.yaml")).containsExactly("api/orders.yaml existing", "api/v1/users.yaml existing");
    assertThat(statuses("api/*.yaml")).containsExactly("api/orders.yaml existing");
  }

  @Test
  void ignored_document_is_rejected_instead_of_passing_as_new() throws IOException {
    write("build/openapi.yaml", API.formatted("Generated", 100));

    Run run = run("build/openapi.yaml");

    assertThat(run.status()).isEqualTo(2);
    assertThat(run.errors()).contains("build/openapi.yaml is ignored by git");
  }

  @Test
  void untracked_document_is_rejected_until_it_is_staged_or_committed() throws IOException {
    write("api/generated.yaml", API.formatted("Generated", 100));
    assertInvalid(run("api/**"), "git does not track api/generated.yaml");
    assertInvalid(run("api/generated.yaml"), "git add");

    commit();
    assertThat(Run.in(directory.resolve("api"), "--base=HEAD~", "--documents=generated.yaml").output()).contains("New document.");
  }

  @Test
  void patterns_are_relative_to_the_working_directory() throws IOException {
    write("api/orders.yaml", API.formatted("Orders", 50));

    assertThat(Run.in(directory.resolve("api/v1"), "--base=HEAD", "--documents=**", "--format=github").output())
        .isEqualTo("users.yaml: No differences.\n");
    assertThat(Run.in(directory.resolve("api/v1"), "--base=HEAD", "--documents=../*.yaml").status()).isOne();
  }

  @Test
  void new_document_passes_only_if_it_is_valid() throws IOException {
    write("api/new.yaml", API.formatted("New", 100));
    git("add", ".");
    assertThat(run("api/**").status()).isZero();
    assertThat(run("api/**").output()).contains("api/new.yaml: New document.");

    write("api/new.yaml", "openapi: 3.0.3\npaths: [\n");
    assertInvalid(run("api/**"), "api/new.yaml");
    write("api/new.yaml", API.formatted("New", 100).replace("{maximum: 100}", "{$ref: '#/components/schemas/Missing'}"));
    assertInvalid(run("api/**"), "api/new.yaml");
  }

  @Test
  void deleted_document_fails_and_can_be_accepted() throws IOException {
    Files.delete(directory.resolve("api/orders.yaml"));

    Run run = run("api/**");
    assertThat(run.status()).isOne();
    assertThat(run.output()).contains("api/orders.yaml: Deleted document.", "Removed operation `GET /items`", "HEAD:./api/orders.yaml:5");
    write("accepted.yaml", run("api/**", "--format=accepted").output().replace("justification:", "justification: The service has been retired."));
    assertThat(run("api/**", "--accepted=accepted.yaml", "--version-rule").status()).isZero();
  }

  @Test
  void moved_document_is_compared_if_its_new_path_matches() throws IOException {
    Files.move(directory.resolve("api/orders.yaml"), directory.resolve("orders.yaml"));
    assertThat(statuses("**")).containsExactly("api/v1/users.yaml existing", "orders.yaml moved");
    assertThat(run("**").status()).isZero();

    write("orders.yaml", API.formatted("Orders", 50).replace("1.0.0", "1.1.0"));
    assertThat(run("orders.yaml").output()).contains("orders.yaml: Moved from api/orders.yaml.", "request-limit-tightened");
    assertThat(statuses("api/*.yaml")).containsExactly("api/orders.yaml deleted");
    write("orders.yaml", API.formatted("Invoices", 100));
    git("add", "orders.yaml");
    assertThat(statuses("**/orders.yaml")).containsExactly("api/orders.yaml deleted", "orders.yaml added");
  }

  @Test
  void document_below_a_symbolic_link_is_not_new() throws IOException {
    Files.createSymbolicLink(directory.resolve("latest"), Path.of("api/v1"));
    commit();
    write("api/v1/users.yaml", API.formatted("Users", 50));

    assertThat(run("latest/users.yaml").status()).isOne();
    assertThat(statuses("**")).hasSize(2);
  }

  @Test
  void invalid_input_overrides_a_break() throws IOException {
    write("api/orders.yaml", API.formatted("Orders", 50));
    write("api/v1/users.yaml", "title: no longer a document\n");

    assertInvalid(run("api/**"), "api/v1/users.yaml: not an OpenAPI document");
    assertInvalid(run("api/orders.yaml", "api/parts/*"), "api/parts/* matches no OpenAPI document");
    assertInvalid(run("missing.yaml"), "missing.yaml matches no OpenAPI document");
    assertInvalid(run("api/orders.yaml", "--output=api/orders.yaml"), "is one of the documents");
    assertInvalid(Run.in(directory, "--base=missing", "--documents=api/**"), "--base missing: git has no such revision");
    assertInvalid(Run.in(directory, "--base=", "--documents=api/**"), "Missing --base");
    assertInvalid(Run.in(directory, "--base=HEAD"), "Missing --documents");
    assertInvalid(Run.in(directory, "a.yaml", "b.yaml", "--base=HEAD", "--documents=api/**"), "either BEFORE and AFTER");
  }

  @Test
  void command_line_overrides_the_other_form_in_the_configuration() throws IOException {
    write("api/orders.yaml", API.formatted("Orders", 50));
    write("contract-diff.yaml", "base: HEAD\ndocuments: [api/v1/*.yaml, api/orders.yaml]\n");
    assertThat(Run.in(directory).status()).isOne();
    assertThat(Run.in(directory, "--documents=api/v1/*").status()).isZero();
    assertThat(Run.in(directory, "api/orders.yaml", "api/orders.yaml").output()).isEqualTo("No differences.\n");

    write("contract-diff.yaml", "before: HEAD:api/orders.yaml\nafter: api/orders.yaml\n");
    assertThat(Run.in(directory).status()).isOne();
    assertThat(run("api/v1/*").status()).isZero();
  }

  @Test
  void accepted_entry_applies_to_one_document() throws IOException {
    String forUsers = ENTRY.replace("{", "{document: api/v1/users.yaml, ");
    write("accepted.yaml", ENTRY);
    write("api/v1/users.yaml", API.formatted("Users", 50));
    assertThat(run("api/v1/*", "--accepted=accepted.yaml").errors()).isEqualTo("All breaking changes are accepted by accepted.yaml.\n");
    Run unnamed = run("api/**", "--accepted=accepted.yaml");
    assertThat(unnamed.status()).isOne();
    assertThat(unnamed.errors()).contains("the run has several documents: add \"document: api/v1/users.yaml\"");

    write("accepted.yaml", forUsers);
    assertThat(run("api/**", "--accepted=accepted.yaml").status()).isZero();
    write("api/orders.yaml", API.formatted("Orders", 50));
    for (String documents : List.of("api/**", "api/orders.yaml")) {
      assertThat(run(documents, "--accepted=accepted.yaml").status()).isOne();
    }

    write("accepted.yaml", forUsers + forUsers.replace("v1/users", "orders") + forUsers.replace("list limit", "list size"));
    Run repeated = run("api/**", "--accepted=accepted.yaml");
    assertThat(repeated.status()).isZero();
    assertThat(repeated.errors()).containsOnlyOnce("entry").contains("entry 3 (request-limit-tightened list size) matches no change");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "accepted")
  void every_format_reports_every_document(Format format) throws IOException {
    breakBothAndAddOne();

    Run run = run("api/**", "--format=" + format);

    assertThat(run.status()).isOne();
    assertThat(run.output()).contains("api/orders.yaml", "api/v1/users.yaml");
    assertThat(run.output().contains("api/new.yaml")).isEqualTo(format != Format.sarif);
  }

  @Test
  void structured_formats_are_one_valid_report() throws IOException, XPathExpressionException {
    breakBothAndAddOne();
    String id = "urn:contract-diff:report";
    Schema schema = SchemaRegistry
        .withDialect(Dialects.getDraft202012(), registry -> registry.schemas(Map.of(id, published())))
        .getSchema(SchemaLocation.of(id + "#/$defs/documents"));

    JsonNode json = Trees.json(run("api/**", "--format=json").output());
    assertThat(schema.validate(json)).isEmpty();
    assertThat(json.get("passed").asBoolean()).isFalse();
    assertThat(json.get("breaking").asInt()).isEqualTo(2);
    ((ObjectNode) json.at("/documents/0")).remove("changes");
    assertThat(schema.validate(json)).hasSize(1);

    assertThat(Trees.json(run("api/**", "--format=sarif").output()).at("/runs/0/results").findValuesAsText("change/v1")).hasSize(2)
        .doesNotHaveDuplicates();
    InputSource junit = new InputSource(new StringReader(run("api/**", "--format=junit").output()));
    assertThat(XPathFactory.newInstance().newXPath().evaluate("concat(/*/@tests, /*/@failures, count(//testcase))", junit)).isEqualTo("323");
    assertThat(run("api/**", "--format=html").output()).containsOnlyOnce("<html").containsOnlyOnce("</html>");
    assertThat(Trees.parseYaml(run("api/**", "--format=accepted").output())).hasSize(2);
  }

  @Test
  void brief_report_has_one_verdict_and_advice_only_if_all_documents_would_pass() throws IOException {
    write("api/v1/users.yaml", API.formatted("Users", 100).replace("operationId: list", "operationId: find"));
    assertThat(run("api/**").output()).startsWith("api/v1/users.yaml: 1 change").containsSubsequence("api/orders.yaml: No differences.",
        "Failed: 1 failing, 0 compatible in 2 documents.", "--breaks=");

    write("api/orders.yaml", API.formatted("Orders", 50));
    assertThat(run("api/**").output()).containsOnlyOnce("Failed: 2 failing").doesNotContain("--breaks");
  }

  @Test
  void markdown_for_many_failing_documents_fits_a_comment() throws IOException {
    for (int limit : List.of(100, 50)) {
      for (int i = 0; i < 100; i++) {
        write("many/" + "n".repeat(200) + i + ".yaml", API.formatted("a#".repeat(50), limit));
      }
      if (limit == 100) {
        commit();
      }
    }

    assertThat(run("many/*", "--format=markdown").output()).hasSizeLessThan(65_536).contains("more documents not shown", "Failed: 100 failing");
  }

  private static String published() {
    return new Origin(Path.of(""), "report.schema.json").read(System.in);
  }

  private void breakBothAndAddOne() throws IOException {
    write("api/orders.yaml", API.formatted("Orders", 50));
    write("api/v1/users.yaml", API.formatted("Users", 50));
    write("api/new.yaml", API.formatted("New", 100));
    git("add", "api/new.yaml");
  }

  private static void assertInvalid(Run run, String message) {
    assertThat(run.status()).as(run.output()).isEqualTo(2);
    assertThat(run.errors()).contains(message);
    assertThat(run.output()).isEmpty();
  }

  private List<String> statuses(String... patterns) throws IOException {
    Run run = run(Stream.concat(Stream.of(patterns), Stream.of("--format=json")).toArray(String[]::new));
    assertThat(run.errors()).isEmpty();
    return Trees.json(run.output()).get("documents").valueStream().map(each -> each.get("path").asText() + " " + each.get("status").asText())
        .toList();
  }

  private Run run(String... patternsAndOptions) {
    return Run.in(directory, Stream.concat(Stream.of("--base", "HEAD", "--documents"), Stream.of(patternsAndOptions)).toArray(String[]::new));
  }

  private void write(String file, String text) throws IOException {
    new DocumentFiles(directory).write(file, text);
  }

  private void commit() throws IOException {
    git("add", ".");
    git("-c", "user.name=Test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false", "commit", "-qm", "Base");
  }

  private void git(String... arguments) throws IOException {
    Command.run(directory, Stream.concat(Stream.of("git"), Stream.of(arguments)).toList()).orThrow();
  }
}
