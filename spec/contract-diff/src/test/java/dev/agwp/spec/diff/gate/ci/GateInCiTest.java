package dev.agwp.spec.diff.gate.ci;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.agwp.spec.diff.gate.ContractDiffCommand;
import dev.agwp.spec.diff.gate.Run;
import dev.agwp.spec.diff.source.GitRevisions;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The gate in the repository of a team: revisions of git, its settings, and what it decided for itself. */
@CiTier
final class GateInCiTest {
  private static final String SHOP = """
      openapi: 3.0.3
      info: {title: Shop, version: 1.0.0}
      paths:
        /orders:
          get:
            operationId: listOrders
            parameters: [{name: limit, in: query, schema: {type: integer, maximum: 100}}]
            responses: {'200': {description: All., content: {application/json: {schema: {$ref: 'parts/order.yaml'}}}}}
        /internal/orders:
          get: {operationId: countOrders, responses: {'200': {description: Their number.}}}
      """;
  private static final String ORDER = "type: object\nproperties:\n  id: {type: string, maxLength: 30}\n";
  private static final String SINGLE_FILE = SHOP.replace("$ref: 'parts/order.yaml'", "type: object");
  private static final String SHARED = "Could not compare `api/parts/order.yaml`, which both documents share.";
  private static final String REASON = "justification: All who call it have agreed.";

  @TempDir
  private Path folder;

  private record Finished(int status, String output, String errors) {}

  @BeforeEach
  void writeDocument() throws IOException {
    Files.createDirectories(folder.resolve("api/parts"));
    write("api/openapi.yaml", SHOP);
    write("api/parts/order.yaml", ORDER);
  }

  private void write(String file, String text) throws IOException {
    Files.writeString(folder.resolve(file), text);
  }

  private void keepAndTighten() throws IOException {
    write("old.yaml", SHOP.replace("parts/", ""));
    write("order.yaml", ORDER);
    tighten();
  }

  /** Tightens a request limit, which breaks old clients, and a response limit, which is compatible. */
  private void tighten() throws IOException {
    write("api/openapi.yaml", SHOP.replace("maximum: 100", "maximum: 50"));
    write("api/parts/order.yaml", ORDER.replace("30", "20"));
  }

  @Test
  void a_file_of_a_git_revision_is_compared_with_the_parts_that_it_had_then() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    git("init", "-q", "-b", "main");
    commit();
    tighten();
    git("add", "api/openapi.yaml");

