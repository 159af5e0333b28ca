package dev.agwp.server.attestation;

import static java.util.stream.Collectors.groupingBy;

import dev.agwp.attestation.VerificationKey;
import dev.agwp.server.request.Deadline;
import dev.agwp.server.storage.Database;
import dev.agwp.server.waiting.SingleFlight;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The keys that sign for principals, as they were at most a second ago. So a new key counts after a second; a revoked one is refused at
 * once, by the UPDATE that ends the job.
 */
public final class SigningKeys {
  /** How long a server may not know a new key. */
  public static final Duration MAX_AGE = Duration.ofSeconds(1);

  private final Database database;
  /** By their ids, and only those that were asked for: to check one takes long, and there may be one for each machine. */
  private final Map<String, VerificationKey> checked = new ConcurrentHashMap<>();
  private final SingleFlight<Database, Known> reads = new SingleFlight<>();
  private volatile Known known;

  private record Known(Map<String, List<KeyRow>> byPrincipal, long readNanos) {}

  public SigningKeys(Database database) {
    this.database = database;
  }

  /** Those of one principal that are not revoked. */
  public List<VerificationKey> of(Deadline deadline, String principal) {
    Known keys = known;
    if (keys == null || System.nanoTime() - keys.readNanos() > MAX_AGE.toNanos()) {
      keys = reads.share(database, () -> read(deadline));
    }
    return keys.byPrincipal().getOrDefault(principal, List.of()).stream()
        .map(key -> checked.computeIfAbsent(key.keyId(), id -> VerificationKey.ofDer(key.publicKey()))).toList();
  }

  private Known read(Deadline deadline) {
    long now = System.nanoTime();
    List<KeyRow> all = database.read(deadline, tx -> KeyMapper.of(tx).list());
    known = new Known(all.stream().filter(key -> key.revokedAt() == null).collect(groupingBy(KeyRow::principal)), now);
    return known;
  }
}
