package dev.agwp.server;

import dev.agwp.server.access.Authentication;
import dev.agwp.server.access.BadAccessOptions;
import dev.agwp.server.access.OneCaller;
import dev.agwp.server.access.PermissionsResource;
import dev.agwp.server.archive.Archive;
import dev.agwp.server.audit.AuditResource;
import dev.agwp.server.audit.CheckpointFiles;
import dev.agwp.server.audit.ReadAudit;
import dev.agwp.server.audit.Sequencer;
import dev.agwp.server.contract.ContractResource;
import dev.agwp.server.event.EventResource;
import dev.agwp.server.event.EventWaiters;
import dev.agwp.server.event.StreamedAnswers;
import dev.agwp.server.gate.resource.GateResource;
import dev.agwp.server.http.grizzly.HttpListener;
import dev.agwp.server.job.JobOperations;
import dev.agwp.server.job.JobResource;
import dev.agwp.server.job.JobWaiters;
import dev.agwp.server.job.ReusableResultResource;
import dev.agwp.server.job.artifact.ArtifactResource;
import dev.agwp.server.job.blocked.BlockedJobs;
import dev.agwp.server.job.blocked.NextInSequence;
import dev.agwp.server.job.bulk.JobChangeResource;
import dev.agwp.server.job.bulk.JobChanges;
import dev.agwp.server.job.claim.ClaimWaiters;
import dev.agwp.server.job.claim.JobClaimer;
import dev.agwp.server.job.deadline.StartDeadlines;
import dev.agwp.server.job.idempotency.ExpiredRequests;
import dev.agwp.server.job.log.LogResource;
import dev.agwp.server.job.log.LogWaiters;
import dev.agwp.server.job.log.LogWakeups;
import dev.agwp.server.job.step.StepResource;
import dev.agwp.server.job.write.Bookmarks;
import dev.agwp.server.job.write.DueJobs;
import dev.agwp.server.job.write.JobMeters;
import dev.agwp.server.job.write.JobWrites;
import dev.agwp.server.lease.LeaseResource;
import dev.agwp.server.lease.LeaseWaiters;
import dev.agwp.server.lease.integration.IntegrationResource;
import dev.agwp.server.lease.integration.ValidatedChanges;
import dev.agwp.server.operations.DashboardResource;
import dev.agwp.server.operations.DocsResource;
import dev.agwp.server.operations.Downtime;
import dev.agwp.server.operations.HealthResource;
import dev.agwp.server.operations.MetricsResource;
import dev.agwp.server.operations.RootResource;
import dev.agwp.server.operations.SetUp;
import dev.agwp.server.operations.StoredSeries;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.queue.CountTotals;
import dev.agwp.server.queue.HistoryRecorder;
import dev.agwp.server.queue.LimitedQueues;
import dev.agwp.server.queue.QueueActivity;
import dev.agwp.server.queue.QueueResource;
import dev.agwp.server.queue.QueueSignals;
import dev.agwp.server.queue.ReadHistory;
import dev.agwp.server.queue.ReadQueues;
import dev.agwp.server.queue.UpdateQueue;
import dev.agwp.server.queue.fair.KeyIndex;
import dev.agwp.server.retention.CutLog;
import dev.agwp.server.retention.EndedJobs;
import dev.agwp.server.retention.OldRecords;
import dev.agwp.server.schedule.ScheduleResource;
import dev.agwp.server.schedule.ScheduledRuns;
import dev.agwp.server.storage.CannotOpenDatabase;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.ReplicaSignals;
import dev.agwp.server.storage.StalledTransactions;
import dev.agwp.server.telemetry.LogBuffer;
import dev.agwp.server.telemetry.Telemetry;
import dev.agwp.server.waiting.RepeatedWork;
import dev.agwp.server.webhook.Deliveries;
import dev.agwp.server.webhook.WebhookResource;
import dev.agwp.server.worker.WorkerContacts;
import dev.agwp.server.worker.WorkerRecorder;
import dev.agwp.server.worker.WorkerResource;
import dev.agwp.spec.Contract;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import jakarta.ws.rs.container.ContainerRequestFilter;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.ibatis.exceptions.PersistenceException;

/** A running server. All wiring is here: what is made, of what, in which order, and how it is stopped. */
public final class AgwpServer implements AutoCloseable {
  /** Requests in flight get this long to be answered when the server stops. */
  private static final long STOP_GRACE_MS = 10_000;
  private static final long LAST_REFUSALS_MS = 2_000;

