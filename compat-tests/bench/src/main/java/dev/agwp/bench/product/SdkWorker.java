package dev.agwp.bench.product;

import dev.agwp.bench.measure.Contender;
import dev.agwp.bench.measure.Folders;
import dev.agwp.bench.measure.QueueProgram;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

/** What users get: the worker of an SDK, with handlers that do nothing, in a process of its own. */
public final class SdkWorker implements Contender {
  private static final Path PYTHON = Path.of("../../sdk-generated/target/python/.venv/bin/python");
  private static final Path GO = Path.of("target/worker-go");
  private static final String JDK = "JDK";

  private final JobServer server;
  private final QueueProgram program;

  private SdkWorker(JobServer server, QueueProgram program) {
    this.server = server;
    this.program = program;
  }

  public static SdkWorker java(JobServer server, Path sdkJar) {
    String classPath = Folders.TARGET.resolve("classes") + File.pathSeparator + sdkJar;
    return new SdkWorker(server, new QueueProgram("AGWP, the SDK's worker for Java", sdkJar, JDK,
        List.of(Agwp.java().get(0), "-cp", classPath, JavaWorker.class.getName())));
  }

  public static SdkWorker python(JobServer server) {
    // -I: the package that was installed, and nothing else that lies around.
    return new SdkWorker(server, new QueueProgram("AGWP, the SDK's worker for Python", PYTHON, "Python",
        List.of(PYTHON.toString(), "-I", "workers/worker.py")));
  }

  public static SdkWorker go(JobServer server) {
    return new SdkWorker(server, new QueueProgram("AGWP, the SDK's worker for Go", GO, "Go", List.of(GO.toString())));
  }

  public boolean isJava() {
    return program.toolchain().equals(JDK);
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
    return run(jobs, callers, null);
  }

  /** @param watch null for none */
  public Result run(int jobs, int callers, QueueProgram.Watch watch) throws IOException, SQLException {
    program.checkBuilt();
    URI uri = server.uri();
    String queue = HttpClaims.nextQueue();
    server.fill(queue, QueueProgram.warmUpJobs(jobs) + jobs);
    return program.run(List.of(uri.toString(), queue), callers, jobs, Agwp.STATEMENT, watch);
  }
}
