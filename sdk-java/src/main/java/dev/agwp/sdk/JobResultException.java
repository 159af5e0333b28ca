package dev.agwp.sdk;

import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;

/** {@link AgwpClient#awaitResult} has found the job, but has no result to return. The subclass indicates why. */
@NullMarked
public abstract sealed class JobResultException extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final transient Job job;

  private JobResultException(String message, Job job, @Nullable Throwable cause) {
    super(message, cause);
    this.job = job;
  }

  /** The job as the server last returned it. It is not part of the exception's serialized form. */
  public Job job() {
    return job;
  }

  /** The job had not finished when the timeout passed. */
  public static final class Timeout extends JobResultException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. */
    public Timeout(String message, Job job) {
      super(message, job, null);
    }
  }

  /** The job has failed, is dead or was cancelled. */
  public static final class NotPassed extends JobResultException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. */
    public NotPassed(String message, Job job) {
      super(message, job, null);
    }
  }

  /** The job has another type, or a result that does not decode. */
  public static final class InvalidResult extends JobResultException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. */
    public InvalidResult(String message, Job job, @Nullable Throwable cause) {
      super(message, job, cause);
    }
  }
}
