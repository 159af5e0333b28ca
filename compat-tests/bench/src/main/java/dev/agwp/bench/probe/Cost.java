package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.ProcessorTime;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.product.HttpClaims;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** The throughput of a row of {@link HttpClaims}, and for each job the CPU time in microseconds and PostgreSQL's WAL in bytes. */
public record Cost(double perSecond, double server, double database, double walBytes) {
  public static Cost of(Row row, int jobs, Postgres postgres) throws IOException, SQLException, InterruptedException {
    HttpClaims claims = (HttpClaims) row.contender();
    String queue = claims.server().fill(jobs);
    long walStart = postgres.walBytes();
    ProcessorTime start = ProcessorTime.now(claims.server().pid(), postgres);
    Contender.Result result = claims.drain(queue, jobs, row.callers());
    claims.server().awaitSealed();
    ProcessorTime used = ProcessorTime.now(claims.server().pid(), postgres).since(start);
    double walBytes = postgres.walBytes() - walStart;
    return new Cost(result.perSecond(), micros(used.server(), jobs), micros(used.database(), jobs), walBytes / jobs);
  }

  static double micros(Duration all, int jobs) {
    return all.toNanos() / 1e3 / jobs;
  }

  public Map<String, Double> figures() {
    return cpuFigures(server, database);
  }

  static Map<String, Double> cpuFigures(double server, double database) {
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put("PostgreSQL CPU, µs", database);
    figures.put("server CPU, µs", server);
    return figures;
  }
}
