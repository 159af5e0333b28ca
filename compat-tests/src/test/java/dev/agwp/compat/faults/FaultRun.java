package dev.agwp.compat.faults;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.Troubles.Trouble;
import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.JobCalls;
import dev.agwp.compat.faults.callers.KeptDrivers;
import dev.agwp.compat.faults.callers.LastLook;
import dev.agwp.compat.faults.callers.LeaseCalls;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.history.AuditCheck;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.History;
import dev.agwp.compat.faults.history.HistoryCheck;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Callers of all kinds on a cluster in which things go wrong, and what a checker says of all that they were told. */
public final class FaultRun {
  private static final int CALLERS_A_TEAM = 8;

  private final Cluster cluster;
  private final long seed;
  private final Duration patience;
  private final History history = new History();
  private final List<Team> teams;
  private final String workersQueue;
  private volatile boolean over;

  /** With one team of callers. */
  public FaultRun(Cluster cluster, long seed) {
    this(cluster, seed, 1);
  }

  /** @param seed no other run on the same cluster has it, and all of them have as many teams */
  FaultRun(Cluster cluster, long seed, int teamCount) {
    this(cluster, seed, teamCount, Session.PATIENCE);
  }

  /** @param patience for how long each second caller waits for an answer; the others give up soon, and go on at another replica */
  public FaultRun(Cluster cluster, long seed, int teamCount, Duration patience) {
    this.patience = patience;
    this.cluster = cluster;
    this.seed = seed;
    teams = LongStream.range(seed * teamCount, (seed + 1) * teamCount).mapToObj(i -> new Team(new JobCalls(i), new LeaseCalls(i))).toList();
    workersQueue = DrivenWorkers.QUEUES + seed;
  }

  /** Callers who are about the same jobs and leases. */
  private record Team(JobCalls jobs, LeaseCalls leases) {}

  /**
   * What came of a run.
   *
   * @param troubles that were made
   * @param faults what no server that keeps its promises does
   */
  public record Result(History history, List<Trouble> troubles, List<String> faults) {}

  /** @param languages of the workers that take part */
  public Result run(List<Fault> plan, Duration length, List<String> languages) throws InterruptedException, IOException {
    try (KeptDrivers drivers = new KeptDrivers()) {
      return run(plan, length, languages, drivers);
    }
  }

  /** @param drivers of those workers, as far as an earlier run has left them */
  public Result run(List<Fault> plan, Duration length, List<String> languages, KeptDrivers drivers) throws InterruptedException, IOException {
    return judge(languages, drivers, (workers, operator) -> setUpon(workers, plan, length));
  }

  /** Lasts until each fault of the plan has come and gone, however long a server takes to start. */
  Result runToItsEnd(List<Fault> plan, List<String> languages) throws InterruptedException, IOException {
    return run(plan, null, languages);
  }

  /** What happens in a run. */
  interface Scene {
    List<Trouble> play(DrivenWorkers workers, Session operator) throws InterruptedException;

    default int jobsOfAWorker() {
      return DrivenWorkers.JOBS_AT_ONCE;
    }
  }

  /** @param scene in which the workers are left in the end */
  Result judge(List<String> languages, KeptDrivers drivers, Scene scene) throws InterruptedException, IOException {
    try (Session operator = new Session(cluster.uris(), history, seed)) {
      AuditCheck audit = new AuditCheck(operator, languages);
      try (DrivenWorkers workers = new DrivenWorkers(cluster, history, workersQueue, languages, drivers, scene.jobsOfAWorker())) {
        List<Trouble> made = scene.play(workers, operator);
        List<String> faults = new ArrayList<>(new LastLook(operator, history, cluster.archive()).faults());
        faults.addAll(new HistoryCheck(history).faults());
        long endNanos = History.nowNanos();
        faults.addAll(audit.faults(history, endNanos, lastJob(operator)));
        return new Result(history, made, faults);
      }
    }
  }

  /** @param length null for as long as the plan takes */
  private List<Trouble> setUpon(DrivenWorkers workers, List<Fault> plan, Duration length) throws InterruptedException {
    List<Thread> callers = IntStream.range(0, callerCount()).mapToObj(i -> new Thread(() -> call(i), "caller-" + i)).toList();
    try {
      callers.forEach(Thread::start);
      Troubles troubles = new Troubles(cluster, workers, plan);
      try (troubles) {
        if (length == null) {
          troubles.awaitAll();
        } else {
          TimeUnit.NANOSECONDS.timedJoin(callers.get(0), length.toNanos());
        }
      }
      return troubles.made();
    } finally {
      workers.leave();
      over = true;
      for (Thread caller : callers) {
        caller.join();
      }
    }
  }

  private int callerCount() {
    return teams.size() * CALLERS_A_TEAM;
  }

  private String lastJob(Session operator) {
    Call call = enqueueForWorkers(operator);
    return call.isOk() ? call.told("job_id") : lastJob(operator);
  }

  private void call(int number) {
    try (Session caller = new Session(cluster.uris(), history, seed * callerCount() + number, number % 2 == 0 ? patience : Session.PATIENCE)) {
      while (!over) {
        step(caller, teams.get(number / CALLERS_A_TEAM));
      }
    }
  }

  private void step(Session caller, Team team) {
    int dice = caller.random.nextInt(20);
    if (dice == 0) {
      enqueueForWorkers(caller);
    } else if (dice < 4) {
      team.leases().step(caller);
    } else {
      team.jobs().step(caller);
    }
  }

  Call enqueueForWorkers(Session caller) {
    ObjectNode body = Session.body().put("queue", workersQueue).put("max_attempts", JobCalls.MANY_ATTEMPTS);
    Call call = caller.post("/v1/jobs", body, null, Action.ENQUEUE, null, null, null);
    if (call.isOk()) {
      caller.keep(call.of(call.told("job_id"), Action.ENQUEUE, null, call.told()));
    }
    return call;
  }
}
