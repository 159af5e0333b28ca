package dev.agwp.server.retention;

import static dev.agwp.server.retention.Retention.seconds;

import dev.agwp.server.archive.Archive;
import dev.agwp.server.archive.ArchiveFile;
import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.waiting.RepeatedWork;
import dev.agwp.spec.audit.Event;
import dev.agwp.spec.audit.Event.Field;
import dev.agwp.spec.audit.EventKind;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes what is kept for a time of its own: attestations apart from their jobs, leases that ended, and integrations. Also removes gates without
 * jobs. Each hour one of the replicas goes through them, a few at a time (ADR-0036).
 */
public final class OldRecords extends RepeatedWork {
  private static final Logger LOG = LoggerFactory.getLogger(OldRecords.class);
  private static final int REPOS_AT_ONCE = 100;
  private static final int RECORDS_A_FILE = 50_000;
  private static final long EVERY_MS = 1_000;

  private final Database database;
  private final Retention retention;
  private final Archive archive;
  private final Turn turn;

  /**
   * One kind of them.
   *
   * @param <R> what is found of each
   */
  interface Kind<R> {
    /** The next are looked at: those of them that are old enough, or null when there are no more. */
    List<R> find(Database database);

    /** What one weighs in a {@link Portion}. */
    long bytes(R record);

    /** One as a line of the archive. */
    Object line(Transaction tx, R record);

    /** Removes those of these that are still old enough; what the audit log is told of it, or null where none was. */
    String remove(Transaction tx, List<R> records);
  }

  /** Some that were found together, and are removed in one transaction. */
  private record Old<R>(Kind<R> kind, Portion<R> records) {
    String remove(Transaction tx) {
      String told = kind.remove(tx, records.rows());
      if (told != null) {
        AuditLog.add(tx, Event.of(EventKind.RECORDS_REMOVED, AuditMapper.of(tx).now()).with(Field.DETAIL, told));
      }
      return told;
    }
  }

  /** @param archive where they are written before; null for nowhere */
  public OldRecords(Database database, Retention retention, Archive archive) {
    super("agwp-old-records", EVERY_MS);
    this.database = database;
    this.retention = retention;
    this.archive = archive;
    this.turn = Turn.eachHour(database, retention);
  }

  /** Whether the last try failed; the log says why. */
  public boolean isFailing() {
    return turn.isFailing();
  }

  @Override
  protected void runOnce(boolean last) {
    if (last || !turn.isTime()) {
      return;
    }
    try {
      Long attestations = database.read(tx -> RetentionMapper.of(tx).shortestOfAttestations(seconds(retention.attestations())));
      boolean ofRepos = retention.leases() != null || retention.integrations() != null;
      boolean gates = database.read(tx -> RetentionMapper.of(tx).mayHaveOldGates());
      if (attestations == null && !ofRepos && !gates) {
        turn.rest();
        return;
      }
      if (!turn.take()) {
        return;
      }
      Instant now = Instant.ofEpochMilli(database.read(tx -> AuditMapper.of(tx).now()));
      if (attestations != null) {
        OldAttestations old = new OldAttestations(seconds(retention.attestations()), now.minusSeconds(attestations));
        remove("attestations", () -> next(old));
      }
      if (retention.integrations() != null) {
        remove("integrations", new OfRepos<>(repo -> new OldIntegrations(repo, retention.integrations().toSeconds(), now)));
      }
      if (retention.leases() != null) {
        remove("leases", new OfRepos<>(repo -> new OldLeases(repo, retention.leases().toSeconds(), now)));
      }
      if (gates) {
        OldGates old = new OldGates(now);
        remove("gates", () -> next(old));
      }
      turn.release();
    } catch (ApiException | PersistenceException | IOException failed) {
      long minutes = turn.restAfterFailure().toMinutes();
      LOG.warn("could not delete old attestations, leases, integrations or gates, trying again in {} min: {}", minutes, failed.getMessage());
    }
  }

  /** Those of one repo after the other. */
  private final class OfRepos<R> implements Supplier<List<Old<R>>> {
    private final Function<String, Kind<R>> kindOf;
    private final Deque<String> repos = new ArrayDeque<>();
    private String lastRepo = "";
    private Kind<R> kind;

    OfRepos(Function<String, Kind<R>> kindOf) {
      this.kindOf = kindOf;
    }

    @Override
    public List<Old<R>> get() {
      List<Old<R>> old = kind == null ? List.of() : next(kind);
      while (old.isEmpty() && nextRepo()) {
        kind = kindOf.apply(lastRepo);
        old = next(kind);
      }
      return old;
    }

    private boolean nextRepo() {
      if (repos.isEmpty()) {
        repos.addAll(database.read(tx -> RetentionMapper.of(tx).repos(lastRepo, REPOS_AT_ONCE)));
      }
      if (repos.isEmpty()) {
        return false;
      }
      lastRepo = repos.remove();
      return true;
    }
  }

  /** Empty when there are no more. */
  private <R> List<Old<R>> next(Kind<R> kind) {
    List<R> old = List.of();
    while (old != null && old.isEmpty() && !isStopping()) {
      turn.keep();
      old = kind.find(database);
    }
    return old == null ? List.of() : Portion.of(old, kind::bytes).stream().map(portion -> new Old<>(kind, portion)).toList();
  }

  /** Removes them all, as many at a time as go into a file of the archive, which is closed before. */
  private <R> void remove(String name, Supplier<List<Old<R>>> all) throws IOException {
    List<Old<R>> next = all.get();
    while (!next.isEmpty() && !isStopping()) {
      List<Old<R>> some = new ArrayList<>();
      for (long records = 0, bytes = 0; !next.isEmpty() && records < RECORDS_A_FILE && bytes < Portion.BYTES_A_FILE; next = all.get()) {
        for (Old<R> old : next) {
          some.add(old);
          records += old.records().rows().size();
          bytes += old.records().bytes();
        }
      }
      if (archive != null) {
        write(name, some);
      }
      for (Old<R> old : some) {
        if (!turn.mayRemove()) {
          return;
        }
        turn.keep();
        database.inTransaction(old::remove);
      }
    }
  }

  private <R> void write(String name, List<Old<R>> some) throws IOException {
    Instant now = Instant.ofEpochMilli(database.read(tx -> AuditMapper.of(tx).now()));
    try (ArchiveFile file = archive.begin(now)) {
      for (Old<R> old : some) {
        turn.keep();
        for (R record : old.records().rows()) {
          Object line = database.read(tx -> old.kind().line(tx, record));
          if (line != null) {
            file.add(line);
          }
        }
      }
      if (file.lines() > 0) {
        file.keepAs(ArchivedJobs.fileName(name, now));
      }
    }
  }
}
