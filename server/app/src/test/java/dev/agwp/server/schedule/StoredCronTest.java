package dev.agwp.server.schedule;

import static dev.agwp.server.schedule.SchedulesTest.comesNow;
import static dev.agwp.server.schedule.SchedulesTest.set;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import java.time.Duration;

final class StoredCronTest {
  private static final String JOB = "\"job\": {\"queue\": \"q\"}";

  @EveryDatabase
  void expression_and_zone_are_stored_in_their_plain_form(TestDatabase database) {
    Api api = database.serve();

    JsonNode schedule = set(api, "a", "\"cron\": \"@yearly\"", "\"time_zone\": \"europe/BERLIN\"", JOB).ok();
    set(api, "b", "\"cron\": \"0 22-2 ? * fri-mon\"", "\"time_zone\": \"utc\"", JOB).ok();

    assertThat(schedule.get("cron").asText()).isEqualTo("0 0 1 1 *");
    assertThat(schedule.get("time_zone").asText()).isEqualTo("Europe/Berlin");
    assertThat(database.rows("select cron || ' ' || time_zone from schedule order by name"))
        .containsExactly("0 0 1 1 * Europe/Berlin", "0 22-23,0-2 * * 5-6,0-1 UTC");
  }

  @EveryDatabase
  void relative_days_run_in_their_zone(TestDatabase database) {
    Api api = database.serve();
    JsonNode created = set(api, "s", "\"cron\": \"0 0 L 2 *\"", "\"time_zone\": \"Europe/Berlin\"", JOB).ok();
    assertThat(created.get("cron").asText()).isEqualTo("0 0 L 2 *");
    assertThat(created.get("time_zone").asText()).isEqualTo("Europe/Berlin");
    assertThat(database.rows("select time_zone from schedule")).containsExactly("Europe/Berlin");

    comesNow(database, Duration.ZERO);

    assertThat(api.claim("w", Api.SOON)).hasSize(1);
    assertThat(set(api, "s", "\"missed_runs\": \"skip\"").ok().get("next_runs")).hasSize(5).isEqualTo(created.get("next_runs"));
    assertThat(database.rows("select time_zone from schedule")).containsExactly("Europe/Berlin");
  }
}
