package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.ProcessorTime;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.measure.Spread;
import dev.agwp.bench.measure.Statements;
import dev.agwp.bench.measure.Timing;
import dev.agwp.bench.product.JvmWorker;
import dev.agwp.bench.product.LeanHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The CPU time of a job in each process, for a row of {@link JvmWorker}. Writes the statement list and the profiles to target/cost.md. */
public record CostOfAWorker(Row row, JvmWorker worker, Postgres postgres) implements Probe.Figures {
  private static final Pattern REQUESTS = Pattern.compile("\nagwp_operation_seconds_count\\S* (\\S+)");
  private static final Pattern TRANSACTIONS = Pattern.compile("\nagwp_calls_together_count (\\S+)");

  @Override
  public Map<String, Double> measure(Timing timing) throws IOException, SQLException, InterruptedException {
    int jobs = row.run(timing).jobs();
    Map<String, Double> figures = new LinkedHashMap<>();
    worker.drain(worker.server().fill(jobs), jobs, row.callers(), pid -> costs(pid, jobs, figures));
    // Profiling costs CPU, so it has its own run.
    String queue = worker.server().fill(jobs);
    // Attaching takes a while, so the profilers start before the run.
    JvmWorker.Span details = details(worker.jvm().pid());
    postgres.run("forget-statements.sql");
    postgres.run("count-statements.sql");
    worker.drain(queue, jobs, row.callers(), pid -> details);
    return figures;
  }

  private JvmWorker.Span costs(long pid, int jobs, Map<String, Double> figures) throws IOException, SQLException {
    Used begun = used(pid);
    return result -> {
      Used ended = used(pid);
      ProcessorTime cpu = ended.processor().since(begun.processor());
      figures.putAll(Cost.cpuFigures(Cost.micros(cpu.server(), jobs), Cost.micros(cpu.database(), jobs)));
      figures.put("worker CPU, µs", Cost.micros(ended.worker().minus(begun.worker()), jobs));
      figures.put("jobs per request", jobs / (sum(REQUESTS, ended.metrics()) - sum(REQUESTS, begun.metrics())));
      figures.put("jobs per transaction", jobs / (sum(TRANSACTIONS, ended.metrics()) - sum(TRANSACTIONS, begun.metrics())));
    };
  }

  private JvmWorker.Span details(long pid) throws IOException {
    Profiler ofServer = Profiler.of(worker.server().pid());
    Profiler ofWorker = Profiler.of(pid);
    ofServer.start();
    ofWorker.start();
    return result -> {
      postgres.run("count-no-statements.sql");
      String profiles = profile(ofServer, "server", Libraries.ofServer()) + profile(ofWorker, "worker", Libraries.ofWorker());
      Map<String, Double> statements = Statements.counted(postgres).micros();
      statements.replaceAll((statement, micros) -> micros / result.jobs());
      Files.writeString(Folders.TARGET.resolve("cost.md"), table("Statement | µs per job", statements) + profiles);
    };
  }

  private static String profile(Profiler profiler, String process, Libraries libraries) throws IOException {
    Path stacks = Folders.TARGET.resolve("logs").resolve(process + ".collapsed");
    profiler.stop(stacks);
    Files.readAllLines(stacks).forEach(libraries::add);
    return table("The " + process + "'s " + libraries.samples() + " samples | %", libraries.shares());
  }

  private static String table(String title, Map<String, Double> values) {
    StringBuilder table = new StringBuilder("| " + title + " |\n| --- | ---: |\n");
    values.forEach((name, value) -> table.append("| ").append(name).append(" | ").append(Spread.shown(value)).append(" |\n"));
    return table + "\n";
  }

  private record Used(ProcessorTime processor, Duration worker, String metrics) {}

  private Used used(long pid) throws IOException, SQLException {
    try (LeanHttp http = new LeanHttp(worker.server().uri())) {
      ProcessorTime processor = ProcessorTime.now(worker.server().pid(), postgres);
      return new Used(processor, ProcessorTime.used(ProcessHandle.of(pid).orElseThrow()), http.get("/metrics"));
    }
  }

  private static double sum(Pattern series, String metrics) {
    return series.matcher(metrics).results().mapToDouble(line -> Double.parseDouble(line.group(1))).sum();
  }
}
