package dev.agwp.bench;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import dev.agwp.bench.measure.Timing;
import dev.agwp.bench.probe.Probe;
import dev.agwp.bench.report.Machine;
import dev.agwp.bench.report.Report;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures AGWP and what a user would pick instead, in one run: round after round, each contender once a round. */
@Command(name = "run", mixinStandardHelpOptions = true, sortOptions = false, subcommands = {Compare.class, Soak.class},
    description = "Measures AGWP and other job queues. The report is target/bench.md, and the chart target/bench.svg.")
public final class Bench implements Callable<Integer> {
  @Option(names = "--rounds", paramLabel = "N", defaultValue = "3", description = "Rounds of throughput measurements (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "4", description = "Duration of each measurement (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(names = "--warm-up-seconds", paramLabel = "N", defaultValue = "10", description = "Warm-up of each row (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(names = "--only", paramLabel = "PREFIX", split = ",", description = "Run only the measurements whose names start with a prefix.")
  private List<String> only = List.of();

  @Option(names = "--quick", description = "Check the set-up with one round of one second. The figures are meaningless.")
  private boolean quick;

  @Option(names = "--list", description = "Print the names of the measurements, and exit.")
  private boolean list;

  @Option(names = "--server", paramLabel = "JAR", description = "The agwp-server.jar to measure (default: the checkout's).")
  private Path server = Path.of("../../server/app/target/agwp-server.jar").toAbsolutePath();

  @Option(names = "--sdk", paramLabel = "JAR", description = "The ag-worker.jar to measure (default: the checkout's).")
  private Path sdk = Path.of("../../sdk-java/worker/target/ag-worker.jar").toAbsolutePath();

  @Option(names = "--baseline", paramLabel = "DIRECTORY",
      description = "Also measure the single calls, the Java and Python workers and the start-up of this built checkout.")
  private Optional<Path> baseline = Optional.empty();

  @Option(names = "--commit", defaultValue = "unknown", hidden = true)
  private String commit;

  @Option(names = "--called-from", paramLabel = "FOLDER", defaultValue = ".", hidden = true)
  private Path calledFrom;

  private final Report report = new Report();
  private boolean failed;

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
    try (Postgres postgres = Postgres.start(); Roster roster = new Roster(postgres, named(server), named(sdk), baseline.map(this::named), quick)) {
      List<Row> rows = roster.rows.stream().filter(row -> isWanted(row.id())).toList();
      List<Probe> probes = roster.probes.stream().filter(probe -> isWanted(probe.name())).toList();
      if (list) {
        rows.forEach(row -> System.out.println(row.id()));
        probes.forEach(probe -> System.out.println(probe.name()));
        return 0;
      }
      if (rows.isEmpty() && probes.isEmpty()) {
        throw new CommandLine.ParameterException(new CommandLine(this), "no measurement starts with " + String.join(" or ", only));
      }
      measure(rows, probes, new Timing(seconds, Duration.ofSeconds(warmUpSeconds)));
      System.out.println(report.write(Machine.here(postgres, commit), rounds));
    }
    return failed ? 1 : 0;
  }

  Path server() {
    return named(server);
  }

  String commit() {
    return commit;
  }

  /** As whoever called the run script means it. */
  Path named(Path file) {
    return calledFrom.resolve(file);
  }

  private boolean isWanted(String id) {
    return only.isEmpty() || only.stream().anyMatch(id::startsWith);
  }

  private void measure(List<Row> rows, List<Probe> probes, Timing timing) throws InterruptedException {
    for (Row row : rows) {
      attempt(row.id(), () -> {
        row.warmUp(timing);
        return "is warm";
      });
    }
    List<Row> order = new ArrayList<>(rows);
    for (int round = 0; round < rounds; round++) {
      for (Row row : order) {
        attempt(row.id(), () -> {
          double perSecond = row.run(timing).perSecond();
          report.add(row, perSecond);
          return Spread.shown(perSecond) + " jobs/s";
        });
      }
      // No row always follows the same row.
      Collections.reverse(order);
    }
    for (Probe probe : probes) {
      attempt(probe.name(), () -> {
        Map<String, Double> figures = probe.figures().measure(timing);
        report.add(probe.name(), figures);
        return Report.shown(figures);
      });
    }
  }

  /** A missing toolchain is not a failure. After a skip or a failure, the measurement is not attempted again. */
  private void attempt(String name, Measuring measuring) throws InterruptedException {
    if (report.isOut(name)) {
      return;
    }
    long start = System.nanoTime();
    String result;
    try {
      result = measuring.run();
    } catch (Contender.NotOffered missing) {
      result = "skipped, " + missing.getMessage();
      report.notMeasured(name, result);
    } catch (IOException | SQLException failure) {
      result = "failed, " + failure;
      report.notMeasured(name, result);
      failed = true;
    }
    System.out.printf("%-30s %s (%.0f s)%n", name, result, (System.nanoTime() - start) / 1e9);
  }

  private interface Measuring {
    /** Returns the result for the progress output. */
    String run() throws IOException, SQLException, InterruptedException;
  }
}
