package dev.agwp.server.audit;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveLines;
import dev.agwp.server.storage.Database;
import dev.agwp.spec.audit.Chain;
import dev.agwp.spec.audit.Checkpoint;
import dev.agwp.spec.audit.CheckpointKey;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.ibatis.exceptions.PersistenceException;

/** audit verify: reads the whole log, a page at a time, and tells how it differs from what was sealed. Servers may write, and cut it, meanwhile. */
public final class VerifyLog {
  private static final int PAGE_EVENTS = 5_000;

  /** The ways to tamper that can be told apart. */
  public enum Tampering {
    /** A sealed event does not give its hash: its bytes, its hash or its place were changed. */
    EDIT,
    /** An event inside of the log is missing. */
    DELETION,
    /** The chain is whole, but is not the one that a checkpoint or the head stands for. */
    FORK,
    /** The log ends before a checkpoint or the head says. */
    TRUNCATION;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Told after each page. */
  public interface Progress {
    void at(long seq, long headSeq);
  }

  /**
   * What was found.
   *
   * @param events how many events are as they were sealed
   * @param tampering null when all are
   * @param message where the log differs first and how; null when it does not
   */
  public record Verdict(long events, Tampering tampering, String message) {}

  private static final String UNDEFINED_TABLE = "42P01";
  private static final String INSUFFICIENT_PRIVILEGE = "42501";

  private final Database database;
  private final Collection<Checkpoint> checkpoints;
  private final Map<Long, List<Checkpoint>> bySize;
  private final Progress progress;
  private final List<CheckpointKey> signers;
  private final Archive archive;
  /** The hashes that the archive has led to so far, by their places, and the files that did. */
  private final Map<Long, List<byte[]>> ends = new TreeMap<>(Map.of(0L, List.of(Chain.empty())));
  private final Set<Path> passed = new HashSet<>();
  private final Branches branches = new Branches();
  private long seq;
  private byte[] chain = Chain.empty();
  private long cutOff;
  private boolean isCutUnread;

  /** @param checkpoints what the log was known to hold; none is fine, but then a log that was written anew, or cut with its head, passes */
  public VerifyLog(Database database, Collection<Checkpoint> checkpoints, Progress progress) {
    this(database, checkpoints, progress, List.of(), null);
  }

  /**
   * For a log that may have been cut.
   *
   * @param signers one of them must have signed the checkpoint that stands for what was cut off; none to believe any
   * @param archive has what was cut off; null to begin behind it
   */
  public VerifyLog(Database database, Collection<Checkpoint> checkpoints, Progress progress, List<CheckpointKey> signers, Archive archive) {
    this.database = database;
    this.checkpoints = checkpoints;
    bySize = checkpoints.stream().collect(Collectors.groupingBy(Checkpoint::size));
    this.progress = progress;
    this.signers = signers;
    this.archive = archive;
  }

  /** How many events at the beginning were cut off and not looked at. */
  public long cutOff() {
    return cutOff;
  }

  /** Whether it may not read where servers take the log to begin. */
  public boolean isCutUnread() {
    return isCutUnread;
  }

  /** The files of the archive that tell of other events than those of an intact log: a restore leaves such, and so does a forger. */
  public List<Path> filesAside() {
    return branches.aside();
  }

  /** @throws UncheckedIOException when the archive cannot be read, or lacks something of what was cut off */
  public Verdict run() {
    Verdict badCut = goToCut();
    while (badCut == null) {
      Verdict verdict = readOn();
      // What is missing a server may have cut off since this began, and that is nobody's tampering (spec/model/Cut.tla).
      boolean isMissing = verdict.tampering() == Tampering.DELETION || verdict.tampering() == Tampering.TRUNCATION;
      if (!isMissing || cut().seq() <= seq) {
        return verdict;
      }
      badCut = goToCut();
    }
    return badCut;
  }

