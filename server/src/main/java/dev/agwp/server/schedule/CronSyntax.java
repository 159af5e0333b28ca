package dev.agwp.server.schedule;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rewrites the syntax that cron-utils rejects or misreads: macros, {@code ?}, wrapping ranges and lists with {@code L}. */
final class CronSyntax {
  private static final int FIELD_COUNT = 5;
  private static final int DAY_OF_MONTH = 2;
  private static final int DAY_OF_WEEK = 4;
  private static final List<String> WEEKDAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");
  private static final Map<String, String> MACROS = Map.of(
      "@YEARLY", "0 0 1 1 *",
      "@ANNUALLY", "0 0 1 1 *",
      "@MONTHLY", "0 0 1 * *",
      "@WEEKLY", "0 0 * * 0",
      "@DAILY", "0 0 * * *",
      "@MIDNIGHT", "0 0 * * *",
      "@HOURLY", "0 * * * *");
  private static final Map<String, String> DAY_SYNONYMS = Map.of("L-0", "L", "*", "1-31", "*/1", "1-31");
  private static final List<String> MONTHS = List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final List<Field> FIELDS = List.of(
      new Field(0, 59, List.of()), new Field(0, 23, List.of()), new Field(1, 31, List.of()), new Field(1, 12, MONTHS), new Field(0, 6, WEEKDAYS));
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,2}|[A-Z]{3})-([0-9]{1,2}|[A-Z]{3})(?:/([1-9][0-9]?))?");
  private static final Pattern DAY_ITEM = Pattern.compile("[^L#]*|L(-([12]?[0-9]|30))?");
  private static final Pattern WEEKDAY_ITEM = Pattern.compile("[^L#]*|([0-7]|" + String.join("|", WEEKDAYS) + ")(L|#[1-5])");
  private static final Pattern WHITESPACE = Pattern.compile("\\s+");
  private static final Pattern COMMA = Pattern.compile(",");

  private CronSyntax() {}

  /** Returns the expression to store. An expression that needs no rewriting, or that is malformed, is returned unchanged. */
  static String normalize(String cron) {
    List<String> fields = fields(cron);
    if (fields.size() != FIELD_COUNT) {
      return MACROS.getOrDefault(String.join(" ", fields), cron);
    }
    List<String> plain = IntStream.range(0, FIELD_COUNT).mapToObj(position -> normalize(position, fields.get(position))).toList();
    return plain.equals(fields) ? cron : String.join(" ", plain);
  }

  private static String normalize(int position, String field) {
    if (field.equals("?") && (position == DAY_OF_MONTH || position == DAY_OF_WEEK)) {
      return "*";
    }
    return items(field).map(FIELDS.get(position)::unwrap).collect(Collectors.joining(","));
  }

  /** Returns the expressions to pass to cron-utils for a stored expression. A time matches if it matches any of them. */
  static List<String> alternatives(String cron) {
    // For cron-utils SUN is 7, which cannot start a range.
    List<String> fields = fields(cron).stream().map(field -> field.replaceAll("SUN-(?!SUN)", "0-")).toList();
    if (fields.size() != FIELD_COUNT) {
      return List.of(String.join(" ", fields).trim());
    }
    String days = fields.get(DAY_OF_MONTH);
    // cron-utils accepts 1#6, which never occurs, and reads a bare L as Sunday.
    if (!items(days).allMatch(DAY_ITEM.asMatchPredicate()) || !items(fields.get(DAY_OF_WEEK)).allMatch(WEEKDAY_ITEM.asMatchPredicate())) {
      throw new IllegalArgumentException("the day of the month can be L or L-0 to L-30, and the day of the week can end with L or #1 to #5");
    }
    // cron-utils ignores L in a list such as 15,L, and rejects L-0. An item * must not make its alternative depend on the weekday alone.
    return (days.contains("L") ? items(days).map(day -> DAY_SYNONYMS.getOrDefault(day, day)) : Stream.of(days))
        .map(day -> String.join(" ", fields.get(0), fields.get(1), day, fields.get(3), fields.get(DAY_OF_WEEK))).toList();
  }

  /** Splits an expression into its fields, in upper case. */
  private static List<String> fields(String cron) {
    return List.of(WHITESPACE.split(cron.trim().toUpperCase(Locale.ROOT), -1));
  }

  /** Splits a field at its commas. */
  private static Stream<String> items(String field) {
    return Stream.of(COMMA.split(field, -1));
  }

  /** The values of one field. The first of {@code names} stands for {@code min}. */
  private record Field(int min, int max, List<String> names) {
    /** Splits a range that wraps around, such as {@code 22-2}. Returns any other item unchanged. */
    String unwrap(String item) {
      Matcher range = RANGE.matcher(item);
      if (!range.matches()) {
        return item;
      }
      int from = value(range.group(1));
      int to = value(range.group(2));
      // Sunday is both 0 and 7, so a range that ends with SUN does not wrap.
      boolean weekdays = names.equals(WEEKDAYS);
      if (from <= to || to < min || from > (weekdays ? WEEKDAYS.size() : max) || (weekdays && range.group(2).equals("SUN"))) {
        return item;
      }
      if (range.group(3) == null) {
        return from > max ? span(min, to) : span(from, max) + "," + span(min, to);
      }
      int count = max - min + 1;
      int step = Integer.parseInt(range.group(3));
      return IntStream.iterate(from, value -> value <= to + count, value -> value + step)
          .mapToObj(value -> Integer.toString(value > max ? value - count : value))
          .collect(Collectors.joining(","));
    }

    /** Returns less than {@code min} for an unknown name. */
    private int value(String text) {
      return Character.isDigit(text.charAt(0)) ? Integer.parseInt(text) : min + names.indexOf(text);
    }

    private static String span(int from, int to) {
      return from == to ? Integer.toString(from) : from + "-" + to;
    }
  }
}
