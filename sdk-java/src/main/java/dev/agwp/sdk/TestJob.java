package dev.agwp.sdk;

import dev.agwp.sdk.internal.DecodingRules;
import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.SequenceMode;
import dev.agwp.sdk.model.SignalJobRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A claimed job for unit tests of handlers. It needs no server, its claim is never lost, and its steps are kept in memory. */
@NullMarked
public final class TestJob {
  private static final Logger LOG = LoggerFactory.getLogger(TestJob.class);
  private static final long MAX_ATTEMPTS_DEFAULT = 5;
  private static final long MAX_ATTEMPTS_IN_MODE_WAIT = 14;

  private final ByteArrayOutputStream log = new ByteArrayOutputStream();
  private final ClaimedJob claimed;
  private final MemorySteps steps;
  /** Null leaves the choice to the job type. */
  private @Nullable Boolean strict;

  /**
   * A sleep that the test job has skipped.
   *
   * @param duration the argument of {@link ClaimedJob#sleep}, rounded up to milliseconds, or null
   * @param until the argument of {@link ClaimedJob#sleepUntil}, or null
   */
  public record Sleep(String name, @Nullable Duration duration, @Nullable Instant until) {}

  private TestJob(Job job, MemorySteps steps) {
    this.steps = steps;
    claimed = new ClaimedJob(job, log, steps);
  }

  /**
   * Returns the first claim of the requested job, held by the principal {@code test} and the worker {@code test}. The payload passes through JSON, as
   * it does on its way to a worker.
   *
   * @throws IllegalArgumentException if the payload cannot be written as JSON
   */
  public static TestJob of(EnqueueJobRequest request) {
    Job job = queued(request);
    return new TestJob(job.state(JobState.CLAIMED).attempts(1L).claimedBy("test|test").claimedAt(job.getCreatedAt()),
        new MemorySteps(job.getJobId()));
  }

  /** Returns the job that a server would create for the request. */
  static Job queued(EnqueueJobRequest request) {
    OffsetDateTime now = OffsetDateTime.now(ZoneOffset.UTC);
    boolean inModeWait = request.getSequenceKey() != null && (request.getSequenceMode() == null || request.getSequenceMode() == SequenceMode.WAIT);
    Job job = new Job().jobId(UUID.randomUUID().toString()).state(JobState.QUEUED).priority(0).attempts(0L)
        .maxAttempts(inModeWait ? MAX_ATTEMPTS_IN_MODE_WAIT : MAX_ATTEMPTS_DEFAULT).runAt(now).createdAt(now).updatedAt(now);
    try {
      return ExactDecimals.JSON.readerForUpdating(job).readValue(Transport.JSON.writeValueAsBytes(request));
    } catch (IOException unwritable) {
      throw new IllegalArgumentException(DecodingRules.describeUnwritable("request", unwritable));
    }
  }

  /** The handler's argument. Change other fields before the run, as in {@code claimed().job().attempts(3L)}. */
  public ClaimedJob claimed() {
    return claimed;
  }

  /** Same as {@code strict(true)}. */
  public TestJob strict() {
    return strict(true);
  }

  /** Whether {@link #run} fails for what the server would reject. Defaults to true, unless the handler's job type is not strict. Returns this job. */
  public TestJob strict(boolean enabled) {
    strict = enabled;
    return this;
  }

  /**
   * Supplies the outcomes of the job's children. {@link ClaimedJob#children} runs this handler or router once for each child, in request order, and
   * returns without waiting. A child whose outcome is neither passed nor failed is dead. Returns this job.
   */
  public TestJob withChildren(JobHandler handler) {
    steps.runChildrenWith(handler);
    return this;
  }

  /**
   * Supplies a signal, as {@link AgwpClient#signal} sends it. A wait for a signal that is not supplied times out immediately. Returns this job.
   *
   * @throws IllegalArgumentException if the server would reject the value
   */
  public TestJob withSignal(String name, @Nullable Object value) {
    return withSignal(JobCodec.DEFAULT.signal(name, value));
  }

  /** Like {@link #withSignal(String, Object)}, for the name and the value of a request, such as one from {@link JobType#signal}. */
  public TestJob withSignal(SignalJobRequest signal) {
    steps.supply(signal);
    return this;
  }

  /** Sets {@link ClaimedJob#scheduledFor}. Returns this job. */
  public TestJob scheduledFor(Instant time) {
    claimed.job().scheduledFor(time.atOffset(ZoneOffset.UTC));
    return this;
  }

  /** The sleeps of all attempts, in order and each once. A test job skips every sleep. */
  public List<Sleep> sleeps() {
    return steps.sleeps();
  }

  /** Returns the next claim of this job, which has an empty log and finds the steps and children of the earlier claims. */
  public TestJob nextAttempt() {
    Job job = VerbatimDecimals.JSON.convertValue(claimed.job(), Job.class);
    TestJob next = new TestJob(job.payload(claimed.job().getPayload()).attempts(claimed.attempts() + 1), steps);
    next.strict = strict;
    return next;
  }

  /**
   * Runs a handler on this thread, and returns the outcome that a worker would report: an exception becomes a retry with {@code handler_failed}.
   *
   * @throws AssertionError if the server would reject the payload or the outcome, for example for a result over 256 KiB or a string with U+0000. A
   *     job that is not {@link #strict(boolean) strict} logs a warning instead
   */
  public Outcome run(JobHandler handler) {
    Outcome outcome = new GuardedHandler(handler, () -> false).outcome(claimed);
    ServerLimits.violation(claimed.payload(), outcome).ifPresent(violation -> {
      if (strict == null ? claimed.isTypeStrict() : strict) {
        throw new AssertionError(violation);
      }
      LOG.warn(violation);
    });
    return ServerLimits.withStorableResult(outcome);
  }

  /** Everything that has been written to the job's log. */
  public String log() {
    return log.toString(StandardCharsets.UTF_8);
  }
}
