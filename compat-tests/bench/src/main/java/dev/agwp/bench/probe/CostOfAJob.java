package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.Pace;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.Statements;
import dev.agwp.bench.measure.WarmUp;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.HttpClaims;
import dev.agwp.bench.product.Load;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** What a job that is claimed and completed costs each process, then for which statements and in which libraries. */
public record CostOfAJob(Agwp server, Postgres postgres, Load load) implements Probe {
  public static final String OF_SERVER = "processor of the server, µs a job";
  public static final String OF_DATABASE = "processor of PostgreSQL, µs a job";
  private static final int JOBS_PER_SAMPLE = 100;
  /** Of the processor, and executions of statements: a share of 5 % is known to half a percent. */
  private static final int SEEN_MIN = 2_000;
  /** Statements that take less of PostgreSQL's time are told together. */
  private static final double SHARE_MIN = 0.01;

  @Override
  public String name() {
    return name(load);
  }

  public static String name(Load load) {
    return "cost of a job at " + load.says();
  }

  @Override
  public void warmUp(Duration atMost) throws IOException, SQLException, InterruptedException {
    Pace pace = new Pace();
    WarmUp.run(atMost, span -> pace.lasting(span, jobs -> Cost.of(jobs, server, postgres, load)).perSecond());
  }

  @Override
  public Map<String, Double> run(int samples) throws IOException, SQLException, InterruptedException {
    int jobs = samples * JOBS_PER_SAMPLE;
    Map<String, Double> figures = new LinkedHashMap<>();
    Cost cost = Cost.of(jobs, server, postgres, load);
    figures.put("time, µs a job", 1e6 / cost.perSecond());
    figures.put(OF_SERVER, cost.server());
    figures.put(OF_DATABASE, cost.database());
    figures.put("processor of the load, µs a job", cost.load());
    addDetails(jobs, figures);
    return figures;
  }

  /** Looking closely costs, too, so it is done apart. */
  private void addDetails(int jobs, Map<String, Double> figures) throws IOException, SQLException, InterruptedException {
    URI uri = server.uri();
    Profiler profiler = Profiler.of(server.pid());
    Path stacks = Folders.TARGET.resolve("logs").resolve(name().replaceAll("\\W+", "-") + ".collapsed");
    Libraries libraries = Libraries.ofServer();
    Statements statements;
    int ended = 0;
    postgres.run("forget-statements.sql");
    do {
      String queue = HttpClaims.nextQueue();
      server.fill(queue, jobs);
      postgres.run("count-statements.sql");
      profiler.start();
      ended += load.run(uri, queue, jobs).jobs();
      profiler.stop(stacks);
      postgres.run("count-no-statements.sql");
      statements = Statements.counted(postgres);
      Files.readAllLines(stacks).forEach(libraries::add);
    } while (libraries.samples() < SEEN_MIN || statements.executions() < SEEN_MIN);
    addStatements(statements, ended, figures);
    libraries.shares().forEach((library, share) -> figures.put("of the server's samples: " + library + ", %", share));
    figures.put("samples of the server", (double) libraries.samples());
  }

  static void addStatements(Statements statements, int jobs, Map<String, Double> figures) {
    double all = statements.micros().values().stream().mapToDouble(Double::doubleValue).sum();
    double others = 0;
    for (Map.Entry<String, Double> statement : statements.micros().entrySet()) {
      if (statement.getValue() < SHARE_MIN * all) {
        others += statement.getValue();
      } else {
        figures.put("PostgreSQL in `" + statement.getKey() + "`, µs a job", statement.getValue() / jobs);
      }
    }
    figures.put("PostgreSQL in all other statements, µs a job", others / jobs);
    figures.put("statements that were executed", (double) statements.executions());
    figures.put("written ahead by PostgreSQL, bytes a job", statements.writtenAheadBytes() / jobs);
  }
}
