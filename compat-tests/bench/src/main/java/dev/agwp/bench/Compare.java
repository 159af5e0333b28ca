package dev.agwp.bench;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import dev.agwp.bench.measure.Timing;
import dev.agwp.bench.probe.Cost;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.HttpClaims;
import dev.agwp.bench.product.Storage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Tells two builds of the server apart on a machine that does other things, too: by processor time, in turns. */
@Command(name = "compare", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Compares builds of the server by the processor time of a job, in turns; peers are neither built nor run.")
final class Compare implements Callable<Integer> {
  private static final Map<String, Function<Agwp, Row>> LOADS = Map.of("64x1", HttpClaims::single, "16x32", HttpClaims::batches,
      "1x1", server -> HttpClaims.alone(server, 1), "1x500", server -> HttpClaims.alone(server, 500));
  private static final Column SERVER = new Column("server, µs per job", Cost::server);
  private static final Column THROUGHPUT = new Column("jobs/s", Cost::perSecond);
  private static final List<Column> SQLITE_COLUMNS = List.of(SERVER, THROUGHPUT);
  private static final List<Column> POSTGRESQL_COLUMNS =
      List.of(SERVER, new Column("PostgreSQL, µs per job", Cost::database), new Column("WAL, bytes per job", Cost::walBytes), THROUGHPUT);

  @ParentCommand
  private Bench bench;

  @Parameters(paramLabel = "JAR", arity = "1..*", description = "Builds of agwp-server.jar; each is held against the first.")
  private List<Path> jars;

  @Option(names = "--rounds", paramLabel = "N", defaultValue = "5",
      description = "How often each build has its turn (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "8", description = "How long a turn takes (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(names = "--warm-up-seconds", paramLabel = "N", defaultValue = "60",
      description = "How long each build is warmed up at most before each kind of load (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(names = "--loads", paramLabel = "CLIENTSxJOBS", split = ",", defaultValue = "64x1,16x32",
      description = "The loads on PostgreSQL (default: ${DEFAULT-VALUE}). 64x1 and 16x32 store attestations; 1x1 and 1x500 do not.")
  private List<String> loads;

  @Option(names = "--sqlite-loads", paramLabel = "CLIENTSxJOBS", split = ",", description = "The loads on SQLite (default: none).")
  private List<String> sqliteLoads = List.of();

  private record Column(String title, ToDoubleFunction<Cost> value) {}

  /** A build and what its turns have cost. */
  private record Build(Path jar, Row row, int jobs, List<Cost> turns) {
    Spread spread(ToDoubleFunction<Cost> part) {
      return new Spread(turns.stream().map(part::applyAsDouble).toList());
    }
  }

  @Override
  public Integer call() throws IOException, SQLException, InterruptedException {
    if (!LOADS.keySet().containsAll(loads) || !LOADS.keySet().containsAll(sqliteLoads)) {
      throw new ParameterException(new CommandLine(this), "a load must be one of " + new TreeSet<>(LOADS.keySet()));
    }
    Files.createDirectories(Folders.SCRATCH);
    try (Postgres postgres = Postgres.start()) {
      compareOn("PostgreSQL", Storage.on(postgres), loads, postgres);
      compareOn("SQLite", Storage.SQLITE, sqliteLoads, postgres);
    }
    return 0;
  }

  private void compareOn(String database, Storage storage, List<String> names, Postgres postgres)
      throws IOException, SQLException, InterruptedException {
    List<Agwp> servers = IntStream.range(0, jars.size())
        .mapToObj(i -> new Agwp("agwp-compared-" + database + "-" + i, bench.named(jars.get(i)), storage)).toList();
    try {
      for (String name : names) {
        print(name + " on " + database, compare(servers.stream().map(requireNonNull(LOADS.get(name))).toList(), postgres),
            servers.get(0).onPostgres() ? POSTGRESQL_COLUMNS : SQLITE_COLUMNS);
      }
    } finally {
      servers.forEach(Agwp::close);
    }
  }

  private List<Build> compare(List<Row> rows, Postgres postgres) throws IOException, SQLException, InterruptedException {
    List<Build> builds = new ArrayList<>();
    for (Row row : rows) {
      int jobs = row.run(new Timing(seconds, Duration.ofSeconds(warmUpSeconds))).jobs();
      builds.add(new Build(jars.get(builds.size()), row, jobs, new ArrayList<>()));
    }
    List<Build> order = new ArrayList<>(builds);
    for (int round = 0; round < rounds; round++) {
      for (Build build : order) {
        build.turns().add(Cost.of(build.row(), build.jobs(), postgres));
      }
      // Nobody is always measured after the same one.
      Collections.reverse(order);
    }
    return builds;
  }

  private static void print(String title, List<Build> builds, List<Column> columns) {
    System.out.println(columns.stream().map(column -> column.title() + " | ratio").collect(joining(" | ", "\n| " + title + " | ", " |")));
    System.out.println("| --- |" + " --- | ---: |".repeat(columns.size()));
    for (Build build : builds) {
      System.out.println(columns.stream().map(column -> cells(build, builds.get(0), column.value()))
          .collect(joining(" | ", "| " + build.jar() + " | ", " |")));
    }
  }

  private static String cells(Build build, Build first, ToDoubleFunction<Cost> part) {
    Spread spread = build.spread(part);
    return "%s (%s .. %s) | %s".formatted(Spread.shown(spread.median()), Spread.shown(spread.min()), Spread.shown(spread.max()),
        Spread.shown(spread.to(first.spread(part))));
  }
}
