package dev.agwp.spec.diff.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The gate as somebody else's CI runs it. */
final class ContractDiffCommandTest {
  private static final String OLD = "../released/1.0.0/openapi.yaml";
  private static String fenced;

  @TempDir
  private Path folder;

  private record Finished(int status, String output, String errors) {}

  @BeforeAll
  static void writeContract(@TempDir Path directory) throws IOException {
    fenced = FencedContract.write(directory);
  }

  /** Nobody waits for it, so nothing else would show that it fails. */
  @Test
  void the_rehearsal_of_a_start_runs_to_its_end() {
    assertThat(Rehearsal.run()).extracting(lines -> lines.after().line()).containsOnly(5, 8, 14);
  }

  @Test
  void what_breaks_nobody_ends_with_0_and_what_does_with_1() {
    Finished forth = run(OLD, fenced, "--all");
    assertThat(forth.status()).isZero();
    assertThat(forth.output()).startsWith("1.0.0 → 1.2.0: ").contains("none breaking",
        "info [request-property-added] compatible\n  Added optional request property `HeartbeatJobRequest.fencing_token` (integer int64).");

    Finished back = run(fenced, OLD, "--all");
    assertThat(back.status()).isEqualTo(1);
    assertThat(back.output()).contains("error [request-property-removed] breaks old clients and generated source\n"
        + "  Removed request property `HeartbeatJobRequest.fencing_token`. The server will ignore or reject the value that clients send.");
    assertThat(run(OLD, OLD).output()).isEqualTo("No differences.\n");
  }

  @Test
  void a_file_that_was_cut_off_is_refused_by_its_name_and_yaml_in_braces_is_read() throws IOException {
    String cut = Files.writeString(folder.resolve("cut.yaml"), "openapi: 3.1.0\npaths:\n").toString();
    assertThat(run(fenced, cut).errors()).contains("cut.yaml", "paths has no value");

    String split = Files.writeString(folder.resolve("split.yaml"), "{openapi: 3.1.0, paths: {/x: {$ref: part.json}}}").toString();
    Files.writeString(folder.resolve("part.json"), "{\"get\": {");
    assertThat(run(split, split).errors())
        .contains("split.yaml:1: the reference part.json cannot be resolved: part.json: not JSON: line 1").doesNotContain("Source");
    Files.writeString(folder.resolve("part.json"), "{\"get\": {}}");
    assertThat(run(split, split).status()).isZero();
  }

  @Test
  void the_table_shows_long_words_where_they_differ() throws IOException {
    String words = "Seconds the claim is held unless a heartbeat renews it, 1 to 86400. Defaults to 60.";
    Path changed = Files.writeString(folder.resolve("words.yaml"),
        Files.readString(Path.of(fenced)).replace(words, words.replace("renews it", "renews the lease")));

    assertThat(run(fenced, changed.toString(), "--all").output()).containsPattern("renews it.*` to `.*renews the lease");
  }

  @Test
  void json_tells_programs_each_change_its_rule_whom_it_breaks_and_why() throws IOException {
    JsonNode report = new ObjectMapper().readTree(run(fenced, OLD, "--format", "json").output());

    assertThat(report.get("before").asText()).isEqualTo("1.2.0");
    assertThat(report.get("breaking").asInt()).isPositive();
    JsonNode change = report.at("/changes/0");
    assertThat(change.get("rule").asText()).isEqualTo("response-property-removed");
    assertThat(change.get("breaks").toString()).isEqualTo("[\"old clients\",\"generated source\"]");
    assertThat(change.get("place").asText()).isEqualTo("Problem.reason");
    assertThat(change.get("reason").asText()).isEqualTo("Clients that read the property will not find it.");
    assertThat(change.get("breaking").asBoolean()).isTrue();
  }

  @Test
  void html_is_a_page_that_needs_nothing_else() throws IOException {
    Path page = folder.resolve("changes.html");

    Finished finished = run(OLD, fenced, "--format", "html", "--output", page.toString());

    assertThat(finished.status()).isZero();
    assertThat(finished.output()).isEmpty();
    assertThat(Files.readString(page)).contains("<h1>AGWP 1.0.0 → 1.2.0</h1>", "Compatible changes",
        "<code>HeartbeatJobRequest.fencing_token</code>").doesNotContain("src=", "href=");
  }

  @Test
  void what_stands_in_a_document_is_never_markup_in_the_page() throws IOException {
    Path evil = folder.resolve("evil.yaml");
    Files.writeString(evil, Files.readString(Path.of(OLD)).replace("title: AGWP", "title: <script>alert(1)</script>")
        .replace("summary: Put a job on a queue", "summary: x").replace("Stores the job;", "<img src=x onerror=alert(1)>"));

    assertThat(run(OLD, evil.toString(), "--format", "html").output()).contains("&lt;script&gt;", "&lt;img").doesNotContain("<script", "<img");
  }

  @Test
  void json_is_read_as_json() throws IOException {
    Path json =
        Files.writeString(folder.resolve("new.json"), "{\n\t\"openapi\": \"3.0.3\", \"info\": {\"version\": \"1\"}, \"paths\": {\"\\/a\": {}}}");

    assertThat(run(json.toString(), json.toString()).status()).isZero();
  }

  @Test
  void a_name_is_never_a_line_of_its_own_in_the_table() throws IOException {
    Path evil = folder.resolve("evil.yaml");
    Files.writeString(evil, Files.readString(Path.of(OLD)).replaceFirst("        status_message:",
        Matcher.quoteReplacement("        \"x\\n::error::y\":\n          type: string\n        status_message:")));

    assertThat(run(OLD, evil.toString()).output()).contains("x?::error::y").doesNotContain("\n::error::");
  }

