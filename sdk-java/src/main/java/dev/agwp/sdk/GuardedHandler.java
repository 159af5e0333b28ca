package dev.agwp.sdk;

import dev.agwp.sdk.internal.InvalidResultException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The worker's boundary: whatever a handler throws ends its attempt, never its thread, and never in silence. */
final class GuardedHandler {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  /** The exceptions that make the job dead, because a retry would throw them again. */
  private static final Map<Class<?>, String> FATAL_REASONS = Map.of(InvalidResultException.class, InvalidResultException.REASON,
      SignalTimeoutException.class, "signal_timeout", InvalidSignalException.class, "invalid_signal");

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
        // Not a failure, even if the handler has wrapped the WaitingException. The worker discards this outcome.
        return Outcome.retry("waiting", null, null);
      }
      String message = Outcome.cut(job.steps().mask(log(job, thrown)));
      String reason = FATAL_REASONS.get(thrown.getClass());
      return reason != null ? Outcome.giveUp(reason, message) : Outcome.retry("handler_failed", message, null);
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
      return String.valueOf(FATAL_REASONS.containsKey(thrown.getClass()) ? thrown.getMessage() : thrown.toString());
    } catch (RuntimeException | StackOverflowError wordless) {
      // Its getMessage() is the handler's code too.
      return thrown.getClass().getName();
    }
  }
}
