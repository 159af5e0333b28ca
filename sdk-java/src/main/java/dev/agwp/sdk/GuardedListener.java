package dev.agwp.sdk;

import dev.agwp.sdk.model.Job;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs what a listener throws: else a claim would be kept by its heartbeats with no thread left to end it. */
record GuardedListener(WorkerListener listener) implements WorkerListener {
  private static final Logger LOG = LoggerFactory.getLogger(GuardedListener.class);

  @Override
  public void claimed(Job job) {
    tell(() -> listener.claimed(job));
  }

  @Override
  public void reported(Job job, Outcome outcome) {
    tell(() -> listener.reported(job, outcome));
  }

  @Override
  public void released(Job job) {
    tell(() -> listener.released(job));
  }

  @Override
  public void lost(Job job, String why) {
    tell(() -> listener.lost(job, why));
  }

  @Override
  public void unknown(Job job, Outcome outcome) {
    tell(() -> listener.unknown(job, outcome));
  }

  @Override
  public void unavailable(AgwpException problem) {
    tell(() -> listener.unavailable(problem));
  }

  private static void tell(Runnable telling) {
    try {
      telling.run();
    } catch (Throwable thrown) {
      log(thrown);
    }
  }

  private static void log(Throwable thrown) {
    try {
      LOG.warn("the worker's listener threw an exception", thrown);
    } catch (RuntimeException | StackOverflowError wordless) {
      // Its getMessage() is the listener's code too.
      LOG.warn("the worker's listener threw {}", thrown.getClass().getName());
    }
  }
}