  @Test
  void an_accepted_break_ends_with_0() throws IOException {
    Path changed = folder.resolve("changed.yaml");
    Files.writeString(changed, Files.readString(Path.of(OLD)).replace("operationId: claimJob", "operationId: takeJob"));
    Path accepted = folder.resolve("accepted.yaml");
    Files.writeString(accepted, "- {rule: operation-id-changed, place: takeJob, before: claimJob, after: takeJob, version: 1.0.0, "
        + "justification: a test of what is accepted}");

    assertThat(run(OLD, changed.toString()).status()).isEqualTo(1);
    Finished passed = run(OLD, changed.toString(), "--accepted", accepted.toString());
    assertThat(passed.status()).isZero();
    assertThat(passed.errors()).isEqualTo("All breaking changes are accepted by " + accepted + ".\n");
    assertThat(run(OLD, OLD, "--accepted", accepted.toString()).errors())
        .startsWith(accepted + ": entry 1 (operation-id-changed takeJob) matches no change");
  }

  @Test
  void a_document_that_is_split_over_files_or_written_with_aliases_is_compared_as_if_it_were_whole() throws IOException {
    String whole = "openapi: 3.0.3\npaths:\n  /a:\n    get:\n      responses:\n        '200': {content: {application/json: {schema: %s}}}\n%s";
    Path inline = Files.writeString(folder.resolve("whole.yaml"), whole.formatted("{type: object, properties: {a: {type: string}}}", ""));
    Path aliased = Files.writeString(folder.resolve("aliased.yaml"),
        whole.formatted("{<<: &answer {type: object, properties: {a: &text {type: string}}}}", "x-again: [*answer, *text]\n"));
    Path split = Files.writeString(folder.resolve("split.yaml"), whole.formatted("{$ref: 'parts/answer.yaml#/Answer'}", ""));
    Path parts = Files.createDirectory(folder.resolve("parts"));
    Files.writeString(parts.resolve("answer.yaml"), "Answer: {type: object, properties: {a: {$ref: '../text.yaml'}}}\n");
    Path text = Files.writeString(folder.resolve("text.yaml"), "type: string\n");

    assertThat(run(inline.toString(), aliased.toString()).output()).startsWith("No difference");
    assertThat(run(inline.toString(), split.toString(), "--breaks=old-clients").status()).isZero();
    Files.writeString(text, "type: integer\n");
    assertThat(run(inline.toString(), split.toString()).output()).contains("response-type-changed");
  }

  @Test
  void what_cannot_be_compared_ends_with_2_and_says_why() throws IOException {
    Path swagger = Files.writeString(folder.resolve("swagger.yaml"), "swaggerVersion: '1.2'\n");
    Path text = Files.writeString(folder.resolve("text"), "just text");
    Path binary = Files.write(folder.resolve("binary"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
    Path split = Files.writeString(folder.resolve("split.yaml"),
        Files.readString(Path.of(OLD)).replace("'#/components/schemas/ClaimJobRequest'", "'claim.yaml#/ClaimJobRequest'"));
    Path far = Files.writeString(folder.resolve("far.yaml"),
        Files.readString(Path.of(OLD)).replace("'#/components/schemas/ClaimJobRequest'", "'https://agwp.example/claim.yaml'"));

    assertRefused("there is no such file", OLD, "none.yaml");
    assertRefused("not an OpenAPI document", OLD, swagger.toString());
    assertRefused("not a YAML object", text.toString(), OLD);
    assertRefused(binary.toString(), binary.toString(), OLD);
    assertRefused("claim.yaml: there is no such file", OLD, split.toString());
    assertRefused("bundle the document first", OLD, far.toString());
    Path aliased = Files.writeString(folder.resolve("aliased.yaml"), "openapi: 3.0.3\npaths: {}\nx: &a {x: *a}\n");
    Path twice = Files.writeString(folder.resolve("twice.yaml"), "openapi: 3.0.3\npaths: {}\npaths: {/a: {}}\n");
    Path behind = Files.writeString(folder.resolve("behind.yaml"), "openapi: 3.0.3\npaths: {/a: {$ref: other.yaml}}\n");
    Path copy = Files.copy(Path.of(fenced), folder.resolve("copy.yaml"));
    assertRefused("*a is inside the value that it refers to", OLD, aliased.toString());
    assertRefused("duplicate key", OLD, twice.toString());
    assertRefused("other.yaml: there is no such file", behind.toString(), OLD);
    assertRefused("there is nothing to compare", OLD, Files.writeString(folder.resolve("empty.yaml"), "openapi: 3.1.0\n").toString());
    assertRefused(folder + ": cannot be read", folder.toString(), OLD);
    assertRefused("is one of the documents", OLD, copy.toString(), "--output", copy.toString());
    assertThat(Files.readString(copy)).isEqualTo(Files.readString(Path.of(fenced)));
    assertRefused("create its directory first", OLD, fenced, "--output", folder.resolve("none/report").toString());
    assertRefused("Missing required parameter", OLD);
    assertRefused("Invalid value for option '--format'", OLD, fenced, "--format", "pdf");
    assertRefused("Unknown option", OLD, fenced, "--strict");
    assertRefused("expected a list", OLD, fenced, "--accepted", swagger.toString());
    assertThat(run("--help").output()).contains("Exit status: 0 if the check passes");
  }

  private static void assertRefused(String why, String... args) {
    Finished finished = run(args);
    assertThat(finished.status()).as(String.join(" ", args)).isEqualTo(2);
    assertThat(finished.errors()).contains(why).doesNotContain("\tat ");
    assertThat(finished.output()).isEmpty();
  }

  private static Finished run(String... args) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int status = ContractDiffCommand.execute(Path.of(""), InputStream.nullInputStream(), new PrintStream(out), new PrintStream(err), args);
    return new Finished(status, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }
}
