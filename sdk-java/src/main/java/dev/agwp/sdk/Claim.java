package dev.agwp.sdk;

import dev.agwp.sdk.model.HeartbeatJobRequest;
import dev.agwp.sdk.model.Job;
import dev.agwp.sdk.nullness.Nullable;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One claim from when it was given until it is ended or lost. Heartbeats at a third of the lease; when the server cannot be reached
 * the claim is kept until its lease has run out by this machine's own monotonic clock, which counts the first from when the answer came.
 */
final class Claim {
  private static final Logger LOG = LoggerFactory.getLogger(Claim.class);
  private static final long AGAIN_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(200);

  private enum State { HELD, ENDING, ENDED, LOST, WAITING }

  private final AgwpClient client;
  private final Job job;
  private final String label;
  private final long leaseNanos;
  private final Heartbeats heartbeats;
  private final ThrottledWarning unreachable;
  private final LeaseWatch watch = new LeaseWatch(this::runOut);
  private final long receivedNanos = System.nanoTime();
  private final LogUploader log;
  private State state = State.HELD;
  private boolean cancelled;
  private Future<?> timeout;
  private String whyLost;
  private Thread runner;
  private boolean handlerStopped;
  private final List<Runnable> onLost = new ArrayList<>();
  private long leaseEndsNanos;
  private long dueNanos;
  private Future<?> next;
  private Integer percent;
  private String message;
  /** The number of calls in flight that may release this claim to wait. */
  private int waitCalls;
  /** Why the server rejected another call meanwhile. */
  private @Nullable String deferredLoss;

  Claim(AgwpClient client, Job job, String label, int leaseSeconds, Heartbeats heartbeats, ThrottledWarning unreachable) {
    this.client = client;
    this.job = job;
    this.label = label;
    this.leaseNanos = TimeUnit.SECONDS.toNanos(leaseSeconds);
    this.heartbeats = heartbeats;
    this.unreachable = unreachable;
    this.leaseEndsNanos = receivedNanos + leaseNanos;
    this.log = new LogUploader(client, job, label, this::nanosUntilTimeout);
  }

  /** @param atOnce when the claim may be older than its answer, because that came late */
  synchronized void start(boolean atOnce) {
    schedule(atOnce ? 0 : leaseNanos / 3);
    if (job.getTimeoutSeconds() != null) {
      timeout = runIn(nanosUntilTimeout(), this::timeOut);
    }
  }

  /** Schedules a task that does not block. Returns null, and never runs the task, if the worker is closed. */
  Future<?> runIn(long nanos, Runnable task) {
    try {
      return heartbeats.runIn(nanos, task);
    } catch (RejectedExecutionException workerClosed) {
      LOG.debug("job {}: timer not set because the worker is closed", job.getJobId());
      return null;
    }
  }

  /** Counted from the arrival of the claim, so the server ends the attempt first. {@code Long.MAX_VALUE} if the job has no timeout. */
  private long nanosUntilTimeout() {
    Integer seconds = job.getTimeoutSeconds();
    return seconds == null ? Long.MAX_VALUE : TimeUnit.SECONDS.toNanos(seconds) - (System.nanoTime() - receivedNanos);
  }

  /** Returns the time since the worker received the claim. */
  long ageNanos() {
    return System.nanoTime() - receivedNanos;
  }

  LogUploader log() {
    return log;
  }

  JobSteps newSteps() {
    JobSteps steps = new JobSteps(new ServerSteps(client, this), client.transport::mask);
    onLost(steps.running()::claimLost);
    return steps;
  }

  /** Precedes a call that may release the claim. Until {@link #endWait}, a rejected heartbeat may only mean that the call has succeeded. */
  synchronized void beginWait() {
    waitCalls++;
  }

  /** @param released whether the server has released the claim to wait */
  void endWait(boolean released) {
    String why;
    synchronized (this) {
      waitCalls--;
      if (released && state == State.HELD) {
        end();
        state = State.WAITING;
      }
      why = waitCalls == 0 ? deferredLoss : null;
    }
    if (why != null) {
      lose(why);
    }
  }

  /** Whether the claim was released to wait for children, a time or a signal, so that nothing is reported. */
  synchronized boolean isWaiting() {
    return state == State.WAITING;
  }

  /** Loses the claim because the server rejected a call on it, unless a call in flight turns out to have released the claim. */
  void loseByRejection(@Nullable String reason, String why) {
    synchronized (this) {
      rejected(reason);
      if (waitCalls > 0) {
        deferredLoss = why;
        return;
      }
    }
    lose(why);
  }

  /** Records the reason for which the server rejected a call on this claim. The reason may be null. */
  synchronized void rejected(@Nullable String reason) {
    cancelled |= "job_cancelled".equals(reason);
  }

  /** Whether the job was cancelled, and its queue may keep the job's concurrency key until this worker has stopped. */
  synchronized boolean mayKeepConcurrencyKey() {
    return cancelled && job.getConcurrencyKey() != null;
  }

  /** Names the thread of the handler, to be interrupted should the claim be lost; null once the handler has returned. */
  synchronized void runsOn(Thread thread) {
    runner = thread;
    if (handlerStopped) {
      stopHandler();
    }
  }

  /** Runs an action that does not block when the claim is lost, or immediately if it is lost already. */
  synchronized void onLost(Runnable action) {
    onLost.add(action);
    if (state == State.LOST) {
      action.run();
    }
  }

  /** Interrupts the handler, also if it has yet to start. */
  synchronized void stopHandler() {
    handlerStopped = true;
    if (runner != null) {
      runner.interrupt();
    }
  }