  private Verdict readOn() {
    while (true) {
      // Before the events: what is sealed by now must be found then.
      HeadRow head = database.read(tx -> AuditMapper.of(tx).findHead());
      if (head == null) {
        return headIsGone();
      }
      // From the least number there can be: what stands before the first event was put there.
      List<EventRow> page = database.read(tx -> AuditMapper.of(tx).events(seq == 0 ? Long.MIN_VALUE : seq, PAGE_EVENTS));
      for (EventRow event : page) {
        Verdict bad = badEvent(event);
        if (bad != null) {
          return bad;
        }
      }
      progress.at(seq, head.seq());
      if (page.isEmpty()) {
        return atTheEnd(head);
      }
    }
  }

  /** Comes to where the log begins now. Null when what was cut off is accounted for, or nothing was. */
  private Verdict goToCut() {
    HeadRow head = database.read(tx -> AuditMapper.of(tx).findHead());
    if (head == null) {
      return headIsGone();
    }
    CutRow cut = cut();
    if (archive != null) {
      try {
        return readArchive(head, cut);
      } catch (IOException unreadable) {
        throw new UncheckedIOException(unreadable);
      }
    }
    if (cut.seq() == 0) {
      return null;
    }
    if (!cut.isVouchedFor(head, signers)) {
      return found(Tampering.DELETION, "events 1 to " + cut.seq() + " are missing, and no checkpoint "
          + (signers.isEmpty() ? "covers them" : "signed by --key covers them"));
    }
    goTo(cut.seq(), cut.chainHash());
    cutOff = seq;
    return badCheckpoint();
  }

  private CutRow cut() {
    try {
      return database.read(tx -> AuditMapper.of(tx).cut());
    } catch (PersistenceException failed) {
      if (!(failed.getCause() instanceof SQLException cause)) {
        throw failed;
      }
      // Who may not read it must not be told of a deletion, but has never needed it for a whole log.
      isCutUnread = INSUFFICIENT_PRIVILEGE.equals(cause.getSQLState()) && !lacksItsBeginning();
      // An older release has no such table, and cuts nothing.
      if (isCutUnread || UNDEFINED_TABLE.equals(cause.getSQLState()) || cause.getMessage().contains("no such table")) {
        return CutRow.NONE;
      }
      throw failed;
    }
  }

  private boolean lacksItsBeginning() {
    return database.read(tx -> AuditMapper.of(tx).head().seq() != 0
        && AuditMapper.of(tx).events(0, 1).stream().noneMatch(event -> event.seq() == 1));
  }

  /** Goes from file to file. There may be several ways, since a database that was restored goes on otherwise; one must lead to where it was cut. */
  private Verdict readArchive(HeadRow head, CutRow cut) throws IOException {
    Verdict firstBad = null;
    for (Path file : filesToRead(head)) {
      long before = placeInName(head, file, 0) - 1;
      for (byte[] end : List.copyOf(ends.getOrDefault(before, List.of()))) {
        goTo(before, end);
        Verdict bad = badFile(file);
        if (bad != null) {
          firstBad = firstBad == null ? bad : firstBad;
          continue;
        }
        passed.add(file);
        branches.hasEnded(file, chain);
        if (!isAmong(ends.getOrDefault(seq, List.of()), chain)) {
          // Once, however often it was written: each would be gone on from.
          ends.computeIfAbsent(seq, none -> new ArrayList<>()).add(chain);
        }
      }
    }
    if (isAmong(ends.getOrDefault(cut.seq(), List.of()), cut.chainHash())) {
      goTo(cut.seq(), cut.chainHash());
      return null;
    }
    if (firstBad == null) {
      throw new IOException("no archive file continues after event " + ends.keySet().stream().reduce((one, last) -> last).orElseThrow()
          + ", and the log begins after event " + cut.seq());
    }
    return firstBad;
  }

  /** None twice: the log may be cut more often than all of a large archive can be read. */
  private List<Path> filesToRead(HeadRow head) throws IOException {
    List<Path> files = archive.files(head.archivePrefix()).stream().filter(each -> !passed.contains(each)).toList();
    for (Path file : files) {
      branches.expect(file, placeInName(head, file, 1));
    }
    return files;
  }

