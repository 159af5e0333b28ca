package dev.agwp.cli.jobs;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HaltCommandsTest {
  private static final String KEY = "\"sequence_key\": \"order-42\"";

  private final TestDatabase database = TestDatabase.sqlite();
  private final Api api = database.serve();
  private final String server = "--server=" + api.base();

  @AfterEach
  void stopServer() {
    database.close();
  }

  @Test
  void commands_report_a_halt_and_skip_ends_it() {
    String unrelated = api.aClaimedJob("w");
    api.call("fail", unrelated, "w", "\"terminal\": true", "\"reason\": \"broken\"").ok();
    String charge = api.aClaimedJob("w", KEY);
    api.call("fail", charge, "w", "\"terminal\": true", "\"reason\": \"declined\"").ok();
    String ship = api.aQueuedJob(KEY);

    assertThat(here("jobs", "list", "--halting", server).out()).contains(charge).doesNotContain(unrelated, ship);
    assertThat(here("jobs", "count", "--halting", server).out()).containsPattern("\n1 +dead\n$");
    assertThat(here("jobs", "show", charge, server).out()).containsPattern("halts_sequence +true \\(.* jobs retry " + charge + ", or jobs skip");
    assertThat(here("jobs", "show", ship, server).out()).containsPattern("waiting_for +halted \\(job " + charge + " halts the sequence");
    assertThat(here("queues", server).out()).containsPattern("HALTED\nq .* 1\n");
    assertThat(here("doctor", server).out()).containsPattern("warning +halts +dead or failed jobs halt sequences in q\\. ");
    assertThat(api.get("/metrics").text()).contains("agwp_queue_halted_sequences{queue=\"q\"} 1.0");

    assertThat(here("jobs", "skip", unrelated, server).status()).isOne();
    assertThat(here("jobs", "skip", charge, "--db", database.url()).out()).startsWith("Skipped.");

    await().until(() -> !api.job(ship).has("waiting_for"));
    assertThat(here("queues", server).out()).doesNotContain("HALTED");
    assertThat(here("doctor", server).out()).contains("is reachable").doesNotContain("halt");
  }

  @Test
  void options_set_whether_a_job_or_a_scheduled_run_halts() {
    String job = here("jobs", "enqueue", "q", "{" + KEY + "}", "--no-halt-on-failure", server).out().strip();
    here("schedules", "set", "nightly", "@daily", "{\"queue\": \"q\", " + KEY + "}", "--halt-on-failure", server);
    String run = here("schedules", "run", "nightly", server).out().strip();

    assertThat(api.job(job).required("halt_on_failure").asBoolean()).isFalse();
    assertThat(api.job(run).required("halt_on_failure").asBoolean()).isTrue();
    assertThat(here("jobs", "enqueue", "q", "--halt-on-failure", "--no-halt-on-failure", server).err()).contains("Specify either");
  }
}
