package dev.agwp.bench;

import dev.agwp.bench.measure.Contender.NotOffered;
import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import dev.agwp.bench.measure.WarmUp;
import dev.agwp.bench.probe.Probe;
import dev.agwp.bench.report.Machine;
import dev.agwp.bench.report.Report;
import dev.agwp.bench.report.Results;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures AGWP and what a user would pick instead, in one run: round after round, each contender once a round. */
@Command(name = "run", mixinStandardHelpOptions = true, sortOptions = false, subcommands = {Compare.class, Soak.class, Overload.class},
    description = "Measures AGWP and what a user would pick instead; the report is target/bench.md, .json and .svg.")
public final class Bench implements Callable<Integer> {
  private static final int SAMPLES = 300;
  private static final int QUICK_SAMPLES = 40;
  /** Tells how fast a contender is that is a new process each time. */
  private static final int FIRST_LOOK_SECONDS = 1;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "2", description = "Rounds that count (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "20",
      description = "How long a row is measured in each round at least (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(names = "--only", paramLabel = "NAME", split = ",",
      description = "Only rows whose id, and figures whose name, starts so, as agwp,floor-64,a waiting claim; else all but flat.")
  private List<String> only = List.of();

  @Option(names = "--warm-up-seconds", paramLabel = "N", defaultValue = "180",
      description = "How long each row is warmed up at most (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(names = "--minutes", paramLabel = "N", defaultValue = "120",
      description = "Begin nothing more after so long; what was measured until then is told (default: ${DEFAULT-VALUE}).")
  private int minutes;

  @Option(names = "--bloat-minutes", paramLabel = "N", defaultValue = "60",
      description = "How long jobs go through at full speed before flat-bloated is measured (default: ${DEFAULT-VALUE}).")
  private int bloatMinutes;

  @Option(names = "--quick", description = "One round of a second a row: shows that all works, not how fast.")
  private boolean quick;

  @Option(names = "--list", description = "Print what can be measured and measure nothing.")
  private boolean list;

  @Option(names = "--server", paramLabel = "JAR", required = true, hidden = true)
  private Path server;

  @Option(names = "--sdk", paramLabel = "JAR", required = true, hidden = true)
  private Path sdk;

  @Option(names = "--earlier", paramLabel = "JAR", hidden = true)
  private Path earlier;

  @Option(names = "--commit", defaultValue = "unknown", hidden = true)
  private String commit;

  @Option(names = "--called-from", paramLabel = "FOLDER", defaultValue = ".", hidden = true)
  private Path calledFrom;

  private Results results;
  private long end;

  public static void main(String[] args) {
    System.exit(new CommandLine(new Bench()).execute(args));
  }

  @Override
  public Integer call() throws IOException, SQLException, InterruptedException {
    if (quick) {
      rounds = 1;
      seconds = 1;
      warmUpSeconds = 1;
    }
    Files.createDirectories(Folders.SCRATCH);
    boolean allRan;
    try (Postgres postgres = Postgres.start(); Roster roster = new Roster(postgres, server, sdk, earlier, Duration.ofMinutes(bloatMinutes))) {
      List<Row> rows = roster.rows().stream().filter(row -> isWanted(row.id())).toList();
      List<Probe> probes = roster.probes().stream().filter(probe -> isWanted(probe.name())).toList();
      if (list) {
        rows.forEach(row -> System.out.println(row.id()));
        probes.forEach(probe -> System.out.println(probe.name()));
        return 0;
      }
      if (rows.isEmpty() && probes.isEmpty()) {
        throw new CommandLine.ParameterException(new CommandLine(this), "nothing measured begins with " + String.join(" or ", only));
      }
      results = new Results(rows);
      end = System.nanoTime() + TimeUnit.MINUTES.toNanos(minutes);
      allRan = measure(rows, probes);
      Machine machine = Machine.here(postgres, commit);
      new Report(machine, rounds, results).write();
    }
    System.out.println(Files.readString(Folders.TARGET.resolve("bench.md")));
    return allRan ? 0 : 1;
  }

  Path server() {
    return server;
  }

  String commit() {
    return commit;
  }

  /** As whoever called the run script means it. */
  Path named(Path file) {
    return calledFrom.resolve(file);
  }

  private boolean isWanted(String id) {
    return only.isEmpty() ? !id.startsWith(Row.FLAT) : only.stream().anyMatch(id::startsWith);
  }

  /** Whether nothing failed; what this machine does not have is no failure. */
  private boolean measure(List<Row> rows, List<Probe> probes) throws InterruptedException {
    boolean allRan = true;
    for (int round = 0; round <= rounds; round++) {
      System.out.println(round == 0 ? "Warming up" : "Round " + round + " of " + rounds);
      // Every other round in reverse: nobody is always measured after the same one.
      List<Row> order = new ArrayList<>(rows);
      if (round % 2 == 1) {
        Collections.reverse(order);
      }
      for (Row row : order) {
        allRan &= attempt(row.id(), round, counts -> measure(row, counts));
      }
      for (Probe probe : probes) {
        allRan &= attempt(probe.name(), round, counts -> measure(probe, counts));
      }
    }
    return allRan;
  }

  private void measure(Row row, boolean counts) throws IOException, SQLException, InterruptedException {
    if (!counts) {
      warmUp(row);
      return;
    }
    double perSecond = row.run(seconds).perSecond();
    System.out.printf("  %-24s %10s jobs/s%n", row.id(), Spread.shown(perSecond));
    results.add(row, perSecond);
  }

  private void warmUp(Row row) throws IOException, SQLException, InterruptedException {
    if (row.contender().keepsWarm()) {
      WarmUp.run(Duration.ofSeconds(warmUpSeconds), span -> row.run(span).perSecond());
    } else {
      row.run(FIRST_LOOK_SECONDS);
    }
    System.out.printf("  %-24s is warm%n", row.id());
  }

  private void measure(Probe probe, boolean counts) throws IOException, SQLException, InterruptedException {
    if (!counts) {
      probe.warmUp(Duration.ofSeconds(warmUpSeconds));
      return;
    }
    var figures = probe.run(quick ? QUICK_SAMPLES : SAMPLES);
    System.out.printf("  %s %s%n", probe.name(), figures);
    results.add(probe, figures);
  }

  private boolean attempt(String what, int round, Measuring measuring) throws InterruptedException {
    if (results.isOut(what)) {
      return true;
    }
    if (System.nanoTime() > end) {
      results.notMeasured(what, "from round " + round + " on there was no time, after " + minutes + " minutes");
      return true;
    }
    try {
      measuring.run(round > 0);
      return true;
    } catch (NotOffered missing) {
      System.out.printf("  %-24s skipped: %s%n", what, missing.getMessage());
      results.notMeasured(what, "skipped, " + missing.getMessage());
      return true;
    } catch (IOException | SQLException failed) {
      System.out.printf("  %-24s FAILED: %s%n", what, failed);
      results.notMeasured(what, "failed, " + failed);
      return false;
    }
  }

  private interface Measuring {
    void run(boolean counts) throws IOException, SQLException, InterruptedException;
  }
}
