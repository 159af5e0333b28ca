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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The rows and probes in their order, and the processes that they share. */
final class Roster implements AutoCloseable {
  private static final int FEW = 16;
  private static final int MANY = 64;
  private static final int MOST = 2_000;

  final List<Row> rows = new ArrayList<>();
  final List<Probe> probes = new ArrayList<>();
  private final Agwp agwp;
  private final Agwp sqlite;
  private final WorkerJvm jvm;

  /** @param jars the server to measure, and optionally a second one whose start-up time is compared with it */
  Roster(Postgres postgres, List<Path> jars, Path sdkJar, boolean quick) {
    Path jar = jars.get(0);
    Storage onPostgres = Storage.on(postgres);
    agwp = new Agwp("agwp-postgresql", jar, onPostgres);
    sqlite = new Agwp("agwp-sqlite", jar, Storage.SQLITE);
    jvm = new WorkerJvm(sdkJar);
    JvmWorker adaptive = java(WorkerOptions.ADAPTIVE);
    Row reference = new Row(Report.JAVA_WORKER, MANY, adaptive);
    Row single = HttpClaims.single(agwp);
    Collections.addAll(rows,
        single,
        HttpClaims.batches(agwp),
        new Row("worker-java-64", MANY, java(WorkerOptions.DEFAULTS)),
        new Row("worker-java-prefetch-64", MANY, java(WorkerOptions.PREFETCHING)),
        new Row("worker-java-attested-64", MANY, java(WorkerOptions.ADAPTIVE_ATTESTED)),
        new Row(Report.JAVA_WORKER_ON_SQLITE, MANY, new JvmWorker("Java worker on SQLite", sqlite, jvm, WorkerOptions.ADAPTIVE)),
        new Row("worker-go-prefetch-64", MANY, ProgramWorker.go(agwp, WorkerOptions.PREFETCHING)),
        new Row("worker-typescript-prefetch-64", MANY, ProgramWorker.typescript(agwp, WorkerOptions.PREFETCHING)),
        new Row("worker-python-16", FEW, ProgramWorker.python(agwp, WorkerOptions.DEFAULTS)),
        new Row("worker-python-prefetch-16", FEW, ProgramWorker.python(agwp, WorkerOptions.PREFETCHING)),
        // Next to the closest peers, so that the machine's speed changes little between them.
        new Row("worker-java-adaptive-2000", MOST, adaptive),
        reference,
        new Row("river-64-tuned", MANY, PeerProcess.river(postgres, "River, minimum fetch intervals", "tuned")),
        new Row("river-2000-tuned", MOST, PeerProcess.river(postgres, "River, settings of its own benchmark", "bench")),
        new Row("db-scheduler-16", FEW, new DbScheduler(postgres)),
        new Row("db-scheduler-64", MANY, new DbScheduler(postgres)),
        new Row("graphile-24-tuned", 24, PeerProcess.node(postgres, "graphile-worker, local queue and batches", "graphile-worker.mjs")),
        new Row("pg-boss-16x100", FEW, PeerProcess.node(postgres, "pg-boss, batches of 100", "pg-boss.mjs")),
        new Row("temporal-64", MANY, new Temporal()));
    int starts = quick ? 1 : 5;
    int backlog = quick ? 10_000 : 1_000_000;
    Collections.addAll(probes,
        new Probe("cost of a job with " + reference.id(), new CostOfAWorker(reference, adaptive, postgres)),
        new Probe("cost of a job with " + single.id(), timing -> Cost.of(single, single.run(timing).jobs(), postgres).figures()),
        new Probe("idle latency with " + reference.id(), new IdleWorker(agwp, jvm, WorkerOptions.ADAPTIVE, MANY)),
        new Probe("enqueue singly with 16 producers", Probes.enqueueRate(agwp, 1, FEW)),
        new Probe("enqueue batches of 1000 with 4 producers", Probes.enqueueRate(agwp, Agwp.JOBS_PER_ENQUEUE, 4)),
        new Probe("live heap", Probes.liveHeap(agwp)),
        new Probe("start-up on PostgreSQL", Probes.startUp(jars, onPostgres, starts)),
        new Probe("start-up on SQLite", Probes.startUp(jars, Storage.SQLITE, starts)),
        new Probe("first 5 s with " + reference.id(), Probes.cold(reference, adaptive, jar)),
        new Probe("size of a job on PostgreSQL", new BytesOfAJob(() -> new Agwp("agwp-size", jar, onPostgres))),
        new Probe("size of a job on PostgreSQL with --compress", new BytesOfAJob(() -> new Agwp("agwp-size", jar, onPostgres, "--compress"))),
        new Probe("size of a job on SQLite", new BytesOfAJob(() -> new Agwp("agwp-size", jar, Storage.SQLITE))),
        new Probe("backlog of " + backlog + " jobs with " + reference.id(), Probes.backlog(reference, adaptive, backlog)));
  }

  private JvmWorker java(WorkerOptions options) {
    return new JvmWorker("Java worker", agwp, jvm, options);
  }

  @Override
  public void close() {
    jvm.close();
    agwp.close();
    sqlite.close();
  }
}
