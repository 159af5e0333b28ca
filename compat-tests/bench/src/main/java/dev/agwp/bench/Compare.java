package dev.agwp.bench;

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
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Tells two builds of the server apart on a machine that does other things, too: by processor time, in turns. */
@Command(name = "compare", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Compares builds of the server by the processor time of a job, in turns; peers are neither built nor run.")
final class Compare implements Callable<Integer> {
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

  /** A build and what its turns have cost. */
  private record Build(Path jar, Row row, int jobs, List<Cost> turns) {
    Spread spread(ToDoubleFunction<Cost> part) {
      return new Spread(turns.stream().map(part::applyAsDouble).toList());
    }
  }

  @Override
  public Integer call() throws IOException, SQLException, InterruptedException {
    Files.createDirectories(Folders.SCRATCH);
    List<Agwp> servers = new ArrayList<>();
    try (Postgres postgres = Postgres.start()) {
      try {
        for (Path jar : jars) {
          servers.add(new Agwp("agwp-compared-" + servers.size(), bench.named(jar), Storage.on(postgres)));
        }
        print(compare(servers.stream().map(HttpClaims::single).toList(), postgres));
        print(compare(servers.stream().map(HttpClaims::batches).toList(), postgres));
      } finally {
        servers.forEach(Agwp::close);
      }
    }
    return 0;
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

  private static void print(List<Build> builds) {
    System.out.println("\n| " + builds.get(0).row().id() + " | server, µs a job | to the first | PostgreSQL, µs a job | to the first | jobs/s |");
    System.out.println("| --- | --- | ---: | --- | ---: | ---: |");
    Build first = builds.get(0);
    for (Build build : builds) {
      System.out.printf("| %s | %s | %s | %s |%n", build.jar(), cells(build, first, Cost::server), cells(build, first, Cost::database),
          Spread.shown(build.spread(Cost::perSecond).median()));
    }
  }

  private static String cells(Build build, Build first, ToDoubleFunction<Cost> part) {
    Spread spread = build.spread(part);
    return "%s (%s .. %s) | %s".formatted(Spread.shown(spread.median()), Spread.shown(spread.min()), Spread.shown(spread.max()),
        Spread.shown(spread.to(first.spread(part))));
  }
}
