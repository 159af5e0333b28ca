package dev.agwp.cli.doctor;

import dev.agwp.cli.audit.AuditLog;
import dev.agwp.cli.client.CallFailed;
import dev.agwp.cli.client.Server;
import dev.agwp.cli.queues.QueuesCommand;
import dev.agwp.sdk.AgwpException;
import dev.agwp.sdk.Queries.ListWorkersQuery;
import dev.agwp.sdk.model.Queue;
import dev.agwp.sdk.model.WorkerInfo;
import dev.agwp.sdk.nullness.Nullable;
import dev.agwp.spec.text.DisplayText;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Diagnoses a server through its API and its metrics. */
final class ServerChecks {
  private static final Duration CLOCK_MAX = Duration.ofSeconds(5);
  private static final Duration CERTIFICATE_MIN = Duration.ofDays(14);
  private static final int WAITING_SECONDS_MAX = 300;
  /** A worker that has died stays listed for 10 minutes, or for as long as it holds a claim. */
  private static final Duration WORKER_SILENCE_MAX = Duration.ofMinutes(2);
  private static final int UNSEALED_SECONDS_MAX = 10;
  private static final int KEPT_MAX = 1_000_000;
  private static final int FEW_QUEUES = 100;
  private static final Pattern QUEUE_OF_CALLER =
      Pattern.compile("^agwp_(?:unfenced_calls|attestation_faults)\\{(?:.*,)?queue=\"([^\"]+)\"", Pattern.MULTILINE);
  private static final int NAMES_MAX = 20;
  /** With an archive one hour is usual. */
  private static final Duration OVERDUE_MAX = Duration.ofHours(2);

  private final Server server;
  private final List<Finding> findings = new ArrayList<>();
  /** In the Prometheus text format, or an error response if the caller may not read metrics. */
  private String metrics = "";

  ServerChecks(Server server) {
    this.server = server;
  }

  List<Finding> run() {
    try {
      List<Queue> queues = QueuesCommand.all(server.api());
      findings.add(Finding.ok("server", server.base() + " is reachable and has " + queues.size() + (queues.size() == 1 ? " queue" : " queues")));
      clock();
      certificate();
      metrics = server.metrics();
      queues(queues);
      metric("agwp_retention_overdue_seconds").ifPresent(seconds -> removal(Duration.ofSeconds((long) seconds), queues));
      stalledWork();
      auditLog();
    } catch (AgwpException | CallFailed failed) {
      findings.add(Finding.fault("server", server.explain(failed).getMessage()));
    }
    return findings;
  }

  private OptionalDouble metric(String name) {
    return metrics.lines().filter(line -> line.startsWith(name + " ")).mapToDouble(line -> Double.parseDouble(line.substring(name.length())))
        .findFirst();
  }

  private void stalledWork() {
    String inTheLog = " See the server log for the cause.";
    warnAbove(0, "agwp_retention_failing", "old records", "the last attempt to delete old records or truncate the audit log failed." + inTheLog);
    warnAbove(0, "agwp_audit_checkpoints_failing", "checkpoints", "cannot write to the --audit-checkpoints directory." + inTheLog);
    warnAbove(0, "agwp_webhooks_failing", "webhooks", "some deliveries are failing. Run " + server.program() + " webhooks for details.");
    warnAbove(WAITING_SECONDS_MAX, "agwp_schedules_overdue_seconds", "schedules",
        "a run is over 5 minutes late. See the server log, or run agwp-server doctor --db URL.");
  }

  private void warnAbove(long most, String metric, String what, String warning) {
    if (metric(metric).orElse(0) > most) {
      findings.add(Finding.warning(what, warning));
    }
  }

  private void clock() {
    Duration ahead = Duration.between(server.now(), Instant.now());
    findings.add(ahead.abs().compareTo(CLOCK_MAX) < 0 ? Finding.ok("clock", "the server's clock matches this machine's")
        : Finding.warning("clock",
            "the server's clock differs from this machine's "
                + "by " + DisplayText.length(ahead.abs()) + ". Leases use the database's clock, but tokens and certificates "
                + "expire by the server's. Synchronize the clocks with NTP."));
  }

  private void certificate() {
    Instant ends = server.certificateEnds();
    if (ends != null) {
      findings.add(ends.isAfter(server.now().plus(CERTIFICATE_MIN)) ? Finding.ok("certificate", "valid until " + ends)
          : Finding.warning("certificate", "expires on " + ends + ". Replace the files of --tls-cert and --tls-key; no restart is needed."));
    }
  }

