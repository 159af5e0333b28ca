package dev.agwp.compat.faults;

import dev.agwp.compat.Driver;
import dev.agwp.compat.faults.callers.KeptDrivers;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.cluster.MortalServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;

/** Run after run, several on one cluster: to start one takes about as long as a run does. */
public final class Runs implements AutoCloseable {
  private static final long FAULT_EVERY_MS = 1_500;
  /** How far the clocks of the servers are ahead of that of the database. */
  public static final List<Duration> CLOCKS = List.of(Duration.ofHours(1), Duration.ofHours(-1), Duration.ZERO);
  /** Of so many seeds the last quarter is on SQLite. */
  private static final int SEEDS_A_ROUND = 40;
  private static final int LANGUAGES_A_RUN = 3;
  /** One is soon all waiting for the same frozen server; many leave a server that starts too little of two cores. */
  private static final int TEAMS = 2;
  public static final Path HISTORIES = Path.of("target/faults");

  private final Duration length;
  private final List<String> languages = Driver.languages();
  private final KeptDrivers drivers = new KeptDrivers();
  /** Null before the first run, and after one that may have left it broken. */
  private Cluster cluster;

  Runs(Duration length) {
    this.length = length;
  }

  /** Prints what the checker tells, and keeps the history then. */
  RunCounts run(long seed) throws IOException, InterruptedException {
    boolean onPostgres = Math.floorMod(seed - 1, SEEDS_A_ROUND) < SEEDS_A_ROUND * 3 / 4;
    List<String> some =
        LongStream.range(seed, seed + LANGUAGES_A_RUN).mapToObj(i -> languages.get(Math.floorMod(i, languages.size()))).distinct().toList();
    try {
      prepare(seed, onPostgres);
      List<Fault> plan = Fault.plan(seed, length.toMillis(), FAULT_EVERY_MS, kinds(seed));
      FaultRun.Result run = new FaultRun(cluster, seed, TEAMS).run(plan, length, some, drivers);
      if (!run.faults().isEmpty()) {
        Path file = Files.createDirectories(HISTORIES).resolve(seed + ".jsonl");
        run.history().write(file);
        Stream.concat(run.faults().stream(), Stream.of("The history is " + file.toAbsolutePath())).forEach(System.out::println);
        close();
      }
      return RunCounts.of(seed, onPostgres, some, run);
    } catch (IllegalStateException | UncheckedIOException | ConditionTimeoutException | AssertionError broken) {
      broken.printStackTrace();
      close();
      return RunCounts.brokenOff(seed, onPostgres, String.valueOf(broken.getMessage()).lines().findFirst().orElse(""));
    }
  }

  /** Runs take turns with the ways to die, and the places to be stopped at: each takes long, and with all of them little else would happen. */
  private List<Fault.Kind> kinds(long seed) {
    List<Fault.Kind> kinds = new ArrayList<>(cluster.kinds());
    keepOne(kinds, Fault.Kind::isDeathOfServer, seed);
    keepOne(kinds, Fault.Kind::isStopAtPlace, seed);
    return kinds;
  }

  private static void keepOne(List<Fault.Kind> kinds, Predicate<Fault.Kind> ofThese, long seed) {
    List<Fault.Kind> these = kinds.stream().filter(ofThese).toList();
    Fault.Kind kept = these.get(Math.floorMod(seed, these.size()));
    kinds.removeIf(ofThese.and(kind -> kind != kept));
  }

  private void prepare(long seed, boolean onPostgres) {
    if (cluster == null || cluster.isOnPostgres() != onPostgres) {
      close();
      // SQLite has no other clock than its server has.
      cluster = onPostgres ? Cluster.onPostgres(CLOCKS.stream().map(MortalServer::program).toList(), seed)
          : Cluster.onSqlite(MortalServer.program(Duration.ZERO), seed);
    }
  }

  @Override
  public void close() {
    drivers.close();
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }
}
