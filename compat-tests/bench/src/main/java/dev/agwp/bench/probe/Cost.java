package dev.agwp.bench.probe;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Pace;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.ProcessorTime;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.HttpClaims;
import dev.agwp.bench.product.Load;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;

/** What jobs that were claimed and completed took of the clock, and each of them of the processors, in microseconds. */
public record Cost(Contender.Result result, double server, double database, double load) implements Pace.Timed {
  private static final double NANOS_PER_MICRO = 1_000;

  /** Of so many jobs, which are enqueued before. */
  public static Cost of(int jobs, Agwp server, Postgres postgres, Load load) throws IOException, SQLException, InterruptedException {
    URI uri = server.uri();
    String queue = HttpClaims.nextQueue();
    server.fill(queue, jobs);
    ProcessorTime start = ProcessorTime.now(server.pid(), postgres);
    Contender.Result result = load.run(uri, queue, jobs);
    ProcessorTime used = ProcessorTime.now(server.pid(), postgres).since(start);
    return new Cost(result, micros(used.server(), result), micros(used.database(), result), micros(used.load(), result));
  }

  private static double micros(Duration all, Contender.Result result) {
    return all.toNanos() / NANOS_PER_MICRO / result.jobs();
  }

  @Override
  public double seconds() {
    return result.seconds();
  }

  @Override
  public double perSecond() {
    return result.perSecond();
  }
}
