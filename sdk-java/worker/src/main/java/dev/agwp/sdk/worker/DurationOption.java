package dev.agwp.sdk.worker;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a positive duration such as {@code 90d}. */
public final class DurationOption implements ITypeConverter<Duration> {
  private static final Pattern FORMAT = Pattern.compile("([0-9]{1,8})([smhd])");

  @Override
  public Duration convert(String text) {
    return parse(text, Duration.ofSeconds(1), Duration.ofDays(3650), "a positive integer followed by s, m, h or d, such as 90d");
  }

  /** Parses a grace period, which may be 0. */
  static final class GracePeriod implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
      return parse(text.equals("0") ? "0s" : text, Duration.ZERO, Duration.ofDays(30), "an integer followed by s, m, h or d, such as 30s");
    }
  }

  private static Duration parse(String text, Duration min, Duration max, String rule) {
    Matcher parts = FORMAT.matcher(text);
    if (parts.matches()) {
      Duration duration = Duration.parse((parts.group(2).equals("d") ? "P" : "PT") + text);
      if (duration.compareTo(min) >= 0 && duration.compareTo(max) <= 0) {
        return duration;
      }
    }
    throw new TypeConversionException("must be " + rule + ", and at most " + format(max) + "; got " + text);
  }

  /** Returns the duration in the largest unit that represents it exactly. */
  public static String format(Duration duration) {
    if (duration.toSecondsPart() != 0) {
      return duration.toSeconds() + "s";
    }
    if (duration.toMinutesPart() != 0) {
      return duration.toMinutes() + "m";
    }
    return duration.toHoursPart() != 0 ? duration.toHours() + "h" : duration.toDays() + "d";
  }
}
