package dev.agwp.spec.diff;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.spec.diff.SchemaDiff.Direction;
import dev.agwp.spec.diff.pattern.PatternSearch;
import dev.agwp.spec.diff.pattern.UndecidableException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Compares the patterns of two schemas by the strings that they accept. */
final class PatternDiff {
  private static final String PATTERN = "pattern";
  private static final String MATCHES_NOTHING = "[]";
  /** A longer example is shown with its length, which is usually why it is rejected. */
  private static final int MAX_COUNTABLE_LENGTH = 10;
  private static final Pattern UNREADABLE = Pattern.compile("[\\p{C}\\p{Z}`&&[^ ]]");

  private final Changes changes;
  /** A document often repeats one pattern in many places. */
  private final Map<List<JsonNode>, Inclusion> inclusions = new HashMap<>();

  private sealed interface Inclusion {}

  private record Included() implements Inclusion {}

  private record Rejected(String example) implements Inclusion {}

  private record Undecided(String cause) implements Inclusion {}

  PatternDiff(Changes changes) {
    this.changes = changes;
  }

  void compare(String place, ObjectNode old, ObjectNode now, Direction direction) {
    if (old.path(PATTERN).equals(now.path(PATTERN))) {
      return;
    }
    boolean request = direction == Direction.REQUEST;
    String was = text(old);
    String is = text(now);
    Inclusion oldValues = inclusion(old, now);
    Rule tightened = request ? Rule.REQUEST_LIMIT_TIGHTENED : Rule.RESPONSE_LIMIT_TIGHTENED;
    if (oldValues instanceof Rejected rejected) {
      changes.add(tightened, place, was, is, "The new pattern rejects " + quoted(rejected.example()) + ".");
    } else if (oldValues instanceof Undecided undecided) {
      Rule rule = request ? Rule.REQUEST_PATTERN_UNDECIDED : Rule.RESPONSE_PATTERN_MAY_BE_TIGHTER;
      // A pattern on a free string is assumed to restrict it.
      changes.add(was.isEmpty() ? tightened : rule, place, was, is, was.isEmpty() ? "" : undecided.cause());
    }
    if (request && !(oldValues instanceof Included)) {
      return;
    }
    Inclusion newValues = inclusion(now, old);
    Rule loosened = request ? Rule.REQUEST_LIMIT_LOOSENED : Rule.RESPONSE_LIMIT_LOOSENED;
    if (newValues instanceof Rejected rejected) {
      changes.add(loosened, place, was, is, "The old pattern rejected " + quoted(rejected.example()) + ".");
    } else if (newValues instanceof Undecided undecided) {
      boolean certain = request || is.isEmpty();
      changes.add(certain ? loosened : Rule.RESPONSE_PATTERN_MAY_BE_LOOSER, place, was, is, certain ? "" : undecided.cause());
    } else if (oldValues instanceof Included) {
      changes.add(Rule.PATTERN_REWRITTEN, place, was, is);
    }
  }

  /** Whether a string of {@code sent} may match the new pattern but not the old one. */
  static boolean mayNewlyMatch(ObjectNode sent, ObjectNode old, ObjectNode now) {
    return !pattern(old).equals(pattern(now)) && !pattern(old).equals(pattern(sent))
        && !(search(sent, List.of(pattern(sent), pattern(now)), pattern(old)) instanceof Included);
  }

  /** Whether a pattern provably matches a string. */
  static boolean matches(String pattern, String text) {
    try {
      return new PatternSearch(List.of(""), pattern).among(List.of(text)).isEmpty();
    } catch (UndecidableException undecidable) {
      return false;
    }
  }

  /** Whether the schema's pattern provably matches no string whose length is in this inclusive range. */
  static boolean excludesLengths(ObjectNode schema, int min, int max) {
    ObjectNode range = schema.objectNode().put(PATTERN, pattern(schema)).put("minLength", min).put("maxLength", max);
    return schema.has(PATTERN) && search(range, List.of(pattern(schema)), MATCHES_NOTHING) instanceof Included;
  }

  /** Whether the target's pattern accepts every string that the source allows. */
  private Inclusion inclusion(ObjectNode source, ObjectNode target) {
    if (!target.has(PATTERN)) {
      return new Included();
    }
    List<JsonNode> key = List.of(source.path(PATTERN), source.path("minLength"), source.path("maxLength"), source.path("enum"), target.get(PATTERN));
    return inclusions.computeIfAbsent(key, none -> search(source, List.of(pattern(source)), pattern(target)));
  }

  private static Inclusion search(ObjectNode source, List<String> accepting, String rejecting) {
    try {
      PatternSearch search = new PatternSearch(accepting, rejecting);
      Optional<String> example = source.has("enum") ? search.among(source.get("enum").valueStream().map(JsonNode::asText).toList())
          : search.shortest(length(source.path("minLength"), 0), length(source.path("maxLength"), Integer.MAX_VALUE));
      if (example.isPresent()) {
        return new Rejected(example.get());
      }
      // A pattern such as /^a$/ matches nothing, so every pattern includes it. The server evidently reads it in another way.
      return new PatternSearch(List.of(pattern(source)), MATCHES_NOTHING).shortest(0, Integer.MAX_VALUE).isPresent() ? new Included()
          : new Undecided("A pattern matches no string; check it for enclosing slashes or quotes.");
    } catch (UndecidableException undecidable) {
      return new Undecided(String.valueOf(undecidable.getMessage()));
    }
  }

  private static int length(JsonNode limit, int otherwise) {
    return limit.canConvertToInt() && limit.asInt() >= 0 ? limit.asInt() : otherwise;
  }

  private static String pattern(ObjectNode schema) {
    return schema.path(PATTERN).asText();
  }

  private static String text(ObjectNode schema) {
    return schema.has(PATTERN) ? PATTERN + " " + Change.text(schema.get(PATTERN)) : "";
  }

  /** A JSON string, so that empty strings, spaces and control characters are visible. */
  private static String quoted(String example) {
    String json = example.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n").replace("\t", "\\t");
    int length = example.codePointCount(0, example.length());
    return "`\"" + UNREADABLE.matcher(json).replaceAll(found -> found.group().chars().mapToObj("\\\\u%04x"::formatted).collect(Collectors.joining()))
        + "\"`" + (length > MAX_COUNTABLE_LENGTH ? " (" + length + " characters)" : "");
  }
}
