package dev.agwp.server.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.app.AgwpCommand;
import dev.agwp.app.AgwpCommand.Running;
import dev.agwp.server.caller.NamePatterns;
import dev.agwp.server.caller.Scope;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.LogLines;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.Webhooks;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Jobs are enqueued at set times. */
@Execution(ExecutionMode.CONCURRENT)
final class SchedulesTest {
  /** Far from any time at which a test runs. */
  private static final String YEARLY = "\"cron\": \"0 0 1 1 *\"";
  private static final String JOB = "\"job\": {\"queue\": \"q\", \"payload\": {\"path\": \"a\"}, \"labels\": [\"nightly\"]}";

  @EveryDatabase
  void a_schedule_enqueues_a_job_at_its_time_and_goes_on_to_the_next(TestDatabase database) {
    Api api = database.serve();
    JsonNode made = set(api, "nightly", YEARLY, JOB).ok();
    assertThat(made.get("next_runs")).hasSize(5);
    assertThat(made.has("last_job_id")).isFalse();

    Instant at = comesNow(database, Duration.ZERO);

    JsonNode job = api.claim("w", Api.SOON).get(0);
    assertThat(job.at("/payload/path").asText()).isEqualTo("a");
    assertThat(job.at("/labels/0").asText()).isEqualTo("nightly");
    assertThat(Instant.parse(job.get("run_at").asText())).isEqualTo(at);
    JsonNode after = api.get("/v1/schedules/nightly").ok();
    assertThat(after.get("last_job_id")).isEqualTo(job.get("job_id"));
    assertThat(after.get("last_run_at")).isEqualTo(job.get("run_at"));
    assertThat(after.get("next_runs")).isEqualTo(made.get("next_runs"));
  }

  @EveryDatabase
  void each_run_is_enqueued_once_however_many_servers_there_are(TestDatabase database) {
    List<Api> servers = database.isPostgresql() ? List.of(database.serve(), database.serve(), database.serve()) : List.of(database.serve());
    int schedules = 150;
    for (int i = 0; i < schedules; i++) {
      set(servers.get(0), "s" + i, YEARLY, JOB).ok();
    }

    comesNow(database, Duration.ZERO);

    await().until(() -> database.number("select count(*) from schedule where last_job_id is not null") == schedules);
    assertThat(database.number("select count(*) from job")).isEqualTo(schedules);
  }

  @EveryDatabase
  void what_was_missed_is_left_out_or_made_up_for_as_the_schedule_says(TestDatabase database) {
    Api api = database.serve();
    String hourlyButNotSoon = "\"cron\": \"%d * * * *\"".formatted(LocalTime.now(ZoneOffset.UTC).plusMinutes(30).getMinute());
    for (String missed : List.of("skip", "one", "all")) {
      set(api, missed, hourlyButNotSoon, "\"job\": {\"queue\": \"" + missed + "\"}", "\"missed_runs\": \"" + missed + "\"").ok();
    }

    comesNow(database, Duration.ofHours(5).plusMinutes(1));

    await().until(() -> database.number("select count(*) from schedule where next_at <= " + Instant.now().toEpochMilli()) == 0);
    assertThat(depth(api, "skip")).isZero();
    assertThat(depth(api, "one")).isEqualTo(1);
    assertThat(depth(api, "all")).isEqualTo(6);
  }

  @EveryDatabase
  void a_schedule_that_is_on_time_comes_before_those_that_make_up_for_much_which_the_log_names_once(TestDatabase database) {
    try (LogLines log = LogLines.of(ScheduledRuns.class)) {
      Api api = database.serve();
      String behind = "behind";
      set(api, behind, YEARLY, JOB, "\"missed_runs\": \"all\"").ok();
      set(api, "punctual", YEARLY, "\"job\": {\"queue\": \"punctual\"}").ok();
      long now = Instant.now().toEpochMilli();
      database.change("update schedule set cron = '0 * * * *', next_at = " + now + " - case when name = 'punctual' then 0 else "
          + Duration.ofHours(5).toMillis() + " end");

      await().until(() -> depth(api, "q") >= 6);

      assertThat(database.rows("select queue from job order by seq")).startsWith("punctual", "q");
      assertThat(log.lines()).filteredOn(line -> line.getFormattedMessage().contains(behind + " missed")).hasSize(1);
    }
  }

