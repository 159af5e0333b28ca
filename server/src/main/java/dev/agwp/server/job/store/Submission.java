package dev.agwp.server.job.store;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.Job;
import jakarta.annotation.Nullable;

/**
 * The options that apply to one enqueueing only, so that a rerun does not copy them.
 *
 * @param startBy milliseconds since 1970
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record Submission(@Nullable String requestId, @Nullable Integer delaySeconds, @Nullable Long startBy, @Nullable String parentId) {
  static final Submission NONE = new Submission(null, null, null, null);

  @Nullable
  static Submission of(EnqueueJobRequest request, @Nullable String parentId) {
    Submission submission = new Submission(request.getRequestId(), request.getDelaySeconds(), Timestamps.toMillis(request.getStartBy()), parentId);
    return submission.equals(NONE) ? null : submission;
  }

  void addTo(Job job) {
    job.requestId(requestId).delaySeconds(delaySeconds).startBy(Timestamps.ofMillis(startBy)).parentId(parentId);
  }
}
