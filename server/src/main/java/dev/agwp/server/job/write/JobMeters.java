package dev.agwp.server.job.write;

import dev.agwp.server.job.store.Completion;
import dev.agwp.server.job.store.Heartbeat;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.store.OfHolder;
import dev.agwp.server.queue.QueueActivity;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;

/**
 * How long jobs wait and are held, and how near to its end a lease is renewed: by these one chooses how long a lease is (ADR-0045).
 * All by the database's clock. And how many pass, fail or die.
 */
public final class JobMeters {
  /** There may be a queue for each run or customer, and each has some forty series. */
  private static final int QUEUES_MAX = 100;
  /** What no queue can be called. */
  private static final String OTHERS = "*";
  private static final Duration[] BUCKETS =
      LongStream.of(10, 100, 1_000, 5_000, 15_000, 30_000, 60_000, 120_000, 300_000, 900_000, 3_600_000, 14_400_000)
          .mapToObj(Duration::ofMillis)
          .toArray(Duration[]::new);

  private final MeterRegistry metrics;
  private final QueueActivity activity;
  private final Counter expiredLeases;
  private final Map<String, OfQueue> queues = new ConcurrentHashMap<>();

  public JobMeters(MeterRegistry metrics, QueueActivity activity) {
    this.metrics = metrics;
    this.activity = activity;
    expiredLeases = Counter.builder("agwp.leases.expired").description("Expired leases that this server detected").register(metrics);
  }

  private record OfQueue(Timer waited, Timer held, Timer leaseLeft, Counter passed, Counter failed, Counter died) {}

  void claimed(JobRow job) {
    record(of(job.queue()).waited(), job.measuredMs());
  }

  void applied(OfHolder call, JobRow job) {
    if (call instanceof Heartbeat) {
      record(of(job.queue()).leaseLeft(), job.measuredMs());
    } else if (call instanceof Completion) {
      OfQueue queue = of(job.queue());
      boolean passed = job.outcome().equals("passed");
      (passed ? queue.passed() : queue.failed()).increment();
      activity.completed(job.queue(), passed, job.claimedAt() == null ? 0 : Math.max(job.finishedAt() - job.claimedAt(), 0));
      if (job.claimedAt() != null) {
        record(queue.held(), job.finishedAt() - job.claimedAt());
      }
    }
  }

  void leasesExpired(int leases) {
    expiredLeases.increment(leases);
  }

  void died(String queue) {
    of(queue).died().increment();
    activity.died(queue);
  }

  /** A lease that ran out, and that nobody else has claimed, had nothing left. */
  private static void record(Timer timer, long millis) {
    timer.record(Duration.ofMillis(Math.max(millis, 0)));
  }

  private OfQueue of(String queue) {
    OfQueue known = queues.get(queue);
    return known != null ? known : queues.computeIfAbsent(queues.size() < QUEUES_MAX ? queue : OTHERS, this::register);
  }

  private OfQueue register(String queue) {
    return new OfQueue(
        timer("agwp.job.waited", "Time from when a job became claimable until it was claimed", queue),
        timer("agwp.job.held", "Time from the claim of a job to its completion", queue),
        timer("agwp.lease.left", "Time left on the lease of a claim when a heartbeat renewed it", queue),
        outcomes(queue, "passed"),
        outcomes(queue, "failed"),
        Counter.builder("agwp.jobs.died").description("Jobs that became dead on this server").tag("queue", queue).register(metrics));
  }

  private Counter outcomes(String queue, String outcome) {
    return Counter.builder("agwp.job.outcomes").description("Jobs completed on this server").tags("queue", queue, "outcome", outcome)
        .register(metrics);
  }

  private Timer timer(String name, String description, String queue) {
    return Timer.builder(name).description(description).tag("queue", queue).serviceLevelObjectives(BUCKETS).register(metrics);
  }
}