  private final Services services = new Services();
  private final Database database;
  private final ReplicaSignals replicas;
  private final HealthResource health;
  private final HttpListener http;
  private final JobChanges jobChanges;
  private final Sequencer sequencer;
  private final URI uri;

  private AgwpServer(ServerOptions options, Contract contract, Archive archive, Database database, Telemetry telemetry, OneCaller only)
      throws IOException {
    PrometheusMeterRegistry metrics = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    this.database = database;
    ContainerRequestFilter authentication = only != null ? only : new Authentication(options.access(), contract, database, metrics);
    ClaimWaiters waiters = new ClaimWaiters(database, request -> tellReplicas(ClaimWaiters.CHANNEL, request));
    JobWaiters jobWaiters = new JobWaiters(database);
    LogWaiters logWaiters = new LogWaiters(database);
    LeaseWaiters leaseWaiters = new LeaseWaiters(database);
    EventWaiters eventWaiters = new EventWaiters(database);
    replicas = database.hasReplicas() ? replicaSignals(waiters, leaseWaiters) : null;
    QueueSignals signals = new QueueSignals(waiters::wake, queue -> tellReplicas(QueueSignals.CHANNEL, queue));
    LimitedQueues limitedQueues = new LimitedQueues(database, signals);
    Bookmarks bookmarks = new Bookmarks(database);
    QueueActivity activity = new QueueActivity();
    HistoryRecorder historyRecorder = new HistoryRecorder(database, activity);
    JobWrites writes = new JobWrites(new LogWakeups(logWaiters, new ValidatedChanges()), limitedQueues, bookmarks, signals,
        new JobMeters(metrics, activity), jobWaiters::wake);
    DueJobs dueJobs = new DueJobs(database, writes);
    sequencer = new Sequencer(database, counter(metrics, "agwp.audit.events.sealed", "Audit log events that this server sealed"),
        eventWaiters::wake, options.compress());
    ReadAudit readAudit = new ReadAudit(database, options.audit().key());
    EndedJobs endedJobs = new EndedJobs(database, options.retention(), archive,
        counter(metrics, "agwp.jobs.removed", "Finished jobs that this server deleted"));
    OldRecords oldRecords = new OldRecords(database, options.retention(), archive);
    CutLog cutLog = new CutLog(database, options.retention(), options.audit().key(), options.audit().otherKeys(), archive);
    CheckpointFiles checkpoints = options.audit().folder() == null ? null
        : new CheckpointFiles(database, options.audit().key(), options.audit().folder());
    gauge(metrics, "agwp.retention.configured", "1 if this server has a default retention period for finished jobs",
        () -> options.retention().deletesJobs() ? 1 : 0);
    CountTotals countTotals = new CountTotals(database);
    ReadQueues readQueues = new ReadQueues(database);
    WorkerContacts workerContacts = new WorkerContacts(System::nanoTime);
    WorkerRecorder workerRecorder = new WorkerRecorder(database, workerContacts);
    JobOperations jobs = JobOperations.on(database, writes, new JobClaimer(writes, limitedQueues, bookmarks), waiters, metrics,
        workerContacts, options.requireFencing(), options.compress());
    jobChanges = new JobChanges(database, writes);
    BlockedJobs blockedJobs = new BlockedJobs(database, writes);
    NextInSequence nextInSequence = new NextInSequence(database, writes);
    StartDeadlines startDeadlines = new StartDeadlines(database, writes);
    ExpiredRequests expiredRequests = new ExpiredRequests(database);
    Deliveries deliveries = new Deliveries(database, options.webhooks(), metrics);
    ScheduledRuns scheduledRuns = new ScheduledRuns(database, jobs.enqueue(), telemetry::traceOfRun);

    gauge(metrics, "agwp.claims.waiting", "Claim requests waiting for a job", waiters::waiting);
    gauge(metrics, "agwp.queues.bookmarked", "Queues whose claims skip dead rows retained by an old snapshot", bookmarks::queues);
    gauge(metrics, "agwp.jobs.waited", "Requests waiting for a job to finish", jobWaiters::waiting);
    gauge(metrics, "agwp.logs.waiting", "Requests waiting for the log of an attempt", logWaiters::waiting);
    gauge(metrics, "agwp.leases.waiting", "Requests waiting for a file lease", leaseWaiters::waiting);
    gauge(metrics, "agwp.events.waited", "Requests and streams waiting for events", eventWaiters::waiting);
    gauge(metrics, "agwp.retention.overdue.seconds", "Seconds by which deletion of the oldest finished job is overdue", endedJobs::overdueSeconds);
    gauge(metrics, "agwp.retention.failing", "1 while this server cannot truncate the audit log, or delete old attestations, leases or integrations",
        () -> cutLog.isFailing() || oldRecords.isFailing() || archive != null && archive.hangs() ? 1 : 0);
    gauge(metrics, "agwp.audit.checkpoints.failing", "1 while this server cannot write audit log checkpoints to their directory",
        () -> checkpoints != null && checkpoints.isFailing() ? 1 : 0);
    FunctionCounter.builder("agwp.log.lines.dropped", LogBuffer.class, ofProcess -> LogBuffer.dropped())
        .description("Log lines that were dropped because standard error was blocked")
        .register(metrics);

    health = new HealthResource(database);
    List<Object> resources = new ArrayList<>(List.of(
        authentication,
        new JobResource(jobs, jobWaiters),
        new QueueResource(readQueues, new UpdateQueue(database, signals, limitedQueues, new KeyIndex(database, options.db())),
            new ReadHistory(database)),
        new ContractResource(database),
        new WorkerResource(database),
        new JobChangeResource(database),
        new LogResource(database, logWaiters, options.jobLogBytesMax(), options.requireFencing()),
        new ArtifactResource(database, options.artifacts()),
        new StepResource(database, writes, jobs.enqueue()),
        new ReusableResultResource(database),
        new GateResource(database),
        new PermissionsResource(),
        new ScheduleResource(database, jobs.enqueue()),
        new LeaseResource(database, leaseWaiters, repo -> pathsAreFree(leaseWaiters, repo)),
        new IntegrationResource(database, jobs.enqueue()),
        new AuditResource(readAudit),
        new EventResource(database, eventWaiters, jobs.read()),
        new StreamedAnswers(),
        new WebhookResource(database, options.webhooks()),
        health,
        new MetricsResource(metrics, new StoredSeries(readQueues, readAudit, database)),
        new DocsResource(contract),
        new DashboardResource(),
        new RootResource(contract)));
    resources.addAll(telemetry.filters());
    http = HttpListener.start(options.host(), options.port(), options.limits(), options.calls(), options.tls(), options.origins(), contract,
        metrics, resources);
    uri = URI.create((options.tls() == null ? "http://" : "https://") + bracketed(options.host()) + ":" + http.port());

    // The port is bound before any service starts, so a server that cannot listen does no background work.
    boolean fullServer = only == null;
    services.onStop(telemetry::close);
    services.onStop(database::close);
    if (replicas != null) {
      RepeatedWork stalls = endingStalls();
      services.add(replicas::start, replicas::close);
      services.add(stalls::start, stalls::close);
    }
    // On shutdown, the sequencer seals the events of all services below it, and then the last checkpoint is written.
    if (checkpoints != null) {
      services.add(fullServer, checkpoints::start, checkpoints::close);
    }
    services.add(sequencer::start, sequencer::close);
    services.add(fullServer, countTotals::start, countTotals::close);
    services.add(fullServer, workerRecorder::start, workerRecorder::close);
    services.add(fullServer, historyRecorder::start, historyRecorder::close);
    services.add(fullServer, cutLog::start, cutLog::close);
    services.add(fullServer, oldRecords::start, oldRecords::close);
    services.add(fullServer, endedJobs::start, endedJobs::close);
    services.add(fullServer, bookmarks::start, bookmarks::close);
    services.add(limitedQueues::start, limitedQueues::close);
    services.add(fullServer, () -> SetUp.warn(database), () -> {});
    services.add(fullServer, dueJobs::start, dueJobs::close);
    services.add(fullServer, deliveries::start, deliveries::close);
    services.add(fullServer, blockedJobs::start, blockedJobs::close);
    services.add(fullServer, nextInSequence::start, nextInSequence::close);
    services.add(fullServer, startDeadlines::start, startDeadlines::close);
    services.add(fullServer, expiredRequests::start, expiredRequests::close);
    services.add(fullServer, jobChanges::start, jobChanges::close);
    services.add(fullServer, scheduledRuns::start, scheduledRuns::close);
    services.onStop(health::close);
    services.onStop(() -> http.stop(STOP_GRACE_MS + LAST_REFUSALS_MS));
    // Long polls return before the listener stops, because the listener waits for every open request.
    services.onStop(eventWaiters::close);
    services.onStop(leaseWaiters::close);
    services.onStop(logWaiters::close);
    services.onStop(jobWaiters::close);
    services.onStop(waiters::close);
    services.onStop(() -> http.refuseAllIn(STOP_GRACE_MS));
    services.start();
  }

