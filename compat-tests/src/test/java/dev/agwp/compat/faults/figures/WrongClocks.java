package dev.agwp.compat.faults.figures;

import dev.agwp.compat.Driver;
import dev.agwp.compat.faults.FaultRun;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.cluster.MortalServer;
import dev.agwp.compat.faults.figures.Goal.Measured;
import dev.agwp.compat.faults.history.Call;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** A run in which nothing is wrong but the clocks of all servers: the checker holds each time that they tell against the database's. */
final class WrongClocks {
  private WrongClocks() {}

  static List<Measured> measure(Duration length) throws IOException, InterruptedException {
    try (Cluster cluster = Cluster.onPostgres(Stream.of(1, -1).map(hours -> MortalServer.program(Duration.ofHours(hours))).toList(), 1)) {
      FaultRun.Result run = new FaultRun(cluster, 1).run(List.of(), length, Driver.languages());
      run.faults().forEach(System.out::println);
      return List.of(Goal.CLOCKS.measured(run.faults().isEmpty(), "%d wrong answers of %,d; and each fault run on PostgreSQL has such clocks",
          run.faults().size(), run.history().calls().stream().filter(Call::wasAnswered).count()));
    }
  }
}
