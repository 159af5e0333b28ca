package dev.agwp.server.job.store;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dev.agwp.server.caller.Caller;
import jakarta.annotation.Nullable;

/**
 * Why a job is cancelled.
 *
 * @param reason with {@code message}, the job's last error; null if a user cancels the job
 * @param caller null if the server cancels the job
 */
public record Cancellation(String jobId, @Nullable String reason, @Nullable String message, @Nullable String successorId,
    @JsonIgnore @Nullable Caller caller) {

  public static Cancellation byUser(String jobId, Caller caller) {
    return new Cancellation(jobId, null, null, null, caller);
  }

  public static Cancellation superseded(String jobId, NewJob successor) {
    return new Cancellation(jobId, "superseded", "Job " + successor.jobId() + " has superseded this job.", successor.jobId(), successor.caller());
  }

  public static Cancellation dependencyFailed(String jobId, String dependencyId, String result) {
    return new Cancellation(jobId, "dependency_failed",
        "This job depends on job " + dependencyId + ", which finished as " + result + ".", null, null);
  }

  public static Cancellation parentCancelled(String jobId, String parentId) {
    return new Cancellation(jobId, "parent_cancelled", "The parent job " + parentId + " was cancelled.", null, null);
  }
}
