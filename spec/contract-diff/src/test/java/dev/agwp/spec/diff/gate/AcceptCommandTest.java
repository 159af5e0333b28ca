package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Accepting breaks in a repository: writing the file, pruning it, and what a merged entry does. */
final class AcceptCommandTest {
  private static final String API = """
      openapi: 3.0.3
      info: {title: %s, version: 1.0.0}
      paths:
        /items:
          get:
            operationId: list
            parameters:
              - {name: limit, in: query, schema: {type: integer, maximum: %2$d}}
              - {name: page, in: query, schema: {type: integer, maximum: %2$d}}
            responses: {'200': {description: All.}}
      """;
  private static final String FILE = "accepted-breaks.yaml";
  private static final String WHY = "--justification=No client sends such \"large\" values: see #7.";
  private static final String LIMIT = "rule: request-limit-tightened, place: list limit, before: maximum 100, after: maximum 50";
  private static final String GONE = "rule: operation-removed, place: gone";
  private static final String SHARED = "version: 1.0.0, justification: Every client has been updated.";

  @TempDir
  private Path directory;

  @BeforeEach
  void commitTwoDocuments() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    write("contract-diff.yaml", "base: HEAD\ndocuments: ['api/*.yaml']\n");
    setMaximum("orders", 100);
    setMaximum("users", 100);
    Command.run(directory, List.of("git", "init", "-q")).orThrow();
    commit();
  }

  @Test
  void one_justification_covers_the_breaks_of_each_document() throws IOException {
    setMaximum("orders", 50);
    setMaximum("users", 50);
    assertThat(run().status()).isOne();

    assertThat(run("accept", WHY, "--expires=2999-01-01").output()).contains("4 accepted, 0 removed");

    assertThat(read()).containsSubsequence("document: \"api/orders.yaml\"", "expires: 2999-01-01", "list limit", "list page", "justification",
        "document: \"api/users.yaml\"", "list limit", "list page", "justification");
    assertThat(run()).returns(0, Run::status).returns("All breaking changes are accepted by " + FILE + ".\n", Run::errors);
    assertThat(run("accept").output()).contains("0 accepted, 0 removed");
  }

  @Test
  void entry_of_a_pair_accepts_nothing_in_another_pair() throws IOException {
    setMaximum("orders", 50);
    setMaximum("users", 50);

    run("accept", "HEAD:api/orders.yaml", "./api/orders.yaml", WHY);

    assertThat(run("--documents=api/orders.yaml").status()).isZero();
    assertThat(run("HEAD:api/orders.yaml", directory.resolve("api/orders.yaml").toString()).status()).isZero();
    Run users = run("HEAD:api/users.yaml", "api/users.yaml");
    assertThat(users.status()).isOne();
    assertThat(users.errors()).contains("is for api/orders.yaml, so it does not accept the same change in api/users.yaml");
    assertThat(run("HEAD:api/users.yaml", "api/users.yaml", "--format=accepted").output()).startsWith("- document: \"api/users.yaml\"");
  }

  @Test
  void entry_for_files_outside_the_repository_names_the_title(@TempDir Path outside) throws IOException {
    for (String title : List.of("orders", "users")) {
      Files.writeString(outside.resolve(title + "-old.yaml"), API.formatted(title, 100));
      Files.writeString(outside.resolve(title + "-new.yaml"), API.formatted(title, 50));
    }

    run("accept", outside + "/orders-old.yaml", outside + "/orders-new.yaml", WHY);

    assertThat(run(outside + "/orders-old.yaml", outside + "/orders-new.yaml").status()).isZero();
    assertThat(run(outside + "/users-old.yaml", outside + "/users-new.yaml").status()).isOne();
  }

  @Test
  void approval_for_a_later_version_is_not_pruned() throws IOException {
    String entries = "- {document: api/orders.yaml, " + GONE + ", version: %s, justification: Every client has been updated.}\n";
    String later = entries.formatted("2.0.0") + entries.formatted("'>1.0.0'");
    write(FILE, later + entries.formatted("'>=0.9.0'"));

    run("accept");

    assertThat(read()).isEqualTo(later);
  }

  @Test
  void nothing_is_pruned_if_the_base_is_invalid() throws IOException {
    write("api/orders.yaml", API.formatted("orders", 100) + "info: {}\n");
    commit();
    setMaximum("orders", 50);
    String entry = "- {document: api/orders.yaml, " + LIMIT + ", " + SHARED + "}\n";
    write(FILE, entry);

    assertThat(run("accept").status()).isZero();

    assertThat(read()).isEqualTo(entry);
  }

  @Test
  void accepting_a_shared_file_does_not_accept_its_later_edits() throws IOException {
    for (String root : List.of("old.yaml", "new.yaml")) {
      write(root, API.formatted("orders", 100) + "components: {schemas: {Id: {$ref: id.yaml}}}\n");
    }
    write("id.yaml", "type: string\n");
    run("accept", "old.yaml", "new.yaml", WHY);
    assertThat(run("old.yaml", "new.yaml").status()).isZero();

    write("id.yaml", "type: integer\n");

    assertThat(run("old.yaml", "new.yaml").status()).isOne();
  }

  @Test
  void staged_document_has_the_name_of_its_file() throws IOException {
    setMaximum("orders", 50);
    Command.run(directory, List.of("git", "add", ".")).orThrow();

    assertThat(Run.in(directory.resolve("api"), "HEAD:api/orders.yaml", ":api/orders.yaml", "--format=accepted").output())
        .startsWith("- document: \"orders.yaml\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n"})
  void pruning_keeps_comments_and_other_entries(String newline) throws IOException {
    setMaximum("orders", 50);
    String marked = """
        # Reviewed by the API team.
          - document: api/orders.yaml
            version: 1.0.0 # the next release
            changes:
        x     - {%1$s}
              # Still needed.
              - {%2$s}
            justification: Every client has been updated.

        x -
        x   document: api/orders.yaml
        x   justification: |
        x     This approval has expired.
        x   version: 1.0.0
        x   expires: 2020-01-01
        x   changes: [{rule: request-limit-tightened, place: list page}]
        # Another team's document.
          - {document: api/users.yaml, %1$s, %3$s}
        """.formatted(GONE, LIMIT, SHARED);
    write(FILE, marked.replaceAll("(?m)^x", " ").strip().replace("\n", newline));

    assertThat(run("accept", "--documents=api/orders.yaml", WHY).output()).contains("1 accepted, 2 removed");

    assertThat(read()).startsWith((marked.replaceAll("(?m)^x.*\n", "") + "  - document: \"api/orders.yaml\"\n").replace("\n", newline));
    assertThat(run("--documents=api/orders.yaml")).returns(0, Run::status).extracting(Run::errors).asString().doesNotContain("entry");
  }

  @Test
  void entry_with_an_anchor_in_use_is_not_removed() throws IOException {
    setMaximum("orders", 50);
    String anchored = "- {%s, version: &v 1.0.0, justification: &why Every client has been updated.}\n- {%s, version: *v, justification: *why}\n"
        .formatted(GONE, LIMIT);
    write(FILE, anchored);

    assertThat(run("accept", "--documents=api/orders.yaml", WHY).errors()).contains("remove entry 1 (operation-removed gone) by hand");

    assertThat(read()).startsWith(anchored);
    assertThat(run("--documents=api/orders.yaml").status()).isZero();
  }

  @Test
  void flow_sequence_is_replaced_only_if_it_is_empty() throws IOException {
    setMaximum("orders", 50);
    String flow = "[{document: api/orders.yaml, %s, %s}]".formatted(LIMIT, SHARED);
    write(FILE, flow);
    assertThat(run("accept", WHY).errors()).contains("block style");
    assertThat(read()).isEqualTo(flow);

    write(FILE, "# None yet.\n[]\n");
    run("accept", WHY);
    assertThat(read()).startsWith("# None yet.\n- document");
  }

  @Test
  void merged_entry_neither_warns_nor_accepts_the_same_break_again() throws IOException {
    setMaximum("orders", 50);
    run("accept", WHY);
    setMaximum("orders", 100);
    assertThat(run().errors()).contains("matches no change");
    commit();
    assertThat(run()).returns(0, Run::status).returns("", Run::errors);

    setMaximum("orders", 50);
    assertThat(run()).returns(1, Run::status).extracting(Run::errors).asString().contains("is already in the base revision");
    assertThat(run("--accepted=HEAD:" + FILE).status()).as("a file that is read from the base on purpose").isZero();
    assertThat(run("accept", WHY)).returns(2, Run::status).extracting(Run::errors).asString().contains("write a new one");
    assertThat(run("accept", WHY + " Again.").output()).contains("2 accepted, 2 removed");
    assertThat(run().status()).isZero();
  }

  @Test
  void merged_entry_for_a_later_version_approves_in_advance() throws IOException {
    write("api/orders.yaml", API.formatted("orders", 50).replace("1.0.0", "2.0 beta"));
    run("accept", WHY);
    setMaximum("orders", 100);
    commit();

    write("api/orders.yaml", API.formatted("orders", 50).replace("1.0.0", "2.0 beta"));
    assertThat(run().status()).isZero();
  }

  @Test
  void invalid_input_leaves_no_file() throws IOException {
    setMaximum("orders", 50);
    assertRejected("at least 20 characters", "accept");
    assertRejected("at least 20 characters", "accept", "--justification=ok");
    assertRejected("is in the past", "accept", WHY, "--expires=2020-01-01");
    assertRejected("must be a date", "accept", WHY, "--expires=soon");
    assertRejected("needs a reason", "--accept-all= ");
    assertRejected("no such file", "--accepted=missing.yaml");
    write("api/users.yaml", "openapi: 3.0.3\npaths:\n");

    assertRejected("api/users.yaml", "accept", WHY);
    assertThat(directory.resolve(FILE)).doesNotExist();
  }

  @Test
  void compatible_change_that_fails_can_be_accepted_but_a_low_version_cannot() throws IOException {
    setMaximum("orders", 200);
    String strict = "--severity=request-limit-loosened=error";

    assertThat(run("accept", WHY, strict, "--version-rule", "--accepted=new/file.yaml").status()).isOne();
    assertThat(run(strict, "--accepted=new/file.yaml").status()).isZero();

    write("api/orders.yaml", API.formatted("orders", 50).replace("1.0.0", "1.1.0"));
    assertThat(run("accept", WHY, "--version-rule").status()).isZero();
    assertThat(run("--version-rule").status()).isZero();
  }

  private void assertRejected(String message, String... arguments) {
    assertThat(run(arguments)).returns(2, Run::status).extracting(Run::errors).asString().contains(message);
  }

  private void setMaximum(String document, int maximum) throws IOException {
    write("api/" + document + ".yaml", API.formatted(document, maximum));
  }

  private void write(String file, String text) throws IOException {
    new DocumentFiles(directory).write(file, text);
  }

  private String read() throws IOException {
    return Files.readString(directory.resolve(FILE));
  }

  private void commit() {
    Command.run(directory, List.of("git", "add", ".")).orThrow();
    Command.run(directory, List.of("git", "-c", "user.name=a", "-c", "user.email=a@agwp.example", "commit", "-q", "-m", "Change")).orThrow();
  }

  private Run run(String... arguments) {
    return Run.in(directory, arguments);
  }
}