    assertThat(run("main:api/openapi.yaml", "api/openapi.yaml").output())
        .contains("`maximum` of query parameter `limit` of `GET /orders` from `100` to `50`", "`order.id` from `30` to `20`");
    assertThat(run(folder.resolve("api"), "", "HEAD:./openapi.yaml", "openapi.yaml").output()).contains("`order.id` from `30` to `20`");
    // Staged, as a hook before a commit sees it: the part is as it was.
    assertThat(run("HEAD:api/openapi.yaml", ":api/openapi.yaml").output()).contains("to `50`").doesNotContain("maxLength");
    assertThat(run("main:openapi.yaml", "api/openapi.yaml").errors()).contains("main:openapi.yaml", "does not exist in 'main'");
    assertThat(run("origin/main:api/openapi.yaml", "api/openapi.yaml").errors()).contains("invalid object name 'origin/main'");
    assertThat(run("origin/main:api/openapi.yaml", "api/openapi.yaml").status()).isEqualTo(2);
  }

  @Test
  void replacement_ref_does_not_change_the_base() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    git("init", "-q", "-b", "main");
    commit();
    tighten();
    commit();
    git("replace", "HEAD~^{tree}", "HEAD^{tree}");

    assertThat(run("HEAD~:api/openapi.yaml", "api/openapi.yaml").status()).isOne();
  }

  @ParameterizedTest
  @CsvSource({"origin/main, refs/remotes/origin/main, refs/tags/origin/main", "origin/main^0, refs/remotes/origin/main, refs/heads/origin/main",
      "trunk, refs/heads/trunk, refs/tags/trunk"})
  void a_tag_or_branch_that_is_named_as_the_base_does_not_stand_in_for_it(String given, String meant, String other) throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    git("init", "-q", "-b", "main");
    commit();
    git("update-ref", meant, "HEAD");
    git("update-ref", other, "HEAD");
    tighten();
    assertThat(run(given + ":api/openapi.yaml", "api/openapi.yaml").status()).as("while they are one commit").isEqualTo(1);
    commit();
    git("update-ref", other, "HEAD");

    Finished finished = run(given + ":api/openapi.yaml", "api/openapi.yaml");

    assertThat(finished.status()).isEqualTo(2);
    assertThat(finished.errors()).contains(meant, other, "are different commits; specify the full name");
    assertThat(run(meant + ":api/openapi.yaml", "api/openapi.yaml").status()).isEqualTo(1);
  }

  @Test
  void nor_does_a_tag_that_is_named_as_the_beginning_of_its_hash() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    git("init", "-q", "-b", "main");
    commit();
    String base = GitRevisions.lines(folder, "rev-parse", "--short", "HEAD").get(0);
    tighten();
    commit();
    git("tag", base);

    assertThat(run(base + ":api/openapi.yaml", "api/openapi.yaml").errors()).contains("refs/tags/" + base,
        "are different commits; specify the full name");
  }

  @Test
  void a_folder_that_begins_with_a_dot_is_counted_from_the_top_of_the_repository() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    git("init", "-q", "-b", "main");
    Files.move(folder.resolve("api"), folder.resolve(".api"));
    git("add", ".");

    assertThat(run(folder.resolve(".api"), "", ":.api/openapi.yaml", "openapi.yaml").output()).startsWith("No difference");
  }

  @Test
  void symbolic_links_of_a_revision_are_followed_as_those_of_a_checkout() throws IOException {
    assumeTrue(Command.isInstalled("git") || Command.inCi(), "git is not installed");
    git("init", "-q", "-b", "main");
    Files.createSymbolicLink(folder.resolve("current"), Path.of("api"));
    Files.createSymbolicLink(folder.resolve("api/shop.yaml"), Path.of("openapi.yaml"));
    commit();
    tighten();

    assertThat(run("HEAD:current/shop.yaml", "current/shop.yaml").output())
        .contains("`limit` of `GET /orders` from `100` to `50`", "`order.id` from `30` to `20`");
  }

  @Test
  void an_old_copy_beside_the_document_is_told_to_share_its_parts() throws IOException {
    write("api/base.yaml", SHOP);

    assertThat(run("api/base.yaml", "api/openapi.yaml").output()).contains(SHARED);
    assertThat(run("api/openapi.yaml", "api/openapi.yaml").output()).isEqualTo("No differences.\n");
  }

  @Test
  void settings_that_cannot_be_reached_let_nothing_pass() throws IOException {
    String document = folder.resolve("api/openapi.yaml").toString();
    Files.createSymbolicLink(folder.resolve("contract-diff.yaml"), Path.of("submodule/contract-diff.yaml"));

    assertThat(run(document, document)).isEqualTo(new Finished(2, "", "contract-diff.yaml: there is no such file" + System.lineSeparator()));
    assertThat(Run.in(folder.resolve("j??rgen"), document, document)).returns(2, Run::status).extracting(Run::errors).asString().contains("LC_ALL");
  }

  @Test
  void a_report_that_could_not_be_written_is_no_success() throws IOException {
    OutputStream closed = OutputStream.nullOutputStream();
    closed.close();
    ByteArrayOutputStream errors = new ByteArrayOutputStream();

    int status = ContractDiffCommand.execute(folder, InputStream.nullInputStream(), new PrintStream(closed), new PrintStream(errors),
        "api/openapi.yaml", "api/openapi.yaml");

    assertThat(status).isEqualTo(2);
    assertThat(errors.toString(StandardCharsets.UTF_8)).contains("cannot write to standard output");
  }

  @Test
  void one_argument_does_not_make_it_compare_the_document_of_the_settings_with_itself() throws IOException {
    keepAndTighten();
    write("contract-diff.yaml", "before: old.yaml\nafter: api/openapi.yaml\nseverity: {}\n");

    assertThat(run("./api/openapi.yaml")).returns(2, Finished::status).extracting(Finished::errors).asString().contains("compared with itself");
    assertThat(run("old.yaml").status()).isEqualTo(1);
    assertThat(run("api/openapi.yaml", "api/openapi.yaml").status()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"2.0.0+5, >=2.0.0 <3.0.0, 0", "3.0.0+5, >=2.0.0 <3.0.0, 1", "1.10, >1.9, 0", "1.10, <1.9, 1"})
  void a_version_is_in_a_range_by_its_numbers_as_they_are_written(String version, String range, int status) throws IOException {
    keepAndTighten();
    write("api/openapi.yaml", SHOP.replace("1.0.0", version).replace("maximum: 100", "maximum: 50"));
    String entries = run("old.yaml", "api/openapi.yaml", "--format", "accepted").output();
    write("accepted.yaml", entries.replace('"' + version + '"', '"' + range + '"').replace("justification:", REASON));

    assertThat(entries).contains("version: \"" + version + '"');
    assertThat(run("old.yaml", "api/openapi.yaml", "--accepted", "accepted.yaml").status()).isEqualTo(status);
  }

  @Test
  void a_field_that_is_called_version_is_a_number_like_any_other() throws IOException {
    write("api/old.yaml", SINGLE_FILE.replace("type: integer, maximum: 100", "default: {version: 1.50}"));
    write("api/new.yaml", SINGLE_FILE.replace("type: integer, maximum: 100", "default: {version: 1.5}"));

    assertThat(run("api/old.yaml", "api/new.yaml").output()).startsWith("No difference");
  }

  @Test
  void entries_are_read_as_they_were_written_and_not_written_over() throws IOException {
    write("api/openapi.yaml", SINGLE_FILE);
    write("api/old.yaml", SINGLE_FILE.replace("name: limit", "name: \"a\\u007F\\u0085\\u2028\\uFFFF\""));
    String entries = run("api/old.yaml", "api/openapi.yaml", "--format", "accepted").output().replace("justification:", REASON);
    write("accepted.yaml", entries);

    assertThat(entries).contains("a\\u007F");
    assertThat(run("api/old.yaml", "api/openapi.yaml", "--accepted", "accepted.yaml").status()).isZero();
    assertThat(run("api/old.yaml", "api/openapi.yaml", "--accepted", "accepted.yaml", "--output", "accepted.yaml").status()).isEqualTo(2);
    assertThat(folder.resolve("accepted.yaml")).hasContent(entries);
  }

  @Test
  void markdown_lists_show_a_bar_unescaped() throws IOException {
    keepAndTighten();
    write("api/parts/order.yaml", ORDER.replace("30", "30, pattern: a|b"));

    assertThat(run("old.yaml", "api/openapi.yaml", "--format", "changelog").output()).contains("a|b");
    assertThat(run("old.yaml", "api/openapi.yaml", "--format", "markdown").output()).contains("a|b");
  }

  private void commit() {
    git("add", ".");
    git("-c", "user.name=a", "-c", "user.email=a@agwp.example", "commit", "-q", "-m", "The shop");
  }

  private void git(String... arguments) {
    List<String> command = new ArrayList<>(List.of("git"));
    command.addAll(List.of(arguments));
    Command.run(folder, command).orThrow();
  }

  @Test
  void one_of_the_documents_may_come_from_standard_input() {
    Finished finished = run(folder, "\uFEFF" + SHOP.replace("parts/", "api/parts/").replace("maximum: 100", "maximum: 200"), "-", "api/openapi.yaml");

    assertThat(finished.output()).contains("`limit` of `GET /orders` from `200` to `100`").doesNotContain("maxLength");
    assertThat(finished.output()).contains(SHARED);
    assertThat(run("-", "-").errors()).contains("only one of the documents");
    assertThat(run("https://agwp.example/openapi.yaml", "api/openapi.yaml").errors()).contains("pipe the document in");
  }

  @Test
  void a_break_fails_the_run_only_if_it_breaks_whom_the_team_cares_for_and_its_rule_is_an_error() throws IOException {
    keepAndTighten();
    String newer = "api/openapi.yaml";

    assertThat(run("old.yaml", newer, "--breaks", "old-clients").status()).isEqualTo(1);
    Finished none = run("old.yaml", newer, "--breaks", "old-servers,wire-only", "--severity", "response-limit-tightened=warning");
    assertThat(none.status()).isZero();
    assertThat(none.output()).contains("1 breaking (1 allowed)", "warning [request-limit-tightened] breaks old clients",
        "warning [response-limit-tightened] compatible");
    assertThat(run("old.yaml", newer, "--severity", "response-limit-tightened=none").output()).doesNotContain("maxLength");
    assertThat(run(newer, "old.yaml", "--severity", "request-limit-loosened=error").output())
        .contains("error [request-limit-loosened] breaks old servers");
    assertThat(run("old.yaml", newer, "--breaks", "clients").errors()).contains("clients is not one of old-clients, old-servers");
    assertThat(run("old.yaml", newer, "--severity", "limit=error").errors()).contains("limit is not a known rule");
  }

  @Test
  void settings_of_the_folder_hold_where_the_command_line_says_nothing() throws IOException {
    keepAndTighten();
    write("contract-diff.yaml", """
        before: old.yaml
        after: api/openapi.yaml
        breaks: [old-servers, wire-only]
        severity:
          response-limit-tightened: warning
        """);

    assertThat(run().status()).isZero();
    assertThat(run().output()).contains("`limit` of `GET /orders`");
    assertThat(run("--breaks", "old-clients").status()).isEqualTo(1);
    assertThat(run("old.yaml", "old.yaml").output()).startsWith("No difference");

    write("contract-diff.yaml", "brakes: [old-clients]\n");
    assertThat(run("old.yaml", "old.yaml").errors()).contains("contract-diff.yaml: brakes is not one of before, after");
    write("contract-diff.yaml", "old-clients\n");
    assertThat(run("old.yaml", "old.yaml").status()).isEqualTo(2);
  }

  @Test
  void entries_that_let_all_pass_are_written_and_want_a_justification() throws IOException {
    keepAndTighten();
    write("accepted.yaml", run("old.yaml", "api/openapi.yaml", "--format", "accepted").output());

    assertThat(run("old.yaml", "api/openapi.yaml", "--accepted", "accepted.yaml").errors()).contains("entry 1 has no justification");
    write("accepted.yaml", Files.readString(folder.resolve("accepted.yaml")).replace("justification:", "justification: No caller is hurt by it."));
    assertThat(run("old.yaml", "api/openapi.yaml", "--accepted", "accepted.yaml").status()).isZero();
  }

  @Test
  void what_is_left_out_breaks_nobody_and_never_is_it_all() throws IOException {
    String internal = SINGLE_FILE.replace("operationId: countOrders", "x-internal: true, operationId: countOrders");
    write("old.yaml", internal);
    write("new.yaml", internal.replaceAll("  /internal/orders:\n.*\n", ""));

    assertThat(run("old.yaml", "new.yaml").output()).contains("operation-removed");
    assertThat(run("old.yaml", "new.yaml", "--leave-out", "/internal/*").output()).startsWith("No difference");
    assertThat(run("old.yaml", "new.yaml", "--leave-out", "x-internal,/other").output()).startsWith("No difference");
    assertThat(run("old.yaml", "new.yaml", "--leave-out", "/*").errors()).contains("new.yaml: --leave-out excludes every operation");
    assertThat(run("old.yaml", "new.yaml", "--leave-out", "internal").errors()).contains("takes paths such as");
  }

  @Test
  void a_header_that_is_called_as_what_is_left_out_does_not_hide_the_others() throws IOException {
    String headers = SINGLE_FILE.replace("Their number.", "Their number., headers: {x-internal: {}, ETag: {required: true}}");
    write("api/old.yaml", headers);
    write("api/new.yaml", headers.replace(", ETag: {required: true}", ""));

    assertThat(run("api/old.yaml", "api/new.yaml", "--leave-out", "x-internal").status()).isEqualTo(1);
  }

  /** What changes between both is the last column: nothing, words, an addition or a break. */
  @ParameterizedTest
  @CsvSource({"1.0.0, 1.0.0, nothing, 0", "1.0.0, 1.0.0, words, 0", "1.0.0, 1.0.1, addition, 1", "1.0.0, 1.1.0, addition, 0",
      "1.9.0, 1.10.0, addition, 0", "1.1.0, 1.0.0, addition, 1", "1.0.0, 1.1.0, break, 1", "1.0.0, 2.0.0, break, 0", "v1, v2, addition, 2",
      "0.1.0, 0.1.1, addition, 0", "0.1.0, 0.1.1, break, 1", "0.1.0, 0.2.0, break, 0", "2.0.0-rc.1, 2.0.0-rc.2, break, 0", "2.0, 3.0, break, 0",
      "1.4.0-SNAPSHOT, 1.4.1-SNAPSHOT, break, 1", "1.4.0-rc.1, 1.4.0, break, 1", "1.4.0-rc.1, 1.4.0, addition, 0", "1.4.1-rc.1, 1.4.1, addition, 1",
      "1.4.1-rc.1, 2.0.0, break, 0", "0.4.0-rc.1, 0.4.0, break, 0", "2.0.0-rc.1, 1.9.0, break, 1"})
  void with_the_version_rule_the_version_tells_what_changed(String before, String after, String changed, int status) throws IOException {
    String text = SINGLE_FILE;
    write("old.yaml", text.replace("1.0.0", before));
    String newer = switch (changed) {
      case "words" -> text.replace("name: limit", "description: How many., name: limit");
      case "addition" -> text.replace("maximum: 100", "maximum: 200");
      case "break" -> text.replace("maximum: 100", "maximum: 50");
      default -> text;
    };
    write("new.yaml", newer.replace("1.0.0", after));

    Finished finished = run("old.yaml", "new.yaml", "--version-rule");

    assertThat(finished.status()).as(finished.toString()).isEqualTo(status);
    assertThat(finished.output().contains("version-too-low")).isEqualTo(status == 1);
  }

  private Finished run(String... args) {
    return run(folder, "", args);
  }

  private static Finished run(Path folder, String input, String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int status = ContractDiffCommand.execute(folder, new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)), new PrintStream(out),
        new PrintStream(err), args);
    return new Finished(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
