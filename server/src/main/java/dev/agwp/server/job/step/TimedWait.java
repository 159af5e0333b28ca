package dev.agwp.server.job.step;

import static dev.agwp.server.job.step.StepRow.RECEIVED;
import static dev.agwp.server.job.step.StepRow.TIMED_OUT;
import static dev.agwp.server.job.step.StepRow.WAITING;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static java.util.Objects.requireNonNull;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.http.message.Timestamps;
import dev.agwp.server.job.store.HolderCall;
import dev.agwp.server.job.store.HolderMapper;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.Release;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.SaveStepResponse;
import dev.agwp.server.message.WaitInStepRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.storage.Transaction;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * A step that sleeps, or waits for a signal until a timeout. The waiting job is an ordinary delayed job, whose {@code run_at} is the wake time.
 *
 * <p>This class and {@link SignalSender} both read the database's clock under the job's row lock, so either the signal or the timeout wins.
 */
final class TimedWait {
  private static final long MAX_DAYS = 3_650;

  private final WaitInStepRequest request;
  private final boolean forSignal;

  /** Throws {@link ApiException} unless the request has exactly one wake time. */
  TimedWait(WaitInStepRequest request) {
    if ((request.getDurationMilliseconds() == null) == (request.getUntil() == null)) {
      throw new ApiException(INVALID_ARGUMENT, "duration_milliseconds or until is required, but not both").at("duration_milliseconds");
    }
    this.request = request;
    forSignal = Boolean.TRUE.equals(request.getSignal());
  }

  boolean isKindOf(StepRow step) {
    return step.wakeAt() != null && (step.signal() != null) == forSignal;
  }

  /** Saves the step once, and releases the claim unless the wait has ended. The transaction must have locked the job through the fencing guard. */
  SaveStepResponse apply(Transaction tx, JobWrites writes, HolderCall call, JobRow job) {
    StepMapper steps = StepMapper.of(tx);
    long now = AuditMapper.of(tx).now();
    StepRow stored = steps.find(job.seq(), request.getName());
    StepRow step = stored == null ? save(tx, call, job, now) : stored;
    if (!isKindOf(step)) {
      throw step.nameInUse();
    }
    long wakeAt = requireNonNull(step.wakeAt());
    boolean undecided = !forSignal || WAITING.equals(step.signal());
    SaveStepResponse response = new SaveStepResponse().step(step.toMessage(steps)).waiting(undecided && now < wakeAt);
    if (response.getWaiting()) {
      List<Release> release = List.of(new Release(call, 0));
      HolderMapper.of(tx).release(release);
      writes.applied(tx, release, Map.of(job.jobId(), steps.delay(job.seq(), wakeAt)));
      steps.markReleased(job, step.name());
    } else if (undecided && forSignal) {
      // Stored, so that a clock that steps back cannot let a signal change what this attempt has seen.
      steps.setSignal(step, TIMED_OUT);
      response.getStep().signal(TIMED_OUT);
    }
    return response;
  }

  private StepRow save(Transaction tx, HolderCall call, JobRow job, long now) {
    StepMapper steps = StepMapper.of(tx);
    String name = request.getName();
    long wakeAt = request.getUntil() == null ? now + request.getDurationMilliseconds() : Timestamps.toMillis(request.getUntil());
    if (wakeAt - now > Duration.ofDays(MAX_DAYS).toMillis()) {
      throw new ApiException(INVALID_ARGUMENT, "until must be at most " + MAX_DAYS + " days from now").at("until");
    }
    int number = steps.usage(job.seq()).steps() + 1;
    StepWriter.checkLimit(number, StepWriter.MAX_STEPS, "steps");
    String signal = !forSignal ? null : SignalMapper.of(tx).find(job.seq(), name) == null ? WAITING : RECEIVED;
    steps.addWait(job, name, number, now, wakeAt, signal);
    String detail = "step=" + name + " wait=" + (forSignal ? "signal" : "sleep") + " wake_at=" + Instant.ofEpochMilli(wakeAt);
    AuditLog.add(tx, JobEvents.stepSaved(call, job.header(), null, detail, now));
    return requireNonNull(steps.find(job.seq(), name));
  }
}