  /** @param which 0 for that of its first event, 1 for that of its last */
  private static long placeInName(HeadRow head, Path file, int which) throws IOException {
    try {
      return Long.parseLong(file.getFileName().toString().substring(head.archivePrefix().length()).split("-")[which]);
    } catch (NumberFormatException | IndexOutOfBoundsException renamed) {
      throw new IOException("the name of " + file + " does not contain a range of events", renamed);
    }
  }

  private void goTo(long place, byte[] hash) {
    seq = place;
    chain = hash;
    branches.goTo(hash);
  }

  private static boolean isAmong(List<byte[]> ends, byte[] hash) {
    return ends.stream().anyMatch(end -> Arrays.equals(end, hash));
  }

  private Verdict badFile(Path file) throws IOException {
    try (ArchiveLines lines = new ArchiveLines(file)) {
      for (JsonNode line = lines.next(); line != null; line = lines.next()) {
        EventRow event = EventRow.of(line);
        Verdict bad = event.isToldBy(line) ? badEvent(event)
            : found(Tampering.EDIT, "the archived line of event " + event.seq() + " does not match what was sealed");
        if (bad != null) {
          return new Verdict(bad.events(), bad.tampering(), bad.message() + " (in " + file.getFileName() + ")");
        }
      }
      return null;
    } catch (IllegalArgumentException noEvent) {
      throw new IOException(file + " is damaged: event " + (seq + 1) + " is malformed", noEvent);
    }
  }

  /** Null when the event is the next of the chain and all checkpoints agree. */
  private Verdict badEvent(EventRow event) {
    long next = seq + 1;
    if (event.seq() < next) {
      return found(Tampering.EDIT, "an event has the sequence number " + event.seq() + ", before the first event: such a number is never sealed");
    }
    if (event.seq() != next) {
      return found(Tampering.DELETION, "event " + next + " is missing: the next event is " + event.seq());
    }
    byte[] hash = Chain.next(chain, next, Chain.leaf(event.preimage()));
    if (!Arrays.equals(hash, event.chainHash())) {
      return found(Tampering.EDIT,
          "event " + next + " does not match its hash; it now describes " + described(event) + ", and the events before it are intact");
    }
    seq = next;
    chain = hash;
    branches.hasComeTo(seq, chain);
    return badCheckpoint();
  }

  private Verdict badCheckpoint() {
    for (Checkpoint checkpoint : bySize.getOrDefault(seq, List.of())) {
      if (!Arrays.equals(checkpoint.hash(), chain)) {
        return new Verdict(seq - 1, Tampering.FORK, "the chain up to event " + seq
            + " is consistent, but does not match the checkpoint of that size; that event or an earlier one was replaced");
      }
    }
    return null;
  }

  private Verdict atTheEnd(HeadRow head) {
    for (Checkpoint checkpoint : checkpoints) {
      if (!checkpoint.origin().equals(head.checkpoint().origin())) {
        return found(Tampering.FORK, "the checkpoint is for " + checkpoint.origin() + ", but this log is " + head.checkpoint().origin());
      }
      if (checkpoint.size() > seq) {
        return found(Tampering.TRUNCATION, "the log ends at event " + seq + ", but a checkpoint covers " + checkpoint.size());
      }
    }
    if (head.seq() > seq) {
      return found(Tampering.TRUNCATION, "the log ends at event " + seq + ", but its head is at " + head.seq());
    }
    if (head.seq() < seq || !Arrays.equals(head.chainHash(), chain)) {
      return found(Tampering.FORK, "the chain up to event " + seq + " is consistent, but does not match the head, which is at " + head.seq());
    }
    return new Verdict(seq, null, null);
  }

  private static String described(EventRow event) {
    return Event.read(event.preimage()).map(said -> said.text(Field.KIND) + " of job " + said.text(Field.JOB_ID))
        .orElse("nothing that this release can read");
  }

  private Verdict headIsGone() {
    return found(Tampering.TRUNCATION, "the head of the log is missing");
  }

  private Verdict found(Tampering tampering, String message) {
    return new Verdict(seq, tampering, message);
  }
}
