package dev.agwp.bench.product;

import static dev.agwp.bench.product.WorkerOptions.DEFAULTS;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.QueueProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A Go, Python or TypeScript worker with default options. Like the peers in those languages, it is a new process in each run. */
public record ProgramWorker(Agwp server, QueueProgram program) implements Contender {
  public static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();
  private static final Path GO = Path.of("target/worker-go");
  /** An environment with the SDK's dependencies, but without the SDK. */
  private static final Path PYTHON = Path.of("target/python/bin/python").toAbsolutePath();

  public static Contender go(Agwp server) {
    return new ProgramWorker(server, new QueueProgram(DEFAULTS.describe("Go worker"), GO, "Go", List.of(GO.toString())));
  }

  public static Contender python(Agwp server, Path checkout) {
    // -B writes no bytecode into the sources.
    Path sdk = checkout.resolve("sdk-generated/python/package");
    List<String> command = List.of("env", "PYTHONPATH=" + sdk, PYTHON.toString(), "-B", "workers/worker.py");
    return new ProgramWorker(server, new QueueProgram(DEFAULTS.describe("Python worker"), PYTHON, "Python", command));
  }

  public static Contender typescript(Agwp server) {
    List<String> command = List.of("node", "workers/worker.mjs", CHECKOUT.resolve("sdk-generated/typescript/package/dist/index.js").toString());
    // The run script installs the peers' modules only if Node.js is present.
    Path modules = Path.of("peers/node/node_modules");
    return new ProgramWorker(server, new QueueProgram(DEFAULTS.describe("TypeScript worker"), modules, "Node.js", command));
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
    String queue = server.fill(QueueProgram.warmUpJobs(jobs) + jobs);
    return program.run(List.of(server.uri().toString(), queue), callers, jobs);
  }
}
