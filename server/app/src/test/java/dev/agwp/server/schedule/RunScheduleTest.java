package dev.agwp.server.schedule;

import static dev.agwp.server.schedule.SchedulesTest.comesNow;
import static dev.agwp.server.schedule.SchedulesTest.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.AuditRows;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.spec.audit.Event.Field;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.List;

final class RunScheduleTest {
  private static final String YEARLY = "\"cron\": \"0 0 1 1 *\"";

  @EveryDatabase
  void run_enqueues_the_template_and_keeps_the_next_time(TestDatabase database) {
    Api api = database.serve();
    JsonNode before = set(api, "s", YEARLY, "\"job\": {\"queue\": \"q\", \"payload\": {\"path\": \"a\"}}").ok();

    Api.Answer response = run(api, "s");

    assertThat(response.status()).isEqualTo(201);
    JsonNode job = api.claim("w").get(0);
    assertThat(job.get("job_id")).isEqualTo(response.json().get("job_id"));
    assertThat(job.at("/payload/path").asText()).isEqualTo("a");
    JsonNode after = api.get("/v1/schedules/s").ok();
    assertThat(after.get("next_runs")).isEqualTo(before.get("next_runs"));
    assertThat(after.get("last_job_id")).isEqualTo(job.get("job_id"));
    assertThat(after.get("last_run_at")).isEqualTo(job.get("run_at"));
  }

  @EveryDatabase
  void paused_schedule_runs_and_unique_key_returns_the_unfinished_job(TestDatabase database) {
    Api api = database.serve();
    set(api, "s", YEARLY, "\"paused\": true", "\"job\": {\"queue\": \"q\", \"unique_key\": \"k\"}").ok();

    Api.Answer first = run(api, "s");
    Api.Answer second = run(api, "s");

    assertThat(List.of(first.status(), second.status())).containsExactly(201, 200);
    assertThat(second.json().get("job_id")).isEqualTo(first.json().get("job_id"));
    assertThat(api.get("/v1/schedules/s").ok().has("next_runs")).isFalse();
  }

  @EveryDatabase
  void scheduled_runs_are_credited_to_whoever_last_changed_the_job_or_the_times(TestDatabase database) {
    Api api = database.serve();
    Api author = api.as(database.aToken("author", Scope.ENQUEUE));
    Api operator = api.as(database.aToken("operator", Scope.ENQUEUE));
    set(author, "s", YEARLY, "\"job\": {\"queue\": \"q\"}").ok();
    set(operator, "s", "\"paused\": true").ok();
    set(operator, "s", "\"paused\": false", YEARLY, "\"job\": {\"queue\": \"q\"}").ok();
    assertThat(principalOfRun(database, 1)).isEqualTo("author");

    set(operator, "s", "\"job\": {\"queue\": \"other\"}").ok();
    assertThat(principalOfRun(database, 2)).isEqualTo("operator");

    set(author, "s", "\"cron\": \"0 0 2 1 *\"").ok();
    assertThat(principalOfRun(database, 3)).isEqualTo("author");
  }

  private static String principalOfRun(TestDatabase database, int run) {
    comesNow(database, Duration.ofSeconds(1));
    await().until(() -> database.number("select count(*) from job") == run);
    AuditRows.awaitSealed(database);
    return AuditRows.events(database).stream().filter(event -> event.text(Field.KIND).equals("job_enqueued")).toList().get(run - 1)
        .text(Field.PRINCIPAL);
  }

  @EveryDatabase
  void run_needs_an_accessible_schedule_and_the_enqueue_scope(TestDatabase database) {
    Api api = database.serve();
    set(api, "s", YEARLY, "\"job\": {\"queue\": \"q\"}").ok();

    run(api, "missing").refused(404, "not_found");
    run(api.as(database.aToken("ci", new NamePatterns(List.of("other")), Scope.ENQUEUE)), "s").refused(404, "not_found");
    run(api.as(database.aToken("reader", Scope.READ)), "s").refused(403, "permission_denied");
    assertThat(database.number("select count(*) from job")).isZero();
  }

  @EveryDatabase
  void template_timeout_applies_to_manual_and_scheduled_runs(TestDatabase database) {
    Api api = database.serve();
    JsonNode schedule = set(api, "s", YEARLY, "\"job\": {\"queue\": \"q\", \"timeout_seconds\": 90}").ok();

    comesNow(database, Duration.ZERO);

    assertThat(schedule.at("/job/timeout_seconds").asInt()).isEqualTo(90);
    assertThat(api.claim("w", Api.SOON).at("/0/timeout_seconds").asInt()).isEqualTo(90);
    assertThat(run(api, "s").ok().path("timeout_seconds").asInt()).isEqualTo(90);
  }

  private static Api.Answer run(Api api, String name) {
    return api.send(api.request("/v1/schedules/" + name + "/run").POST(BodyPublishers.noBody()).build());
  }
}
