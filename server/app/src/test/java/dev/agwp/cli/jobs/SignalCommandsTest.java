package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class SignalCommandsTest {
  private static final long HOUR_MS = 3_600_000;

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();
  private final String server = "--server=" + api.base();

  @AfterEach
  void stopServer() {
    database.close();
  }

  @Test
  void signal_wakes_the_job_and_show_names_the_sender() {
    String job = api.aClaimedJob("w");
    String timeout = waitIn(job, 1, "payment", HOUR_MS, true);
    assertThat(show(job)).contains("signal (payment, which times out at " + timeout + "; to send it, run ", " jobs signal " + job + " payment)")
        .containsPattern("step payment +waiting for the signal until " + timeout);

    assertThat(here("jobs", "signal", job.substring(28), "payment", "{\"cents\": 12345678901234567890.10}", server).out())
        .isEqualTo("Sent the signal payment to job " + job + ".\n");

    assertThat(show(job)).contains("signal received from local: {\"cents\":12345678901234567890.10}").doesNotContain("waiting_for");
    assertThat(here("jobs", "signal", job, "payment", server)).satisfies(other -> {
      assertThat(other.status()).isOne();
      assertThat(other.err()).contains("with another value");
    });
  }

  @Test
  void early_signal_by_unique_key_is_pending_until_a_step_receives_it() {
    String job = api.aQueuedJob("\"unique_key\": \"order-7\"");

    assertThat(here("jobs", "signal", "--queue", "q", "--unique-key", "order-7", "approval", "--json", server).out())
        .startsWith("{\"job_id\":\"" + job + "\",\"name\":\"approval\",\"principal\":\"local\",");

    assertThat(show(job)).containsPattern("signal approval +pending, sent by local at \\S+Z\n");
    api.claim("w");
    waitIn(job, 1, "approval", HOUR_MS, true);
    assertThat(show(job)).containsPattern("step approval +signal received from local: \\{}\n").doesNotContain("pending");
  }

  @Test
  void suggested_command_works_for_names_that_look_like_options_or_files() {
    for (String name : List.of("-h", "@pom.xml")) {
      String job = api.aClaimedJob("w");
      waitIn(job, 1, name, HOUR_MS, true);
      String suggested = show(job).replaceFirst("(?s).* jobs signal ([^)]*)\\).*", "$1");

      assertThat(signal(suggested.split(" ")).out()).isEqualTo("Sent the signal " + name + " to job " + job + ".\n");
      api.cancel(job).ok();
    }
  }

  @Test
  void invalid_arguments_are_usage_errors_and_send_nothing() {
    String job = api.aQueuedJob("\"unique_key\": \"k\"");

    Map.of(List.of(job), "Specify JOB and NAME",
        List.of(job, "go", ""), "ARGUMENT is empty",
        List.of(job, "go", "true"), "VALUE must be a JSON object",
        List.of(job, "go", "{\"a\":"), "VALUE is not valid JSON",
        List.of(job, "go", "{\"a\": 1, \"a\": 2}"), "VALUE repeats the key /a",
        List.of("--queue=q", "go"), "Specify both --queue and --unique-key",
        List.of("--queue=q", "--unique-key=k", job, "go", "{}"), "Specify either JOB").forEach((arguments, error) -> {
          Ran ran = signal(arguments.toArray(String[]::new));
          assertThat(ran.status()).as(error).isEqualTo(2);
          assertThat(ran.err()).startsWith(error);
        });
    assertThat(show(job)).doesNotContain("pending");
  }

  @Test
  void sleeping_job_does_not_look_failed_or_stuck() {
    String job = api.aClaimedJob("w");
    api.call("fail", job, "w", "\"reason\": \"smtp_down\", \"retry_delay_seconds\": 0").ok();
    assertThat(here("jobs", "list", server).out()).contains("smtp_down");
    await().until(() -> api.claim("w").size() == 1);
    String slept = waitIn(job, 2, "pause", 0, false);
    String timedOut = waitIn(job, 2, "reply", 0, true);
    String wakeAt = waitIn(job, 2, "cool-off", HOUR_MS, false);

    assertThat(show(job)).contains("sleep (until " + wakeAt + ")", "(from an earlier attempt)", "slept until " + slept,
        "signal timed out at " + timedOut, "sleeping until " + wakeAt);
    assertThat(here("jobs", "list", server).out()).contains("due in ").doesNotContain("smtp_down");
    assertThat(here("doctor", server).out()).contains("no unpaused queue has a job claimable", "every unpaused queue with waiting jobs has a worker");
    api.cancel(job).ok();
    assertThat(show(job)).containsPattern("step cool-off +sleep interrupted\n").contains("slept until " + slept);
  }

  @Test
  void show_prints_the_scheduled_time() {
    api.patch("/v1/schedules/yearly", "{\"cron\": \"0 0 1 1 *\", \"job\": {\"queue\": \"q\"}}").ok();
    String job = here("schedules", "run", "yearly", server).out().strip();

    assertThat(show(job)).containsPattern("scheduled_for +\\S+Z\n");
  }

  /** Returns the wake time. */
  private String waitIn(String job, int token, String name, long milliseconds, boolean signal) {
    return api.call("steps/wait", job, "w", "\"fencing_token\": " + token, "\"name\": \"" + name + "\"",
        "\"duration_milliseconds\": " + milliseconds, "\"signal\": " + signal).ok().at("/step/wake_at").asText();
  }

  private Ran signal(String... arguments) {
    return here(Stream.concat(Stream.of("jobs", "signal", server), Stream.of(arguments)).toArray(String[]::new));
  }

  private String show(String job) {
    return here("jobs", "show", job, server).out();
  }
}
