package dev.agwp.server.contract;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.agwp.server.contract.schema.JobContract;
import dev.agwp.server.storage.Transaction;
import jakarta.annotation.Nullable;
import java.time.Duration;

/** The contracts that this server has compiled. Only the database knows which revision is current, so replicas need no invalidation. */
public final class Contracts {
  private static final int MAX_REVISIONS = 10_000;
  /** A revision never changes, but a database that has lost commits can issue its number again. */
  private static final Duration EXPIRY = Duration.ofMinutes(5);

  private record Key(String queue, int revision) {}

  private final Cache<Key, JobContract> compiled = Caffeine.newBuilder().maximumSize(MAX_REVISIONS).softValues().expireAfterWrite(EXPIRY).build();

  /** Returns null for a revision that has been deleted. */
  @Nullable
  JobContract get(Transaction tx, String queue, int revision) {
    JobContract contract = ifCompiled(queue, revision);
    String document = contract == null ? ContractMapper.of(tx).document(queue, revision) : null;
    if (document != null) {
      contract = JobContract.compile(document);
      compiled.put(new Key(queue, revision), contract);
    }
    return contract;
  }

  @Nullable
  JobContract ifCompiled(String queue, int revision) {
    return compiled.getIfPresent(new Key(queue, revision));
  }
}