  /**
   * Opens the database, brings its schema up to date and listens; when this returns, the server answers.
   *
   * @throws CannotOpenDatabase when the URL is none, or what it names cannot be opened
   * @throws BadAccessOptions when everybody or nobody would be let in
   * @throws IOException when the address cannot be bound, or a file of TLS cannot be used
   */
  public static AgwpServer start(ServerOptions options) throws IOException {
    // Read meanwhile: it takes as long as a new database does.
    return start(options, CompletableFuture.supplyAsync(Contract::load));
  }

  /** As {@link #start(ServerOptions)}, for a contract that marks more than that of this release. */
  static AgwpServer start(ServerOptions options, CompletableFuture<Contract> contract) throws IOException {
    return start(options, contract, null);
  }

  /** @param only null for a server; else it answers this caller alone, and by itself does no more than seal the audit log */
  public static AgwpServer start(ServerOptions options, CompletableFuture<Contract> contract, OneCaller only) throws IOException {
    Archive archive = options.retention().archive() == null ? null : Archive.in(options.retention().archive());
    Database database = AgwpDatabase.open(options.db(), options.dbPoolSize());
    Telemetry telemetry = null;
    try {
      checkDatabase(database, only == null);
      telemetry = new Telemetry(options.otlpEndpoint(), contract.join());
      return new AgwpServer(options, contract.join(), archive, database, telemetry, only);
    } catch (IOException | RuntimeException failed) {
      if (telemetry != null) {
        telemetry.close();
      }
      database.close();
      throw failed;
    }
  }

