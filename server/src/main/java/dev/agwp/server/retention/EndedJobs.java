package dev.agwp.server.retention;

import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveFile;
import dev.agwp.server.archive.Removed;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.SearchMapper;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.retention.RetentionMapper.FreedChildren;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.RepeatedFailure;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.waiting.RepeatedWork;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import io.micrometer.core.instrument.Counter;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes jobs that ended long enough ago, with their attestations: each minute one of the replicas looks through all queues, and takes a few
 * away at a time, so that nobody waits for it (ADR-0033). Where there is an archive they are in it before (ADR-0035).
 */
public final class EndedJobs extends RepeatedWork {
  private static final Logger LOG = LoggerFactory.getLogger(EndedJobs.class);
  private static final int JOBS_AT_ONCE = 1_000;
  /** So many more are removed than are enqueued: with a fixed number a busy server would never catch up. */
  private static final int JOBS_A_SECOND_MORE = 2_000;
  private static final int JOBS_A_FILE = 50_000;
  private static final long EVERY_MS = 1_000;

  private final Database database;
  private final RepeatedFailure failure = new RepeatedFailure(EndedJobs.class, "delete finished jobs");
  private final Retention retention;
  private final Archive archive;
  private final Counter removed;
  private final Turn turn;
  private final Overdue overdue;
  /** All shelves of this run. */
  private List<Shelf> allShelves = List.of();
  /** The shelves that are still to be scanned, in order, each with the seq after which its scan continues. */
  private final Map<Shelf, Long> shelves = new LinkedHashMap<>();
  private long newestSeq;
  private boolean waitsForTurn;
  /** Whether there may be space to be given back. */
  private boolean shrinks;
  private final Deque<Old> found = new ArrayDeque<>();

  /** Jobs to be removed in one transaction. */
  private record Old(Shelf shelf, Portion<EndedRow> jobs) {
    Long[] seqs() {
      return jobs.rows().stream().map(EndedRow::seq).toArray(Long[]::new);
    }
  }

  /** How many jobs one transaction has deleted, and the children that were kept for those jobs. */
  private record Deletion(int jobs, List<FreedChildren> children) {}

  /** @param archive where the jobs are written before; null for nowhere */
  public EndedJobs(Database database, Retention retention, Archive archive, Counter removed) {
    super("agwp-retention", EVERY_MS);
    this.database = database;
    this.retention = retention;
    this.archive = archive;
    this.removed = removed;
    this.turn = Turn.eachMinute(database, retention);
    this.overdue = new Overdue(database, retention);
  }

  /** For how long the oldest job that is still there should have been gone, as of a minute ago at most; 0 where there is none. */
  public long overdueSeconds() {
    return overdue.seconds();
  }

  @Override
  protected void runOnce(boolean last) {
    try {
      if (last && !isIdle()) {
        // Another replica need not wait until it is sure that nobody is at it.
        turn.release();
      }
      if (last) {
        return;
      }
      overdue.lookEachMinute();
      if (isIdle() && !begins()) {
        shrinks = shrinks && database.shrink();
        return;
      }
      long begunNanos = System.nanoTime();
      long enqueued = enqueuedMeanwhile();
      // No pause where the database is busy and takes longer: else more might end than is removed.
      for (long gone = 0; !isIdle() && !isStopping() && gone < enqueued + allowedSince(begunNanos);) {
        overdue.lookEachMinute();
        if (found.isEmpty()) {
          find();
        } else if (isStillWanted(found.peek().shelf()) && turn.mayRemove()) {
          gone += remove(found.peek());
          found.remove();
        } else {
          found.clear();
          shelves.clear();
        }
      }
      if (isIdle()) {
        turn.release();
        overdue.look();
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      failure.log(databaseFailed);
    } catch (IOException unwritable) {
      shelves.clear();
      turn.rest();
      LOG.warn("could not archive finished jobs to {}, so they are not deleted: {}", retention.archive(), unwritable.getMessage());
    }
  }

  /** Since this was asked last, by all replicas. */
  private long enqueuedMeanwhile() {
    long before = newestSeq;
    newestSeq = Objects.requireNonNullElse(database.read(tx -> SearchMapper.of(tx).lastSeq()), 0L);
    return Math.max(0, newestSeq - before);
  }

  private static long allowedSince(long begunNanos) {
    return JOBS_A_SECOND_MORE * (1 + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begunNanos));
  }

  private boolean isIdle() {
    return shelves.isEmpty() && found.isEmpty();
  }

  /** Whether it is time to look again, something is not kept for ever, and no other replica sees to it. */
  private boolean begins() {
    if (!turn.isTime()) {
      return false;
    }
    turn.tellOfArchive();
    shrinks = true;
    List<Shelf> kept = database.read(retention::shelves);
    if (kept.isEmpty()) {
      turn.rest();
      return false;
    }
    if (!waitsForTurn) {
      // What is enqueued from here on is made up for, however long another has the turn.
      enqueuedMeanwhile();
    }
    waitsForTurn = !turn.take();
    if (waitsForTurn) {
      return false;
    }
    allShelves = kept;
    kept.forEach(shelf -> shelves.put(shelf, 0L));
    return true;
  }

