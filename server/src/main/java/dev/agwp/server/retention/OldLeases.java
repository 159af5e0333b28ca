package dev.agwp.server.retention;

import dev.agwp.server.archive.Removed;
import dev.agwp.server.lease.JsonList;
import dev.agwp.server.lease.LeaseMapper;
import dev.agwp.server.lease.LeaseRepo;
import dev.agwp.server.lease.LeaseRow;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.time.Instant;
import java.util.List;

/**
 * Leases of a repo that ended, or expired and were renewed by nobody, in the order in which they were given. No lease that is held needs them: it was
 * given after all that overlap it had ended.
 */
final class OldLeases implements OldRecords.Kind<OldLeases.Ended> {
  private static final int AT_ONCE = 100;

  private final String repo;
  private final long keptSeconds;
  private final long endedUntil;
  private long lastToken;

  /** @param isYoung whether it was given so late that neither it nor any after it can have ended long enough ago */
  public record Ended(long fencingToken, String leaseId, boolean isOld, boolean isYoung, long bytes) {}

  /** @param paths as its row has them */
  public record Gone(long fencingToken, String leaseId, String paths) {}

  /** @param now by the database's clock, once for finding and removing: what ends anew in between is not as the archive has it, and stays */
  OldLeases(String repo, long keptSeconds, Instant now) {
    this.repo = repo;
    this.keptSeconds = keptSeconds;
    this.endedUntil = now.minusSeconds(keptSeconds).toEpochMilli();
  }

  @Override
  public List<Ended> find(Database database) {
    List<Ended> next = database.read(tx -> RetentionMapper.of(tx).leases(repo, lastToken, endedUntil, AT_ONCE));
    if (next.isEmpty() || next.get(0).isYoung()) {
      return null;
    }
    lastToken = next.get(next.size() - 1).fencingToken();
    return next.stream().filter(Ended::isOld).toList();
  }

  @Override
  public long bytes(Ended ended) {
    return ended.bytes();
  }

  @Override
  public Object line(Transaction tx, Ended ended) {
    LeaseRow lease = LeaseMapper.of(tx).find(ended.leaseId());
    return lease == null ? null : lease.toMessage();
  }

  @Override
  public String remove(Transaction tx, List<Ended> old) {
    LeaseRepo.lock(tx, repo);
    RetentionMapper mapper = RetentionMapper.of(tx);
    List<Gone> removed = mapper.removeLeases(repo, old.stream().map(Ended::fencingToken).toList(), endedUntil);
    if (removed.isEmpty()) {
      return null;
    }
    removed.forEach(lease -> mapper.removeLeasePaths(repo, lease.fencingToken(), JsonList.texts(lease.paths()).toArray(String[]::new)));
    Removed.LEASE.note(tx, removed.stream().map(Gone::leaseId).toList());
    return "leases=" + removed.size() + " kept_seconds=" + keptSeconds + " repo=" + repo;
  }
}
