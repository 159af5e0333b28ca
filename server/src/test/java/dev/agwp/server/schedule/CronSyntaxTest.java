package dev.agwp.server.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.server.problem.ApiException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expected times come from a calendar, in which 1 January 2027 is a Friday and 2028 is a leap year. */
final class CronSyntaxTest {
  private static final long START = Instant.parse("2027-01-01T00:00:00Z").toEpochMilli();

  @ParameterizedTest
  @CsvSource(delimiter = ';', textBlock = """
      @hourly;             2027-01-01T01:00 2027-01-01T02:00
      @daily;              2027-01-02T00:00 2027-01-03T00:00
      @Midnight;           2027-01-02T00:00 2027-01-03T00:00
      @weekly;             2027-01-03T00:00 2027-01-10T00:00
      @monthly;            2027-02-01T00:00 2027-03-01T00:00
      @yearly;             2028-01-01T00:00 2029-01-01T00:00
      @annually;           2028-01-01T00:00 2029-01-01T00:00
      0 9 ? * MON;         2027-01-04T09:00 2027-01-11T09:00
      0 9 15 * ?;          2027-01-15T09:00 2027-02-15T09:00
      0 9 * * fri-mon;     2027-01-01T09:00 2027-01-02T09:00 2027-01-03T09:00 2027-01-04T09:00 2027-01-08T09:00
      0 9 * * FRI-TUE/2;   2027-01-01T09:00 2027-01-03T09:00 2027-01-05T09:00 2027-01-08T09:00
      0 22-2 * * *;        2027-01-01T01:00 2027-01-01T02:00 2027-01-01T22:00 2027-01-01T23:00 2027-01-02T00:00
      0 12,21-4/3 * * *;   2027-01-01T03:00 2027-01-01T12:00 2027-01-01T21:00 2027-01-02T00:00
      59-1 5 * * *;        2027-01-01T05:00 2027-01-01T05:01 2027-01-01T05:59 2027-01-02T05:00
      0 9 30-1 * *;        2027-01-01T09:00 2027-01-30T09:00 2027-01-31T09:00 2027-02-01T09:00 2027-03-01T09:00
      0 9 1 NOV-FEB *;     2027-01-01T09:00 2027-02-01T09:00 2027-11-01T09:00 2027-12-01T09:00 2028-01-01T09:00
      0 9 L * *;           2027-01-31T09:00 2027-02-28T09:00 2027-03-31T09:00 2027-04-30T09:00
      0 0,23 l 2 ?;        2027-02-28T00:00 2027-02-28T23:00 2028-02-29T00:00
      0 9 L-2 * */1;       2027-01-29T09:00 2027-02-26T09:00
      0 9 L-0 * *;         2027-01-31T09:00 2027-02-28T09:00
      0 9 *,L * MON;       2027-01-01T09:00 2027-01-02T09:00
      0 9 15,L * *;        2027-01-15T09:00 2027-01-31T09:00 2027-02-15T09:00 2027-02-28T09:00
      0 9 L * SAT;         2027-01-02T09:00 2027-01-09T09:00 2027-01-16T09:00 2027-01-23T09:00 2027-01-30T09:00 2027-01-31T09:00
      0 9 * * 1#1;         2027-01-04T09:00 2027-02-01T09:00 2027-03-01T09:00 2027-04-05T09:00
      0 9 ? * 0#1,SUN#3;   2027-01-03T09:00 2027-01-17T09:00 2027-02-07T09:00
      0 9 20 * 7#2;        2027-01-10T09:00 2027-01-20T09:00 2027-02-14T09:00
      0 9 * * FRI#5;       2027-01-29T09:00 2027-04-30T09:00 2027-07-30T09:00
      0 9 * 2 1#5;         2044-02-29T09:00 2072-02-29T09:00 2112-02-29T09:00
      0 9 * * 5L;          2027-01-29T09:00 2027-02-26T09:00 2027-03-26T09:00
      0 * * * MONL;        2027-01-25T00:00 2027-01-25T01:00
      """)
  void expression_runs_at_the_expected_times(String cron, String expected) {
    List<OffsetDateTime> times = Stream.of(expected.split(" ", -1)).map(time -> OffsetDateTime.parse(time + "Z")).toList();

    assertThat(runs(cron, "UTC", times.size())).isEqualTo(times);
  }

  @Test
  void relative_day_runs_once_when_the_clocks_change() {
    // The clocks of Berlin change on the last Sundays of March and October.
    assertThat(runs("30 2 * 3,10 SUNL", "Europe/Berlin", 3)).map(OffsetDateTime::toString)
        .containsExactly("2027-03-28T01:00Z", "2027-10-31T00:30Z", "2028-03-26T01:00Z");
  }

  @Test
  void every_wrapping_range_of_weekdays_and_months_matches_its_values() {
    for (int from = 1; from <= 12; from++) {
      for (int to = 0; to < from; to++) {
        if (from <= 7) {
          assertValues("0 0 * * " + from + "-" + to, time -> time.getDayOfWeek().getValue(), from, to, 7);
        }
        if (to > 0) {
          assertValues("0 0 1 " + from + "-" + to + " *", OffsetDateTime::getMonthValue, from, to, 12);
        }
      }
    }
  }

  private static void assertValues(String cron, ToIntFunction<OffsetDateTime> field, int from, int to, int count) {
    Set<Integer> expected = new HashSet<>();
    for (int value = from; value <= to + count; value++) {
      expected.add(value % count);
    }
    assertThat(runs(cron, "UTC", count).stream().map(time -> field.applyAsInt(time) % count)).as(cron).hasSameElementsAs(expected);
  }

  @Test
  void last_day_is_the_day_before_the_first_of_each_month() {
    assertThat(runs("0 0 L * *", "UTC", 24)).map(OffsetDateTime::toLocalDate)
        .isEqualTo(Stream.iterate(LocalDate.of(2027, 2, 1), first -> first.plusMonths(1)).limit(24).map(first -> first.minusDays(1)).toList());
  }

  @Test
  void relative_day_that_never_occurs_has_no_runs() {
    assertThat(runs("0 0 L-30 2 *", "UTC", 1)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"30 2 * * 1-5", " 0  9\t* jul sun-thu ", "0 9 * * FRI-SUN", "0 9 * * sun-sun", "0 9 * * 6-7", "*/5 2-14/12 1-7 * */7"})
  void plain_expression_is_unchanged(String cron) {
    assertThat(CronSyntax.normalize(cron)).isEqualTo(cron);
  }

  @ParameterizedTest
  @ValueSource(strings = {"@reboot", "@every 5m", "@daily 5", "? 0 * * *", "0 24-2 * * *", "0 22-2/0 * * *", "0 0 5-0 * *", "0 0 * * 8-1",
      "0 0 * * FRI-XYZ", "0 0 * * L", "0 0 * * 1#6", "0 0 * * 1#0", "0 0 * * 8#1", "0 0 L-31 * *", "0 0 L, * *", "0 0 L,32 * *", "61 0 L * *",
      "0 L * * *", "0 0 L *", "0 0 0 L * ?", " "})
  void malformed_expression_is_rejected(String cron) {
    assertThatThrownBy(() -> runs(cron, "UTC", 1)).isInstanceOf(ApiException.class).hasMessageStartingWith("cron must be");
  }

  private static List<OffsetDateTime> runs(String cron, String zone, int count) {
    RunTimes times = RunTimes.of(CronSyntax.normalize(cron), zone);
    return times.from(times.after(START), count).stream().map(run -> Instant.ofEpochMilli(run).atOffset(ZoneOffset.UTC)).toList();
  }
}