  @EveryDatabase
  void a_run_that_other_rules_of_its_zone_have_set_an_hour_earlier_is_not_enqueued_again(TestDatabase database) {
    Api api = database.serve();
    Instant byOwnRules = Instant.now().truncatedTo(ChronoUnit.HOURS).minus(Duration.ofHours(1));
    set(api, "s", "\"cron\": \"0 " + byOwnRules.atZone(ZoneOffset.UTC).getHour() + " * * *\"", JOB, "\"missed_runs\": \"all\"").ok();

    database.change("update schedule set next_at = " + byOwnRules.minus(Duration.ofHours(1)).toEpochMilli());

    await().until(() -> database.number("select next_at from schedule") == byOwnRules.plus(Duration.ofDays(1)).toEpochMilli());
    assertThat(depth(api, "q")).isEqualTo(1);
  }

  static long depth(Api api, String queue) {
    Api.Answer answer = api.get("/v1/queues/" + queue);
    return answer.status() == 404 ? 0 : answer.ok().at("/depth/queued").asLong();
  }

  @EveryDatabase
  void with_a_unique_key_no_job_is_enqueued_while_the_one_before_has_not_ended(TestDatabase database) {
    Api api = database.serve();
    set(api, "s", YEARLY, "\"job\": {\"queue\": \"q\", \"unique_key\": \"k\"}").ok();
    comesNow(database, Duration.ZERO);
    JsonNode first = api.claim("w", Api.SOON).get(0);

    comesNow(database, Duration.ZERO);
    await().until(() -> database.number("select count(*) from schedule where next_at > " + Instant.now().toEpochMilli()) == 1);
    assertThat(api.get("/v1/schedules/s").ok().get("last_job_id")).isEqualTo(first.get("job_id"));

    api.call("complete", first.get("job_id").asText(), "w").ok();
    comesNow(database, Duration.ZERO);
    assertThat(api.claim("w", Api.SOON)).hasSize(1);
  }

  @EveryDatabase
  void a_schedule_is_changed_paused_and_removed_by_its_name(TestDatabase database) {
    Api api = database.serve();
    JsonNode made = set(api, "b", YEARLY, JOB).ok();
    set(api, "a", YEARLY, JOB).ok();

    JsonNode paused = set(api, "b", "\"paused\": true").ok();
    assertThat(paused.has("next_runs")).isFalse();
    assertThat(paused.get("job")).isEqualTo(made.get("job"));
    assertThat(set(api, "b", "\"paused\": false").ok()).isEqualTo(made);
    assertThat(set(api, "b", "\"time_zone\": \"Europe/Berlin\"").ok().at("/next_runs/0").asText()).endsWith("-12-31T23:00:00.000Z");
    assertThat(api.get("/v1/schedules?page_size=1").ok().at("/schedules/0/schedule").asText()).isEqualTo("a");

    remove(api, "b").ok();
    api.get("/v1/schedules/b").refused(404, "not_found");
    assertThat(api.get("/v1/schedules").ok().get("schedules")).hasSize(1);
  }

  @EveryDatabase
  void what_cannot_be_a_schedule_is_refused_with_what_to_give(TestDatabase database) {
    Api api = database.serve();
    assertThat(set(api, "s", YEARLY).json().get("detail").asText()).isEqualTo("job is required: there is no schedule named s yet");
    assertThat(set(api, "s", JOB).json().get("detail").asText()).isEqualTo("cron is required: there is no schedule named s yet");
    assertThat(set(api, "s", "\"cron\": \"0 0 30 2 *\"", JOB).json().get("detail").asText()).contains("must match a date that exists");
    assertThat(set(api, "s", "\"cron\": \"61 * * * *\"", JOB).json().get("detail").asText()).contains("61 not in range");
    assertThat(set(api, "s", "\"cron\": \"0 0 * * 1-5/\"", JOB).json().get("detail").asText()).contains("a number is missing");
    set(api, "s", "\"cron\": \"0 0 * * *||1 1 * * *\"", JOB).refused(400, "invalid_argument");
    assertThat(set(api, "s", "\"cron\": \"tomorrow\"", JOB).json().at("/errors/0/field").asText()).isEqualTo("cron");
    assertThat(set(api, "s", YEARLY, JOB, "\"time_zone\": \"Berlin\"").json().at("/errors/0/field").asText()).isEqualTo("time_zone");
    assertThat(set(api, "s", YEARLY, "\"job\": {\"queue\": \"q\", \"run_at\": \"2026-12-01T00:00:00Z\"}").json().get("detail").asText())
        .contains("job.run_at must be omitted");
    set(api, "s", "\"cron\": \"0 0 30 2 *\", \"paused\": true", JOB).refused(400, "invalid_argument");
    set(api, "s", YEARLY, JOB, "\"time_zone\": \"GMT+5\"").refused(400, "invalid_argument");
    assertThat(set(api, "s", YEARLY, "\"job\": {}").json().at("/errors/0/field").asText()).isEqualTo("job.queue");
    assertThat(database.number("select count(*) from schedule")).isZero();
  }

