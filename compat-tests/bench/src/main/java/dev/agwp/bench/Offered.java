package dev.agwp.bench;

import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.Claimed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * What is asked of a server under overload: enqueues and claims in turn, and a completion of each job that was claimed. Beside them a few holders
 * keep short leases, and a supervisor probes.
 */
final class Offered {
  static final int HOLDERS = 20;
  static final int LEASE_SECONDS = 3;

  private static final int CALLERS = 64;
  /** Each holder sends one a second, and with every other a probe goes out. */
  private static final long HEARTBEAT_EVERY_NANOS = Duration.ofSeconds(1).toNanos() / HOLDERS;
  /** So that answers are read while the load is behind its time. */
  private static final int SENT_AT_ONCE_MAX = 256;
  private static final int UNAVAILABLE = 503;
  private static final double MILLION = 1e6;
  /** Claims of one name are written one after the other: then that would be the limit, and not the processor. */
  private static final int WORKERS = 1_000;

  private final OpenCalls calls;
  private final List<Claimed> held;
  private long heartbeatDueNanos = System.nanoTime();
  private long heartbeats;
  private long sent;
  private int leasesLost;
  private long lastRefusalNanos = System.nanoTime();
  private Tally tally = new Tally();

  /** What became of a call. A failure is whatever is neither done nor, of an enqueue or a claim, refused with Retry-After. */
  enum Kind {
    SERVED, REFUSED, OF_HOLDER, PROBE, FAILED
  }

  /** The answers of some seconds. Each counts from when its call was due, so also what the load itself was late. */
  static final class Tally {
    private final Map<Kind, List<Double>> ms = new EnumMap<>(Kind.class);
    private final long begunNanos = System.nanoTime();
    private double seconds;
    private int sent;

    double sentPerSecond() {
      return sent / seconds;
    }

    int count(Kind kind) {
      return ms.getOrDefault(kind, List.of()).size();
    }

    double perSecond(Kind kind) {
      return count(kind) / seconds;
    }

    /** In which so many of 100 were answered; no number where there was none. */
    double ms(Kind kind, int percent) {
      return ms.getOrDefault(kind, List.of()).stream().sorted().skip((long) count(kind) * percent / 100).findFirst().orElse(Double.NaN);
    }
  }

  /** @param held jobs of the queue {@code held}, which {@code holder} has claimed */
  Offered(OpenCalls calls, List<Claimed> held) {
    this.calls = calls;
    this.held = held;
  }

  /** With callers that each wait for their answer: what is served then is what can be. */
  Tally asFastAsServed(int seconds) throws IOException {
    tally = new Tally();
    while (goesOn(seconds)) {
      while (calls.open() < CALLERS) {
        enqueueOrClaim(System.nanoTime());
      }
      calls.listen();
    }
    return tally;
  }

  /** Whatever is answered. */
  Tally atRate(double perSecond, int seconds) throws IOException {
    tally = new Tally();
    long everyNanos = (long) (Duration.ofSeconds(1).toNanos() / perSecond);
    long dueNanos = tally.begunNanos;
    while (goesOn(seconds)) {
      for (int i = 0; i < SENT_AT_ONCE_MAX && dueNanos - System.nanoTime() <= 0; i++) {
        enqueueOrClaim(dueNanos);
        dueNanos += everyNanos;
      }
      calls.listen();
    }
    return tally;
  }

  /** How often a claim was given a job of the holders. */
  int leasesLost() {
    return leasesLost;
  }

  long lastRefusalNanos() {
    return lastRefusalNanos;
  }

  private boolean goesOn(int seconds) throws IOException {
    for (; heartbeatDueNanos - System.nanoTime() <= 0; heartbeatDueNanos += HEARTBEAT_EVERY_NANOS) {
      Claimed job = held.get((int) (heartbeats++ % HOLDERS));
      calls.post("/v1/jobs/" + job.id() + "/heartbeat",
          "{\"worker\":\"holder\",\"lease_seconds\":" + LEASE_SECONDS + ",\"fencing_token\":" + job.token() + "}",
          noted(Kind.OF_HOLDER, heartbeatDueNanos));
      if (heartbeats % 2 == 0) {
        calls.get(heartbeats % 4 == 0 ? "/healthz" : "/readyz", noted(Kind.PROBE, heartbeatDueNanos));
      }
    }
    tally.seconds = (System.nanoTime() - tally.begunNanos) / 1e9;
    return tally.seconds < seconds;
  }

  private void enqueueOrClaim(long dueNanos) throws IOException {
    tally.sent++;
    if (sent++ % 2 == 0) {
      calls.post("/v1/jobs", Agwp.enqueueing("q"), noted(Kind.SERVED, dueNanos));
      return;
    }
    String worker = "w" + sent / 2 % WORKERS;
    calls.post("/v1/jobs/claim", "{\"queues\":[\"held\",\"q\"],\"worker\":\"" + worker + "\",\"lease_seconds\":600}", (status, answer) -> {
      noted(Kind.SERVED, dueNanos).with(status, answer);
      for (Claimed job : Claimed.in(answer)) {
        leasesLost += answer.contains("\"queue\":\"held\"") ? 1 : 0;
        calls.post("/v1/jobs/" + job.id() + "/complete", Agwp.completion(worker, job), noted(Kind.OF_HOLDER, System.nanoTime()));
      }
    });
  }

  private OpenCalls.Answered noted(Kind whenDone, long dueNanos) {
    return (status, answer) -> {
      Kind kind = status / 100 == 2 ? whenDone
          : whenDone == Kind.SERVED && status == UNAVAILABLE && answer.contains("\r\nRetry-After: ") ? Kind.REFUSED : Kind.FAILED;
      if (kind == Kind.FAILED) {
        System.out.println("a call that was to be " + whenDone + " got " + (status == OpenCalls.NO_ANSWER ? "no answer" : answer));
      } else if (kind == Kind.REFUSED) {
        lastRefusalNanos = System.nanoTime();
      }
      tally.ms.computeIfAbsent(kind, any -> new ArrayList<>()).add((System.nanoTime() - dueNanos) / MILLION);
    };
  }
}
