package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.app.Main;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.util.Base64;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@CiTier
@Timeout(120)
final class JobsLogTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void prints_the_latest_or_the_given_attempt_with_its_error() {
    String id = api.aClaimedJob("w");
    append(id, 0, "first\n");
    fail(id);
    claimAgain();
    append(id, 0, "second\n");

    assertThat(log(id)).isEqualTo(new Ran(0, "second\n", ""));
    assertThat(log(id, "--attempt", "1")).isEqualTo(new Ran(0, "first\n", "Attempt 1 ended with crashed: no [2Jdisk\n"));
    assertThat(log(id, "--attempt", "3").status()).isOne();
    assertThat(log(id, "--attempt", "0").status()).isEqualTo(2);
  }

  @Test
  void marks_a_gap_and_resets_colours() {
    String id = api.aClaimedJob("w");
    append(id, 0, "\033[31mstart");
    append(id, 110, "\033[32m\033[2Jend");

    assertThat(log(id).out()).isEqualTo("\033[31mstart\033[0m\n[... 100 bytes omitted ...]\n\033[32mend\033[0m\n");
  }

  @Test
  void log_cannot_hide_text_or_issue_workflow_commands() {
    String id = api.aClaimedJob("w");
    append(id, 0, "\033[8mhidden ##\033[2J[error]x\n::add-mask::y\n");

    assertThat(log(id).out()).isEqualTo("hidden ## [error]x\n:: add-mask::y\n");
  }

  @Test
  void prints_a_log_that_needs_several_responses() {
    String id = api.aClaimedJob("w");
    String text = "€".repeat(300_000);
    append(id, 0, text);
    append(id, 900_000, text);

    assertThat(log(id).out()).isEqualTo(text + text + "\n");
  }

  @Test
  void job_that_was_never_claimed_has_no_log() {
    String id = api.aQueuedJob();
    String notice = "The job has no log, because no worker has claimed it.\n";

    assertThat(log(id)).isEqualTo(new Ran(0, "", notice));
    api.cancel(id).ok();
    assertThat(log(id, "--follow")).isEqualTo(new Ran(0, "", notice + "The job has finished: cancelled.\n"));
  }

  @Test
  void follow_waits_for_a_claim_continues_with_the_retry_and_ends_with_the_job() throws ExecutionException, InterruptedException {
    String id = api.aQueuedJob();
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    String[] command = {"jobs", "log", id, "--follow", "--server", api.base().toString()};
    FutureTask<Integer> status =
        new FutureTask<>(() -> Main.commandLine(command).setOut(new PrintWriter(out, true)).setErr(new PrintWriter(err, true)).execute(command));
    new Thread(status).start();
    try {
      awaitText(err, "Waiting");
      api.claim("w");
      append(id, 0, "one\033[2");
      awaitText(out, "one");
      append(id, 6, "Jtwo\n");
      fail(id);
      awaitText(err, "crashed");
      claimAgain();
      append(id, 0, "three\n");
      awaitText(out, "three");
      api.post("/v1/jobs/" + id + "/complete", "{\"worker\": \"w\", \"outcome\": \"failed\"}").ok();

      assertThat(status.get()).isZero();
      assertThat(out).hasToString("onetwo\nthree\n");
      assertThat(err.toString().lines()).containsExactly("Waiting for a worker to claim the job.", "Attempt 1:",
          "Attempt 1 ended with crashed: no [2Jdisk", "Attempt 2:", "The job has finished: failed.");
    } finally {
      status.cancel(true);
    }
  }

  @Test
  void follow_skips_the_attempt_numbers_that_a_restore_left_out() {
    String id = api.aClaimedJob("w");
    append(id, 0, "before\n");
    api.call("release", id, "w").ok();
    assertThat(here("restored", "--db", database.url()).status()).isZero();
    long attempt = api.claim("w").get(0).path("attempts").asLong();
    append(id, 0, "after\n");
    api.call("complete", id, "w").ok();

    assertThat(attempt).isGreaterThan(1_000_000);
    assertThat(log(id, "--attempt", "1", "--follow"))
        .isEqualTo(new Ran(0, "before\nafter\n", "Attempt " + attempt + ":\nThe job has finished: passed.\n"));
  }

  private static void awaitText(StringWriter output, String text) {
    await().atMost(Duration.ofSeconds(60)).untilAsserted(() -> assertThat(output.toString()).contains(text));
  }

  private void append(String id, long offset, String text) {
    api.call("log", id, "w", "\"offset\": " + offset, "\"data\": \"" + Base64.getEncoder().encodeToString(text.getBytes(UTF_8)) + "\"").ok();
  }

  private void fail(String id) {
    api.call("fail", id, "w", "\"reason\": \"crashed\"", "\"message\": \"no\\u001b[2Jdisk\"", "\"retry_delay_seconds\": 0").ok();
  }

  private void claimAgain() {
    assertThat(api.claim("w", Api.SOON)).hasSize(1);
  }

  private Ran log(String... arguments) {
    return here(Stream.concat(Stream.of("jobs", "log", "--server", api.base().toString()), Stream.of(arguments)).toArray(String[]::new));
  }
}
