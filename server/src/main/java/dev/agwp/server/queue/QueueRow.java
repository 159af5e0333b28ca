package dev.agwp.server.queue;

import dev.agwp.server.message.Queue;
import dev.agwp.server.storage.Columns;
import java.sql.SQLException;

/**
 * A row of the queue table.
 *
 * @param attestation what completions must carry: {@code none}, {@code required} or {@code signed}
 * @param retainSucceeded seconds that a job is kept after it ended so; null for as long as the server is set to, as are the next three
 * @param concurrencyLimit how many of its jobs may be claimed at once; null for any number
 * @param concurrencyLimitPerKey null for 1
 * @param rateLimit how many may be claimed in the period; null for any number
 * @param retryDelay seconds between the first and the second attempt, null for what it was before there were such delays
 * @param nonRetryableReasons separated by commas, null for none
 * @param maxAttempts of jobs that do not say it; null for the default of the contract
 * @param deadLetterQueue null for none
 * @param retryJitterPercent null for 50
 * @param timeoutSeconds of jobs that do not set their own; null for none
 * @param keyRateLimit null if unlimited
 * @param contractRevision null if the queue has no contract
 */
public record QueueRow(
    String name, boolean paused, boolean requireFencing, String attestation, Integer retainSucceeded, Integer retainDead,
    Integer retainCancelled, Integer retainAttestations, Integer concurrencyLimit, Integer concurrencyLimitPerKey, Integer rateLimit,
    Integer rateLimitPeriodSeconds, Integer retryDelay, Integer retryDelayMax, String nonRetryableReasons, Long maxAttempts,
    String deadLetterQueue, Integer retryJitterPercent, Integer timeoutSeconds, boolean keepKeyAfterCancel, boolean fair,
    Integer keyRateLimit, Integer keyRatePeriodSeconds, Integer contractRevision) {
  /** @param row the {@code columns} of QueueMapper.xml, which are in the order of this record */
  public QueueRow(Columns row) throws SQLException {
    this(row.text(), row.bool(), row.bool(), row.text(), row.int32(), row.int32(), row.int32(), row.int32(), row.int32(), row.int32(), row.int32(),
        row.int32(), row.int32(), row.int32(), row.text(), row.int64(), row.text(), row.int32(), row.int32(), row.bool(), row.bool(), row.int32(),
        row.int32(), row.int32());
  }

  Queue toMessage(QueueDemand demand) {
    return demand.addTo(new Queue())
        .queue(name)
        .paused(paused)
        .requireFencing(requireFencing)
        .attestation(attestation)
        .retainSucceededSeconds(retainSucceeded)
        .retainDeadSeconds(retainDead)
        .retainCancelledSeconds(retainCancelled)
        .retainAttestationsSeconds(retainAttestations)
        .concurrencyLimit(concurrencyLimit)
        .concurrencyLimitPerKey(concurrencyLimitPerKey)
        .rateLimit(rateLimit)
        .rateLimitPeriodSeconds(rateLimit == null ? null : rateLimitPeriodSeconds)
        .retryDelaySeconds(retryDelay)
        .retryDelayMaxSeconds(retryDelayMax)
        .retryJitterPercent(retryJitterPercent)
        .nonRetryableReasons(nonRetryableReasons)
        .maxAttempts(maxAttempts)
        .deadLetterQueue(deadLetterQueue)
        .timeoutSeconds(timeoutSeconds)
        .keepKeyAfterCancel(keepKeyAfterCancel)
        .fair(fair ? Boolean.TRUE : null)
        .contractRevision(contractRevision)
        .rateLimitPerKey(keyRateLimit)
        .rateLimitPerKeyPeriodSeconds(keyRateLimit == null ? null : keyRatePeriodSeconds);
  }
}
