package dev.agwp.server.job.step;

import static dev.agwp.server.problem.ErrorCode.ALREADY_EXISTS;
import static dev.agwp.server.problem.ErrorCode.FAILED_PRECONDITION;
import static dev.agwp.server.problem.ErrorCode.INVALID_ARGUMENT;
import static dev.agwp.server.problem.ErrorCode.NOT_FOUND;
import static dev.agwp.server.problem.ErrorCode.PAYLOAD_TOO_LARGE;
import static java.util.Objects.requireNonNull;

import dev.agwp.server.audit.AuditLog;
import dev.agwp.server.audit.AuditMapper;
import dev.agwp.server.caller.Caller;
import dev.agwp.server.http.message.JsonObject;
import dev.agwp.server.job.LostClaim;
import dev.agwp.server.job.store.JobHeader;
import dev.agwp.server.job.store.JobMapper;
import dev.agwp.server.job.store.StateMapper;
import dev.agwp.server.job.write.JobEvents;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.message.SignalJobRequest;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.Quoted;
import dev.agwp.server.problem.Reason;
import dev.agwp.server.storage.Transaction;
import dev.agwp.spec.audit.Event;
import jakarta.annotation.Nullable;
import java.time.Instant;
import java.util.List;

/** One validated request to send a signal. */
final class SignalSender {
  private static final int MAX_VALUE_BYTES = 64 * 1024;
  private static final int MAX_SIGNALS = 100;
  private static final int MAX_BYTES = 1024 * 1024;

  private final JobWrites writes;
  private final Caller caller;
  private final SignalJobRequest request;
  private final String name;
  private final String value;

  SignalSender(JobWrites writes, Caller caller, SignalJobRequest request) {
    boolean byKey = request.getJobId() == null;
    if ((request.getQueue() != null) != byKey || (request.getUniqueKey() != null) != byKey) {
      throw new ApiException(INVALID_ARGUMENT, "job_id is required, or else both queue and unique_key").at("job_id");
    }
    if (byKey) {
      caller.checkQueue("queue", request.getQueue());
    }
    this.writes = writes;
    this.caller = caller;
    this.request = request;
    name = request.getName();
    value = request.getValue() == null ? "{}" : JsonObject.text("value", request.getValue(), MAX_VALUE_BYTES);
  }

  static ApiException requestIdInUse() {
    return new ApiException(ALREADY_EXISTS, "request_id was used for another signal").at("request_id");
  }

  /** Returns the stored signal. */
  SignalRow send(Transaction tx) {
    SignalMapper signals = SignalMapper.of(tx);
    SignalRow resent = request.getRequestId() == null ? null : signals.findByRequest(caller.principal(), request.getRequestId());
    if (resent != null) {
      if (!isSame(resent)) {
        throw requestIdInUse();
      }
      return resent;
    }
    JobHeader job = lockJob(tx);
    SignalRow earlier = signals.find(job.seq(), name);
    if (earlier != null && isSame(earlier)) {
      return earlier;
    }
    if (job.isFinished()) {
      throw new ApiException(FAILED_PRECONDITION, "job " + job.jobId() + " is " + job.state() + "; only an unfinished job can receive a signal")
          .because(LostClaim.ended(job.state()));
    }
    if (earlier != null) {
      throw new ApiException(ALREADY_EXISTS, "job " + job.jobId() + " already has the signal " + name + ", with another value");
    }
    return store(tx, job);
  }

  private boolean isSame(SignalRow stored) {
    boolean sameJob = request.getJobId() == null ? stored.queue().equals(request.getQueue()) && request.getUniqueKey().equals(stored.uniqueKey())
        : stored.jobId().equals(request.getJobId()) && caller.queues().allow(stored.queue());
    return sameJob && stored.name().equals(name) && JsonObject.same(requireNonNull(stored.value()), value);
  }

  private JobHeader lockJob(Transaction tx) {
    String jobId = request.getJobId() != null ? request.getJobId()
        : JobMapper.of(tx).findByUniqueKeys(List.of(new JobMapper.UniqueKey(request.getQueue(), request.getUniqueKey()))).stream()
            .map(JobMapper.KeyHolder::jobId).findFirst().orElseThrow(this::unknownKey);
    return StateMapper.of(tx).lock(new String[] {jobId}).stream().filter(job -> caller.queues().allow(job.queue())).findFirst()
        .orElseThrow(() -> LostClaim.unknown(tx, jobId));
  }

  private ApiException unknownKey() {
    return new ApiException(NOT_FOUND, "no unfinished job of the queue " + request.getQueue() + " has the unique key "
        + Quoted.text(request.getUniqueKey())).because(Reason.UNKNOWN_JOB);
  }

  private SignalRow store(Transaction tx, JobHeader job) {
    long now = AuditMapper.of(tx).now();
    StepRow step = StepMapper.of(tx).find(job.seq(), name);
    checkStillWaits(job, step, now);
    SignalMapper.Usage usage = SignalMapper.of(tx).usage(job.seq());
    checkLimit(usage.signals() + 1L, MAX_SIGNALS, "signals");
    checkLimit(usage.bytes() + StepRow.bytes(value), MAX_BYTES, "bytes of signal values");
    SignalRow signal = new SignalRow(job.jobId(), job.queue(), request.getUniqueKey(), name, caller.principal(), now, value);
    SignalMapper.of(tx).add(job.seq(), signal, request.getRequestId());
    Event event = JobEvents.signalled(caller, job, name, value, now);
    if (step != null) {
      StepMapper.of(tx).setSignal(step, StepRow.RECEIVED);
    }
    // A job with another run_at waits for something else, such as its next attempt.
    if (step != null && job.is("queued") && Long.valueOf(job.runAt()).equals(step.wakeAt())) {
      writes.changed(tx, StateMapper.of(tx).move(new Long[] {job.seq()}, null, now), woken -> event);
    } else {
      AuditLog.add(tx, event);
    }
    return signal;
  }

  private void checkStillWaits(JobHeader job, @Nullable StepRow step, long now) {
    if (step == null) {
      return;
    }
    if (step.signal() == null) {
      throw step.nameInUse();
    }
    long wakeAt = requireNonNull(step.wakeAt());
    if (step.signal().equals(StepRow.TIMED_OUT) || now >= wakeAt) {
      throw new ApiException(FAILED_PRECONDITION,
          "the wait of job " + job.jobId() + " for the signal " + name + " timed out at " + Instant.ofEpochMilli(wakeAt))
          .because(Reason.SIGNAL_TIMED_OUT);
    }
  }

  private static void checkLimit(long total, int limit, String unit) {
    if (total > limit) {
      throw new ApiException(PAYLOAD_TOO_LARGE, "a job can have at most " + limit + " " + unit);
    }
  }
}
