package dev.agwp.bench;

import dev.agwp.bench.measure.Postgres;
import dev.agwp.bench.measure.Row;
import dev.agwp.bench.peer.DbScheduler;
import dev.agwp.bench.peer.PeerProcess;
import dev.agwp.bench.peer.Temporal;
import dev.agwp.bench.probe.BytesOfAJob;
import dev.agwp.bench.probe.Cost;
import dev.agwp.bench.probe.CostOfAWorker;
import dev.agwp.bench.probe.IdleWorker;
import dev.agwp.bench.probe.Probe;
import dev.agwp.bench.probe.Probes;
import dev.agwp.bench.product.Agwp;
import dev.agwp.bench.product.HttpClaims;
import dev.agwp.bench.product.JvmWorker;
import dev.agwp.bench.product.ProgramWorker;
import dev.agwp.bench.product.Storage;
import dev.agwp.bench.product.WorkerJvm;
import dev.agwp.bench.product.WorkerOptions;
import dev.agwp.bench.report.Report;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows and probes in their order, and the processes that they share. */
final class Roster implements AutoCloseable {
  private static final int FEW = 16;
  private static final int MANY = 64;
  private static final int MOST = 2_000;

  final List<Row> rows = new ArrayList<>();
  final List<Probe> probes = new ArrayList<>();
  private final List<Runnable> closers = new ArrayList<>();
  private final Agwp agwp;
  private final WorkerJvm jvm;

  /** @param baseline a built checkout of an earlier release */
  Roster(Postgres postgres, Path jar, Path sdkJar, Optional<Path> baseline, boolean quick) {
    Storage onPostgres = Storage.on(postgres);
    List<Path> jars = Stream.concat(Stream.of(jar), baseline.map(Roster::serverJar).stream()).toList();
    agwp = server("agwp-postgresql", jar, onPostgres);
    Agwp sqlite = server("agwp-sqlite", jar, Storage.SQLITE);
    jvm = jvm(sdkJar);
    JvmWorker defaults = java(WorkerOptions.DEFAULTS);
    Row reference = new Row(Report.JAVA_WORKER, MANY, defaults);
    Row single = HttpClaims.single(agwp);
    baseline.ifPresent(checkout -> addBaseline(checkout, onPostgres));
    Collections.addAll(rows,
        single,
        new Row("worker-python-16", FEW, ProgramWorker.python(agwp, ProgramWorker.CHECKOUT)),
        HttpClaims.batches(agwp),
        new Row("worker-java-single-attempt-64", MANY, java(WorkerOptions.SINGLE_ATTEMPT)),
        new Row("worker-java-attested-64", MANY, java(WorkerOptions.ATTESTED)),
        new Row(Report.JAVA_WORKER_ON_SQLITE, MANY, new JvmWorker("Java worker on SQLite", sqlite, jvm, WorkerOptions.DEFAULTS)),
        new Row("worker-go-64", MANY, ProgramWorker.go(agwp)),
        new Row("worker-typescript-64", MANY, ProgramWorker.typescript(agwp)),
        // Next to the closest peers, so that the machine's speed changes little between them.
        new Row("worker-java-2000", MOST, defaults),
        reference,
        new Row("river-64-tuned", MANY, PeerProcess.river(postgres, "River, minimum fetch intervals", "tuned")),
        new Row("river-2000-tuned", MOST, PeerProcess.river(postgres, "River, settings of its own benchmark", "bench")),
        new Row("graphile-24-tuned", 24, PeerProcess.node(postgres, "graphile-worker, local queue and batches", "graphile-worker.mjs")),
        new Row("db-scheduler-64", MANY, new DbScheduler(postgres)),
        new Row("pg-boss-16x100", FEW, PeerProcess.node(postgres, "pg-boss, batches of 100", "pg-boss.mjs")),
        new Row("temporal-64", MANY, new Temporal()));
    int starts = quick ? 1 : 5;
    int backlog = quick ? 10_000 : 1_000_000;
    Collections.addAll(probes,
        new Probe("cost of a job with " + reference.id(), new CostOfAWorker(reference, defaults, postgres)),
        new Probe("cost of a job with " + single.id(), timing -> Cost.of(single, single.run(timing).jobs(), postgres).figures()),
        new Probe("idle latency with " + reference.id(), new IdleWorker(agwp, jvm, WorkerOptions.DEFAULTS, MANY)),
        new Probe("enqueue singly with 16 producers", Probes.enqueueRate(agwp, 1, FEW)),
        new Probe("enqueue batches of 1000 with 4 producers", Probes.enqueueRate(agwp, Agwp.JOBS_PER_ENQUEUE, 4)),
        new Probe("live heap", Probes.liveHeap(agwp)),
        new Probe("start-up on PostgreSQL", Probes.startUp(jars, onPostgres, starts)),
        new Probe("start-up on SQLite", Probes.startUp(jars, Storage.SQLITE, starts)),
        new Probe("first 5 s with " + reference.id(), Probes.cold(reference, defaults, jar)),
        new Probe("size of a job on PostgreSQL", new BytesOfAJob(() -> new Agwp("agwp-size", jar, onPostgres))),
        new Probe("size of a job on PostgreSQL with --compress", new BytesOfAJob(() -> new Agwp("agwp-size", jar, onPostgres, "--compress"))),
        new Probe("size of a job on SQLite", new BytesOfAJob(() -> new Agwp("agwp-size", jar, Storage.SQLITE))),
        new Probe("backlog of " + backlog + " jobs with " + reference.id(), Probes.backlog(reference, defaults, backlog)));
  }

  private void addBaseline(Path checkout, Storage storage) {
    Agwp server = server("agwp-baseline", serverJar(checkout), storage);
    WorkerJvm worker = jvm(targetOf(checkout.resolve("sdk-java"), "worker").resolve("ag-worker.jar"));
    Collections.addAll(rows,
        new Row(Report.BASELINE + Report.JAVA_WORKER, MANY, new JvmWorker("Java worker", server, worker, WorkerOptions.DEFAULTS)),
        new Row(Report.BASELINE + "worker-python-16", FEW, ProgramWorker.python(server, checkout)),
        new Row(Report.BASELINE + "agwp-64", MANY, HttpClaims.single(server).contender()));
  }

  private static Path serverJar(Path checkout) {
    return targetOf(checkout.resolve("server"), "app").resolve("agwp-server.jar");
  }

  /** Releases 1.x build their runnable jars in the parent module. */
  private static Path targetOf(Path parent, String module) {
    return (Files.isDirectory(parent.resolve(module)) ? parent.resolve(module) : parent).resolve("target");
  }

  private Agwp server(String name, Path jar, Storage storage) {
    Agwp server = new Agwp(name, jar, storage);
    closers.add(server::close);
    return server;
  }

  private WorkerJvm jvm(Path sdkJar) {
    WorkerJvm started = new WorkerJvm(sdkJar);
    closers.add(0, started::close);
    return started;
  }

  private JvmWorker java(WorkerOptions options) {
    return new JvmWorker("Java worker", agwp, jvm, options);
  }

  @Override
  public void close() {
    closers.forEach(Runnable::run);
  }
}
