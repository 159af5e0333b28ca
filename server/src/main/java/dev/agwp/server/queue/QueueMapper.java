package dev.agwp.server.queue;

import dev.agwp.server.message.UpdateQueueRequest;
import dev.agwp.server.storage.Transaction;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import org.apache.ibatis.annotations.Param;

/** The statements of QueueMapper.xml. */
public interface QueueMapper {
  static QueueMapper of(Transaction tx) {
    return tx.mapper(QueueMapper.class);
  }

  int ensure(@Param("names") Collection<String> names);

  int change(@Param("name") String name, @Param("to") UpdateQueueRequest settings, @Param("attestation") String attestation);

  /** Which of all queues are limited. */
  List<String> limited();

  int countLimited();

  int limit(@Param("names") Collection<String> names);

  List<String> lock(@Param("names") Collection<String> names);

  /** @return those that another transaction holds */
  List<String> lockUnlessHeld(@Param("names") Collection<String> names);

  /** Nothing where the queue has no rate_limit. */
  int addClaims(@Param("queue") String queue, @Param("jobs") long jobs);

  /** Those from before the period of its rate_limit. */
  int forgetClaims(@Param("queue") String queue);

  /**
   * Milliseconds until the rate limit allows another claim, negative if that moment has passed.
   *
   * @return null if the queue has no rate limit, or had not reached it {@code agoMs} milliseconds ago
   */
  Long rateWindowOpensInMs(@Param("queue") String queue, @Param("agoMs") long agoMs);

  QueueRow find(@Param("name") String name);

  /** @param patterns null for every name */
  List<QueueRow> list(
      @Param("patterns") List<String> patterns, @Param("afterName") String afterName, @Param("queuesMax") int queuesMax);

  List<String> names(@Param("queuesMax") int queuesMax);

  boolean isWalkQuicker(@Param("first") String firstName, @Param("last") String lastName);

  /** Parts, which are to be added; none for a queue that never had a job. */
  List<QueueLoad> loadsByWalk(@Param("first") String firstName, @Param("last") String lastName);

  /** The same sums as {@link #loadsByWalk}. */
  List<QueueLoad> loadsByLook(@Param("first") String firstName, @Param("last") String lastName);

  List<String> claimableAmong(@Param("names") String[] names);

  /** Counts up to {@code maxJobs} claimable jobs of each queue that is not limited. */
  List<QueueDemand.Backlog> backlogs(@Param("names") String[] names, @Param("maxJobs") int maxJobs);

  /** Groups the first claimable jobs by key. Expired claims are in the group without a key, and are not counted. */
  List<QueueDemand.KeyBacklog> firstJobsByKey(@Param("queue") String queue, @Param("maxJobs") int maxJobs);

  /** @param calls how many there were now; lastAt is not read */
  List<UnfencedRow> countUnfenced(@Param("rows") List<UnfencedRow> calls);

  int forgetUnfenced(@Param("queue") String queue, @Param("keptMs") long keptMs);

  List<UnfencedRow> unfenced(@Param("queue") String queue, @Param("keptMs") long keptMs, @Param("callersMax") int callersMax);

  /** The transactions that have begun to write to jobs, each by its virtual id. On PostgreSQL alone. */
  Set<String> writersOfJobs();

  int listen();
}