  Job job() {
    return job;
  }

  String label() {
    return label;
  }

  /** The number of this claim: a later claim of the job, though by a worker of the same label, has a larger one. */
  long fencingToken() {
    return job.getAttempts();
  }

  boolean isLastAttempt() {
    // An old server has no attempts_used.
    long used = job.getAttemptsUsed() == null ? job.getAttempts() : job.getAttemptsUsed();
    return job.getMaxAttempts() != null && used >= job.getMaxAttempts();
  }

  synchronized void progress(int newPercent, String newMessage) {
    percent = newPercent;
    message = newMessage == null ? message : newMessage;
  }

  /** Whether a handler may start. It reads the clock, because after a pause of the process no timer may have fired yet. */
  boolean mayStart() {
    if (hasLeaseExpired()) {
      lose("its lease expired before its handler could start");
    }
    return !isLost();
  }

  private synchronized boolean hasLeaseExpired() {
    return leaseEndsNanos - System.nanoTime() <= 0;
  }

  private void timeOut() {
    lose("it exceeded its timeout of " + job.getTimeoutSeconds() + " s");
  }

  synchronized boolean isLost() {
    return state == State.LOST;
  }

  synchronized String whyLost() {
    return whyLost;
  }

  /**
   * Says that the outcome is about to be reported. False when the claim was lost before: nothing is to be reported then. From now on the
   * answer to the report tells whether it is lost; heartbeats only keep it until then, see {@link #end}.
   */
  synchronized boolean beginEnd() {
    if (state == State.LOST) {
      return false;
    }
    state = State.ENDING;
    return true;
  }

  /** Ends the heartbeats: what became of the report is known, or will not be. */
  synchronized void end() {
    state = State.ENDED;
    cancelHeartbeat();
    watch.end();
    stopBackgroundWork();
  }

  private void stopBackgroundWork() {
    heartbeats.forget(this);
    log.stop();
    if (timeout != null) {
      timeout.cancel(false);
    }
  }

  /** There is none before the first, and none for a claim that came when the worker had closed. */
  private void cancelHeartbeat() {
    if (next != null) {
      next.cancel(false);
    }
  }

  private boolean isKept() {
    return state == State.HELD || state == State.ENDING;
  }

  synchronized boolean isDueWithin(long nanos) {
    return dueNanos - System.nanoTime() <= nanos;
  }

  /** How long a heartbeat may take that is sent now, so that it can be sent again before the lease runs out. */
  synchronized long timeoutNanos() {
    return Math.max(AGAIN_NANOS_MIN, Math.min(leaseNanos / 3, leaseEndsNanos - System.nanoTime()));
  }

  /** What is to be sent now; nothing once the claim has ended. */
  synchronized Optional<HeartbeatJobRequest> heartbeat() {
    if (!isKept()) {
      return Optional.empty();
    }
    watch.begin(Math.max(AGAIN_NANOS_MIN, leaseEndsNanos - System.nanoTime()));
    return Optional.of(new HeartbeatJobRequest().worker(label).fencingToken(fencingToken())
        .leaseSeconds((int) TimeUnit.NANOSECONDS.toSeconds(leaseNanos)).progress(percent).statusMessage(message).omitPayload(true));
  }

  /** Sends a heartbeat for this claim alone. */
  void beat() {
    heartbeat().ifPresent(heartbeat -> {
      long sentNanos = System.nanoTime();
      try {
        client.once(Duration.ofNanos(timeoutNanos())).heartbeatJob(job.getJobId(), heartbeat);
        kept(sentNanos);
      } catch (LostClaimException lost) {
        loseByRejection(lost.reason(), lost.getMessage());
      } catch (AgwpException unknown) {
        unanswered(unknown);
      }
    });
  }

  // From before the call: the server's lease began later, so this one ends first.
  synchronized void kept(long sentNanos) {
    leaseEndsNanos = sentNanos + leaseNanos;
    schedule(leaseNanos / 3 - (System.nanoTime() - sentNanos));
  }

  /** A heartbeat of which nobody says that it got through is sent again while the lease runs; a server that asks for time gets half at most. */
  void unanswered(AgwpException problem) {
    unreachable.log(problem.getMessage());
    synchronized (this) {
      long leftNanos = leaseEndsNanos - System.nanoTime();
      if (leftNanos > 0) {
        long askedNanos = Math.min(TimeUnit.MILLISECONDS.toNanos(Transport.retryAfterMs(problem)), leftNanos / 2);
        schedule(Math.min(leftNanos, Math.max(askedNanos, Math.max(AGAIN_NANOS_MIN, leaseNanos / 10))));
        return;
      }
    }
    runOut();
  }

  private void runOut() {
    lose("its lease expired while the server was unreachable");
  }

  void lose(String why) {
    watch.end();
    synchronized (this) {
      // A heartbeat that was under way when the claim ended finds it ended: that is no loss.
      if (state != State.HELD) {
        return;
      }
      state = State.LOST;
      whyLost = why;
      stopBackgroundWork();
      onLost.forEach(Runnable::run);
      stopHandler();
    }
  }

  // Called with the monitor held.
  private void schedule(long nanos) {
    watch.end();
    if (!isKept()) {
      return;
    }
    // It may have gone with the heartbeat of another claim, before its own time came.
    cancelHeartbeat();
    dueNanos = System.nanoTime() + nanos;
    try {
      next = heartbeats.sendIn(nanos, this);
    } catch (RejectedExecutionException workerClosed) {
      LOG.debug("job {}: heartbeats stopped because the worker is closed", job.getJobId());
    }
  }
}
