package dev.agwp.sdk.worker;

import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration such as {@code 30s} or {@code 10m}. */
final class DurationOption implements ITypeConverter<Duration> {
  private static final Pattern FORMAT = Pattern.compile("([0-9]{1,8})([smhd])");
  private static final Duration MAX = Duration.ofDays(30);

  @Override
  public Duration convert(String text) {
    Matcher parts = FORMAT.matcher(text.equals("0") ? "0s" : text);
    if (parts.matches()) {
      long count = Long.parseLong(parts.group(1));
      Duration duration = switch (parts.group(2)) {
        case "s" -> Duration.ofSeconds(count);
        case "m" -> Duration.ofMinutes(count);
        case "h" -> Duration.ofHours(count);
        default -> Duration.ofDays(count);
      };
      if (duration.compareTo(MAX) <= 0) {
        return duration;
      }
    }
    throw new TypeConversionException("must be an integer followed by s, m, h or d, such as 30s, and at most 30d; got " + text);
  }
}
