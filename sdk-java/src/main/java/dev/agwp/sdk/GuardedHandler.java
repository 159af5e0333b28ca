package dev.agwp.sdk;

import dev.agwp.sdk.internal.InvalidResultException;
import java.io.PrintWriter;
import java.io.StringWriter;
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
    return job.steps().finish(run(job));
  }

  private Outcome run(ClaimedJob job) {
    try {
      Outcome outcome = handler.run(job);
      return outcome != null ? outcome.masked(job.steps()::mask) : Outcome.retry("no_outcome", "the handler returned null", null);
    } catch (Throwable thrown) {
      if (job.isWaiting()) {
        // Not a failure, even if the handler has wrapped the signal. The worker discards this outcome.
        return Outcome.retry("waiting_for_children", null, null);
      }
      String message = Outcome.cut(job.steps().mask(log(job, thrown)));
      return thrown instanceof InvalidResultException ? Outcome.giveUp(InvalidResultException.REASON, message)
          : Outcome.retry("handler_failed", message, null);
    }
  }

  /** Logs the error, and returns its message. */
  private String log(ClaimedJob job, Throwable thrown) {
    try {
      StringWriter trace = new StringWriter();
      thrown.printStackTrace(new PrintWriter(trace));
      String masked = job.steps().mask(trace.toString());
      if (masked.contentEquals(trace.getBuffer())) {
        LOG.warn("job {}: the handler failed", job.id(), thrown);
      } else {
        LOG.warn("job {}: the handler failed\n{}", job.id(), masked);
      }
      if (logsStackTrace.getAsBoolean()) {
        job.log().print("\nThe handler failed:\n" + masked);
      }
      return String.valueOf(thrown instanceof InvalidResultException ? thrown.getMessage() : thrown.toString());
    } catch (RuntimeException | StackOverflowError wordless) {
      // Its getMessage() is the handler's code too.
      return thrown.getClass().getName();
    }
  }
}