  @EveryDatabase
  void schedules_in_a_time_zone_that_only_a_newer_java_knows_are_left_to_that_and_hold_up_no_other(TestDatabase database) {
    Api api = database.serve();
    int moreThanAreReadAtOnce = 101;
    for (int i = 0; i < moreThanAreReadAtOnce; i++) {
      set(api, "new" + i, YEARLY, "\"job\": {\"queue\": \"new\"}").ok();
    }
    set(api, "old", YEARLY, JOB).ok();
    database.change("update schedule set time_zone = 'Mars/Tharsis', next_at = 1000 where queue = 'new'");

    database.change("update schedule set next_at = 2000 where name = 'old'");

    assertThat(api.claim("w", Api.SOON)).hasSize(1);
    assertThat(database.number("select count(*) from schedule where next_at = 1000")).isEqualTo(moreThanAreReadAtOnce);
    assertThat(api.get("/v1/schedules").ok().at("/schedules/0/next_runs")).extracting(run -> Instant.parse(run.asText()))
        .containsExactly(Instant.ofEpochMilli(1000));
    Api.Answer otherTimes = set(api, "new0", "\"cron\": \"0 1 1 1 *\"");
    otherTimes.refused(400, "invalid_argument");
    assertThat(otherTimes.text()).contains("Mars/Tharsis");
    set(api, "new0", "\"paused\": true").ok();
    remove(api, "new1").ok();
    set(api, "new2", "\"time_zone\": \"UTC\"").ok();
    await().until(() -> api.get("/v1/schedules/new2").ok().has("last_job_id"));
  }

  @EveryDatabase
  void a_job_that_could_not_be_read_again_is_refused_and_no_schedule_is_made(TestDatabase database) {
    Api api = database.serve();

    Api.Answer answer = set(api, "s", YEARLY, "\"job\": {\"queue\": \"q\", \"payload\": {\"a\": " + "1".repeat(998) + "e9}}");

    answer.refused(400, "invalid_argument");
    assertThat(answer.text()).contains("job.payload contains a number");
    assertThat(database.number("select count(*) from schedule")).isZero();
  }

  @EveryDatabase
  void a_schedule_whose_job_cannot_be_read_holds_up_no_other_is_named_in_the_log_and_runs_once_it_is_mended(TestDatabase database) {
    try (LogLines log = LogLines.of(ScheduledRuns.class)) {
      Api api = database.serve();
      String name = "broken";
      set(api, name, YEARLY, JOB).ok();
      set(api, "whole", YEARLY, JOB).ok();
      database.change("update schedule set job = '[]', next_at = 1000 where name = '" + name + "'");
      for (int look = 0; look < 2; look++) {
        database.change("update schedule set next_at = 2000 where name = 'whole'");
        assertThat(api.claim("w", Api.SOON)).hasSize(1);
      }

      assertThat(log.lines()).filteredOn(line -> line.getFormattedMessage().contains(name + " cannot be read")).hasSize(1);
      assertThat(api.get("/v1/schedules").ok().at("/schedules/0/job")).hasToString("{\"queue\":\"q\"}");
      set(api, name, JOB).ok();
      assertThat(api.claim("w", Api.SOON)).hasSize(1);
    }
  }

  @EveryDatabase
  void a_page_token_is_for_the_list_that_gave_it(TestDatabase database) {
    Api api = database.serve(Webhooks.LOOPBACK);
    List<String> names = List.of("a", "z".repeat(128), "y".repeat(128));
    names.forEach(name -> set(api, name, YEARLY, JOB).ok());
    names.forEach(name -> api.patch("/v1/webhooks/" + name, Webhooks.PAUSED).ok());

    Map.of("schedules", "webhooks", "webhooks", "schedules").forEach((list, other) -> {
      String next = "?page_token=" + api.get("/v1/" + list + "?page_size=2").ok().get("next_page_token").asText();
      assertThat(api.get("/v1/" + list + next).ok().get(list)).hasSize(1);
      api.get("/v1/" + other + next).refused(400, "invalid_argument");
    });
  }

  @EveryDatabase
  void a_credential_for_some_queues_has_the_schedules_of_these(TestDatabase database) {
    Api api = database.serve();
    set(api, "mine", YEARLY, "\"job\": {\"queue\": \"mine\"}").ok();
    set(api, "other", YEARLY, "\"job\": {\"queue\": \"other\"}").ok();
    Api some = api.as(database.aToken("ci", new NamePatterns(List.of("mine")), Scope.ENQUEUE, Scope.READ));

    assertThat(some.get("/v1/schedules").ok().get("schedules")).hasSize(1);
    some.get("/v1/schedules/other").refused(404, "not_found");
    remove(some, "other").refused(404, "not_found");
    set(some, "other", "\"paused\": true").refused(403, "permission_denied");
    set(some, "mine", "\"job\": {\"queue\": \"other\"}").refused(403, "permission_denied");
    set(some, "mine", "\"paused\": true").ok();
  }

