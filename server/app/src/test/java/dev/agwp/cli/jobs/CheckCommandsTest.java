package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands for running checks: outcomes, reruns, timeouts, delays and workers. */
@CiTier
final class CheckCommandsTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void text_shows_the_outcome_and_json_keeps_the_state() {
    String passed = aFinishedJob("passed");
    aFinishedJob("failed");
    String failed = aFinishedJob("failed", "\"name\": \"lint\"", "\"labels\": [\"pr=#12\", \"actor=dependabot[bot]\"]");
    database.change("update job set claimed_at = finished_at - 187000");

    assertThat(run("jobs", "list")).doesNotContain("succeeded").containsPattern(passed + " +passed ")
        .containsPattern(failed + " +failed +q +lint +\\w+ +3m07s +1/\\d+ +local\\|w +pr=#12,actor=dependabot\\[bot] ");
    assertThat(run("jobs", "list", "--state", "failed", "--label", "pr=#12").lines()).hasSize(2).last().asString().startsWith(failed);
    assertThat(run("jobs", "list", "--state", "passed").lines()).hasSize(2).last().asString().startsWith(passed);
    assertThat(run("jobs", "show", failed)).containsPattern("state +failed");
    assertThat(run("jobs", "count")).isEqualTo("JOBS  STATE\n2     failed\n1     passed\n");
    assertThat(run("queues")).containsPattern("CLAIMED +PASSED +FAILED +DEAD +CANCELLED +DEMAND\nq +active +0 +- +0 +1 +2 +0 +0 +0\n");
    assertThat(run("jobs", "show", failed, "--json")).contains("\"state\":\"succeeded\"");
    assertThat(run("jobs", "count", "--json")).isEqualTo("{\"value\":\"succeeded\",\"jobs\":3}\n");
  }

  @Test
  void list_shows_tries_used_after_a_restore() {
    api.aQueuedJob("\"max_attempts\": 3");
    assertThat(here("restored", "--db", database.url()).status()).isZero();

    assertThat(api.claim("w").get(0).path("attempts").asLong()).isGreaterThan(1_000_000);
    assertThat(run("jobs", "list")).contains(" 1/3 ");
  }

  @Test
  void rerun_prints_the_id_of_the_copy() {
    String original = aFinishedJob("failed");

    String copy = run("jobs", "rerun", original).strip();

    assertThat(run("jobs", "show", copy)).containsPattern("rerun_of +" + original);
    assertThat(call("jobs", "rerun", copy).status()).as("the copy has not finished").isOne();
  }

  @Test
  void schedule_runs_now() {
    run("schedules", "set", "nightly", "@daily", "{\"queue\": \"reports\", \"timeout_seconds\": 90}");

    String id = run("schedules", "run", "nightly").strip();

    assertThat(run("jobs", "show", id)).containsPattern("queue +reports").containsPattern("timeout_seconds +90");
    assertThat(call("schedules", "run", "typo").status()).isOne();
  }

  @Test
  void timeouts_and_key_retention_are_set_and_shown() {
    run("queues", "set", "q", "{\"timeout_seconds\": 600, \"keep_key_after_cancel\": true}");
    String id = run("jobs", "enqueue", "q", "{\"timeout_seconds\": 30}").strip();

    assertThat(run("queues", "show", "q")).containsPattern("timeout_seconds +600").containsPattern("keep_key_after_cancel +true");
    assertThat(run("jobs", "show", id)).containsPattern("timeout_seconds +30");
  }

  @Test
  void release_with_a_delay_postpones_the_matching_jobs() {
    String id = api.aClaimedJob("w");
    String other = api.aClaimedJob("other");

    assertThat(call("jobs", "release", "--worker", "w", "--delay", "10m").out()).startsWith("Would release 1 ");
    assertThat(api.job(id).path("state").asText()).isEqualTo("claimed");
    assertThat(run("jobs", "release", "--worker", "w", "--delay", "10m", "--yes")).isEqualTo("Changed 1 of 1 job.\n");

    JsonNode job = api.job(id);
    assertThat(Duration.between(Instant.parse(job.path("updated_at").asText()), Instant.parse(job.path("run_at").asText()))).hasMinutes(10);
    assertThat(run("jobs", "list", "--state", "queued")).contains(id, " 0/", "due in ").doesNotContain(other);
  }

  @Test
  void release_with_a_delay_reports_the_job_of_another_principal() {
    String id = api.aClaimedJob("w");
    database.change("update job set claimed_by = 'ci|w'");

    Ran ran = call("jobs", "release", "--queue", "q", "--delay", "10m", "--yes");

    assertThat(ran).isEqualTo(new Ran(1, "Changed 0 of 1 job.\n", id + ": the claim has ended, or the token is not for the principal of ci|w.\n"));
    assertThat(api.job(id).path("state").asText()).isEqualTo("claimed");
  }

  @Test
  void run_at_accepts_a_space_and_an_offset_without_a_colon() {
    String id = api.aQueuedJob();

    run("jobs", "move", "--queue", "q", "--run-at", "2037-01-31 08:00:00 +0200", "--yes");

    assertThat(api.job(id).path("run_at").asText()).isEqualTo("2037-01-31T06:00:00.000Z");
  }

  @Test
  void workers_include_idle_ones_and_keep_their_json_fields() {
    api.aClaimedJob("busy");
    api.claim("idle");

    await().untilAsserted(() -> assertThat(run("workers")).containsPattern("local\\|busy +1 +\\d+s +- +- +q\nlocal\\|idle +0 +\\d+s +- +- +q\n"));
    List<String> lines = run("workers", "--json").lines().toList();

    assertThat(lines.get(0)).startsWith("{\"worker\":\"local|busy\",\"claims\":1,\"heard_at\":");
    assertThat(lines.get(1)).startsWith("{\"worker\":\"local|idle\",\"principal\":\"local\",\"label\":\"idle\",\"last_seen_at\":")
        .endsWith("\"queues\":[\"q\"]}");
  }

  @Test
  void busy_lists_only_workers_that_hold_jobs() {
    api.claim("idle");
    await().untilAsserted(() -> assertThat(run("workers", "--json")).contains("local|idle"));

    assertThat(run("workers", "--busy", "--json")).isEmpty();

    api.aClaimedJob("busy");

    assertThat(run("workers", "--busy", "--json")).startsWith("{\"worker\":\"local|busy\",\"claims\":1,").hasLineCount(1);
  }

  @Test
  void doctor_warns_about_waiting_jobs_without_a_worker_and_exits_with_0() {
    api.claim("w");
    api.aQueuedJob();
    run("jobs", "enqueue", "abandoned");
    run("jobs", "enqueue", "later", "{\"run_at\": \"2037-01-01T00:00:00Z\"}");
    run("jobs", "enqueue", "stopped");
    run("queues", "pause", "stopped");

    await().untilAsserted(() -> assertThat(run("doctor")).containsPattern("warning +workers +jobs are waiting, .* in abandoned\\. Start"));
    run("queues", "pause", "abandoned");
    assertThat(run("doctor")).containsPattern("ok +workers ");
  }

  private String aFinishedJob(String outcome, String... fields) {
    String id = api.aClaimedJob("w", fields);
    api.post("/v1/jobs/" + id + "/complete", "{\"worker\": \"w\", \"outcome\": \"" + outcome + "\"}").ok();
    return id;
  }

  /** Also asserts that the command sends nothing that the server ignores. */
  private String run(String... command) {
    Ran ran = call(command);
    assertThat(ran.status()).as(ran.output()).isZero();
    assertThat(ran.err()).doesNotContain("ignored");
    return ran.out();
  }

  private Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", api.base().toString())).toArray(String[]::new));
  }
}
