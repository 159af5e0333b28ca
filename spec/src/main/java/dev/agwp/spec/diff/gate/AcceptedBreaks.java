package dev.agwp.spec.diff.gate;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.spec.SplitDocument;
import dev.agwp.spec.Trees;
import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.Rule;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Breaking changes that were accepted on purpose, each with what changed, the versions it comes with and a justification. */
public final class AcceptedBreaks {
  private static final List<String> NEEDED = List.of("rule", "place", "version", "justification");
  private static final Set<String> FIELDS = Set.of("rule", "place", "before", "after", "version", "expires", "justification");
  private static final int JUSTIFICATION_CHARS_MIN = 20;

  private final List<Entry> entries;

  private AcceptedBreaks(List<Entry> entries) {
    this.entries = entries;
  }

  /**
   * One entry of the file.
   *
   * @param number counted from 1
   * @param before as a change tells it; null in old files, which accept whatever changes there
   * @param expires the last day on which it holds; null when it holds for ever
   */
  private record Entry(
      int number, Rule rule, String place, String before, String after, VersionRange versions, LocalDate expires, String justification) {
    boolean names(Change change) {
      // Older files know one rule for what is removed.
      boolean sameRule = change.rule() == rule || change.rule() == Rule.OPERATION_RETIRED && rule == Rule.OPERATION_REMOVED
          || change.rule().earlier().orElse(null) == rule;
      return sameRule && change.place().equals(place)
          && (before == null || matches(before, change.before()) && matches(after, change.after()));
    }

    /** An entry can name the root file in a reference to one of its schemas, where the report has a local reference. */
    private static boolean matches(String accepted, String reported) {
      return accepted.equals(reported) || withLocalReferences(accepted).equals(reported);
    }

    private static String withLocalReferences(String value) {
      return value.replaceAll(SplitDocument.FILES + "[^/~\"]+/(?=components/schemas/|definitions/)", "#/");
    }

    boolean holds(String version, LocalDate today) {
      return versions.holds(version) && !isOver(today);
    }

    boolean isOver(LocalDate today) {
      return expires != null && today.isAfter(expires);
    }

    @Override
    public String toString() {
      return "entry " + number + " (" + rule.id() + " " + place + ")";
    }
  }

  /** The changes of one document, and its new version. */
  record Compared(List<Change> changes, String version) {}

  public static AcceptedBreaks none() {
    return new AcceptedBreaks(List.of());
  }

  /** @throws IllegalArgumentException when the text is no list of entries, or an entry is not whole; it says which and what to write */
  public static AcceptedBreaks parse(String yaml) {
    JsonNode list = Trees.parseYaml(yaml);
    if (!list.isContainerNode() && list.asText("").isEmpty()) {
      return none();
    }
    if (!list.isArray()) {
      throw new IllegalArgumentException("expected a list of entries with rule, place, before, after, version and justification");
    }
    List<Entry> entries = new ArrayList<>();
    list.forEach(entry -> entries.add(entry(entries.size() + 1, entry)));
    return new AcceptedBreaks(entries);
  }

  private static Entry entry(int number, JsonNode entry) {
    for (String field : NEEDED) {
      if (entry.path(field).asText("").isBlank()) {
        throw new IllegalArgumentException("entry " + number + " has no " + field);
      }
    }
    entry.fieldNames().forEachRemaining(field -> {
      if (!FIELDS.contains(field)) {
        throw new IllegalArgumentException("entry " + number + " has an unknown field " + field);
      }
    });
    if (entry.has("before") != entry.has("after")) {
      throw new IllegalArgumentException(
          "entry " + number + " needs both before and after, as in the JSON report; use \"\" for an empty value");
    }
    String justification = entry.get("justification").asText().strip();
    if (justification.length() < JUSTIFICATION_CHARS_MIN) {
      throw new IllegalArgumentException("entry " + number + ": the justification needs at least " + JUSTIFICATION_CHARS_MIN
          + " characters; state who is affected and why that is acceptable");
    }
    return new Entry(number, rule(number, entry.get("rule").asText()), entry.get("place").asText(), text(entry, "before"), text(entry, "after"),
        versions(number, entry.get("version").asText()), date(number, entry), justification);
  }