  @Test
  void a_schedule_that_another_makes_in_the_same_moment_is_not_taken_from_its_queue() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection other = database.connect()) {
      Api some = database.serve().as(database.aToken("ci", new NamePatterns(List.of("q")), Scope.ENQUEUE));
      other.setAutoCommit(false);
      other.createStatement().execute("insert into schedule (name, cron, time_zone, queue, job, principal, missed_runs, paused) "
          + "values ('s', '0 0 1 1 *', 'UTC', 'other', '{\"queue\": \"other\"}', 'other', 'one', true)");

      CompletableFuture<Api.Answer> mine = CompletableFuture.supplyAsync(() -> set(some, "s", YEARLY, JOB));
      await().until(() -> database.number("select count(*) from pg_stat_activity where datname = current_database() "
          + "and wait_event = 'transactionid' and query like 'insert into schedule%'") == 1);
      other.commit();

      mine.join().refused(403, "permission_denied");
      assertThat(database.rows("select queue from schedule")).containsExactly("other");
    }
  }

  @Test
  @Thorough
  void many_large_jobs_that_are_due_at_once_do_not_use_up_the_heap(@TempDir Path folder) throws IOException {
    try (TestDatabase database = TestDatabase.sqlite(); Running server = new AgwpCommand(folder).serveWithHeap(96, "--db", database.url())) {
      Api api = Api.at(server.address());
      for (int i = 0; i < 100; i++) {
        set(api, "s" + i, YEARLY, JOB).ok();
      }
      // One letter beyond Latin-1, and Java takes two bytes for each.
      database.change("update schedule set job = '{\"queue\": \"q\", \"payload\": {\"a\": \"€" + "x".repeat(250 * 1024) + "\"}}'");

      comesNow(database, Duration.ZERO);

      await().atMost(Duration.ofMinutes(1)).until(() -> depth(api, "q") == 100);
    }
  }

  @Test
  @CiTier
  void a_schedule_that_needs_a_row_which_somebody_holds_keeps_no_other_from_running() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection prompt = database.connect(); Statement typed = prompt.createStatement()) {
      Api api = database.serve();
      api.aQueuedJob();
      set(api, "a", YEARLY, "\"job\": {\"queue\": \"q\", \"concurrency_key\": \"k\"}").ok();
      set(api, "b", YEARLY, "\"job\": {\"queue\": \"other\"}").ok();
      typed.execute("begin; update queue set paused = false where name = 'q'");

      comesNow(database, Duration.ZERO);

      await().atMost(Duration.ofSeconds(30)).until(() -> database.number("select count(*) from job where queue = 'other'") == 1);
      typed.execute("rollback");
      await().until(() -> database.number("select count(*) from job where queue = 'q'") == 2);
    }
  }

  @Test
  void a_schedule_that_has_failed_is_tried_again_while_another_makes_up_for_a_day() {
    try (TestDatabase database = TestDatabase.postgresql()) {
      Api api = database.serve();
      set(api, "behind", "\"cron\": \"* * * * *\"", JOB, "\"missed_runs\": \"all\"").ok();
      set(api, "fails", YEARLY, "\"job\": {\"queue\": \"other\"}").ok();
      database.change("""
          create sequence tries;
          create function trouble() returns trigger language plpgsql as $$ begin
            if new.queue = 'q' then perform pg_sleep(0.1); elsif nextval('tries') = 1 then raise disk_full; end if; return new; end $$;
          create trigger trouble before insert on job for each row execute function trouble()""");

      comesNow(database, Duration.ofHours(23));

      await().atMost(Duration.ofSeconds(30)).until(() -> database.number("select count(*) from job where queue = 'other'") == 1);
    }
  }

  private static Api.Answer remove(Api api, String name) {
    return api.send(api.request("/v1/schedules/" + name + "/remove").POST(BodyPublishers.noBody()).build());
  }

  static Api.Answer set(Api api, String name, String... fields) {
    return api.patch("/v1/schedules/" + name, "{" + String.join(", ", fields) + "}");
  }

  /** As if the next time of all schedules had been so long ago. */
  static Instant comesNow(TestDatabase database, Duration ago) {
    Instant at = Instant.ofEpochMilli(Instant.now().minus(ago).toEpochMilli());
    database.change("update schedule set next_at = " + at.toEpochMilli());
    return at;
  }
}
