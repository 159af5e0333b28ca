package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.agwp.spec.SplitDocument;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Breaking changes that were accepted on purpose, each with what changed, the versions it comes with and a justification. */
final class AcceptedBreaks {
  private static final Set<String> CHANGE_FIELDS = Set.of("rule", "place", "before", "after");
  private static final Set<String> SHARED_FIELDS = Set.of("document", "version", "expires", "justification");
  private static final String CHANGES = "changes";
  private static final int JUSTIFICATION_CHARS_MIN = 20;

  private final List<Entry> entries;
  private final Map<String, List<Entry>> byPlace;

  private AcceptedBreaks(List<Entry> entries) {
    this.entries = entries;
    byPlace = entries.stream().collect(Collectors.groupingBy(Entry::place));
  }

  /**
   * One accepted change. An entry of the file that lists several changes yields one for each.
   *
   * @param number of the entry in the file, counted from 1
   * @param pointer the JSON pointer of the change in the file
   * @param document empty if the entry names none
   * @param before as a change tells it; absent in old files, which accept whatever changes there
   * @param expires the last day on which it holds
   */
  record Entry(int number, String pointer, String document, Rule rule, String place, Optional<String> before, Optional<String> after,
      VersionRange versions, LocalDate expires, String justification) {
    /** Identifies an approval across revisions of the file. Omits the document, which can be added to an entry later. */
    List<Object> identity() {
      return List.of(rule, place, before, after, versions.toString(), justification);
    }

    boolean names(Change change) {
      // Older files know one rule for what is removed.
      boolean sameRule = change.rule() == rule || (change.rule() == Rule.OPERATION_RETIRED && rule == Rule.OPERATION_REMOVED)
          || change.rule().earlier().orElse(null) == rule;
      return sameRule && change.place().equals(place)
          && before.map(value -> matches(value, change.before())).orElse(true) && after.map(value -> matches(value, change.after())).orElse(true);
    }

    /** An entry can name the root file in a reference to one of its schemas, where the report has a local reference. */
    private static boolean matches(String accepted, String reported) {
      return accepted.equals(Change.text(TextNode.valueOf(reported))) || withLocalReferences(accepted).equals(reported);
    }

    private static String withLocalReferences(String value) {
      return value.replaceAll(SplitDocument.FILES + "[^/~\"]+/(?=components/schemas/|definitions/)", "#/");
    }

    boolean isOver(LocalDate today) {
      return today.isAfter(expires);
    }

    @Override
    public String toString() {
      return "entry " + number + " (" + rule.id() + " " + place + ")";
    }
  }

  static AcceptedBreaks none() {
    return new AcceptedBreaks(List.of());
  }

  /** @throws IllegalArgumentException when the text is no list of entries, or an entry is not whole; it says which and what to write */
  static AcceptedBreaks parse(String yaml) {
    JsonNode list = Trees.parseYaml(yaml);
    if (!list.isContainerNode() && list.asText("").isEmpty()) {
      return none();
    }
    if (!list.isArray()) {
      throw new IllegalArgumentException("expected a list of entries with document, version, justification and changes");
    }
    List<Entry> entries = new ArrayList<>();
    for (int index = 0; index < list.size(); index++) {
      JsonNode entry = list.get(index);
      if (!entry.has(CHANGES)) {
        entries.add(entry(index + 1, "/" + index, entry, entry));
        checkFields(index + 1, entry, field -> SHARED_FIELDS.contains(field) || CHANGE_FIELDS.contains(field));
        continue;
      }
      JsonNode changes = entry.get(CHANGES);
      if (!changes.isArray() || changes.isEmpty()) {
        throw new IllegalArgumentException("entry " + (index + 1) + ": changes must be a list of changes with rule, place, before and after");
      }
      checkFields(index + 1, entry, field -> SHARED_FIELDS.contains(field) || field.equals(CHANGES));
      for (int change = 0; change < changes.size(); change++) {
        entries.add(entry(index + 1, "/" + index + "/" + CHANGES + "/" + change, entry, changes.get(change)));
        checkFields(index + 1, changes.get(change), CHANGE_FIELDS::contains);
      }
    }
    return new AcceptedBreaks(entries);
  }

  private static void checkFields(int number, JsonNode node, Predicate<String> known) {
    node.fieldNames().forEachRemaining(field -> {
      if (!known.test(field)) {
        throw new IllegalArgumentException("entry " + number + " has an unknown field " + field);
      }
    });
  }

  private static Entry entry(int number, String pointer, JsonNode entry, JsonNode change) {
    Rule rule = rule(number, required(number, change, "rule"));
    String place = required(number, change, "place");
    VersionRange versions = versions(number, required(number, entry, "version"));
    String justification = checkedJustification("entry " + number + ": the justification", required(number, entry, "justification"));
    if (change.has("before") != change.has("after")) {
      throw new IllegalArgumentException(
          "entry " + number + " needs both before and after, as in the JSON report; use \"\" for an empty value");
    }
    String document = entry.has("document") ? required(number, entry, "document").replaceFirst("^\\./", "") : "";
    return new Entry(number, pointer, document, rule, place, text(change, "before"), text(change, "after"), versions, date(number, entry),
        justification);
  }

  private static String required(int number, JsonNode node, String field) {
    String value = node.path(field).asText("");
    if (value.isBlank()) {
      throw new IllegalArgumentException("entry " + number + " has no " + field);
    }
    return value;
  }

  /** @param subject names the text in the error message */
  static String checkedJustification(String subject, String text) {
    if (text.strip().length() < JUSTIFICATION_CHARS_MIN) {
      throw new IllegalArgumentException(
          subject + " needs at least " + JUSTIFICATION_CHARS_MIN + " characters; state who is affected and why that is acceptable");
    }
    return text.strip();
  }

  /** Any rule can fail the check, because its severity is configurable. */
  private static Rule rule(int number, String id) {
    return Arrays.stream(Rule.values()).filter(rule -> rule.id().equals(id) && rule != Rule.VERSION_TOO_LOW).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("entry " + number + ": " + id + " is not the id of a rule that can be accepted"));
  }

  List<Entry> entries() {
    return entries;
  }

  /** The entries that describe the change, whatever their document, version and expiry. */
  Stream<Entry> naming(Change change) {
    return byPlace.getOrDefault(change.place(), List.of()).stream().filter(entry -> entry.names(change));
  }

  private static Optional<String> text(JsonNode entry, String field) {
    return Optional.ofNullable(entry.get(field)).map(Change::text);
  }

  private static VersionRange versions(int number, String text) {
    try {
      return VersionRange.parse(text);
    } catch (IllegalArgumentException malformed) {
      throw new IllegalArgumentException("entry " + number + ": " + malformed.getMessage(), malformed);
    }
  }

  private static LocalDate date(int number, JsonNode entry) {
    try {
      return entry.has("expires") ? LocalDate.parse(entry.get("expires").asText()) : LocalDate.MAX;
    } catch (DateTimeException malformed) {
      throw new IllegalArgumentException("entry " + number + ": expires must be a date such as 2027-12-31, got " + entry.get("expires"), malformed);
    }
  }
}
