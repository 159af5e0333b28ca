package dev.agwp.server.schedule;

import static dev.agwp.server.schedule.SchedulesTest.comesNow;
import static dev.agwp.server.schedule.SchedulesTest.depth;
import static dev.agwp.server.schedule.SchedulesTest.set;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.app.AgwpCommand;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.CiTier;
import java.time.Duration;
import java.time.Instant;
import java.time.Month;
import java.time.OffsetDateTime;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** A schedule is changed when its time has come, and no server has looked yet. */
@Execution(ExecutionMode.CONCURRENT)
@CiTier
final class DueRunTest {
  private static final Instant NEW_YEAR = Instant.parse("2020-01-01T00:00:00Z");

  @EveryDatabase
  void a_run_that_is_due_is_lost_neither_by_a_change_nor_for_being_days_ago(TestDatabase database) {
    Api api = database.serve();
    String farAway = " 1 " + YearMonth.now(ZoneOffset.UTC).plusMonths(6).getMonthValue() + " *\"";
    set(api, "s", "\"cron\": \"0 0" + farAway, "\"job\": {\"queue\": \"q\"}", "\"missed_runs\": \"all\"").ok();

    comesNow(database, Duration.ofDays(3));
    set(api, "s", "\"cron\": \"0 1" + farAway).ok();

    await().until(() -> depth(api, "q") == 1);
  }

  @EveryDatabase
  void new_times_are_not_made_up_for_while_old_ones_are_missed(TestDatabase database) {
    String far = "0 0 1 " + YearMonth.now(ZoneOffset.UTC).plusMonths(6).getMonthValue() + " *";
    String[] set = {"schedules", "set", "s", far, "{\"queue\": \"q\"}", "--missed-runs", "all", "--db", database.url()};
    assertThat(AgwpCommand.here(set).err()).isEmpty();
    comesNow(database, Duration.ofHours(8));
    set[3] = "0 * * * *";
    assertThat(AgwpCommand.here(set).err()).isEmpty();

    Api api = database.serve();

    await().until(() -> database.number("select next_at from schedule") > Instant.now().toEpochMilli());
    // An hour is full at most once while the test runs.
    assertThat(depth(api, "q")).isBetween(1L, 2L);
  }

  @EveryDatabase
  void a_schedule_that_is_moved_by_an_hour_as_it_is_due_runs_then_too(TestDatabase database) {
    String[] set = {"schedules", "set", "s", "* * * * *", "{\"queue\": \"q\"}", "--db", database.url()};
    assertThat(AgwpCommand.here(set).err()).isEmpty();
    OffsetDateTime due = OffsetDateTime.now(ZoneOffset.UTC).truncatedTo(ChronoUnit.MINUTES);
    database.change("update schedule set next_at = " + due.toInstant().toEpochMilli());
    set[3] = due.getMinute() + " " + due.plusHours(1).getHour() + " * * *";
    assertThat(AgwpCommand.here(set).err()).isEmpty();

    assertThat(database.serve().claim("w", Api.SOON)).hasSize(1);

    assertThat(database.number("select next_at from schedule")).isEqualTo(due.plusHours(1).toInstant().toEpochMilli());
  }

  @EveryDatabase
  void another_job_for_other_times_is_not_enqueued_at_the_old_time(TestDatabase database) {
    assertThat(nextOfDueAfter(database, "0 0 1 7 *", "{}").atZone(ZoneOffset.UTC).getMonth()).isEqualTo(Month.JULY);
  }

  @EveryDatabase
  void the_run_stays_where_the_new_times_have_it_too_or_the_job_is_the_same(TestDatabase database) {
    assertThat(nextOfDueAfter(database, "0 0 1 1,7 *", "{}")).isEqualTo(NEW_YEAR);
    assertThat(nextOfDueAfter(database, "0 0 1 7 *", "{\"b\": 2, \"a\": 1}")).isEqualTo(NEW_YEAR);
  }

  private static Instant nextOfDueAfter(TestDatabase database, String cron, String payload) {
    setWithoutServer(database, "0 0 1 1 *", "{\"a\": 1, \"b\": 2}");
    database.change("update schedule set next_at = " + NEW_YEAR.toEpochMilli());
    setWithoutServer(database, cron, payload);
    return Instant.ofEpochMilli(database.number("select next_at from schedule"));
  }

  private static void setWithoutServer(TestDatabase database, String cron, String payload) {
    String job = "{\"queue\": \"q\", \"payload\": " + payload + "}";
    assertThat(AgwpCommand.here("schedules", "set", "s", cron, job, "--db", database.url()).err()).isEmpty();
  }
}
