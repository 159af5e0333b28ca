package dev.agwp.compat.faults.figures;

import dev.agwp.compat.Driver;
import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.JobCalls;
import dev.agwp.compat.faults.callers.KeptDrivers;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.cluster.MortalServer;
import dev.agwp.compat.faults.figures.Goal.Measured;
import dev.agwp.compat.faults.history.History;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** What it costs the others when a worker or a replica dies, and nothing else goes wrong. */
final class Deaths {
  private static final String QUEUE = "orphans";
  private static final Duration BEYOND_LEASE_MAX = Duration.ofSeconds(2);
  private static final int REPLICAS = 3;
  private static final int CALLERS = 8;
  private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(1)).pollInterval(Duration.ofMillis(20));

  private Deaths() {}

  /** One language after the other, each at least once. */
  static List<Measured> ofWorkers(Duration length) {
    List<String> languages = Driver.languages();
    List<Duration> times = new ArrayList<>();
    try (Cluster cluster = Cluster.onPostgres(Collections.nCopies(2, Figure.DEPLOYED), 0);
        Session operator = Session.patient(cluster.uris().get(0));
        KeptDrivers drivers = new KeptDrivers();
        DrivenWorkers workers = new DrivenWorkers(cluster, new History(), QUEUE, languages, drivers, DrivenWorkers.JOBS_AT_ONCE)) {
      long endNanos = System.nanoTime() + length.toNanos();
      while (times.size() < languages.size() || System.nanoTime() < endNanos) {
        times.add(kill(workers, times.size(), operator));
      }
    }
    Collections.sort(times);
    Duration longest = times.get(times.size() - 1);
    return List.of(Goal.CLAIMED_AGAIN.measured(longest.minusSeconds(DrivenWorkers.LEASE_SECONDS).compareTo(BEYOND_LEASE_MAX) <= 0,
        "after %.1f s at most, %.1f s in the middle, with a lease of %d s; %d kills, in %s", longest.toMillis() / 1e3,
        times.get(times.size() / 2).toMillis() / 1e3, DrivenWorkers.LEASE_SECONDS, times.size(), String.join(", ", languages)));
  }

  private static Duration kill(DrivenWorkers workers, int whom, Session operator) {
    SOON.until(() -> workers.held(whom) != null || !operator.post("/v1/jobs", Alone.job(QUEUE).put("max_attempts", JobCalls.MANY_ATTEMPTS)).isOk());
    String jobId = Objects.requireNonNull(workers.held(whom), "a job could not be enqueued");
    workers.kill(whom);
    return SOON.until(() -> workers.claimedAgain(jobId), Objects::nonNull);
  }

  /** At each place of a change and anywhere, each at least once. The next dies when all have found the last again: no call meets two deaths. */
  static List<Measured> ofReplicas(Duration length) {
    MortalServer.Place[] places = MortalServer.Place.values();
    int deaths = 0;
    List<SteadyWorker> callers;
    try (Cluster cluster = Cluster.onPostgres(Collections.nCopies(REPLICAS, MortalServer.program(Duration.ZERO)), 0)) {
      callers = Stream.generate(() -> new SteadyWorker(cluster.uris())).limit(CALLERS).toList();
      try (Crowd crowd = new Crowd(callers.stream())) {
        for (long endNanos = System.nanoTime() + length.toNanos(); deaths <= places.length || System.nanoTime() < endNanos; deaths++) {
          long backNanos = System.nanoTime();
          SOON.until(() -> callers.stream().allMatch(caller -> caller.hasFoundAllSince(backNanos)));
          int place = deaths % (places.length + 1);
          if (place < places.length) {
            cluster.killAt(places[place]);
          } else {
            cluster.replicas().get(deaths % REPLICAS).crash();
          }
        }
      }
    }
    int retriesMax = callers.stream().mapToInt(caller -> caller.retriesMax).max().orElseThrow();
    long refused = callers.stream().mapToLong(caller -> caller.refused).sum();
    return List.of(Goal.ONE_RETRY.measured(retriesMax <= 1 && refused == 0,
        "%d at most; %d deaths, %,d calls repeated at the next replica, %d failed, the slowest took %.1f s", retriesMax, deaths,
        callers.stream().mapToLong(caller -> caller.retried).sum(), refused,
        callers.stream().mapToLong(caller -> caller.longestNanos).max().orElseThrow() / 1e9));
  }
}
