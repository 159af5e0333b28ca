package dev.agwp.server.retention;

import dev.agwp.server.archive.Removed;
import dev.agwp.server.lease.LeaseRepo;
import dev.agwp.server.lease.integration.IntegrationMapper;
import dev.agwp.server.lease.integration.IntegrationRow;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The first integrations of a repo, up to one that is too young or being validated: what has changed since the base of another is known as long
 * as none is missing between.
 */
final class OldIntegrations implements OldRecords.Kind<OldIntegrations.Integrated> {
  private static final int AT_ONCE = 100;

  private final String repo;
  private final long keptSeconds;
  private final long endedUntil;
  private long lastSequence;

  /** One that was looked at. */
  public record Integrated(long sequence, String integrationId, boolean isOld, long bytes) {}

  /** @param now by the database's clock, once for finding and removing: what ends anew in between is not as the archive has it, and stays */
  OldIntegrations(String repo, long keptSeconds, Instant now) {
    this.repo = repo;
    this.keptSeconds = keptSeconds;
    this.endedUntil = now.minusSeconds(keptSeconds).toEpochMilli();
  }

  @Override
  public List<Integrated> find(Database database) {
    List<Integrated> old = database.read(tx -> after(tx, lastSequence).toList());
    if (old.isEmpty()) {
      return null;
    }
    lastSequence = old.get(old.size() - 1).sequence();
    return old;
  }

  private Stream<Integrated> after(Transaction tx, long sequence) {
    return RetentionMapper.of(tx).integrations(repo, sequence, endedUntil, AT_ONCE).stream().takeWhile(Integrated::isOld);
  }

  @Override
  public long bytes(Integrated integrated) {
    return integrated.bytes();
  }

  @Override
  public Object line(Transaction tx, Integrated integrated) {
    IntegrationRow integration = IntegrationMapper.of(tx).find(integrated.integrationId());
    return integration == null ? null : integration.toMessage();
  }

  @Override
  public String remove(Transaction tx, List<Integrated> old) {
    LeaseRepo.lock(tx, repo);
    // A job may have been retried since they were found.
    long last = old.get(old.size() - 1).sequence();
    List<Integrated> removed = after(tx, 0).takeWhile(each -> each.sequence() <= last).toList();
    if (removed.isEmpty()) {
      return null;
    }
    long upTo = removed.get(removed.size() - 1).sequence();
    RetentionMapper.of(tx).removeIntegrationPaths(repo, upTo);
    RetentionMapper.of(tx).removeIntegrations(repo, upTo);
    Removed.INTEGRATION.note(tx, removed.stream().map(Integrated::integrationId).toList());
    return "integrations=" + removed.size() + " kept_seconds=" + keptSeconds + " repo=" + repo;
  }
}
