package dev.agwp.server.schedule;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Rewrites macros, {@code ?} and wrapping ranges as plain cron, which cron-utils can parse. */
final class CronSyntax {
  static final int FIELD_COUNT = 5;
  static final int DAY_OF_MONTH = 2;
  static final int DAY_OF_WEEK = 4;
  static final List<String> WEEKDAYS = List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

  private static final Map<String, String> MACROS = Map.of(
      "@YEARLY", "0 0 1 1 *",
      "@ANNUALLY", "0 0 1 1 *",
      "@MONTHLY", "0 0 1 * *",
      "@WEEKLY", "0 0 * * 0",
      "@DAILY", "0 0 * * *",
      "@MIDNIGHT", "0 0 * * *",
      "@HOURLY", "0 * * * *");
  private static final List<String> MONTHS = List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC");
  private static final List<Field> FIELDS = List.of(
      new Field(0, 59, List.of()), new Field(0, 23, List.of()), new Field(1, 31, List.of()), new Field(1, 12, MONTHS), new Field(0, 6, WEEKDAYS));
  private static final Pattern RANGE = Pattern.compile("([0-9]{1,2}|[A-Z]{3})-([0-9]{1,2}|[A-Z]{3})(?:/([1-9][0-9]?))?");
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

  /** Splits an expression into its fields, in upper case. */
  static List<String> fields(String cron) {
    return List.of(WHITESPACE.split(cron.trim().toUpperCase(Locale.ROOT), -1));
  }

  /** Splits a field at its commas. */
  static Stream<String> items(String field) {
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