  private static Rule rule(int number, String id) {
    return Arrays.stream(Rule.values()).filter(rule -> rule.id().equals(id) && rule.isBreaking()).findFirst()
        .orElseThrow(() -> new IllegalArgumentException("entry " + number + ": " + id + " is not the id of a breaking rule"));
  }

  private static String text(JsonNode entry, String field) {
    return entry.has(field) ? Change.text(entry.get(field)) : null;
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
      return entry.has("expires") ? LocalDate.parse(entry.get("expires").asText()) : null;
    } catch (DateTimeException malformed) {
      throw new IllegalArgumentException("entry " + number + ": expires must be a date such as 2027-12-31, got " + entry.get("expires"), malformed);
    }
  }

  /** The changes that break somebody and were not accepted for this version of the contract, today. */
  public List<Change> notAccepted(List<Change> changes, String version) {
    return notAccepted(changes, version, LocalDate.now(ZoneOffset.UTC));
  }

  List<Change> notAccepted(List<Change> changes, String version, LocalDate today) {
    return changes.stream().filter(change -> change.rule().isBreaking() && justification(change, version, today) == null).toList();
  }

  /** Why a change may break somebody; null when nothing says so. */
  String justification(Change change, String version) {
    return justification(change, version, LocalDate.now(ZoneOffset.UTC));
  }

  private String justification(Change change, String version, LocalDate today) {
    return accepting(change, version, today).map(Entry::justification).orElse(null);
  }

  private Optional<Entry> accepting(Change change, String version, LocalDate today) {
    return entries.stream().filter(entry -> entry.names(change) && entry.holds(version, today)).findFirst();
  }

  /** The entries that remain for other documents. */
  AcceptedBreaks withoutUsedBy(Compared document) {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    List<Entry> unused = new ArrayList<>(entries);
    document.changes().forEach(change -> accepting(change, document.version(), today).ifPresent(unused::remove));
    return new AcceptedBreaks(unused);
  }

  /** What to do about entries that accept nothing, nothing any more, or more than one change. One line each. */
  public List<String> warnings(List<Change> changes, String version) {
    return warnings(changes, version, LocalDate.now(ZoneOffset.UTC));
  }

  List<String> warnings(List<Change> changes, String version, LocalDate today) {
    return warnings(List.of(new Compared(changes, version)), today);
  }

  /** The warnings for all documents of a run, in the order of their comparison. */
  List<String> warnings(List<Compared> documents) {
    LocalDate today = LocalDate.now(ZoneOffset.UTC);
    Set<String> warnings = new LinkedHashSet<>(warnings(documents, today));
    AcceptedBreaks unused = this;
    for (Compared document : documents) {
      unused.notAccepted(document.changes(), document.version(), today).forEach(change -> accepting(change, document.version(), today)
          .ifPresent(entry -> warnings.add(entry + " matches several documents but accepts the change in only one: repeat it for each")));
      unused = unused.withoutUsedBy(document);
    }
    return List.copyOf(warnings);
  }

  private List<String> warnings(List<Compared> documents, LocalDate today) {
    List<String> warnings = new ArrayList<>();
    for (Entry entry : entries) {
      List<String> versions = documents.stream().filter(each -> each.changes().stream().anyMatch(entry::names)).map(Compared::version).toList();
      if (versions.isEmpty()) {
        warnings.add(entry + " matches no change: remove it, or correct its place, before and after");
      } else if (versions.stream().noneMatch(entry.versions()::holds)) {
        warnings.add(entry + " is for version " + entry.versions() + ", but the document has version " + versions.get(0));
      } else if (entry.isOver(today)) {
        warnings.add(entry + " expired on " + entry.expires());
      } else if (entry.before() == null) {
        warnings.add(entry + " accepts any change at that place: add before and after from the JSON report");
      }
    }
    return warnings;
  }
}
