package dev.agwp.server.queue.fair;

import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;

import dev.agwp.server.message.UpdateQueueRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Transaction;
import java.util.Optional;

/** Changes whether a queue is fair, and its rate limit per key. */
public final class FairSettings {
  private FairSettings() {}

  /** Returns whether the request specifies any of these settings. */
  public static boolean areIn(UpdateQueueRequest request) {
    return request.getFair() != null || request.getRateLimitPerKey() != null || request.getRateLimitPerKeyPeriodSeconds() != null;
  }

  /**
   * Applies the request. The transaction must have locked the queue.
   *
   * @throws ApiException {@code failed_precondition} if a queue that is not fair would have a rate limit per key
   */
  public static void change(Transaction tx, String queue, UpdateQueueRequest request) {
    FairMapper mapper = FairMapper.of(tx);
    if (Boolean.TRUE.equals(request.getFair())) {
      mapper.enable(queue);
    }
    mapper.changeRate(queue, request.getRateLimitPerKey(), request.getRateLimitPerKeyPeriodSeconds());
    Optional<FairQueue> stored = mapper.find(new String[] {queue}).stream().findAny();
    boolean hasRateLimit = stored.map(FairQueue::keyRateLimit).isPresent();
    boolean setsRateLimit = request.getRateLimitPerKey() == null ? request.getRateLimitPerKeyPeriodSeconds() != null
        : request.getRateLimitPerKey() > 0;
    if (stored.isEmpty() ? setsRateLimit : hasRateLimit && Boolean.FALSE.equals(request.getFair())) {
      throw new ApiException(FAILED_PRECONDITION, "rate_limit_per_key requires a fair queue; set fair to true, or rate_limit_per_key to 0");
    }
    ParkingMapper.of(tx).openKeys(queue, 1, Long.MAX_VALUE);
    if (!hasRateLimit) {
      mapper.deleteClaims(queue);
    }
    if (Boolean.FALSE.equals(request.getFair())) {
      mapper.disable(queue);
    }
  }
}
