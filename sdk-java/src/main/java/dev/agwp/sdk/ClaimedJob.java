package dev.agwp.sdk;

import com.fasterxml.jackson.core.type.TypeReference;
import dev.agwp.sdk.internal.ValueType;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

/** A job this worker holds. */
@NullMarked
public final class ClaimedJob {
  private final Job job;
  /** Null in a {@link TestJob}. */
  private final @Nullable Claim claim;
  private final OutputStream logSink;
  private final JobSteps steps;
  private @Nullable PrintStream log;
  private volatile JobCodec codec = JobCodec.DEFAULT;
  private volatile boolean typeStrict = true;

  ClaimedJob(Job job, Claim claim) {
    this.job = job;
    this.claim = claim;
    this.logSink = claim.log();
    this.steps = claim.newSteps();
  }

  ClaimedJob(Job job, OutputStream logSink, StepStore store) {
    this.job = job;
    this.claim = null;
    this.logSink = logSink;
    this.steps = new JobSteps(store, text -> Masking.mask(text, null));
  }

  /** The work of a step without a value. */
  @FunctionalInterface
  public interface StepAction {
    /** Does the work. An exception propagates to the handler, and the step is not saved. */
    void run() throws Exception;
  }

  /** The job as it was when claimed. */
  public Job job() {
    return job;
  }

  public String id() {
    return job.getJobId();
  }

  /** What to do; never null. */
  public Map<String, @Nullable Object> payload() {
    return job.getPayload() == null ? Map.of() : job.getPayload();
  }

  /** The time for which a schedule enqueued the job, which retries keep. Null if no schedule enqueued the job. */
  public @Nullable Instant scheduledFor() {
    return job.getScheduledFor() == null ? null : job.getScheduledFor().toInstant();
  }

  /** Which claim of the job this is, counted from 1. */
  public long attempts() {
    return job.getAttempts();
  }

  /**
   * The fencing token of this claim, 1 to 4294967295: larger than that of every earlier claim of the job. The worker sends it with every
   * call; give it to every store you write to for the job, so that a paused worker cannot write over what its successor wrote
   * ({@link FencingGuard}).
   */
  public long fencingToken() {
    return job.getAttempts();
  }

  /**
   * Says how far the work is; sent with the next heartbeat.
   *
   * @param percent 0..100
   * @param message for people, at most 4096 characters; null leaves the last one. U+0000 and half a surrogate pair are sent as U+FFFD
   */
  public void progress(int percent, @Nullable String message) {
    if (percent < 0 || percent > 100) {
      throw new IllegalArgumentException("percent must be 0..100, got " + percent);
    }
    if (message != null && message.length() > Outcome.TEXT_CHARS_MAX) {
      throw new IllegalArgumentException("message must be at most " + Outcome.TEXT_CHARS_MAX + " characters");
    }
    if (claim != null) {
      // The server would refuse each heartbeat, and the claim would be lost by it.
      claim.progress(percent, message == null ? null : Outcome.inCharacters(message));
    }
  }

  /**
   * The log of this attempt, which encodes text as UTF-8. Writes never fail and never wait for the network. The worker uploads the output within a
   * second, and waits up to 25 seconds for the rest before it reports the outcome. If output outruns the upload, the first 5 MiB and the newest 5 MiB
   * are kept. Output is discarded once the handler has returned or the claim is lost. Threads may share the stream, and closing it has no effect.
   */
  public synchronized PrintStream log() {
    if (log == null) {
      log = new PrintStream(logSink, false, StandardCharsets.UTF_8) {
        @Override
        public void close() {
          // The worker ends the log. A handler that closes a writer around this stream can still log afterwards.
        }
      };
    }
    return log;
  }

  /**
   * Returns the stored value of a step. If the step does not exist, calls the function on this thread and saves its result first. The function runs
   * again if the worker crashes before the save, but only one value is ever stored. If the function throws, nothing is saved and the exception
   * propagates. Transient errors of the server are retried for as long as the claim lasts.
   *
   * @param name 1 to 128 characters of {@code A-Z a-z 0-9 . _ : / @ -}, unique within the job
   * @param type the class of the value, which is converted like a payload, may be null, and can have up to 64 KiB of JSON
   * @throws IllegalArgumentException if the name is malformed
   * @throws IllegalStateException if this attempt has already used the name
   * @throws InvalidStepException if the value cannot be stored as it was returned, or the stored value does not fit the type; the job becomes dead
   * @throws LostClaimException if the claim is lost
   * @throws AgwpException if the server rejects the step, or the thread is interrupted
   */
  public <T extends @Nullable Object> T step(String name, Class<T> type, Callable<? extends T> function) throws Exception {
    return typedStep(name, ValueType.of(type), function);
  }

