package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Pace;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.ProcessorTime;
import dev.agwp.bench.measure.QueueProgram;
import dev.agwp.bench.measure.Statements;
import dev.agwp.bench.measure.WarmUp;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.LeanHttp;
import dev.agwp.bench.product.SdkWorker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** What a job costs each process where the worker of an SDK does it, and how many jobs share a request and a transaction. */
public record CostOfAWorker(String id, SdkWorker worker, int handlers, Agwp server, Postgres postgres, Pace pace) implements Probe {
  private static final double SECONDS_PER_SAMPLE = 20.0 / 300;
  private static final double NANOS_PER_MICRO = 1_000;
  private static final Pattern REQUESTS = Pattern.compile("\nagwp_operation_seconds_count\\S* (\\S+)");
  private static final Pattern TRANSACTIONS = Pattern.compile("\nagwp_calls_together_count (\\S+)");

  public CostOfAWorker(String id, SdkWorker worker, int handlers, Agwp server, Postgres postgres) {
    this(id, worker, handlers, server, postgres, new Pace());
  }

  @Override
  public String name() {
    return "cost of a job with " + id;
  }

  @Override
  public void warmUp(Duration atMost) throws IOException, SQLException, InterruptedException {
    WarmUp.run(atMost, span -> pace.lasting(span, jobs -> worker.run(jobs, handlers)).perSecond());
  }

  @Override
  public Map<String, Double> run(int samples) throws IOException, SQLException, InterruptedException {
    Map<String, Double> figures = new LinkedHashMap<>();
    int jobs = pace.lasting(samples * SECONDS_PER_SAMPLE, tried -> worker.run(tried, handlers, pid -> costs(pid, tried, figures))).jobs();
    // Looking closely costs, too, so it is done apart.
    worker.run(jobs, handlers, pid -> details(pid, figures));
    return figures;
  }

  private QueueProgram.Span costs(long pid, int jobs, Map<String, Double> figures) throws IOException, SQLException {
    Used begun = used(pid);
    return result -> {
      Used ended = used(pid);
      ProcessorTime processor = ended.processor().since(begun.processor());
      double eachMicro = NANOS_PER_MICRO * jobs;
      figures.put("time, µs a job", 1e6 / result.perSecond());
      figures.put(CostOfAJob.OF_SERVER, processor.server().toNanos() / eachMicro);
      figures.put(CostOfAJob.OF_DATABASE, processor.database().toNanos() / eachMicro);
      figures.put("processor of the worker, µs a job", ended.worker().minus(begun.worker()).toNanos() / eachMicro);
      figures.put("jobs a request", jobs / (sum(REQUESTS, ended.metrics()) - sum(REQUESTS, begun.metrics())));
      figures.put("jobs a transaction", jobs / (sum(TRANSACTIONS, ended.metrics()) - sum(TRANSACTIONS, begun.metrics())));
    };
  }

  private QueueProgram.Span details(long pid, Map<String, Double> figures) throws IOException, SQLException {
    postgres.run("forget-statements.sql");
    postgres.run("count-statements.sql");
    QueueProgram.Span profile = worker.isJava() ? profile(pid, figures) : result -> {};
    return result -> {
      postgres.run("count-no-statements.sql");
      CostOfAJob.addStatements(Statements.counted(postgres), result.jobs(), figures);
      profile.ends(result);
    };
  }

  private QueueProgram.Span profile(long pid, Map<String, Double> figures) throws IOException {
    Profiler profiler = Profiler.of(pid);
    profiler.start();
    return result -> {
      Path stacks = Folders.TARGET.resolve("logs").resolve(id + ".collapsed");
      profiler.stop(stacks);
      Libraries libraries = Libraries.ofWorker();
      Files.readAllLines(stacks).forEach(libraries::add);
      libraries.shares().forEach((library, share) -> figures.put("of the worker's samples: " + library + ", %", share));
      figures.put("samples of the worker", (double) libraries.samples());
    };
  }

  private record Used(ProcessorTime processor, Duration worker, String metrics) {}

  private Used used(long pid) throws IOException, SQLException {
    try (LeanHttp http = new LeanHttp(server.uri())) {
      return new Used(ProcessorTime.now(server.pid(), postgres), ProcessorTime.used(ProcessHandle.of(pid).orElseThrow()), http.get("/metrics"));
    }
  }

  private static double sum(Pattern series, String metrics) {
    return series.matcher(metrics).results().mapToDouble(line -> Double.parseDouble(line.group(1))).sum();
  }
}
