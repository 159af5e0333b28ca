package dev.agwp.spec.text;

import java.time.Duration;
import java.time.Instant;
import java.util.regex.Pattern;

/** Formats values for a line that a person reads. */
public final class DisplayText {
  /** Sequences that set a colour or erase a line, which compilers print together. */
  private static final Pattern COLOUR_CODE = Pattern.compile("\u001b\\[[0-9;:]*[mK]");
  private static final int TWO_DIGITS = 100;
  private static final int HOURS_BEFORE_DAYS = 48;

  private DisplayText() {}

  /** Removes what could control a terminal or a CI runner. Jobs and workers can supply any text. */
  public static String printable(String text) {
    return CiCommandFilter.apply(COLOUR_CODE.matcher(text).replaceAll("").replaceAll("[\\p{Cc}\\p{Cf}]+", " "));
  }

  /** Returns the distance to a past or future time, such as {@code 12m}. */
  public static String age(Instant at, Instant now) {
    return length(Duration.between(at, now).abs());
  }

  /** Returns a duration in one unit, rounded down. */
  public static String length(Duration time) {
    if (time.toSeconds() < TWO_DIGITS) {
      return time.toSeconds() + "s";
    }
    if (time.toMinutes() < TWO_DIGITS) {
      return time.toMinutes() + "m";
    }
    return time.toHours() < HOURS_BEFORE_DAYS ? time.toHours() + "h" : time.toDays() + "d";
  }
}
