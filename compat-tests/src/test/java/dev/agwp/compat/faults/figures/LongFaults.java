package dev.agwp.compat.faults.figures;

import dev.agwp.compat.Driver;
import dev.agwp.compat.faults.Fault;
import dev.agwp.compat.faults.Fault.Kind;
import dev.agwp.compat.faults.FaultRun;
import dev.agwp.compat.faults.Runs;
import dev.agwp.compat.faults.callers.KeptDrivers;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.cluster.MortalServer;
import dev.agwp.compat.faults.figures.Goal.Measured;
import dev.agwp.compat.faults.history.Call;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Faults that last longer than a server lets a call wait, and callers who wait for what it says then. In the other runs a fault is over, or
 * its caller gone, before any time limit of a server is reached.
 */
final class LongFaults {
  private static final List<Kind> KINDS = List.of(Kind.FROZEN_DATABASE, Kind.LOST_DATABASE, Kind.LOCKED_JOBS, Kind.FULL_DISK, Kind.STOPPED_REPLICA,
      Kind.STOPPED_AFTER_UPDATE, Kind.STOPPED_BEFORE_COMMIT, Kind.STOPPED_AFTER_COMMIT, Kind.STOPPED_BEFORE_REPLY, Kind.SLOW_COMMITS,
      Kind.PARTITIONED_DATABASE);
  /** Before a fault, so that it meets calls; and after it, so that what the server gave up has the time to be applied late. */
  private static final long CALM_MS = 2_000;
  private static final int TEAMS = 4;

  private final List<String> wrong = new ArrayList<>();
  private final List<Call> calls = new ArrayList<>();
  private int made;

  private LongFaults() {}

  /** @param length of each fault */
  static List<Measured> measure(Duration length) throws IOException, InterruptedException {
    LongFaults found = new LongFaults();
    try (Cluster cluster = Cluster.onPostgres(Runs.CLOCKS.stream().map(MortalServer::program).toList(), 1)) {
      found.setUpon(cluster, length);
    }
    try (Cluster cluster = Cluster.onSqlite(MortalServer.program(Duration.ZERO), 1)) {
      found.setUpon(cluster, length);
    }
    found.wrong.forEach(System.out::println);
    long notDone = found.calls.stream().filter(Call::saysNothingWasDone).count();
    long perhaps = found.calls.stream().filter(call -> "unavailable".equals(call.told("code"))).count() - notDone;
    // Where nobody was told either, no time limit was reached and nothing is shown.
    return List.of(Goal.LONG_FAULTS.measured(found.wrong.isEmpty() && notDone > 0 && perhaps > 0,
        "%d of %,d, in %d faults of %d s; %,d more calls were told that nothing was done, and %,d that they may have been applied",
        found.wrong.size(), found.calls.stream().filter(Call::wasAnswered).count(), found.made, length.toSeconds(), notDone, perhaps));
  }

  private void setUpon(Cluster cluster, Duration length) throws IOException, InterruptedException {
    try (KeptDrivers drivers = new KeptDrivers()) {
      for (Kind kind : KINDS.stream().filter(cluster.kinds()::contains).toList()) {
        long seed = ++made;
        List<String> language = List.of(Driver.languages().get(made % Driver.languages().size()));
        FaultRun.Result run = new FaultRun(cluster, seed, TEAMS, Session.MUCH_PATIENCE.plus(length))
            .run(List.of(new Fault(CALM_MS, length.toMillis(), kind, made)), length.plusMillis(3 * CALM_MS), language, drivers);
        if (!run.faults().isEmpty()) {
          Path file = Files.createDirectories(Runs.HISTORIES).resolve("long-" + seed + ".jsonl");
          run.history().write(file);
          System.out.println("The history of " + kind + " is " + file.toAbsolutePath());
        }
        wrong.addAll(run.faults());
        calls.addAll(run.history().calls());
      }
    }
  }
}
