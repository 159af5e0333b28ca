package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares since when something is there, since when it is deprecated and when it ends (compatibility.md). */
final class Lifetimes {
  /** Who upgrades once a year meets a release in which the old way still works and is marked. */
  private static final int NOTICE_MONTHS_MIN = 12;
  private static final String SINCE = "x-since";
  private static final String DEPRECATED = "deprecated";
  private static final String DEPRECATED_SINCE = "x-deprecated-since";
  private static final String SUNSET = "x-sunset";
  private static final String PAGE = "x-deprecation-page";
  private static final List<String> OF_THE_END = List.of(DEPRECATED, DEPRECATED_SINCE, SUNSET);

  private final Changes changes;
  private final Integer deprecationDays;
  private final LocalDate today = LocalDate.now(ZoneOffset.UTC);

  /** @param deprecationDays as {@link Policy} says */
  Lifetimes(Changes changes, Integer deprecationDays) {
    this.deprecationDays = deprecationDays;
    this.changes = changes;
  }

  /** @param deprecated the rule for something of this kind that is deprecated */
  void compare(Rule deprecated, String place, JsonNode old, JsonNode now) {
    compare(new Change(deprecated, place, "", DEPRECATED), place, old, now);
  }

  /** Enum values have a lifetime only with {@code --deprecation-days}. */
  void compareValue(String schemaPlace, JsonNode value, JsonNode old, JsonNode now) {
    if (deprecationDays != null && !old.equals(now)) {
      compare(new Change(Rule.ENUM_VALUE_DEPRECATED, schemaPlace, "", Change.text(value)), schemaPlace + " enum " + Change.text(value), old, now);
    }
  }

  private void compare(Change deprecation, String place, JsonNode old, JsonNode now) {
    if (!old.path(SINCE).equals(now.path(SINCE))) {
      changes.changed(old.has(SINCE) ? Rule.SINCE_CHANGED : Rule.SINCE_ADDED, place, old.path(SINCE), now.path(SINCE));
    }
    changes.changed(Rule.DESCRIPTION_CHANGED, place, old.path(PAGE), now.path(PAGE));
    boolean was = isDeprecated(old);
    boolean is = isDeprecated(now);
    if (is && !was) {
      changes.added(deprecation.rule(), deprecation.place(), deprecation.after());
    } else if (was && !is) {
      changes.removed(Rule.DEPRECATION_TAKEN_BACK, place, DEPRECATED);
    } else if (is) {
      start(place, old, now);
    }
    end(place, old, now);
  }

  /** What is new may be deprecated too. */
  void added(String place, JsonNode now) {
    notice(place, MissingNode.getInstance(), now);
  }

  private void start(String place, JsonNode old, JsonNode now) {
    LocalDate was = date(old, DEPRECATED_SINCE);
    LocalDate is = date(now, DEPRECATED_SINCE);
    boolean earlier = was != null && is != null && is.isBefore(was);
    changes.changed(earlier ? Rule.DEPRECATION_BACKDATED : Rule.DEPRECATION_DATED, place, old.path(DEPRECATED_SINCE), now.path(DEPRECATED_SINCE));
  }

  private void end(String place, JsonNode old, JsonNode now) {
    LocalDate was = date(old, SUNSET);
    LocalDate is = date(now, SUNSET);
    boolean sooner = was != null && is != null && is.isBefore(was);
    changes.changed(was == null ? Rule.SUNSET_ADDED : sooner ? Rule.SUNSET_BROUGHT_FORWARD : Rule.SUNSET_POSTPONED, place,
        old.path(SUNSET), now.path(SUNSET));
    if (OF_THE_END.stream().anyMatch(key -> !old.path(key).equals(now.path(key)))) {
      notice(place, old, now);
    }
  }

  private void notice(String place, JsonNode old, JsonNode now) {
    LocalDate end = date(now, SUNSET);
    if (end == null) {
      return;
    }
    LocalDate start = date(now, DEPRECATED_SINCE);
    if (start == null && deprecationDays != null && !(isDeprecated(old) && old.has(SUNSET))) {
      // Callers learn of the sunset today at the earliest.
      start = today;
    }
    if (!isDeprecated(now)) {
      changes.added(Rule.SUNSET_WITHOUT_DEPRECATION, place, end.toString());
    } else if (start != null && end.isBefore(endOfNotice(start))) {
      changes.added(Rule.SUNSET_TOO_SOON, place, start + " to " + end);
    }
  }

  private LocalDate endOfNotice(LocalDate start) {
    return deprecationDays == null ? start.plusMonths(NOTICE_MONTHS_MIN) : start.plusDays(deprecationDays);
  }

  /** The rule for removing this element: with {@code --deprecation-days} and after its sunset, the retirement that refines {@code removed}. */
  Rule removal(Rule removed, JsonNode element) {
    if (deprecationDays == null || !isDeprecated(element)) {
      return removed;
    }
    return Stream.of(Rule.values()).filter(rule -> rule.isRetirement() && rule.earlier().equals(Optional.of(removed)) && isOver(element)).findFirst()
        .orElse(removed);
  }

  /** Whether the last day that callers were told of is gone, and they had the whole period of notice. */
  boolean isOver(JsonNode node) {
    LocalDate end = date(node, SUNSET);
    LocalDate start = date(node, DEPRECATED_SINCE);
    return isDeprecated(node) && end != null && end.isBefore(today) && (start == null || !today.isBefore(endOfNotice(start)));
  }

  private static boolean isDeprecated(JsonNode node) {
    return node.path(DEPRECATED).asBoolean();
  }

  /** Null where none is said. Other contracts write a time beside the date. */
  private static LocalDate date(JsonNode node, String key) {
    if (!node.has(key)) {
      return null;
    }
    try {
      return LocalDate.parse(node.get(key).asText().replaceFirst("T.*", ""));
    } catch (DateTimeException malformed) {
      throw new IllegalArgumentException(key + " must be a date such as 2027-12-31, got " + node.get(key), malformed);
    }
  }
}
