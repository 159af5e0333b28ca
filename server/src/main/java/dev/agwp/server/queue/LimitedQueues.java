package dev.agwp.server.queue;

import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.Transaction;
import dev.agwp.server.waiting.RepeatedWork;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.apache.ibatis.exceptions.PersistenceException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queues whose claims are counted, as this server knows them (ADR-0048). Of one that it does not know yet it claims nothing, but beside one
 * that it knows: the database knows, and this server a second later.
 */
public final class LimitedQueues extends RepeatedWork {
  private static final Logger LOG = LoggerFactory.getLogger(LimitedQueues.class);
  private static final long EVERY_MS = 1_000;
  /** Their number tells of a new one, since none ceases to be limited; but for a database that has gone back to what it was before. */
  private static final int READ_ANYWAY_EVERY = 60;

  private final Database database;
  private final QueueSignals signals;
  private final Set<String> names = ConcurrentHashMap.newKeySet();
  private final QueueLocks locks = new QueueLocks();
  private long looks;
  private int lastRead;

  public LimitedQueues(Database database, QueueSignals signals) {
    super("agwp-limited-queues", EVERY_MS);
    this.database = database;
    this.signals = signals;
  }

  @Override
  public void start() {
    runOnce(false);
    super.start();
  }

  /** Counts before it reads: with a queue for each branch they are tens of thousands after some years. */
  @Override
  protected void runOnce(boolean last) {
    try {
      if (looks++ % READ_ANYWAY_EVERY == 0 || database.read(tx -> QueueMapper.of(tx).countLimited()) != lastRead) {
        List<String> all = database.read(tx -> QueueMapper.of(tx).limited());
        names.addAll(all);
        lastRead = all.size();
      }
      locks.freed(database).forEach(signals::mayBeClaimable);
    } catch (ApiException | PersistenceException databaseFailed) {
      LOG.debug("could not poll for queues with limits, trying again: {}", databaseFailed.getMessage());
    }
  }

  public boolean isAmong(Collection<String> queues) {
    return !names.isEmpty() && queues.stream().anyMatch(names::contains);
  }

  /** Called in the transaction that gives them their first limit, or their first job with a key. */
  public void add(Transaction tx, Collection<String> queues) {
    List<String> unknown = queues.stream().filter(queue -> !names.contains(queue)).distinct().sorted().toList();
    if (!unknown.isEmpty()) {
      QueueMapper.of(tx).limit(unknown);
      tx.participant(AfterCommit.class).tell(() -> names.addAll(unknown));
    }
  }

  /**
   * Lets nobody else claim from limited ones of them until the transaction ends. Called once in it: two that took them one by one could meet.
   *
   * @return those that somebody has held for too long to be waited for; nothing may be claimed from them
   */
  public List<String> lock(Transaction tx, Collection<String> queues) {
    return locks.lock(tx, queues);
  }

  /**
   * Counts what was claimed where that is limited in time, whether this server knows it yet or not.
   *
   * @param jobs the queue of each
   */
  public void claimed(Transaction tx, Collection<String> jobs) {
    jobs.stream().collect(Collectors.groupingBy(queue -> queue, Collectors.counting()))
        .forEach((queue, count) -> {
          if (QueueMapper.of(tx).addClaims(queue, count) > 0) {
            QueueMapper.of(tx).forgetClaims(queue);
          }
        });
  }

  /** Claims of these have ended, so others may begin once that is committed. */
  public void freed(Transaction tx, Collection<String> queues) {
    if (!names.isEmpty()) {
      queues.stream().filter(names::contains).distinct()
          .forEach(queue -> tx.participant(AfterCommit.class).tell(() -> signals.mayBeClaimable(queue)));
    }
  }
}
