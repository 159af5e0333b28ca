package dev.agwp.server.job.store;

/** A call that only the holder of a job may make. */
public sealed interface OfHolder extends JobCall permits Heartbeat, Completion, Failure, Release {
  HolderCall call();

  default String jobId() {
    return call().jobId();
  }

  /** What its holder claims in the same transaction, once this call is applied; null for nothing. */
  default Claiming next() {
    return null;
  }

  @Override
  default Object subject() {
    return jobId();
  }
}
