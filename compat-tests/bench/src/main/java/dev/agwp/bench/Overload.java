package dev.agwp.bench;

import dev.agwp.bench.Offered.Kind;
import dev.agwp.bench.Offered.Tally;
import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.ProcessorTime;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.Claimed;
import dev.agwp.bench.product.LeanHttp;
import dev.agwp.bench.product.OnPostgres;
import dev.agwp.bench.product.Way;
import dev.agwp.bench.report.Machine;
import dev.agwp.bench.report.Plots;
import java.io.IOException;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToDoubleFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

/** What a server answers, and how soon, when up to five times as much is asked of it as it can serve. */
@Command(name = "overload", mixinStandardHelpOptions = true, sortOptions = false,
    description = "Offers up to 5 times what the server can serve; the report is target/overload.md and .svg.")
final class Overload implements Callable<Integer> {
  private static final double MOST = 5;
  private static final List<Double> TIMES = List.of(0.5, 1.0, 1.5, 2.0, 3.0, MOST);
  /** The server takes more than 5 s to tell a load that lasts from a crowd that ends. */
  private static final int LASTING_SECONDS = 7;
  /** Not measured of each step: then it has to refuse the thousands that wait. */
  private static final int SETTLING_SECONDS = 12;
  /** For what still waits of the load before. */
  private static final int CALMING_SECONDS = 3;
  private static final int MIDDLE = 50;
  private static final int NEARLY_ALL = 99;
  private static final String SHED_EARLY = "--shed-early";

  @ParentCommand
  private Bench bench;

  @Option(names = "--seconds", paramLabel = "N", defaultValue = "8", description = "How long each load is measured (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(names = "--warm-up-seconds", paramLabel = "N", defaultValue = "120",
      description = "How long the server is kept busy before (default: ${DEFAULT-VALUE}).")
  private int warmUpSeconds;

  @Option(names = SHED_EARLY, description = "Start the server with that option.")
  private boolean shedEarly;

  private final List<Step> steps = new ArrayList<>();
  private int failed;

  /** @param capacity what could be served a second: the mean of just before and just after, since a machine's speed varies */
  private record Step(Tally tally, ProcessorTime used, Duration stolen, double capacity) {
    double goodput() {
      return tally.perSecond(Kind.SERVED) / capacity;
    }
  }

  @Override
  public Integer call() throws IOException, SQLException, InterruptedException {
    Files.createDirectories(Folders.SCRATCH);
    try (Postgres postgres = Postgres.start();
        Agwp server = new Agwp("agwp-overloaded", bench.server(), new OnPostgres(postgres), serverOptions());
        OpenCalls calls = new OpenCalls(server.uri())) {
      Machine machine = Machine.here(postgres, bench.commit());
      Offered load = new Offered(calls, held(server));
      String found = measure(load, server, postgres);
      Files.writeString(Folders.TARGET.resolve("overload.svg"), plots());
      Files.writeString(Folders.TARGET.resolve("overload.md"), heading(machine) + table() + "\n" + found);
      System.out.println(found);
      return failed + load.leasesLost() == 0 ? 0 : 1;
    }
  }

  private String[] serverOptions() {
    return shedEarly ? new String[] {SHED_EARLY} : new String[0];
  }

  private static List<Claimed> held(Agwp server) throws IOException, SQLException {
    server.enqueue("held", Offered.HOLDERS);
    try (LeanHttp http = new LeanHttp(server.uri())) {
      return new Way.Connection(http, "held", "holder").claim(Offered.HOLDERS);
    }
  }

  /** Answers what is to be said beside the steps. */
  private String measure(Offered load, Agwp server, Postgres postgres) throws IOException, SQLException, InterruptedException {
    warmUp(load);
    boolean apart = Cores.divide(List.of(ProcessHandle.of(server.pid()).orElseThrow(), postgres.postmaster()));
    double capacity = capacity(load);
    for (double times : TIMES) {
      counted(load.atRate(times * capacity, SETTLING_SECONDS));
      ProcessorTime before = ProcessorTime.now(server.pid(), postgres);
      Duration stolenBefore = ProcessorTime.stolen();
      Tally tally = counted(load.atRate(times * capacity, seconds));
      Duration stolen = ProcessorTime.stolen().minus(stolenBefore);
      ProcessorTime used = ProcessorTime.now(server.pid(), postgres).since(before);
      double after = capacity(load);
      steps.add(new Step(tally, used, stolen, (capacity + after) / 2));
      capacity = after;
      System.out.println(line(steps.size() - 1));
    }
    String beginning = beginning(load, capacity);
    long calmNanos = System.nanoTime();
    counted(load.atRate(TIMES.get(0) * capacity, LASTING_SECONDS));
    return String.format(Locale.ROOT, """
        %s
        What it can serve is the enqueues and claims a second of 64 callers that wait for their answers, and complete what they claim.
        Of %d leases of %d s, %d were lost. %d calls failed otherwise than by a refusal of an enqueue or a claim with Retry-After.
        Back at half of what it can serve, the last refusal came after %.1f s.

        %s""", apart ? "The load has one core, and server and PostgreSQL the rest." : "The load shares the cores with server and PostgreSQL.",
        Offered.HOLDERS, Offered.LEASE_SECONDS, load.leasesLost(), failed, Math.max(0, load.lastRefusalNanos() - calmNanos) / 1e9, beginning);
  }