  /** Some to be removed next. With an archive as many as go into a file, which is closed when this returns. */
  private void find() throws IOException {
    if (archive == null) {
      found.addAll(findSome());
      return;
    }
    Instant now = Instant.ofEpochMilli(database.read(tx -> AuditMapper.of(tx).now()));
    Map<Shelf, Long> shelvesBefore = new LinkedHashMap<>(shelves);
    List<Old> written = new ArrayList<>();
    try (ArchiveFile file = archive.begin(now); ArchivedOutput output = new ArchivedOutput(database, archive, now)) {
      long bytes = 0;
      while (!shelves.isEmpty() && file.lines() < JOBS_A_FILE && bytes < Portion.BYTES_A_FILE) {
        for (Old old : findSome()) {
          turn.keep();
          ArchivedJobs.write(database, file, old.seqs());
          output.write(old.seqs());
          written.add(old);
          bytes += old.jobs().bytes();
        }
      }
      output.keep();
      if (file.lines() > 0) {
        file.keepAs(ArchivedJobs.fileName("jobs", now));
      }
    } catch (ApiException | PersistenceException databaseFailed) {
      // The file is gone, so they are to be found and written again.
      shelves.clear();
      shelves.putAll(shelvesBefore);
      throw databaseFailed;
    }
    // Only now: whatever fails, none is removed that is in no closed file.
    found.addAll(written);
  }

  /** Looks at the next jobs of the first shelf, and goes on to the next one behind the last of them. */
  private List<Old> findSome() {
    Shelf shelf = shelves.keySet().iterator().next();
    long lastSeq = shelves.getOrDefault(shelf, 0L);
    List<EndedRow> next = database.read(tx -> RetentionMapper.of(tx).ended(shelf, lastSeq, JOBS_AT_ONCE));
    List<EndedRow> jobs = firstFile(next);
    if (jobs.size() == next.size() && (jobs.size() < JOBS_AT_ONCE || jobs.get(jobs.size() - 1).isYoung())) {
      shelves.remove(shelf);
    } else {
      shelves.put(shelf, jobs.get(jobs.size() - 1).seq());
    }
    return Portion.of(jobs.stream().filter(EndedRow::isOld).toList(), EndedRow::bytes).stream().map(old -> new Old(shelf, old)).toList();
  }

  /** Returns the jobs that fill one archive file. A thousand jobs with artifacts would otherwise be archived for hours before any is deleted. */
  private static List<EndedRow> firstFile(List<EndedRow> jobs) {
    int count = 0;
    for (long bytes = 0; count < jobs.size() && bytes < Portion.BYTES_A_FILE; count++) {
      bytes += jobs.get(count).bytes();
    }
    return jobs.subList(0, count);
  }

  /** Who takes back a time that was too short keeps what is left, though millions were about to go. */
  private boolean isStillWanted(Shelf shelf) {
    return shelf.policy().equals(database.read(tx -> RetentionMapper.of(tx).policy(shelf.queue())));
  }

  private int remove(Old old) {
    turn.keep();
    Deletion deletion = database.inTransaction(tx -> remove(tx, old));
    removed.increment(deletion.jobs());
    deletion.children().forEach(this::scanAgain);
    return deletion.jobs();
  }

  /** The scan may have passed these children while their parents existed. Returning to them deletes a tree of any depth in one run. */
  private void scanAgain(FreedChildren children) {
    allShelves.stream().filter(shelf -> shelf.queue().equals(children.queue()) && shelf.state().equals(children.state()))
        .forEach(shelf -> shelves.merge(shelf, children.firstSeq() - 1, Math::min));
  }

  private static Deletion remove(Transaction tx, Old old) {
    RetentionMapper mapper = RetentionMapper.of(tx);
    List<JobHeader> jobs = mapper.remove(old.shelf(), old.seqs());
    List<String> jobIds = jobs.stream().map(JobHeader::jobId).toList();
    // A succeeded parent does not keep its children.
    List<FreedChildren> children = jobs.isEmpty() || old.shelf().state().equals("succeeded") ? List.of() : mapper.childrenOf(JobHeader.seqs(jobs));
    if (!jobIds.isEmpty()) {
      JobWrites.deleted(tx, jobs);
      if (old.shelf().leavesAttestations()) {
        mapper.leaveAttestations(old.shelf().queue(), jobIds.toArray(String[]::new));
      } else {
        mapper.removeAttestations(jobIds.toArray(String[]::new));
      }
      Removed.JOB.note(tx, jobIds);
      AuditLog.add(tx, Event.of(EventKind.JOBS_REMOVED, AuditMapper.of(tx).now())
          .with(Field.QUEUE, old.shelf().queue())
          .with(Field.OUTCOME, old.shelf().state())
          .with(Field.DETAIL, "jobs=" + jobIds.size() + " kept_seconds=" + old.shelf().keptSeconds()));
    }
    return new Deletion(jobIds.size(), children);
  }
}
