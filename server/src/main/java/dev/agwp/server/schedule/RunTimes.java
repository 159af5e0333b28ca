package dev.agwp.server.schedule;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;

import com.cronutils.model.Cron;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.field.CronFieldName;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRulesProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** The times of a cron expression in a time zone. The library is asked about a clock that is never changed: it repeats some runs else. */
final class RunTimes {
  private static final CronParser PARSER = new CronParser(CronDefinitionBuilder.defineCron()
      .withMinutes().withValidRange(0, 59).withStrictRange().and()
      .withHours().withValidRange(0, 23).withStrictRange().and()
      .withDayOfMonth().supportsL().withValidRange(1, 31).withStrictRange().and()
      .withMonth().withValidRange(1, 12).withStrictRange().and()
      .withDayOfWeek().withValidRange(0, 7).withMondayDoWValue(1).withIntMapping(7, 0).supportsL().supportsHash().withStrictRange().and()
      .instance());
  private static final Set<String> EVERY_HOUR = Set.of("*", "*/1", "0/1", "0-23", "0-23/1");
  private static final long HOUR_MS = Duration.ofHours(1).toMillis();

  private final List<ExecutionTime> alternatives;
  private final ZoneId zone;
  /** Whether it is for set hours of a day, rather than for every hour. */
  private final boolean ofSetHours;

  private RunTimes(String cron, ZoneId zone) {
    this.zone = zone;
    List<Cron> parsed = CronSyntax.alternatives(cron).stream().map(PARSER::parse).toList();
    alternatives = parsed.stream().map(ExecutionTime::forCron).toList();
    ofSetHours = !EVERY_HOUR.contains(parsed.get(0).retrieve(CronFieldName.HOUR).getExpression().asString());
  }

  /** Returns the IANA spelling of a time zone that is written in any case, or empty if this Java runtime does not know the zone. */
  static Optional<String> findZone(String timeZone) {
    return ZoneRulesProvider.getAvailableZoneIds().stream().filter(timeZone::equalsIgnoreCase).findFirst();
  }

  /** One that another server took may be unknown here: each Java has its own list. Not ZoneId.of, to which GMT+5 is the opposite of Etc/GMT+5. */
  static boolean knows(String timeZone) {
    return ZoneRulesProvider.getAvailableZoneIds().contains(timeZone);
  }

  /** @throws ApiException {@code invalid_argument} when the expression is none, or the zone unknown */
  static RunTimes of(String cron, String timeZone) {
    if (!knows(timeZone)) {
      throw new ApiException(INVALID_ARGUMENT, "this server's Java runtime does not know the time zone " + timeZone
          + "; send another time_zone, or update the runtime").at("time_zone");
    }
    if (cron.contains("|")) {
      // The library's own way to join expressions, of which it then cannot tell the hours.
      throw new ApiException(INVALID_ARGUMENT,
          "cron must be one expression (create a separate schedule for each), got " + Quoted.text(cron)).at("cron");
    }
    if (cron.trim().startsWith("@")) {
      throw malformed("the macros are @yearly, @annually, @monthly, @weekly, @daily, @midnight and @hourly, got " + Quoted.text(cron));
    }
    try {
      return new RunTimes(cron, ZoneId.of(timeZone));
    } catch (IllegalArgumentException malformed) {
      throw malformed(malformed.getMessage());
    } catch (IndexOutOfBoundsException cutOff) {
      // The library's answer to 1-5/.
      throw malformed("a number is missing in " + Quoted.text(cron));
    }
  }

  private static ApiException malformed(String why) {
    return new ApiException(INVALID_ARGUMENT, "cron must be minute, hour, day of the month, month and day of the week, such as 30 2 * * 1-5: " + why)
        .at("cron");
  }

  /** In milliseconds; null when no time comes any more. */
  Long after(long time) {
    Instant after = Instant.ofEpochMilli(time);
    return (ofSetHours ? once(after, LocalDateTime.ofInstant(after, zone)) : wheneverShown(after, zone.getRules().getOffset(after)))
        .map(Instant::toEpochMilli).orElse(null);
  }

  boolean has(long time) {
    return Objects.equals(after(time - 1), time);
  }

  /** As {@link #after}, but not the same run again, which a Java with other rules for the zone may have set an hour before this one would. */
  Long afterRun(long run) {
    Long own = after(run - 1);
    return after(own != null && own - run == HOUR_MS ? own : run);
  }

  /** A run of other times, moved by a millisecond where {@link #afterRun} would take the next of the new ones for the same. */
  static long apart(long run, long next) {
    return next - run == HOUR_MS ? run + 1 : run;
  }

  /** When the clocks first show one of its times, or are put forward over it. */
  private Optional<Instant> once(Instant after, LocalDateTime shown) {
    return next(shown).flatMap(next -> {
      ZoneOffsetTransition change = zone.getRules().getTransition(next);
      Instant first = change != null && change.isGap() ? change.getInstant() : next.atZone(zone).toInstant();
      return first.isAfter(after) ? Optional.of(first) : once(after, next);
    });
  }

  private Optional<Instant> wheneverShown(Instant after, ZoneOffset offset) {
    ZoneOffsetTransition change = zone.getRules().nextTransition(after.plusNanos(1));
    return next(LocalDateTime.ofInstant(after, offset)).map(next -> next.toInstant(offset))
        .flatMap(next -> change == null || next.isBefore(change.getInstant()) ? Optional.of(next)
            : wheneverShown(change.getInstant().minusNanos(1), change.getOffsetAfter()));
  }

  private Optional<LocalDateTime> next(LocalDateTime shown) {
    ZonedDateTime after = shown.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneOffset.UTC);
    return alternatives.stream().flatMap(times -> times.nextExecution(after).stream()).map(ZonedDateTime::toLocalDateTime)
        .min(LocalDateTime::compareTo);
  }

  /** The next ones, the first of which is given. */
  List<Long> from(Long first, int most) {
    List<Long> runs = new ArrayList<>();
    for (Long run = first; run != null && runs.size() < most; run = afterRun(run)) {
      runs.add(run);
    }
    return runs;
  }
}
