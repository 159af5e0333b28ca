package dev.agwp.server.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.http.message.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The clocks of Berlin are put forward from 2:00 to 3:00 on 29 March 2026, and back from 3:00 to 2:00 on 25 October. */
final class RunTimesTest {

  @ParameterizedTest
  @CsvSource({
      // What the clock leaves out comes as soon as it is past that, and once.
      "30 2 * * *,    2026-03-28T12:00+01:00, 2026-03-29T03:00+02:00 2026-03-30T02:30+02:00",
      "0 3 * * *,     2026-03-28T12:00+01:00, 2026-03-29T03:00+02:00 2026-03-30T03:00+02:00",
      "30 2-14/12 * * *, 2026-03-28T23:00+01:00, 2026-03-29T03:00+02:00 2026-03-29T14:30+02:00",
      "30 2 29 3 *,   2025-06-01T00:00+02:00, 2026-03-29T03:00+02:00 2027-03-29T02:30+02:00",
      "10 * * * *,    2026-03-29T00:30+01:00, 2026-03-29T01:10+01:00 2026-03-29T03:10+02:00",
      // What it shows twice comes once for a set hour, and twice for every hour.
      "30 2 * * *,    2026-10-24T12:00+02:00, 2026-10-25T02:30+02:00 2026-10-26T02:30+01:00",
      "'0,30 2 * * *', 2026-10-25T02:15+02:00, 2026-10-25T02:30+02:00 2026-10-26T02:00+01:00",
      "30 1-3 * * *,  2026-10-25T02:15+02:00, 2026-10-25T02:30+02:00 2026-10-25T03:30+01:00",
      "* 2 * * *,     2026-10-25T02:00+01:00, 2026-10-26T02:00+01:00 2026-10-26T02:01+01:00",
      "*/20 * * * *,  2026-10-25T02:30+02:00, 2026-10-25T02:40+02:00 2026-10-25T02:00+01:00",
      "30 * * * *,    2026-10-25T01:45+02:00, 2026-10-25T02:30+02:00 2026-10-25T02:30+01:00",
      "0 0 29 2 *,    2026-01-01T00:00+01:00, 2028-02-29T00:00+01:00 2032-02-29T00:00+01:00",
      "0 9 * * SUN-THU, 2026-10-22T12:00+02:00, 2026-10-25T09:00+01:00 2026-10-26T09:00+01:00",
  })
  void each_run_comes_once_though_clocks_are_changed(String cron, OffsetDateTime after, String expected) {
    RunTimes times = RunTimes.of(cron, "Europe/Berlin");

    List<Long> runs = times.from(times.after(after.toInstant().toEpochMilli()), 2);

    assertThat(runs).isEqualTo(List.of(expected.split(" ")).stream().map(OffsetDateTime::parse).map(Timestamps::toMillis).toList());
  }

  /** Clocks are changed at midnight in Santiago, and by half an hour on Lord Howe Island. */
  @ParameterizedTest
  @ValueSource(strings = {"Europe/Berlin", "America/New_York", "America/Santiago", "Australia/Lord_Howe"})
  void around_a_change_a_set_hour_comes_once_a_day_and_every_half_hour_each_30_minutes(ZoneId zone) {
    Instant first = zone.getRules().nextTransition(Instant.parse("2026-01-01T00:00:00Z")).getInstant();
    for (Instant change : List.of(first, zone.getRules().nextTransition(first).getInstant())) {
      ZonedDateTime morning = change.atZone(zone).minusDays(1).with(LocalTime.of(8, 0));
      long begin = morning.toInstant().toEpochMilli();
      long end = morning.plusDays(2).toInstant().toEpochMilli();
      for (int hour : List.of(23, 0, 1, 2, 3)) {
        RunTimes times = RunTimes.of("45 12," + hour + " * * *", zone.getId());
        assertThat(times.from(times.after(begin), 6)).filteredOn(run -> run < end).doesNotHaveDuplicates().hasSize(4);
      }
      assertThat(RunTimes.of("0,30 * * * *", zone.getId()).from(begin, 96))
          .isEqualTo(LongStream.iterate(begin, run -> run + Duration.ofMinutes(30).toMillis()).limit(96).boxed().toList());
    }
  }
}