  /** What the steps leave out: each second from when the load leaps to the most. */
  private String beginning(Offered load, double capacity) throws IOException {
    StringBuilder table = new StringBuilder("When the load leaps to five times what it can serve, by the second in which calls were answered:\n\n"
        + "| second | served | refused | served p50, ms | p99 | refused p50 | p99 | holders p99 |\n" + "| ---: ".repeat(8) + "|\n");
    for (int second = 1; second <= SETTLING_SECONDS; second++) {
      Tally tally = counted(load.atRate(MOST * capacity, 1));
      table.append(String.format(Locale.ROOT, "| %d | %d | %d | %.0f | %.0f | %.0f | %.0f | %.0f |\n", second, tally.count(Kind.SERVED),
          tally.count(Kind.REFUSED), tally.ms(Kind.SERVED, MIDDLE), tally.ms(Kind.SERVED, NEARLY_ALL), tally.ms(Kind.REFUSED, MIDDLE),
          tally.ms(Kind.REFUSED, NEARLY_ALL), tally.ms(Kind.OF_HOLDER, NEARLY_ALL)));
    }
    return table.toString().replace("NaN", "-");
  }

  /** With too much, too: else the JVM would compile how to refuse while that is measured. */
  private void warmUp(Offered load) throws IOException {
    for (int left = warmUpSeconds; left > 0; left -= 3 * LASTING_SECONDS) {
      counted(load.atRate(MOST * counted(load.asFastAsServed(2 * LASTING_SECONDS)).perSecond(Kind.SERVED), LASTING_SECONDS));
    }
  }

  private double capacity(Offered load) throws IOException {
    counted(load.asFastAsServed(CALMING_SECONDS));
    return counted(load.asFastAsServed(seconds)).perSecond(Kind.SERVED);
  }

  private Tally counted(Tally tally) {
    failed += tally.count(Kind.FAILED);
    return tally;
  }

  private String heading(Machine machine) {
    return "`compat-tests/bench/run overload --seconds " + seconds + " --warm-up-seconds " + warmUpSeconds + (shedEarly ? " " + SHED_EARLY : "")
        + "`\n\n" + machine.commit() + " on " + machine.hardware() + ", " + machine.java() + ", " + machine.database() + "\n\n";
  }

  private String table() {
    StringBuilder table = new StringBuilder("| offered | can serve/s | sent/s | served/s | goodput | refused/s | served p50, ms | p99 "
        + "| refused p50 | p99 | holders p99 | probes p99 | cores: server | PostgreSQL | load | stolen |\n" + "| ---: ".repeat(16) + "|\n");
    for (int i = 0; i < steps.size(); i++) {
      table.append(line(i)).append('\n');
    }
    return table.toString();
  }

  private String line(int row) {
    Step step = steps.get(row);
    Tally tally = step.tally();
    return String
        .format(Locale.ROOT, "| %.1f x | %.0f | %.0f | %.0f | %.2f | %.0f | %.0f | %.0f | %.0f | %.0f | %.0f | %.0f | %.2f | %.2f | %.2f | %.2f |",
            TIMES.get(row), step.capacity(), tally.sentPerSecond(), tally.perSecond(Kind.SERVED), step.goodput(), tally.perSecond(Kind.REFUSED),
            tally.ms(Kind.SERVED, MIDDLE), tally.ms(Kind.SERVED, NEARLY_ALL), tally.ms(Kind.REFUSED, MIDDLE), tally.ms(Kind.REFUSED, NEARLY_ALL),
            tally.ms(Kind.OF_HOLDER, NEARLY_ALL), tally.ms(Kind.PROBE, NEARLY_ALL),
            cores(step.used().server()), cores(step.used().database()), cores(step.used().load()), cores(step.stolen()))
        .replace("NaN", "-");
  }

  private double cores(Duration used) {
    return used.toMillis() / 1e3 / seconds;
  }

  private String plots() {
    return Plots.of("Offered load, in times what the server can serve", TIMES, List.of(
        new Plots.Plot("Goodput: enqueues and claims that are served, in percent of what can be",
            List.of(new Plots.Curve("served", steps.stream().map(step -> 100 * step.goodput()).toList()))),
        new Plots.Plot("Latency: 99 of 100 are answered in, ms", List.of(
            curve("served", tally -> tally.ms(Kind.SERVED, NEARLY_ALL)),
            curve("refused", tally -> tally.ms(Kind.REFUSED, NEARLY_ALL)),
            curve("holders", tally -> tally.ms(Kind.OF_HOLDER, NEARLY_ALL)),
            curve("probes", tally -> tally.ms(Kind.PROBE, NEARLY_ALL))))));
  }

  private Plots.Curve curve(String name, ToDoubleFunction<Tally> value) {
    return new Plots.Curve(name, steps.stream().map(Step::tally).map(value::applyAsDouble).toList());
  }
}
