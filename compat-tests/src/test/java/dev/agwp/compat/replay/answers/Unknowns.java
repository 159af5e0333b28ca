package dev.agwp.compat.replay.answers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.replay.Template;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What of an answer nobody can know beforehand, as a corpus writes it: {@code ${id3}} is the third id that a conversation was told,
 * <code>${time+60}</code> a time so many seconds after the call, {@code ${hash}}, {@code ${opaque}} and {@code ${age}} what only has to be
 * there. Of a list of more than {@value #LIST_WHOLE_MAX} items the number and the first are written, as {@code $count} and {@code $first}.
 */
public final class Unknowns {
  static final int LIST_WHOLE_MAX = 6;
  private static final int FIRST = 2;
  static final String COUNT = "$count";
  static final String FIRST_ITEMS = "$first";

  private static final Pattern ID = Pattern.compile("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}");
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(?:\\.\\d+)?Z");
  private static final Pattern WRITTEN = Pattern.compile("\\$\\{(?:(id\\d+)|time([+-]\\d+)|(hash|opaque|age))}");
  private static final Set<String> OPAQUE = Set.of("next_page_token", "preimage", "next_runs");
  private static final Set<String> HASHES = Set.of("leaf_hash", "chain_hash");
  /** Numbers that grow by themselves. */
  private static final Set<String> AGES = Set.of("oldest_claimable_age_seconds", "oldest_ready_age_seconds", "last_seq");
  /** There or not, as chance has it. */
  private static final String UNSEALED_AGE = "unsealed_age_seconds";
  /** What a slow machine takes for one call. */
  private static final Duration SLACK = Duration.ofSeconds(5);

  private static final JsonNodeFactory NODES = JsonNodeFactory.withExactBigDecimals(true);

  /** Of this conversation: the name of each id while answers are written down, the id of each name while they are compared. */
  private final Map<String, String> ids = new HashMap<>();
  /** What the caller itself has said, which comes back as it was. */
  private final Set<Instant> saidTimes = new HashSet<>();
  private final Instant began;

  /** @param began when the conversation did */
  public Unknowns(Instant began) {
    this.began = began;
  }

  /** Remembers the times of a request. */
  public void said(JsonNode body) {
    if (body.isTextual()) {
      Instant time = time(body.textValue());
      if (time != null) {
        // As precise as a server tells it.
        saidTimes.add(time.truncatedTo(ChronoUnit.MILLIS));
      }
    }
    body.forEach(this::said);
  }

  /** An answer as a corpus writes it. @param sent when its call was */
  public JsonNode written(JsonNode node, String name, Instant sent) {
    if (node.isTextual()) {
      return NODES.textNode(written(node.textValue(), name, sent));
    }
    if (node.isNumber() && AGES.contains(name)) {
      return NODES.textNode("${age}");
    }
    if (node.isArray()) {
      return list(node, name, sent);
    }
    if (node.isObject()) {
      ObjectNode object = NODES.objectNode();
      node.properties().stream().filter(member -> !member.getKey().equals(UNSEALED_AGE))
          .forEach(member -> object.set(member.getKey(), written(member.getValue(), member.getKey(), sent)));
      if (object.has("sealed_at")) {
        // The head of a log that others write to.
        object.put("seq", "${age}");
      }
      return object;
    }
    return node;
  }

  private JsonNode list(JsonNode list, String name, Instant sent) {
    ArrayNode items = NODES.arrayNode();
    boolean whole = list.size() <= LIST_WHOLE_MAX;
    for (int i = 0; i < (whole ? list.size() : FIRST); i++) {
      items.add(written(list.get(i), name, sent));
    }
    return whole ? items : NODES.objectNode().put(COUNT, list.size()).set(FIRST_ITEMS, items);
  }

  private String written(String text, String name, Instant sent) {
    if (OPAQUE.contains(name)) {
      return "${opaque}";
    }
    if (HASHES.contains(name)) {
      return "${hash}";
    }
    if (ID.matcher(text).matches()) {
      return ids.computeIfAbsent(text, id -> "${id" + (ids.size() + 1) + "}");
    }
    if (ID.matcher(text).find()) {
      // A sentence that contains an ID differs in every run.
      return "${opaque}";
    }
    Instant time = time(text);
    if (time == null || saidTimes.contains(time)) {
      return Template.shortened(text);
    }
    return "${time%+d}".formatted(Math.round((time.toEpochMilli() - sent.toEpochMilli()) / 1000.0));
  }

  private static Instant time(String text) {
    if (!TIME.matcher(text).matches()) {
      return null;
    }
    try {
      return OffsetDateTime.parse(text).toInstant();
    } catch (DateTimeException none) {
      return null;
    }
  }

  /**
   * Whether a text that came now is what the corpus has.
   *
   * @param old as the corpus writes it
   * @param now as it came, or as a later corpus writes it
   * @param sent when the call was sent now
   */
  boolean isLike(String old, String now, Instant sent) {
    Matcher written = WRITTEN.matcher(old);
    if (!written.matches() || old.equals(now)) {
      return old.equals(now) || old.equals(Template.shortened(now));
    }
    Matcher writtenToo = WRITTEN.matcher(now);
    if (writtenToo.matches()) {
      return isSameTime(written.group(2), writtenToo.group(2));
    }
    if (written.group(1) != null) {
      return ID.matcher(now).matches() && ids.computeIfAbsent(written.group(1), name -> ids.containsValue(now) ? "" : now).equals(now);
    }
    if (written.group(2) == null) {
      return !now.isEmpty();
    }
    return isTime(Long.parseLong(written.group(2)), time(now), sent);
  }

  /** Whether two recorded times are as good as one. */
  private static boolean isSameTime(String one, String other) {
    if (one == null || other == null) {
      return false;
    }
    long oneAfter = Long.parseLong(one);
    long otherAfter = Long.parseLong(other);
    return oneAfter < 0 && otherAfter < 0 || Math.abs(oneAfter - otherAfter) <= SLACK.toSeconds();
  }

  /** @param after seconds from the call to that time as it was */
  private boolean isTime(long after, Instant now, Instant sent) {
    if (now == null) {
      return false;
    }
    if (after < 0) {
      // How long ago another conversation was is a matter of how fast the machine is.
      return now.isBefore(sent.plus(SLACK));
    }
    Duration slack = SLACK.plus(Duration.between(began, sent));
    return Duration.between(sent.plusSeconds(after), now).abs().compareTo(slack) <= 0;
  }

  /** Whether a number may be any. */
  static boolean isAnyNumber(JsonNode old) {
    return old.isTextual() && old.textValue().equals("${age}");
  }
}