  /** @throws CannotOpenDatabase if serving from the database would be unsafe */
  private static void checkDatabase(Database database, boolean fullServer) {
    try {
      if (fullServer) {
        SetUp.requireSafeAccess(database);
      }
      database.guardAgainstRestore();
      if (fullServer) {
        Downtime.end(database);
      }
    } catch (ApiException | PersistenceException failed) {
      throw new CannotOpenDatabase("the database cannot be checked: " + CannotOpenDatabase.why(failed), failed);
    }
  }

  private static Counter counter(PrometheusMeterRegistry metrics, String name, String description) {
    return Counter.builder(name).description(description).register(metrics);
  }

  private static void gauge(PrometheusMeterRegistry metrics, String name, String description, Supplier<Number> value) {
    Gauge.builder(name, value).description(description).register(metrics);
  }

  private RepeatedWork endingStalls() {
    StalledTransactions stalled = new StalledTransactions(database);
    return new RepeatedWork("agwp-stalled-transactions", StalledTransactions.LOOK_EVERY_MS) {
      @Override
      protected void runOnce(boolean last) {
        if (!last) {
          stalled.end();
        }
      }
    };
  }

  private ReplicaSignals replicaSignals(ClaimWaiters waiters, LeaseWaiters leaseWaiters) {
    return new ReplicaSignals(database,
        List.of(waiters.channel(), LeaseWaiters.channel(leaseWaiters::wake), QueueSignals.channel(waiters::wake)),
        () -> {
          waiters.wakeAll();
          leaseWaiters.wakeAll();
        });
  }

  private void tellReplicas(String channel, String name) {
    if (replicas != null) {
      replicas.tell(channel, name);
    }
  }

  private void pathsAreFree(LeaseWaiters leaseWaiters, String repo) {
    leaseWaiters.wake(repo);
    tellReplicas(LeaseWaiters.CHANNEL, repo);
  }

  public URI uri() {
    return uri;
  }

  /**
   * Also serves the probes on a port of their own, and returns its address.
   *
   * @throws IOException if the port cannot be bound, which closes the server
   */
  public URI serveProbes(int port) throws IOException {
    try {
      return URI.create("http://" + uri.getRawAuthority().replaceFirst("\\d+$", "") + http.listenForProbes(port));
    } catch (IOException taken) {
      close();
      throw taken;
    }
  }

  public void carryOut(String jobChangeId) {
    jobChanges.startOnly(jobChangeId);
  }

  /** Sets how often events are sealed, and so how soon clients see them. */
  public void sealEvery(long intervalMs) {
    sequencer.repeatEvery(intervalMs);
  }

  /** Makes the readiness probe fail. Calls are still served. */
  public void drain() {
    health.drain();
  }

  /** Answers what is in flight, waiting claims with no jobs and waiting acquires with a refusal, then lets go of the database. */
  @Override
  public void close() {
    services.stop();
  }

  private static String bracketed(String host) {
    return host.contains(":") ? "[" + host + "]" : host;
  }
}
