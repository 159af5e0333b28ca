package dev.agwp.sdk;

import dev.agwp.sdk.model.EnqueueJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.model.Step;
import dev.agwp.sdk.model.WaitInStepRequest;
import dev.agwp.sdk.nullness.NullMarked;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * The steps of one attempt as plain JSON, for clients that convert values themselves, such as the Kotlin SDK. Handlers call {@link ClaimedJob#step},
 * which also documents the errors. Thread-safe.
 */
@NullMarked
public final class JobSteps {
  static final String RECEIVED = "received";
  static final String TIMED_OUT = "timed_out";

  private static final Duration WAIT_MAX = Duration.ofDays(3650);
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._:/@-]{1,128}");
  private static final int CHILDREN_MAX = 1000;
  private static final int BAD_REQUEST = 400;
  private static final int TOO_LARGE = 413;

  private final StepStore store;
  private final UnaryOperator<String> masking;
  private final Set<String> usedNames = ConcurrentHashMap.newKeySet();
  private final List<Runnable> preconditions = new CopyOnWriteArrayList<>();
  private final RunningSteps running = new RunningSteps();
  private final AtomicReference<@Nullable InvalidStepException> fatalError = new AtomicReference<>();

  JobSteps(StepStore store, UnaryOperator<String> masking) {
    this.store = store;
    this.masking = masking;
  }

  /** Returns the steps of the job's attempt. */
  public static JobSteps of(ClaimedJob job) {
    return job.steps();
  }

  /** Adds a check that each step, children call, sleep and wait of this attempt runs first, on the caller's thread. Its exception propagates. */
  public void beforeEach(Runnable precondition) {
    preconditions.add(precondition);
  }

  /** Reserves the name and marks the step as running, until {@link #end}. Blocks while another call may be releasing the claim. */
  public void begin(String name) {
    reserve(name);
    boolean begun = false;
    try {
      running.begin(name);
      throwFatalError();
      begun = true;
    } finally {
      if (!begun) {
        end(name, false);
      }
    }
  }

  /** Ends a step after {@link #begin}. If the step has failed, its name is available again. */
  public void end(String name, boolean succeeded) {
    running.end(name);
    if (!succeeded) {
      release(name);
    }
  }

  /** Makes the job dead with {@code invalid_step} when the handler ends, and returns the exception to throw. */
  public InvalidStepException invalid(String message) {
    return recordFatal(new InvalidStepException("invalid_step", message));
  }

  /** Hides the passwords in URLs and the client's token in the text of an error. */
  public String mask(String text) {
    return masking.apply(text);
  }

  /** Runs the checks of {@link #beforeEach}, validates a name, and marks it as used in this attempt. */
  public void reserve(String name) {
    throwFatalError();
    preconditions.forEach(Runnable::run);
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException("a step name must be 1 to 128 characters of A-Z a-z 0-9 . _ : / @ -, got \"" + name + "\"");
    }
    if (!usedNames.add(name)) {
      throw new IllegalStateException("the step name " + name + " is already used in this attempt; in a loop, add an index or a key to the name");
    }
  }

  /** Makes the name of a failed step available again. */
  public void release(String name) {
    usedNames.remove(name);
  }

  /** Returns the stored JSON object of a step with exact decimals, or null if the step does not exist. */
  public @Nullable Map<String, @Nullable Object> find(String name) {
    Map<String, @Nullable Object> value = findReceived(name);
    return value == null ? null : withExactDecimals(value);
  }

  /** Saves a JSON object unless the step exists, and returns the stored object with exact decimals. */
  public Map<String, @Nullable Object> save(String name, Map<String, @Nullable Object> value) {
    return withExactDecimals(saveReceived(name, value));
  }

  /** Like {@link #find}, with decimals as the client reads them in a payload. */
  @Nullable
  Map<String, @Nullable Object> findReceived(String name) {
    Step step = store.find(name);
    return step == null ? null : valueOf(step);
  }

  /** Like {@link #save}, with decimals as the client reads them in a payload. */
  Map<String, @Nullable Object> saveReceived(String name, Map<String, @Nullable Object> value) {
    ServerLimits.stepViolation(value).ifPresent(violation -> {
      throw notSaved(name, violation);
    });
    return valueOf(saving(name, () -> store.save(name, value)));
  }

  private Step saving(String name, Supplier<Step> call) {
    try {
      return call.get();
    } catch (AgwpException rejected) {
      throw rejected.status() == BAD_REQUEST || rejected.status() == TOO_LARGE ? notSaved(name, rejected.getMessage()) : rejected;
    }
  }

  InvalidStepException notSaved(String name, @Nullable String why) {
    return invalid("step " + name + " was not saved: " + why);
  }

  /**
   * Like {@link ClaimedJob#children}, for callers whose steps are not tied to a thread.
   *
   * @param enclosingSteps the running steps whose functions make this call; it waits for all others
   */
  public List<Job> children(String name, List<EnqueueJobRequest> jobs, Collection<String> enclosingSteps) {
    if (jobs.size() > CHILDREN_MAX) {
      throw new IllegalArgumentException("a step can have at most " + CHILDREN_MAX + " children, got " + jobs.size());
    }
    return releasing(name, enclosingSteps, () -> ChildMatching.inRequestOrder(name, jobs,
        store.children(name, jobs).orElseThrow(() -> invalid("step " + name + " was saved with a value or a wake time, not with children"))));
  }

  /** Like {@link ClaimedJob#sleep}, with the enclosing steps of {@link #children}. */
  public void sleep(String name, Duration duration, Collection<String> enclosingSteps) {
    releasing(name, enclosingSteps, () -> waitIn(waitRequest(name, duration)));
  }

  /** Like {@link ClaimedJob#sleepUntil}, with the enclosing steps of {@link #children}. */
  public void sleepUntil(String name, Instant time, Collection<String> enclosingSteps) {
    // Every past time has the same effect, and the server accepts only a range of years.
    OffsetDateTime until = (time.isBefore(Instant.EPOCH) ? Instant.EPOCH : time).atOffset(ZoneOffset.UTC);
    releasing(name, enclosingSteps, () -> waitIn(new WaitInStepRequest().name(name).until(until)));
  }

  /**
   * Like {@link ClaimedJob#waitForSignal}, with the enclosing steps of {@link #children}.
   *
   * @param decoder converts the signal's JSON object, which has exact decimals, or throws an IllegalArgumentException that omits the value
   */
  public <T extends @Nullable Object> T waitForSignal(String name, Duration timeout, Collection<String> enclosingSteps,
      Function<Map<String, @Nullable Object>, T> decoder) {
    return waitForReceived(name, timeout, enclosingSteps, value -> decoder.apply(withExactDecimals(value)));
  }

  /** Like {@link #waitForSignal}, with decimals as the client reads them in a payload. */
  <T extends @Nullable Object> T waitForReceived(String name, Duration timeout, Collection<String> enclosingSteps,
      Function<Map<String, @Nullable Object>, T> decoder) {
    // The name stays in use after a timeout, so that a loop cannot replay the timeout forever.
    Step step = releasing(name, enclosingSteps, () -> waitIn(waitRequest(name, timeout).signal(true)));
    if (TIMED_OUT.equals(step.getSignal())) {
      throw new SignalTimeoutException(name);
    }
    if (!RECEIVED.equals(step.getSignal())) {
      throw new IllegalStateException("the wait for signal " + name + " ended in the unknown state " + step.getSignal() + "; upgrade the SDK");
    }
    Map<String, @Nullable Object> value = step.getValue();
    try {
      return decoder.apply(value == null ? Map.of() : value);
    } catch (IllegalArgumentException mismatch) {
      throw new InvalidSignalException("signal " + name + " does not fit its type: " + mismatch.getMessage());
    }
  }

  private WaitInStepRequest waitRequest(String name, Duration duration) {
    if (duration.compareTo(WAIT_MAX) > 0) {
      throw notSaved(name, "a wait can last at most " + WAIT_MAX.toDays() + " days");
    }
    long roundedUp = duration.isNegative() ? 0 : duration.plusMillis(1).minusNanos(1).toMillis();
    return new WaitInStepRequest().name(name).durationMilliseconds(roundedUp);
  }

  private Step waitIn(WaitInStepRequest request) {
    Step step = saving(request.getName(), () -> store.waitIn(request));
    if (step.getWakeAt() == null || (step.getSignal() != null) != Boolean.TRUE.equals(request.getSignal())) {
      throw notSaved(request.getName(), "the name is that of another kind of step");
    }
    return step;
  }

  /** Reserves the name, waits for the other running steps, and makes a call that may release the claim. */
  private <T> T releasing(String name, Collection<String> enclosingSteps, Supplier<T> call) {
    reserve(name);
    boolean returned = false;
    try {
      T result = running.release(enclosingSteps, () -> {
        throwFatalError();
        return call.get();
      });
      returned = true;
      return result;
    } catch (InvalidStepException fatal) {
      throw recordFatal(fatal);
    } finally {
      if (!returned) {
        release(name);
      }
    }
  }

  RunningSteps running() {
    return running;
  }

  /** Waits for the running steps, and returns the handler's outcome unless a step has made the job dead. */
  Outcome finish(Outcome outcome) {
    running.awaitAll();
    InvalidStepException fatal = fatalError.get();
    return fatal == null ? outcome : Outcome.giveUp(fatal.reason(), Outcome.cut(mask(String.valueOf(fatal.getMessage()))));
  }

  private InvalidStepException recordFatal(InvalidStepException fatal) {
    fatalError.compareAndSet(null, fatal);
    return fatal;
  }

  private void throwFatalError() {
    InvalidStepException fatal = fatalError.get();
    if (fatal != null) {
      throw fatal;
    }
  }

  @SuppressWarnings("unchecked") // The copy of an object is an object.
  private static Map<String, @Nullable Object> withExactDecimals(Map<String, @Nullable Object> value) {
    return (Map<String, @Nullable Object>) Objects.requireNonNull(ReceivedObject.exact(value));
  }

  private Map<String, @Nullable Object> valueOf(Step step) {
    if (step.getWakeAt() != null) {
      throw invalid("step " + step.getName() + " was saved as a sleep or a wait for a signal, not with a value");
    }
    if (step.getWait()) {
      throw invalid("step " + step.getName() + " was saved with children, not with a value");
    }
    Map<String, @Nullable Object> value = step.getValue();
    return value == null ? Map.of() : value;
  }
}