  /** Like {@link #step(String, Class, Callable)}, for a generic type such as {@code new TypeReference<List<String>>() {}}. */
  public <T extends @Nullable Object> T step(String name, TypeReference<T> type, Callable<? extends T> function) throws Exception {
    return typedStep(name, ValueType.of(type), function);
  }

  /** Like {@link #step(String, Class, Callable)}, for work without a value. */
  public void step(String name, StepAction action) throws Exception {
    this.<@Nullable Object>typedStep(name, ValueType.of(Object.class), () -> {
      action.run();
      return null;
    });
  }

  // The value is decoded as T, and is null only if the function returned null.
  @SuppressWarnings({"unchecked", "NullAway"})
  private <T extends @Nullable Object> T typedStep(String name, ValueType type, Callable<? extends T> function) throws Exception {
    return (T) new TypedStep(name, type, codec, job.getQueue()).run(steps, function);
  }

  /**
   * Enqueues child jobs once, and returns them in request order when all have finished, with any outcome. Until then, this call releases the claim
   * without using an attempt, and throws. The handler later runs again from its start, so put earlier work in {@link #step}s. Names, retries and
   * errors are as for a step. The call first waits for the steps that are running on other threads, so those steps must not wait for it.
   *
   * @param jobs 0 to 1,000 requests, for example from {@link JobType#request}, without {@code request_id}, {@code unique_key} or
   *     {@code sequence_key}. Every attempt must request the same queues, types, names and payloads, in any order
   * @throws InvalidStepException if the requests differ from the stored children; the job becomes dead
   * @throws WaitingForChildrenException if a child is unfinished; let it propagate
   */
  public List<Job> children(String name, List<EnqueueJobRequest> jobs) {
    return steps.children(name, jobs, steps.running().onThisThread());
  }

  /**
   * Sleeps without occupying a worker. The first call saves the wake time. Until that time, this call releases the claim and throws, as
   * {@link #children} does, and the handler later runs again from its start. Names, retries and errors are as for a step.
   *
   * @param duration rounded up to milliseconds, at most 3,650 days; a negative duration counts as zero
   * @throws InvalidStepException if the duration is too long, or the job has another kind of step with this name; the job becomes dead
   * @throws WaitingException if the wake time has not come; let it propagate
   */
  public void sleep(String name, Duration duration) {
    steps.sleep(name, duration, steps.running().onThisThread());
  }

  /** Like {@link #sleep}, until a time. A time in the past returns immediately. */
  public void sleepUntil(String name, Instant time) {
    steps.sleepUntil(name, time, steps.running().onThisThread());
  }

  /**
   * Returns the value of the signal with this name, which {@link AgwpClient#signal} sends. Until the signal arrives or the timeout passes, this call
   * behaves like {@link #sleep}. Every attempt sees the same value, or the same timeout.
   *
   * @param type the class of the value, which is converted like a result
   * @throws SignalTimeoutException if the timeout passed first; if the handler does not catch it, the job becomes dead
   * @throws InvalidSignalException if the value does not fit the type; if the handler does not catch it, the job becomes dead
   * @throws WaitingException if the wait has not ended; let it propagate
   */
  public <T> T waitForSignal(String name, Duration timeout, Class<T> type) {
    return typedSignal(name, timeout, ValueType.of(type));
  }

  /** Like {@link #waitForSignal(String, Duration, Class)}, for a generic type such as {@code new TypeReference<List<String>>() {}}. */
  public <T> T waitForSignal(String name, Duration timeout, TypeReference<T> type) {
    return typedSignal(name, timeout, ValueType.of(type));
  }

  /** Like {@link #waitForSignal(String, Duration, Class)}, for a signal whose value does not matter, such as an approval. */
  public void waitForSignal(String name, Duration timeout) {
    steps.waitForReceived(name, timeout, steps.running().onThisThread(), value -> value);
  }

  @SuppressWarnings("unchecked") // The value is decoded as T.
  private <T> T typedSignal(String name, Duration timeout, ValueType type) {
    return (T) steps.<Object>waitForReceived(name, timeout, steps.running().onThisThread(), json -> {
      Object value = codec.unwrap("signal", json, type);
      if (value == null) {
        throw new IllegalArgumentException("signal.value is null");
      }
      return value;
    });
  }

  JobSteps steps() {
    return steps;
  }

  boolean isWaiting() {
    return claim != null && claim.isWaiting();
  }

  /** Sets the codec of step values to that of the job's type. */
  void setCodec(JobCodec typeCodec) {
    codec = typeCodec;
  }

  /** True once somebody else may work on the job: stop, and touch nothing outside any more. */
  public boolean isLost() {
    return claim != null && (claim.isLost() || claim.isWaiting());
  }

  /** False once a router has passed this job to the handler of a job type that is not strict. */
  boolean isTypeStrict() {
    return typeStrict;
  }

  void setTypeStrict(boolean strict) {
    typeStrict = strict;
  }
}
