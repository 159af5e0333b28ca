package dev.agwp.cli.contracts;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_16;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.cli.client.Json;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ContractCommandsTest {
  private static final String FIRST = """
      openapi: 3.1.0
      info: {title: Orders, version: '1'}
      paths:
        /charge:
          post:
            requestBody: {content: {application/json: {schema: {$ref: '#/components/schemas/Charge'}}}}
            responses: {200: {description: Charged}}
      components:
        schemas:
          Charge:
            type: object
            required: [amount]
            properties:
              amount: {type: number, maximum: 9007199254740993.10}
              country: {type: string, enum: [se, no], examples: [no]}
      """;
  private static final String RENAMED = FIRST.replace("amount", "total");
  private static final String WITH_NOTE = FIRST + "        note: {type: string}\n";
  private static final String CHARGE = "{\"type\": \"charge\", \"payload\": {\"amount\": 5}}";
  private static final String INCOMPLETE_CHECK = """
      {"complete": false, "checked_jobs": 7000, "invalid_jobs": 0, "checked_schedules": 0, "invalid_schedules": 0}""";

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();
  private final Path directory;
  private final Path file;
  private String server = api.base().toString();

  ContractCommandsTest(@TempDir Path directory) {
    this.directory = directory;
    file = directory.resolve("orders.yaml");
  }

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void contract_is_set_shown_read_back_and_removed() throws IOException {
    assertThat(expect(0, set(FIRST)).out()).contains("first contract", "Stored revision 1 of the contract of q.");
    assertThat(call("queues", "show", "q").out()).containsPattern("contract_revision +1\n");

    String printed = expect(0, call("queues", "contract", "get", "q")).out();

    assertThat(printed).containsSubsequence("openapi:", "info:", "paths:", "'200':", "components:", "maximum: 9007199254740993.10\n", "- 'no'\n");
    assertThat(expect(0, set(printed)).out()).isEqualTo("The contract of q is unchanged at revision 1.\n");
    JsonNode stored = Json.MAPPER.readTree(call("queues", "contract", "get", "q", "--json").out());
    assertThat(stored).isEqualTo(Json.MAPPER.readTree(api.get("/v1/queues/q/contract").text()));
    assertThat(set(stored.get("document").toPrettyString().replace("  ", "\t").replace("/", "\\/")).output()).contains("unchanged");

    assertThat(expect(0, call("queues", "contract", "remove", "q")).out()).startsWith("Removed revision 1");
    assertThat(expect(1, call("queues", "contract", "get", "q")).err()).isEqualTo("q has no contract.\n");
    expect(1, call("queues", "contract", "remove", "q"));
  }

  @Test
  void harmless_change_is_stored_with_one_scan_and_not_by_a_dry_run() throws IOException {
    set(FIRST);
    assertThat(expect(0, set(WITH_NOTE, "--dry-run")).out()).contains("would be stored");
    assertThat(revision()).isOne();

    try (Gateway gateway = new Gateway(api)) {
      List<String> calls = new CopyOnWriteArrayList<>();
      gateway.answers(call -> !calls.add(call), 200, "");
      server = gateway.uri().toString();

      assertThat(expect(0, set(WITH_NOTE)).out())
          .contains(file + ":16: harmless: Added optional payload property `Charge.note`", "The contract goes first", "Stored revision 2");
      assertThat(calls).filteredOn(call -> call.startsWith("POST ")).hasSize(1);
    }
  }

  @Test
  void new_enum_value_needs_deployed_workers() throws IOException {
    set(FIRST);
    String wider = FIRST.replace("[se, no]", "[se, no, dk]");

    assertThat(expect(1, set(wider, "--accept-breaks", "--force")).out())
        .contains(file + ":15: breaks old workers: Added enum value `dk`", "First deploy workers", "needs --workers-deployed.");
    assertThat(revision()).isOne();

    expect(0, set(wider, "--workers-deployed"));
    assertThat(revision()).isEqualTo(2);
  }

  @Test
  void rename_reports_all_reasons_and_needs_each_option() throws IOException {
    set(FIRST);
    String job = call("jobs", "enqueue", "q", CHARGE).out().strip();
    api.patch("/v1/schedules/nightly", "{\"cron\": \"0 3 * * *\", \"job\": " + CHARGE.replaceFirst("\\{", "{\"queue\": \"q\", ") + "}").ok();

    assertThat(expect(1, set(RENAMED)).out()).contains("breaks old producers and workers: Removed payload property `Charge.amount`",
        "Unfinished jobs that do not fit: 1 of 1. Schedules that do not fit: 1 of 1.", "\n  job " + job + " (", "\n  schedule nightly (",
        "payload/total is required", "To rename `amount` safely, add `total` as optional",
        "needs --workers-deployed and --accept-breaks and --force.");
    assertThat(expect(1, set(RENAMED, "--force")).out()).contains("needs --workers-deployed and --accept-breaks.");
    assertThat(expect(1, set(RENAMED, "--workers-deployed", "--accept-breaks")).out())
        .contains("\n  job " + job + " (", "\n  schedule nightly (", "needs --force.");
    expect(0, set(RENAMED, "--workers-deployed", "--accept-breaks", "--force", "--dry-run"));
    assertThat(revision()).isOne();

    assertThat(expect(0, set(RENAMED, "--workers-deployed", "--accept-breaks", "--force")).out())
        .contains("\n  schedule nightly (", "schedules that do not fit stop running", "Stored revision 2");
  }

  @Test
  void json_report_has_the_changes_the_check_and_the_missing_options() throws IOException {
    set(FIRST);
    String job = call("jobs", "enqueue", "q", CHARGE).out().strip();

    JsonNode report = Json.MAPPER.readTree(expect(1, set(RENAMED, "--json", "--accept-breaks")).out());

    assertThat(report.get("outcome").asText()).isEqualTo("refused");
    assertThat(report.at("/changes/0/breaks")).hasToString("[\"producers\",\"workers\"]");
    assertThat(report.at("/check/violations/0/job_id").asText()).isEqualTo(job);
    assertThat(report.get("missing_options")).hasToString("[\"--workers-deployed\",\"--force\"]");

    report = Json.MAPPER.readTree(expect(1, set(RENAMED, "--json", "--accept-breaks", "--workers-deployed")).out());

    assertThat(report.at("/check/violations/0/job_id").asText()).isEqualTo(job);
  }

  @Test
  void dry_run_needs_only_read_and_set_needs_only_operate() throws IOException {
    String job = call("jobs", "enqueue", "q", CHARGE).out().strip();
    String read = "--token-file=" + Files.writeString(directory.resolve("read"), database.aToken("ci", Scope.READ));
    String operate = "--token-file=" + Files.writeString(directory.resolve("operate"), database.aToken("deploy", Scope.OPERATE));

    expect(0, set(FIRST, "--dry-run", read));
    assertThat(expect(2, set(FIRST, read)).err()).contains("operate");
    assertThat(expect(2, set(FIRST, "--dry-run", operate)).err()).contains("read");
    assertThat(expect(1, set(RENAMED, operate)).out()).contains(job);
    expect(0, set(FIRST, operate));
    assertThat(expect(1, set(RENAMED, "--dry-run", read)).out()).contains(job);
    assertThat(expect(1, set(RENAMED, operate)).out()).contains("the token lacks the read scope");
    assertThat(expect(0, set(RENAMED, operate, "--workers-deployed", "--accept-breaks", "--force")).out()).contains("were not checked", "Stored");
  }

  @Test
  void invalid_input_is_reported_at_its_line_and_stores_nothing() throws IOException {
    set(FIRST);
    String outside = FIRST + "        note: {$ref: 'other.yaml#/Note'}\n";

    for (String option : List.of("--json", "--dry-run", "--accept-breaks")) {
      assertThat(expect(2, set(outside, option)).err()).startsWith(file + ":16: /components/schemas/Charge/properties/note");
    }
    assertThat(expect(2, set(FIRST + "openapi: 3.0.3\n")).err()).startsWith(file + ":16: duplicate key openapi");
    assertThat(expect(2, set("")).err()).contains("expected an OpenAPI document");
    assertThat(expect(2, set("name: orders")).err()).startsWith(file + ":1: ");
    assertThat(expect(2, call("queues", "contract", "set", "q", directory.resolve("missing").toString())).err()).contains("does not exist");
    assertThat(expect(2, call("queues", "--json", "contract", "remove", "q")).err()).startsWith("Specify --json after remove");
    assertThat(revision()).isOne();
  }

  @Test
  void concurrent_change_is_not_overwritten() throws IOException {
    set(FIRST);
    try (Gateway gateway = new Gateway(api)) {
      gateway.answers(call -> call.startsWith("POST ") && api.post("/v1/queues/q/contract/remove", "").status() != 200, 500, "");
      server = gateway.uri().toString();

      assertThat(expect(1, set(WITH_NOTE)).out()).startsWith("Refused: someone else changed the contract of q");
    }
    api.get("/v1/queues/q/contract").refused(404, "not_found");
  }

  @Test
  void incomplete_check_blocks_and_a_missing_response_is_no_verdict() throws IOException {
    try (Gateway gateway = new Gateway(api)) {
      server = gateway.uri().toString();
      gateway.answers(call -> call.startsWith("POST "), 200, INCOMPLETE_CHECK);
      assertThat(expect(1, set(FIRST, "--dry-run")).out()).contains("timed out after the oldest 7000 jobs", "needs --force.");

      gateway.answers(call -> call.startsWith("POST "), Gateway.BREAKS, "");
      assertThat(expect(69, set(FIRST, "--dry-run")).err()).doesNotContain("may still have been applied");

      gateway.answers(call -> call.contains("/contract"), 404, api.get("/v1/absent").text());
      assertThat(expect(2, set(FIRST)).err()).contains("too old");
      assertThat(expect(1, call("queues", "contract", "get", "q")).err()).contains("too old");
    }
  }

  @Test
  void incomplete_check_does_not_block_a_change_that_accepts_all_old_payloads() throws IOException {
    // The server's own check finds this job, and so rejects each request without force, as it does after a timeout.
    api.aQueuedJob();
    set(FIRST, "--force");
    try (Gateway gateway = new Gateway(api)) {
      server = gateway.uri().toString();
      gateway.answers(call -> call.contains("/contract/check"), 200, INCOMPLETE_CHECK);

      assertThat(expect(1, set(FIRST.replace("[se, no]", "[no]"), "--accept-breaks")).out()).contains("newer jobs may not fit", "needs --force.");
      assertThat(expect(0, set(WITH_NOTE, "--dry-run")).out()).contains("Newer jobs fit too");
      assertThat(revision()).isOne();

      assertThat(expect(0, set(WITH_NOTE)).out()).contains("Newer jobs fit too", "Stored revision 2");
    }
  }

  @Test
  void enqueue_names_the_fields_that_violate_the_contract() throws IOException {
    set(FIRST);
    String misspelt = CHARGE.replace("amount", "amuont");
    Path request = Files.writeString(directory.resolve("job.json"), misspelt);

    for (String argument : List.of(misspelt, "--file=" + request)) {
      assertThat(expect(1, call("jobs", "enqueue", "q", argument)).err())
          .contains("does not fit the contract of the queue q", "payload/amuont ", "payload/amount is required", "queues contract get");
    }
  }

  @Test
  void commands_work_directly_on_the_database() throws IOException {
    Files.writeString(file, FIRST);

    expect(0, here("queues", "contract", "set", "q", file.toString(), "--db", database.url()));

    assertThat(revision()).isOne();
  }

  @CiTier
  @Test
  void standard_input_may_be_utf_16_with_windows_line_ends() throws IOException {
    set(FIRST);
    Files.writeString(file, WITH_NOTE.replace("\n", "\r\n"), UTF_16);

    ProcessBuilder command = new AgwpCommand(directory).command("queues", "contract", "set", "q", "-", "--server", server);

    assertThat(Command.run(command.redirectInput(file.toFile())).output()).contains("<stdin>:16: harmless", "Stored revision 2");
  }

  private int revision() {
    return api.get("/v1/queues/q/contract").ok().get("revision").asInt();
  }

  private static Ran expect(int status, Ran ran) {
    assertThat(ran.status()).as(ran.output()).isEqualTo(status);
    return ran;
  }

  private Ran set(String document, String... options) throws IOException {
    Files.writeString(file, document);
    return call(Stream.concat(Stream.of("queues", "contract", "set", "q", file.toString()), Stream.of(options)).toArray(String[]::new));
  }

  private Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", server)).toArray(String[]::new));
  }
}
