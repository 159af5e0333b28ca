package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.cli.Agwp;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.gate.resource.GateCalls;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Short IDs, searches, and what the job list shows. */
@CiTier
final class FindingJobsTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void every_command_accepts_the_last_8_characters() {
    String id = completed("\"result\": {\"total\": 3}");

    for (String command : List.of("show", "log", "wait", "artifacts", "attestation", "retry")) {
      assertThat(call("jobs", command, id.substring(28))).as(command).isEqualTo(call("jobs", command, id));
    }
    assertThat(call("jobs", "wait", id.substring(28), "--json")).isEqualTo(new Ran(1, api.job(id) + "\n", ""));
    String copy = call("jobs", "rerun", id.substring(28)).out().strip();
    assertThat(call("jobs", "cancel", copy.substring(28)).status()).isZero();
    assertThat(api.job(copy).path("state").asText()).isEqualTo("cancelled");
  }

  @Test
  void ambiguous_id_lists_the_matches_and_changes_nothing() {
    String unique = api.aQueuedJob();
    String first = withSuffix(api.aQueuedJob("\"name\": \"unit\""), "1aaaaaaaa");
    String second = withSuffix(api.aQueuedJob("\"name\": \"lint\""), "2aaaaaaaa");

    Ran ran = call("jobs", "cancel", unique.substring(28), "aaaaaaaa");

    assertThat(ran.status()).isOne();
    assertThat(ran.err().lines()).containsExactlyInAnyOrder("Several job IDs end with aaaaaaaa. Specify one of these:",
        "  " + first + "  queued  q  unit", "  " + second + "  queued  q  lint");
    assertThat(database.number("select count(*) from job where state = 'queued'")).isEqualTo(3);
  }

  @Test
  void ambiguous_local_commit_lists_the_matches(@TempDir Path directory) throws IOException {
    Files.writeString(directory.resolve("history"), "commit refs/heads/main\ncommitter A <a@example.com> 1 +0000\ndata 0\n".repeat(1500));
    List<String> commits = Command.run(directory, List.of("sh", "-c", "git init -q && git fast-import --quiet < history && git rev-list main"))
        .orThrow().lines().toList();
    List<String> matches = commits.stream().collect(Collectors.groupingBy(id -> id.substring(0, 4))).values().stream()
        .filter(group -> group.size() > 1).findFirst().orElseThrow();
    String prefix = matches.get(0).substring(0, 4);
    List<String> gate = Command.java("-cp", System.getProperty("java.class.path"), Agwp.class.getName(), "gate", "--commit", prefix, "--server",
        api.base().toString());

    assertThat(Command.run(directory, gate).output()).contains("Several commits start with " + prefix + ".").contains(matches);
  }

  @Test
  void unknown_or_too_short_id_is_not_found() {
    String id = withSuffix(api.aQueuedJob(), "aaaaaaaa");

    assertThat(call("jobs", "show", "bbbbbbbb").status()).isOne();
    assertThat(call("jobs", "cancel", "aaaaaaa").status()).isOne();
    assertThat(api.job(id).path("state").asText()).isEqualTo("queued");
  }

  @Test
  void restricted_token_resolves_ids_only_within_its_queues(@TempDir Path directory) throws IOException {
    String own = withSuffix(api.aQueuedJob(), "1aaaaaaaa");
    withSuffix(call("jobs", "enqueue", "other").out().strip(), "2aaaaaaaa");
    Path token = Files.writeString(directory.resolve("token"), database.aToken("ci", new NamePatterns(List.of("q")), Scope.READ));

    assertThat(call("jobs", "show", "aaaaaaaa", "--json", "--token-file", token.toString()).out()).startsWith("{\"job_id\":\"" + own);
  }

  @Test
  void jobs_are_found_by_part_of_the_name_and_by_a_short_commit() {
    GateCalls gate = new GateCalls(api, 1).create("{name: unit, queue: ci}");
    String check = api.aQueuedJob("\"name\": \"unit-tests\"", "\"labels\": [\"commit=" + gate.commit() + "\"]");
    String other = api.aQueuedJob("\"name\": \"lint\"");

    assertThat(call("jobs", "list", "--name-contains", "TEST").out()).contains(check).doesNotContain(other);
    assertThat(call("jobs", "list", "--commit", gate.commit().substring(0, 8)).out()).contains(check).doesNotContain(other);
    assertThat(call("jobs", "cancel", "--commit", "0000", "--yes").out()).isEqualTo("Changed 0 of 0 jobs.\n");
  }

  @Test
  void jobs_are_shown_listed_and_changed_by_type() {
    String mail = api.aQueuedJob("\"type\": \"mail.welcome\"");
    String other = api.aQueuedJob("\"type\": \"invoice\"");

    assertThat(call("jobs", "list", "--type", "mail.welcome").out()).contains(mail, "mail.welcome").doesNotContain(other);
    assertThat(call("jobs", "cancel", "--type", "mail.welcome", "--yes").out()).isEqualTo("Changed 1 of 1 job.\n");
    assertThat(api.job(other).get("state").asText()).isEqualTo("queued");
  }

  @Test
  void empty_result_repeats_the_filters() {
    assertThat(call("jobs", "list", "--label", "a", "--label", "b", "--text", "disk full", "--limit", "5").err())
        .isEqualTo("No jobs match --label a --label b --text \"disk full\".\n");
    assertThat(call("jobs", "list", "--queue", "q", "--json")).isEqualTo(new Ran(0, "", ""));
    assertThat(call("jobs", "retry", "--queue", "q")).isEqualTo(new Ran(0, "Would retry 0 dead jobs.\n", "No dead jobs match --queue q.\n"));
    assertThat(here("schedules", "--db", database.url()).err()).isEqualTo("No schedules found.\n");
  }

  @Test
  void list_shows_failed_tests_or_the_end_of_the_output_and_a_payload_preview() {
    completed("\"summary\": \"ok\", \"result\": {\"tests\": {\"total\": 121, \"failed\": 1, \"failures\": [{\"name\": \"total\"}]}}");
    completed("\"summary\": \"first\\n" + "\\u001b[32mok\\u001b[0m\\n".repeat(100) + "no such file\\n\\n"
        + "The script exited with status 1. It saw only its inputs: docs.\"");
    call("jobs", "enqueue", "imports", "{\"payload\": {\"path\": \"a.csv\"}}");

    assertThat(call("jobs", "list").out()).contains("  total (1 of 121 tests failed)\n", " ok ok no such file\n", "  {\"path\":\"a.csv\"}  ")
        .doesNotContain("first", "[32m");
  }

  @Test
  void doctor_expects_no_worker_for_a_dead_letter_queue() {
    api.aQueuedJob();
    assertThat(call("doctor").out()).contains("no worker was seen");

    api.patch("/v1/queues/source", "{\"dead_letter_queue\": \"q\"}").ok();

    assertThat(call("doctor").out()).doesNotContain("no worker was seen");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void terminal_limits_the_width_but_a_pipe_does_not(@TempDir Path directory) {
    String id = completed("\"summary\": \"" + "passing line\\n".repeat(20) + "no such file\"");
    ProcessBuilder list = new AgwpCommand(directory).command("jobs", "list", "--server", api.base().toString());
    list.environment().put("COLUMNS", "100");

    assertThat(Command.run(list).orThrow().lines().toList()).last().asString().startsWith(id).hasSizeGreaterThan(100);

    String quoted = list.command().stream().map(word -> "'" + word + "'").collect(Collectors.joining(" "));
    list.command("script", "--quiet", "--return", "--command", quoted, "/dev/null").environment().put("NO_COLOR", "1");
    assertThat(Command.run(list).orThrow().lines()).allMatch(line -> line.length() <= 100).last().asString().startsWith(id.substring(28))
        .endsWith("no such file");
  }

  private String completed(String fields) {
    String id = api.aClaimedJob("w");
    api.post("/v1/jobs/" + id + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\", " + fields + "}").ok();
    return id;
  }

  private String withSuffix(String id, String suffix) {
    String changed = id.substring(0, id.length() - suffix.length()) + suffix;
    database.change("update job set job_id = '" + changed + "' where job_id = '" + id + "'");
    database.change("update job_definition set job_id = '" + changed + "' where job_id = '" + id + "'");
    return changed;
  }

  private Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", api.base().toString())).toArray(String[]::new));
  }
}
