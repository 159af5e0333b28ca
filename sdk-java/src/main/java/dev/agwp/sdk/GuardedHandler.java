package dev.agwp.sdk;

import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worker's boundary: whatever a handler throws ends its attempt, never its thread, and never in silence. */
final class GuardedHandler {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);

  private final JobHandler handler;
  private final BooleanSupplier logsStackTrace;

  GuardedHandler(JobHandler handler, BooleanSupplier logsStackTrace) {
    this.handler = handler;
    this.logsStackTrace = logsStackTrace;
  }

  Outcome outcome(ClaimedJob job) {
    try {
      Outcome outcome = handler.run(job);
      return outcome != null ? outcome : Outcome.retry("no_outcome", "the handler returned null", null);
    } catch (Throwable thrown) {
      if (job.isWaiting()) {
        // Not a failure, even if the handler has wrapped the signal. The worker discards this outcome.
        return Outcome.retry("waiting_for_children", null, null);
      }
      return Outcome.retry("handler_failed", Outcome.cut(told(job, thrown)), null);
    }
  }

  private String told(ClaimedJob job, Throwable thrown) {
    try {
      LOG.warn("job {}: the handler failed", job.id(), thrown);
      if (logsStackTrace.getAsBoolean()) {
        job.log().print("\nThe handler failed:\n");
        thrown.printStackTrace(job.log());
      }
      return String.valueOf(thrown.toString());
    } catch (RuntimeException | StackOverflowError wordless) {
      // Its getMessage() is the handler's code too.
      return thrown.getClass().getName();
    }
  }
}