  private void queues(List<Queue> queues) {
    Predicate<Queue> isPaused = Queue::getPaused;
    check("paused", names(queues, isPaused), "no queue is paused", "paused queues: ",
        "To resume a queue, run " + server.program() + " queues resume QUEUE.");
    Predicate<Queue> hasHalts = queue -> queue.getHaltedSequences() != null;
    if (queues.stream().anyMatch(hasHalts)) {
      check("halts", names(queues, hasHalts), "", "dead or failed jobs halt sequences in ",
          "Find the jobs with " + server.program() + " jobs list --halting, and retry, rerun or skip each.");
    }
    Set<String> deadLetterQueues = queues.stream().map(Queue::getDeadLetterQueue).collect(Collectors.toSet());
    Predicate<Queue> needsWorker = isPaused.negate().and(queue -> !deadLetterQueues.contains(queue.getQueue()));
    // The ready age ignores jobs that wait for a limit of their key, and is absent if no job waits.
    check("waiting", names(queues, needsWorker.and(queue -> Objects.requireNonNullElse(queue.getOldestReadyAgeSeconds(), 0L) > WAITING_SECONDS_MAX)),
        "no unpaused queue has a job claimable for over 5 minutes", "jobs have been claimable for over 5 minutes in ",
        "Start workers, unless the jobs' waiting_for field shows a limit; " + server.program() + " workers lists the active workers.");
    workers(names(queues, needsWorker.and(queue -> queue.getOldestReadyAgeSeconds() != null)));
    List<Queue> details = mayHaveCallers(queues).map(server.api()::getQueue).toList();
    check("fencing", each(details, Queue::getUnfencedCalls).map(calls -> AuditLog.caller(calls.getPrincipal(), calls.getWorker())),
        "no calls without a fencing token in the last 30 days", "calls without a fencing token in the last 30 days by ",
        "Upgrade their SDKs, or make them send fencing_token.");
    check("evidence", each(details, Queue::getAttestationFaults).map(faults -> AuditLog.caller(faults.getPrincipal(), faults.getWorker())),
        "no invalid attestations", "a queue that requires attestations would reject those from ",
        "For the reasons, see attestation_faults in " + server.program() + " queues show QUEUE.");
    long kept = queues.stream().map(Queue::getDepth).mapToLong(depth -> depth.getSucceeded() + depth.getDead() + depth.getCancelled()).sum();
    findings.add(kept < KEPT_MAX ? Finding.ok("retention", kept + (kept == 1 ? " finished job is stored" : " finished jobs are stored"))
        : Finding.warning("retention", kept + " finished jobs are stored. To delete old jobs, use for example serve --retain-succeeded 30d."));
  }

  /** Never reports a fault, which would change the exit status for servers whose workers start on demand. */
  private void workers(Stream<String> queuesWithWaitingJobs) {
    try {
      List<WorkerInfo> workers = server.api().listWorkersAll(new ListWorkersQuery().pageSize(1000)).stream().toList();
      Instant cutoff = server.now().minus(WORKER_SILENCE_MAX);
      Set<String> served = workers.stream().filter(worker -> worker.getLastSeenAt().toInstant().isAfter(cutoff))
          .flatMap(worker -> worker.getQueues().stream()).collect(Collectors.toSet());
      check("workers", queuesWithWaitingJobs.filter(queue -> !served.contains(queue)), "every unpaused queue with waiting jobs has a worker",
          "jobs are waiting, but no worker was seen in the last 2 minutes, in ", "Start a worker, or check the queue's name.");
    } catch (AgwpException | CallFailed failed) {
      findings.add(Finding.warning("workers", "not checked: " + server.explain(failed).getMessage()));
    }
  }

  /** Reading a queue's callers takes one request. If there are many queues, such as one per customer, the metrics name those that have callers. */
  private Stream<String> mayHaveCallers(List<Queue> queues) {
    Set<String> named = QUEUE_OF_CALLER.matcher(metrics).results().map(series -> series.group(1)).collect(Collectors.toSet());
    boolean usesMetrics = queues.size() > FEW_QUEUES && metrics.contains("\nagwp_queue_depth{");
    return names(queues, queue -> !usesMetrics || named.contains(queue.getQueue()));
  }

  private static Stream<String> names(List<Queue> queues, Predicate<Queue> which) {
    return queues.stream().filter(which).map(Queue::getQueue);
  }

  private static <T> Stream<T> each(List<Queue> queues, Function<Queue, @Nullable List<T>> field) {
    return queues.stream().flatMap(queue -> Stream.ofNullable(field.apply(queue))).flatMap(List::stream);
  }

  private void check(String check, Stream<String> found, String ifNone, String before, String next) {
    List<String> all = found.distinct().toList();
    String names = all.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
        + (all.size() > NAMES_MAX ? " and " + (all.size() - NAMES_MAX) + " more" : "");
    findings.add(names.isEmpty() ? Finding.ok(check, ifNone) : Finding.warning(check, before + names + ". " + next));
  }

  private void removal(Duration overdue, List<Queue> queues) {
    findings.add(overdue.compareTo(OVERDUE_MAX) <= 0 ? Finding.ok("removal", retentionStatus(queues))
        : Finding.warning("removal",
            "a job should have been deleted " + DisplayText.length(overdue) + " ago. If the delay does not shrink, see the server logs."));
  }

  private String retentionStatus(List<Queue> queues) {
    OptionalDouble onServer = metric("agwp_retention_configured");
    boolean onQueue = queues.stream()
        .flatMap(queue -> Stream.of(queue.getRetainSucceededSeconds(), queue.getRetainDeadSeconds(), queue.getRetainCancelledSeconds()))
        .anyMatch(Objects::nonNull);
    if (onQueue || onServer.orElse(0) > 0) {
      return "retention is deleting jobs on time";
    }
    return onServer.isPresent() ? "no job retention is configured, so finished jobs are kept indefinitely"
        : "no job is overdue for deletion; this server does not report whether retention is configured";
  }

  private void auditLog() {
    try {
      long unsealedSeconds = Objects.requireNonNullElse(server.api().getAuditHead().getUnsealedAgeSeconds(), 0L);
      findings.add(unsealedSeconds <= UNSEALED_SECONDS_MAX ? Finding.ok("audit log", "sealing is up to date")
          : Finding.fault("audit log",
              "events have been unsealed for " + DisplayText.length(Duration.ofSeconds(unsealedSeconds)) + ". See the server logs for the cause."));
    } catch (AgwpException | CallFailed failed) {
      findings.add(Finding.warning("audit log", "not checked: " + server.explain(failed).getMessage()));
    }
  }
}
