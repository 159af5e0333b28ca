package dev.agwp.bench.product;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.QueueProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** A Go, Python or TypeScript worker. Like the peers in those languages, it is a new process in each run. */
public record ProgramWorker(Agwp server, QueueProgram program, WorkerOptions options) implements Contender {
  private static final Path SDKS = Path.of("../../sdk-generated").toAbsolutePath().normalize();
  private static final Path GO = Path.of("target/worker-go");
  /** An environment with the SDK's dependencies, but without the SDK. */
  private static final Path PYTHON = Path.of("target/python/bin/python").toAbsolutePath();

  public static Contender go(Agwp server, WorkerOptions options) {
    return new ProgramWorker(server, new QueueProgram(options.describe("Go worker"), GO, "Go", List.of(GO.toString())), options);
  }

  public static Contender python(Agwp server, WorkerOptions options) {
    // -B writes no bytecode into the sources.
    List<String> command = List.of("env", "PYTHONPATH=" + SDKS.resolve("python/package"), PYTHON.toString(), "-B", "workers/worker.py");
    return new ProgramWorker(server, new QueueProgram(options.describe("Python worker"), PYTHON, "Python", command), options);
  }

  public static Contender typescript(Agwp server, WorkerOptions options) {
    List<String> command = List.of("node", "workers/worker.mjs", SDKS.resolve("typescript/package/dist/index.js").toString());
    // The run script installs the peers' modules only if Node.js is present.
    Path modules = Path.of("peers/node/node_modules");
    return new ProgramWorker(server, new QueueProgram(options.describe("TypeScript worker"), modules, "Node.js", command), options);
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
    return program.run(List.of(server.uri().toString(), queue, "" + options.prefetch, "" + options.maxPendingReports), callers, jobs);
  }
}
