package dev.agwp.spec.diff.gate;

import dev.agwp.spec.diff.Change;
import dev.agwp.spec.diff.gate.AcceptedBreaks.Entry;
import dev.agwp.spec.diff.report.AcceptedEntries;
import dev.agwp.spec.diff.report.Finding;
import dev.agwp.spec.diff.report.Report;
import java.io.InputStream;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the accepted file to the documents of one run, and tracks which entries they use. Not thread-safe. */
final class Approvals {
  private final Origin file;
  private final AcceptedBreaks accepted;
  private final boolean severalDocuments;
  private final Optional<String> reasonForAll;
  private final LocalDate today;
  private final List<String> documents = new ArrayList<>();
  private final Set<Entry> used = new HashSet<>();
  /** Entries that this run cannot judge: those for a later version, or for a document whose base is invalid. */
  private final Set<Entry> pending = new HashSet<>();
  /** Why an entry does not accept a change that it describes. */
  private final Map<Entry, String> obstacles = new HashMap<>();
  /** The base revision's entries by their identity; empty if the run has no such revision. */
  private Map<List<Object>, List<Entry>> baseEntries = Map.of();

  /** @param reasonForAll accepts every failing change */
  Approvals(Origin file, AcceptedBreaks accepted, boolean severalDocuments, Optional<String> reasonForAll, LocalDate today) {
    this.file = file;
    this.accepted = accepted;
    this.severalDocuments = severalDocuments;
    this.reasonForAll = reasonForAll;
    this.today = today;
  }

  /** The accepted changes of one document. */
  record Accepted(Map<Change, String> justifications, Optional<String> reasonForAll) {
    static final Accepted NONE = new Accepted(Map.of(), Optional.empty());

    /** Why the change is allowed. */
    Optional<String> reason(Change change, boolean wouldFail) {
      return Optional.ofNullable(justifications.get(change)).or(() -> wouldFail ? reasonForAll : Optional.empty());
    }
  }

  /** Call once for each document, with its {@link DocumentName} and its old and new {@code info.version}. */
  Accepted apply(Origin older, String document, List<Change> changes, String before, String after) {
    documents.add(document);
    boolean isIncomplete = changes.stream().anyMatch(Gap::isRepair);
    accepted.entries().stream().filter(entry -> entry.document().isEmpty() || entry.document().equals(document))
        .filter(entry -> !entry.isOver(today) && (isIncomplete || entry.versions().startsAfter(after))).forEach(pending::add);
    readBase(older);
    Map<Change, String> justifications = new HashMap<>();
    for (Change change : changes) {
      List<Entry> entries = accepted.naming(change).toList();
      List<Entry> valid = entries.stream().filter(entry -> obstacle(entry, document, before, after).isEmpty()).toList();
      used.addAll(valid);
      if (!valid.isEmpty()) {
        justifications.put(change, valid.get(0).justification());
      }
      for (Entry entry : entries) {
        if (entry.document().equals(document)) {
          obstacles.put(entry, obstacle(entry, document, before, after));
        } else if (valid.isEmpty() || entry.document().isEmpty()) {
          obstacles.putIfAbsent(entry, obstacle(entry, document, before, after));
        }
      }
    }
    return new Accepted(justifications, reasonForAll);
  }

  /** Why the entry does not apply; empty if it does. */
  private String obstacle(Entry entry, String document, String before, String after) {
    if (!entry.document().isEmpty() && !entry.document().equals(document)) {
      return "is for " + entry.document() + ", so it does not accept the same change in " + (document.isEmpty() ? "an unnamed document" : document);
    }
    if (!entry.versions().holds(after)) {
      return "is for version " + entry.versions() + ", but the document has version " + after;
    }
    if (entry.isOver(today)) {
      return "expired on " + entry.expires();
    }
    // An entry for a version that the base has not reached is an approval in advance.
    if (isMerged(entry) && entry.versions().holds(before)) {
      return "is already in the base revision, so it approved an earlier change: run contract-diff accept with a new justification";
    }
    if (lacksDocument(entry)) {
      return "accepts nothing, because the run has several documents: add \"document: " + document + "\" to the entry";
    }
    return "";
  }

  private boolean lacksDocument(Entry entry) {
    return severalDocuments && entry.document().isEmpty();
  }

  private void readBase(Origin older) {
    if (!baseEntries.isEmpty() || accepted.entries().isEmpty() || !older.isOfGit() || older.isStaged() || file.isOfGit()) {
      return;
    }
    String revision = older.name().substring(0, older.name().indexOf(':'));
    try {
      baseEntries = new Origin(file.folder(), DocumentFinder.inRevision(revision, DocumentName.of(file)))
          .parse(InputStream.nullInputStream(), AcceptedBreaks::parse).entries().stream().collect(Collectors.groupingBy(Entry::identity));
    } catch (IllegalArgumentException missingOrInvalid) {
      // The change under review may add or repair the file.
      baseEntries = Map.of();
    }
  }

  /** Whether the base revision's accepted file has the entry. */
  boolean isMerged(Entry entry) {
    return baseEntries.getOrDefault(entry.identity(), List.of()).stream()
        .anyMatch(old -> old.document().isEmpty() || old.document().equals(entry.document()));
  }

  private boolean isForThisRun(Entry entry) {
    return entry.document().isEmpty() || documents.contains(entry.document());
  }

  /** The entries of this run's documents that accept nothing, except pending ones and those that only need a document. */
  List<Entry> obsolete() {
    return accepted.entries().stream().filter(entry -> isForThisRun(entry) && !used.contains(entry) && !pending.contains(entry))
        .filter(entry -> entry.isOver(today) || isMerged(entry) || !(lacksDocument(entry) && obstacles.containsKey(entry))).toList();
  }

  /** What to do about entries that accept nothing or too much, one line each. */
  List<String> warnings() {
    List<String> warnings = new ArrayList<>();
    for (Entry entry : accepted.entries()) {
      String warning = warning(entry);
      if (!warning.isEmpty()) {
        warnings.add(file + ": " + entry + " " + warning);
      }
    }
    return warnings;
  }

  private String warning(Entry entry) {
    if (used.contains(entry)) {
      return entry.before().isEmpty() ? "accepts any change at that place: add before and after from the JSON report" : "";
    }
    return obstacles.getOrDefault(entry,
        isForThisRun(entry) && !isMerged(entry) ? "matches no change: remove it, or correct its place, before and after" : "");
  }

  /** Whether the file accepts every breaking change of a passing report, and there is one. */
  boolean acceptsAllBreaks(Report report) {
    Set<String> justifications = used.stream().map(Entry::justification).collect(Collectors.toSet());
    List<String> reasons = report.findings().stream().filter(finding -> finding.change().rule().isBreaking()).map(Finding::accepted).toList();
    return !report.fails() && !reasons.isEmpty() && justifications.containsAll(reasons);
  }

  /** Entries for the failing changes of this run; see {@link AcceptedEntries#of}. */
  String entries(Report report, String justification, String expires) {
    return AcceptedEntries.of(report, documents.isEmpty() ? "" : documents.get(0), justification, expires);
  }

  Origin file() {
    return file;
  }
}
