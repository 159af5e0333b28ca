package dev.agwp.server.schedule;

import static dev.agwp.server.schedule.CronSyntax.DAY_OF_MONTH;
import static dev.agwp.server.schedule.CronSyntax.DAY_OF_WEEK;
import static dev.agwp.server.schedule.CronSyntax.WEEKDAYS;

import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.temporal.TemporalAdjuster;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The days that depend on the calendar of a month: {@code L}, {@code L-2}, {@code 5L} and {@code 1#1}. The Unix dialect of cron-utils has none of
 * them, and its Quartz dialect numbers the weekdays differently and cannot restrict both day fields.
 */
final class RelativeDays {
  private static final Pattern LAST_DAY = Pattern.compile("L(?:-([12]?[0-9]|30))?");
  private static final Pattern WEEKDAY_IN_MONTH = Pattern.compile("([0-7]|" + String.join("|", WEEKDAYS) + ")(?:L|#([1-5]))");
  private static final Set<String> UNRESTRICTED = Set.of("*", "*/1");

  private RelativeDays() {}

  /** A plain cron expression that applies only on certain days. */
  record Part(String cron, Predicate<LocalDate> days) {}

  static boolean occurIn(String cron) {
    List<String> fields = CronSyntax.fields(cron);
    return fields.size() == CronSyntax.FIELD_COUNT
        && (CronSyntax.items(fields.get(DAY_OF_MONTH)).anyMatch(LAST_DAY.asMatchPredicate())
            || CronSyntax.items(fields.get(DAY_OF_WEEK)).anyMatch(WEEKDAY_IN_MONTH.asMatchPredicate()));
  }

  /** Splits an expression into parts without relative days. A time matches the expression if it matches any part. */
  static List<Part> split(String cron) {
    if (!occurIn(cron)) {
      return List.of(new Part(cron, day -> true));
    }
    List<String> fields = CronSyntax.fields(cron);
    List<Part> parts = new ArrayList<>();
    for (int position : List.of(DAY_OF_MONTH, DAY_OF_WEEK)) {
      if (!UNRESTRICTED.contains(fields.get(position))) {
        CronSyntax.items(fields.get(position)).distinct().map(item -> part(fields, position, item)).forEach(parts::add);
      }
    }
    return parts;
  }

  private static Part part(List<String> fields, int position, String item) {
    Optional<Predicate<LocalDate>> relative = position == DAY_OF_MONTH ? lastDay(item) : weekdayInMonth(item);
    List<String> plain = new ArrayList<>(fields);
    plain.set(DAY_OF_MONTH, "*");
    plain.set(DAY_OF_WEEK, "*");
    if (relative.isEmpty()) {
      plain.set(position, item);
    }
    return new Part(String.join(" ", plain), relative.orElse(day -> true));
  }

  private static Optional<Predicate<LocalDate>> lastDay(String item) {
    Matcher last = LAST_DAY.matcher(item);
    if (!last.matches()) {
      return Optional.empty();
    }
    int daysBefore = last.group(1) == null ? 0 : Integer.parseInt(last.group(1));
    return Optional.of(day -> day.getDayOfMonth() == day.lengthOfMonth() - daysBefore);
  }

  private static Optional<Predicate<LocalDate>> weekdayInMonth(String item) {
    Matcher match = WEEKDAY_IN_MONTH.matcher(item);
    if (!match.matches()) {
      return Optional.empty();
    }
    String name = match.group(1);
    DayOfWeek weekday = DayOfWeek.SUNDAY.plus(WEEKDAYS.contains(name) ? WEEKDAYS.indexOf(name) : Integer.parseInt(name));
    TemporalAdjuster inMonth = match.group(2) == null ? TemporalAdjusters.lastInMonth(weekday)
        : TemporalAdjusters.dayOfWeekInMonth(Integer.parseInt(match.group(2)), weekday);
    return Optional.of(day -> day.with(inMonth).equals(day));
  }
}
