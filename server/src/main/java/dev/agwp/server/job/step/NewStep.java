package dev.agwp.server.job.step;

import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static java.util.Objects.requireNonNullElse;
import static java.util.stream.Collectors.toSet;

import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.message.EnqueueJobRequest;
import dev.agwp.server.message.SaveStepRequest;
import dev.agwp.server.problem.ApiException;
import jakarta.annotation.Nullable;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/**
 * A validated request to save a step.
 *
 * @param children how many children the request has
 */
public record NewStep(String name, int revision, @Nullable String value, int children, boolean waits) {
  private static final int MAX_VALUE_BYTES = 64 * 1024;

  /** Throws {@link ApiException} for the first rule that the request violates. */
  static NewStep of(SaveStepRequest request, List<EnqueueJobRequest> children) {
    String value = JsonObject.text("value", request.getValue(), MAX_VALUE_BYTES);
    boolean waits = Boolean.TRUE.equals(request.getWait());
    Set<String> names = children.stream().map(EnqueueJobRequest::getName).filter(Objects::nonNull).collect(toSet());
    for (int place = 0; place < children.size(); place++) {
      EnqueueJobRequest child = children.get(place);
      rejectIf(child.getRequestId() != null, place, "request_id", "is not allowed in a step, which enqueues its children only once");
      // Each of these can make the child wait for a job that waits for the parent.
      rejectIf(waits && child.getUniqueKey() != null, place, "unique_key", "cannot be combined with wait");
      rejectIf(waits && child.getSequenceKey() != null, place, "sequence_key", "cannot be combined with wait");
      rejectIf(waits && child.getAfter() != null && !names.containsAll(child.getAfter()), place, "after",
          "can name only other children of this step if wait is set");
    }
    return new NewStep(request.getName(), requireNonNullElse(request.getRevision(), 0), value, children.size(), waits);
  }

  private static void rejectIf(boolean violated, int place, String field, String rule) {
    if (violated) {
      String path = "jobs[" + place + "]." + field;
      throw new ApiException(INVALID_ARGUMENT, path + " " + rule).at(path);
    }
  }
}
