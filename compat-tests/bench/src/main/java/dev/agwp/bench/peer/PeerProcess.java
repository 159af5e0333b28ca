package dev.agwp.bench.peer;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.QueueProgram;
import dev.agwp.bench.product.Agwp;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A peer of another language, which makes its tables and enqueues its jobs itself. */
public final class PeerProcess implements Contender {
  private final Postgres postgres;
  private final QueueProgram program;

  private PeerProcess(Postgres postgres, QueueProgram program) {
    this.postgres = postgres;
    this.program = program;
  }

  public static PeerProcess node(Postgres postgres, String name, String script) {
    return new PeerProcess(postgres, new QueueProgram(name, Path.of("peers/node/node_modules"), "Node.js", List.of("node", "peers/node/" + script)));
  }

  public static PeerProcess river(Postgres postgres, String name, String mode) {
    return new PeerProcess(postgres, new QueueProgram(name, Path.of("target/river"), "Go", List.of("target/river", mode)));
  }

  @Override
  public String name() {
    return program.name();
  }

  @Override
  public String version() {
    return program.version();
  }

  @Override
  public boolean keepsWarm() {
    return false;
  }

  @Override
  public Result run(int jobs, int callers) throws IOException, SQLException, InterruptedException {
    program.checkBuilt();
    try (Postgres.Database database = postgres.create()) {
      return program.run(List.of(database.url()), callers, jobs, Agwp.PAYLOAD);
    }
  }
}
