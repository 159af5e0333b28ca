package dev.agwp.sdk;

import dev.agwp.sdk.AgwpException.Refusal;
import dev.agwp.sdk.model.AcquireLeaseRequest;
import dev.agwp.sdk.model.Lease;
import dev.agwp.sdk.model.ReleaseLeaseRequest;
import dev.agwp.sdk.model.RenewLeaseRequest;
import dev.agwp.sdk.nullness.NullMarked;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An exclusive lease on files and folders of a repo, renewed at a third of its time from a thread of its own until it is closed or lost.
 *
 * <p>It is lost when the server says so, or when it has expired by this machine's monotonic clock while the server could not be reached,
 * or refused the client's token; until then nobody else gets the paths. A program that was paused may learn that late: only what checks
 * the token is safe from it, as {@link AgwpClient#integrate} does.
 */
@NullMarked
public final class FileLease implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(FileLease.class);
  private static final Duration ANSWER_MAX = Duration.ofSeconds(10);
  /** Longer than a server takes to restart. */
  private static final Duration RELEASE_MAX = Duration.ofSeconds(5);
  /** The connection may have died unnoticed since the last renewal, which leaves time for another. */
  private static final Duration FIRST_RELEASE_MAX = Duration.ofSeconds(2);
  private static final long AGAIN_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(200);
  private static final String LEASE_HELD = "lease_held";
  /** The lease has gone to another. */
  private static final String STALE = "stale_fencing_token";

  private enum State { HELD, LOST, CLOSED }

  private final AgwpClient client;
  private final String holder;
  private final int ttlSeconds;
  private final long graceNanos;
  private final Consumer<String> onLost;
  private final Lease lease;
  private final ScheduledThreadPoolExecutor renewals = new ScheduledThreadPoolExecutor(1, Threads.named("agwp-file-lease"));
  private final LeaseWatch watch = new LeaseWatch(() -> lose("it could not be renewed in time: the request did not complete"));
  private final Object closing = new Object();
  private State state = State.HELD;
  /** When the call was sent that the server last counted the lease from: its time began later, so ours ends first. */
  private long sinceNanos;

  private FileLease(Builder builder, Lease lease, long sinceNanos) {
    client = builder.client;
    holder = builder.holder;
    ttlSeconds = builder.ttlSeconds;
    graceNanos = Math.min(TimeUnit.NANOSECONDS.convert(builder.grace), ttlNanos() / 4);
    onLost = builder.onLost;
    this.lease = lease;
    this.sinceNanos = sinceNanos;
  }

  /**
   * @param holder names this program among those of its principal: 1..128 characters of {@code A-Z a-z 0-9 . _ : / @ -}
   * @param paths 1..1000 files, and folders, which end in a slash
   */
  public static Builder builder(AgwpClient client, String repo, String holder, List<String> paths) {
    return new Builder(client.lenient(), repo, holder, paths);
  }

  /** What a lease is acquired with. */
  public static final class Builder {
    private static final int WAIT_SECONDS_MAX = 60;
    private static final int LATE_RENEWALS_MAX = 3;

    private final AgwpClient client;
    private final String repo;
    private final String holder;
    private final List<String> paths;
    private int ttlSeconds = 60;
    private Duration maxWait = Duration.ZERO;
    private Duration grace = Duration.ZERO;
    private Consumer<String> onLost = why -> {};

    private Builder(AgwpClient client, String repo, String holder, List<String> paths) {
      this.client = client;
      this.repo = repo;
      this.holder = holder;
      this.paths = List.copyOf(paths);
    }

    /** Seconds until the lease expires without a renewal. 1..86400. Defaults to 60. */
    public Builder ttlSeconds(int seconds) {
      ttlSeconds = seconds;
      return this;
    }

    /**
     * How long to wait for what stands in the way; after each minute behind those who came meanwhile. A server that does not answer is
     * waited for 10 seconds longer, and no more than 10 seconds before its first answer. Defaults to 0, which does not wait.
     */
    public Builder maxWait(Duration wait) {
      maxWait = wait;
      return this;
    }

    /**
     * How long this program needs to stop its work. A lease that cannot be renewed is lost so long before it expires, but no longer than a
     * quarter of its time. Defaults to 0.
     *
     * @throws IllegalArgumentException when it is negative
     */
    public Builder grace(Duration toStop) {
      if (toStop.isNegative()) {
        throw new IllegalArgumentException("grace must be 0 or more, got " + toStop);
      }
      grace = toStop;
      return this;
    }

    /**
     * Told once, in words why, when the lease is lost; called on a thread of the SDK, or by {@link FileLease#close}. That neither waits for it nor
     * interrupts it, so it may run when the lease has just been closed. Defaults to nobody.
     */
    public Builder onLost(Consumer<String> listener) {
      onLost = listener;
      return this;
    }

    /**
     * Waits on while the server cannot be reached, as when it is restarted, once it has said what stands in the way.
     *
     * @throws AgwpException with the reason {@code lease_held} when something still stands in the way after the wait; with
     *     {@code stale_fencing_token} when the lease went to another before its answer had come
     * @throws NoAnswerException when no answer came, at most 10 seconds after the wait; a lease that was given all the same expires by itself.
     *     Also when answers take so long that nothing is left of a lease, and when the thread is interrupted: then it asks for a lease that was
     *     on its way, for 2 seconds at most, and gives that back as {@link FileLease#close} does
     */
    public FileLease acquire() {
      long beganNanos = System.nanoTime();
      long untilNanos = beganNanos + TimeUnit.SECONDS.toNanos(Math.min(maxWait.toSeconds(), Integer.MAX_VALUE));
      // One for all its calls: whose answer is lost may have been given the lease.
      String requestId = UUID.randomUUID().toString();
      boolean waits = false;
      boolean sendsNothing = Thread.currentThread().isInterrupted();
      while (true) {
        long leftSeconds = TimeUnit.NANOSECONDS.toSeconds(untilNanos - System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(999));
        // First without a wait: only who was answered knows that there is a server to wait for.
        int waitSeconds = waits ? (int) Math.max(0, Math.min(WAIT_SECONDS_MAX, leftSeconds)) : 0;
        long giveUpNanos = (waits ? untilNanos : beganNanos) + ANSWER_MAX.toNanos();
        FileLease lease;
        try {
          lease = acquire(waitSeconds, requestId, beganNanos, giveUpNanos);
        } catch (AgwpException refused) {
          boolean held = LEASE_HELD.equals(refused.reason()) || STALE.equals(refused.reason());
          boolean away = waits && isAway(refused);
          if (!held && !away || System.nanoTime() - untilNanos >= 0 || away && !client.transport.pause(untilNanos - System.nanoTime())) {
            if (Thread.currentThread().isInterrupted() && !sendsNothing) {
              thoughInterrupted(() -> takeBack(requestId))
                  .ifPresent(why -> LOG.debug("could not release the lease; if one was granted, it will expire: {}", why.getMessage()));
            }
            throw refused;
          }
          waits = true;
          continue;
        }
        return lease.begun();
      }
    }

    private FileLease acquire(int waitSeconds, String requestId, long beganNanos, long giveUpNanos) {
      Lease given = client.within(most(Duration.ofSeconds(waitSeconds).plus(ANSWER_MAX), giveUpNanos)).acquireLease(request(waitSeconds, requestId));
      FileLease lease = new FileLease(this, given, beganNanos);
      // Its answer may have come late, after a wait, or again: since when it is held only a renewal tells, whose answer may be late too.
      for (int renewed = 0; lease.ageNanos() > lease.ttlNanos() / 2 && renewed < LATE_RENEWALS_MAX; renewed++) {
        long sentNanos = System.nanoTime();
        client.within(most(ANSWER_MAX, giveUpNanos)).renewLease(given.getLeaseId(), lease.renewal());
        lease.countsFrom(sentNanos);
      }
      return lease;
    }

    private AcquireLeaseRequest request(int waitSeconds, String requestId) {
      return new AcquireLeaseRequest().repo(repo).holder(holder).paths(paths).ttlSeconds(ttlSeconds).waitSeconds(waitSeconds).requestId(requestId);
    }

    /** The call that was broken off may have been given the lease, which the server names when asked again. Empty when that is given back. */
    private Optional<AgwpException> takeBack(String requestId) {
      try {
        // For one second: where there was none this call may be given one, when nobody waits for its answer any more.
        Lease given = client.once(FIRST_RELEASE_MAX).acquireLease(request(0, requestId).ttlSeconds(1));
        return new FileLease(this, given, System.nanoTime()).release();
      } catch (AgwpException noneOrUnknown) {
        return Optional.of(noneOrUnknown);
      }
    }

    private static Duration most(Duration asked, long giveUpNanos) {
      return Duration.ofNanos(Math.min(asked.toNanos(), giveUpNanos - System.nanoTime()));
    }
  }

  private FileLease begun() {
    if (leftNanos() <= 0) {
      release();
      throw new NoAnswerException(Refusal.unavailable("responses are too slow to keep a lease of " + ttlSeconds
          + " s; request a longer lease"), null);
    }
    renewInTime();
    return this;
  }

  /** As it was given. */
  public Lease lease() {
    return lease;
  }

  /** The number of the lease: a later one of the repo has a larger one. Keep it with what is written elsewhere. */
  public long fencingToken() {
    return lease.getFencingToken();
  }

  /** Whether others may have had the paths. A program that was paused may learn that only by {@link #close}: ask after that too. */
  public synchronized boolean isLost() {
    return state == State.LOST;
  }

  /**
   * Renews no longer and gives the lease back; one that cannot be given back within 5 seconds, in which a server may be restarted, expires
   * by itself, which is logged. Again does nothing, but waits for the first: a process whose shutdown hook closes too must not end before
   * the lease is given back. One that turns out to have gone to another is lost; so is one whose time had run out unnoticed, unless the
   * server takes it back: then nobody had the paths meanwhile.
   */
  @Override
  public void close() {
    // Told outside the lock: a listener may end the program, whose shutdown hook closes too.
    giveBack().ifPresent(onLost);
  }

  /** Answers why the lease was lost, where only this has found that out. */
  private Optional<String> giveBack() {
    synchronized (closing) {
      watch.end();
      boolean hadRunOut = leftNanos() <= 0;
      if (!moves(State.HELD, State.CLOSED)) {
        return Optional.empty();
      }
      renewals.shutdownNow();
      return thoughInterrupted(this::release).flatMap(refused -> notReleased(refused, hadRunOut));
    }
  }

  /** What interrupted the work is not meant for giving back what it held. */
  private static <T> T thoughInterrupted(Supplier<T> givingBack) {
    boolean wasInterrupted = Thread.interrupted();
    try {
      return givingBack.get();
    } finally {
      if (wasInterrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private synchronized boolean moves(State from, State to) {
    boolean wasThere = state == from;
    state = wasThere ? to : state;
    return wasThere;
  }

  /** Empty when the server has taken it back. */
  private Optional<AgwpException> release() {
    ReleaseLeaseRequest request = new ReleaseLeaseRequest().holder(holder).fencingToken(lease.getFencingToken());
    long untilNanos = System.nanoTime() + RELEASE_MAX.toNanos();
    for (Duration most = FIRST_RELEASE_MAX;; most = Duration.ofNanos(untilNanos - System.nanoTime())) {
      try {
        client.within(most).releaseLease(lease.getLeaseId(), request);
        return Optional.empty();
      } catch (AgwpException refused) {
        if (!isAway(refused) || !client.transport.pause(untilNanos - System.nanoTime())) {
          return Optional.of(refused);
        }
      }
    }
  }

  private Optional<String> notReleased(AgwpException refused, boolean hadRunOut) {
    // The clock of a machine that sleeps stands still. A lease that ran out only while it was given back has lasted long enough.
    boolean endedSooner = STALE.equals(refused.reason()) && ageNanos() < ttlNanos();
    if (hadRunOut || endedSooner) {
      moves(State.CLOSED, State.LOST);
      return Optional.of("it ended before it was released: " + refused.getMessage());
    }
    if (hasEnded(refused)) {
      LOG.warn("lease {} on {} ended before it was released: {}", lease.getLeaseId(), lease.getPaths(), refused.getMessage());
    } else {
      LOG.warn("lease {} on {} could not be released and will expire within {} seconds: {}",
          lease.getLeaseId(), lease.getPaths(), ttlSeconds, refused.getMessage());
    }
    return Optional.empty();
  }

  private static boolean hasEnded(AgwpException refused) {
    return "not_found".equals(refused.code()) || "failed_precondition".equals(refused.code());
  }

  private static boolean isAway(AgwpException problem) {
    return problem.mayPass() || Transport.isPageOfProxy(problem);
  }

  private void renew() {
    long sentNanos = System.nanoTime();
    long timeoutNanos = Math.max(AGAIN_NANOS_MIN, Math.min(ttlNanos() / 3, leftNanos()));
    watch.begin(Math.max(AGAIN_NANOS_MIN, leftNanos()));
    try {
      client.once(Duration.ofNanos(timeoutNanos)).renewLease(lease.getLeaseId(), renewal());
    } catch (AgwpException failed) {
      if (hasEnded(failed)) {
        lose(failed.getMessage());
      } else {
        unanswered(failed.getMessage());
      }
      // The watch goes on: a log that nobody reads may hold up this thread.
      return;
    }
    watch.end();
    countsFrom(sentNanos);
    renewInTime();
  }

  private void unanswered(String why) {
    if (isHeld()) {
      LOG.warn("lease {} could not be renewed, retrying: {}", lease.getLeaseId(), why);
    }
    long leftNanos = leftNanos();
    if (leftNanos > 0) {
      renewIn(Math.min(leftNanos, Math.max(AGAIN_NANOS_MIN, ttlNanos() / 10)));
    } else {
      lose("it could not be renewed in time: " + why);
    }
  }

  private void lose(String why) {
    // A renewal that was under way when the lease was closed finds it released: that is no loss.
    if (moves(State.HELD, State.LOST)) {
      // Here and not by close(), which would interrupt the listener. This may be their thread.
      renewals.shutdownNow();
      Thread.interrupted();
      onLost.accept(why);
    }
  }

  private void renewInTime() {
    renewIn(ttlNanos() / 3 - ageNanos());
  }

  private void renewIn(long nanos) {
    if (!isHeld()) {
      return;
    }
    try {
      renewals.schedule(this::renew, Math.max(0, nanos), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException closed) {
      LOG.debug("lease {}: renewals stopped because the lease is closed", lease.getLeaseId());
    }
  }

  private RenewLeaseRequest renewal() {
    return new RenewLeaseRequest().holder(holder).fencingToken(lease.getFencingToken()).ttlSeconds(ttlSeconds);
  }

  private synchronized boolean isHeld() {
    return state == State.HELD;
  }

  private synchronized void countsFrom(long sentNanos) {
    sinceNanos = sentNanos;
  }

  private synchronized long ageNanos() {
    return System.nanoTime() - sinceNanos;
  }

  private long leftNanos() {
    return ttlNanos() - graceNanos - ageNanos();
  }

  private long ttlNanos() {
    return TimeUnit.SECONDS.toNanos(ttlSeconds);
  }
}
