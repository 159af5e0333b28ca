package dev.agwp.cli;

import static dev.agwp.app.AgwpCommand.here;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.app.AgwpCommand.Ran;
import dev.agwp.server.retention.Retention;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.faults.Gateway;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The commands that show and change the settings of queues and schedules. */
@CiTier
final class SettingsCommandsTest {
  private final TestDatabase database = TestDatabase.sqlite();
  private Api api = database.serve();

  @AfterEach
  void stop() {
    database.close();
  }

  @Test
  void queues_list_equals_queues() {
    api.aQueuedJob("\"run_at\": \"2037-01-01T00:00:00Z\"");

    assertThat(run("queues", "list")).containsPattern("q +active +1 ").isEqualTo(run("queues"));
  }

  @Test
  void changing_one_field_of_a_schedule_keeps_the_others() {
    run("schedules", "set", "yearly", "0 0 1 1 *", "{\"queue\": \"q\", \"payload\": {\"a\": 1.50, \"b\": null}, \"labels\": [\"x\"], "
        + "\"unique_key\": \"k\", \"sequence_key\": \"s\", \"timeout_seconds\": 90}", "--time-zone", "Europe/Berlin");
    ObjectNode job = schedule().withObjectProperty("job");

    run("schedules", "set", "yearly", "0 0 2 1 *");
    run("schedules", "set", "yearly", "--priority", "7");
    assertThat(schedule().get("job")).isEqualTo(job.put("priority", 7));
    assertThat(run("schedules", "show", "yearly")).containsPattern("cron +0 0 2 1 \\*\n").containsPattern("time_zone +Europe/Berlin\n")
        .containsPattern("job.payload +\\{\"a\":1.50,\"b\":null}\n");

    run("schedules", "set", "yearly", "--payload", "{\"c\": 2}", "--queue", "r", "--job-fields", "{\"unique_key\": null}");
    job.put("queue", "r").putObject("payload").put("c", 2);
    assertThat(schedule().get("job")).isEqualTo(job.without("unique_key"));

    run("schedules", "set", "yearly", "0 0 2 1 *", "{\"queue\": \"q\"}");
    assertThat(schedule().get("job").has("labels")).as("JOB replaces the whole job").isFalse();
  }

  @Test
  void misspelled_missed_runs_is_a_usage_error() {
    Ran set = call("schedules", "set", "yearly", "@yearly", "--queue", "q", "--missed-runs", "skipp");

    assertThat(set.status()).isEqualTo(2);
    assertThat(set.err()).contains("--missed-runs must be skip, one or all, got skipp");
  }

  @Test
  void changing_one_field_of_a_schedule_resends_the_fields_of_a_newer_server() throws Exception {
    run("schedules", "set", "yearly", "@yearly", "--queue", "q");
    ObjectNode newer = schedule();
    newer.withObjectProperty("job").put("region", "eu");
    try (Gateway gateway = new Gateway(api)) {
      gateway.answers(call -> call.startsWith("GET /v1/schedules/"), 200, newer.toString());

      Ran set = here("schedules", "set", "yearly", "--priority", "7", "--server", gateway.uri().toString());

      assertThat(set.err()).as("the real server receives the field, and reports it").contains("job.region is not a known field");
    }
  }

  @Test
  void incomplete_change_creates_no_schedule() {
    assertThat(call("schedules", "set", "yearly").status()).isEqualTo(2);
    assertThat(call("schedules", "set", "yearly", "--payload", "[]").status()).isEqualTo(2);
    assertThat(call("schedules", "set", "yearly", "--priority", "1").status()).isOne();
    assertThat(call("schedules", "show", "yearly").status()).isOne();

    run("schedules", "set", "yearly", "@yearly", "--queue", "q");
    assertThat(schedule().at("/job/queue").asText()).isEqualTo("q");
  }

  @Test
  void doctor_reports_whether_retention_is_configured() {
    assertThat(run("doctor")).containsPattern("ok +removal +no job retention is configured");

    run("queues", "set", "q", "{\"retain_dead_seconds\": 60}");
    assertThat(run("doctor")).containsPattern("ok +removal +retention is deleting jobs on time");

    run("queues", "set", "q", "{\"retain_dead_seconds\": 0}");
    assertThat(run("doctor")).contains("no job retention is configured");
    api.server().close();
    api = database.serve(new Retention(Duration.ofDays(1), null, null, null, null, null, null, null));
    assertThat(run("doctor")).contains("retention is deleting jobs on time");
  }

  private ObjectNode schedule() {
    return api.get("/v1/schedules/yearly").ok();
  }

  private String run(String... command) {
    Ran ran = call(command);
    assertThat(ran.status()).as(ran.output()).isZero();
    assertThat(ran.err()).isEmpty();
    return ran.out();
  }

  private Ran call(String... command) {
    return here(Stream.concat(Stream.of(command), Stream.of("--server", api.base().toString())).toArray(String[]::new));
  }
}
