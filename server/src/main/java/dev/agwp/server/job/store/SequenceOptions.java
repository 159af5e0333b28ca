package dev.agwp.server.job.store;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Job;
import dev.agwp.server.message.SequenceMode;
import jakarta.annotation.Nullable;

/**
 * The member {@code sequence} of a job's options.
 *
 * @param haltOnFailure absent from jobs that were stored before release 2.0.0, which do not halt
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record SequenceOptions(String key, String mode, @Nullable Long version, @Nullable Integer maxDelaySeconds, boolean haltOnFailure) {

  /** Returns null if the request has no sequence. */
  @Nullable
  public static SequenceOptions of(EnqueueJobRequest request, boolean haltByDefault) {
    SequenceMode mode = requireNonNullElse(request.getSequenceMode(), SequenceMode.WAIT);
    return request.getSequenceKey() == null
        ? null
        : new SequenceOptions(request.getSequenceKey(), mode.toString(), request.getSequenceVersion(), request.getMaxDelaySeconds(),
            mode == SequenceMode.WAIT && requireNonNullElse(request.getHaltOnFailure(), haltByDefault));
  }

  public boolean hasMode(SequenceMode other) {
    return mode.equals(other.toString());
  }

  void addTo(Job job) {
    job.sequenceKey(key).sequenceMode(mode).sequenceVersion(version).maxDelaySeconds(maxDelaySeconds)
        .haltOnFailure(hasMode(SequenceMode.WAIT) ? haltOnFailure : null);
  }
}
