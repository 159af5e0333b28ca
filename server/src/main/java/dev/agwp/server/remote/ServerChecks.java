package dev.agwp.server.remote;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.cli.Table;
import dev.agwp.server.remote.call.CallFailed;
import dev.agwp.server.remote.call.Server;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What can be told of a server by its contract and its metrics. */
final class ServerChecks {
  private static final Duration CLOCK_MAX = Duration.ofSeconds(5);
  private static final Duration CERTIFICATE_MIN = Duration.ofDays(14);
  private static final int WAITING_SECONDS_MAX = 300;
  private static final int UNSEALED_SECONDS_MAX = 10;
  private static final int KEPT_MAX = 1_000_000;
  private static final int FEW_QUEUES = 100;
  private static final Pattern QUEUE_OF_CALLER =
      Pattern.compile("^agwp_(?:unfenced_calls|attestation_faults)\\{(?:.*,)?queue=\"([^\"]+)\"", Pattern.MULTILINE);
  private static final int NAMES_MAX = 20;
  /** With an archive one hour is usual. */
  private static final Duration OVERDUE_MAX = Duration.ofHours(2);

  private final Server server;
  private final List<JsonNode> findings = new ArrayList<>();

  ServerChecks(Server server) {
    this.server = server;
  }

  List<JsonNode> run() {
    try {
      List<JsonNode> queues = QueuesCommand.all(server).toList();
      findings.add(Finding.ok("server", server.base() + " answers, and tells of " + queues.size() + " queues"));
      clock();
      certificate();
      queues(queues);
      server.metric("agwp_retention_overdue_seconds").ifPresent(seconds -> removal(Duration.ofSeconds((long) seconds)));
      stalledWork();
      auditLog();
    } catch (CallFailed failed) {
      findings.add(Finding.fault("server", failed.getMessage()));
    }
    return findings;
  }

  private void stalledWork() {
    String inTheLog = " The server's log says why.";
    warnAbove(0, "agwp_retention_failing", "old records", "could not be removed last time, or the audit log not cut." + inTheLog);
    warnAbove(0, "agwp_audit_checkpoints_failing", "checkpoints", "cannot be written to the folder of --audit-checkpoints." + inTheLog);
    warnAbove(0, "agwp_webhooks_failing", "webhooks", "some do not get their events. " + server.program() + " webhooks says which, and why.");
    warnAbove(WAITING_SECONDS_MAX, "agwp_schedules_overdue_seconds", "schedules",
        "a run is long overdue. The server's log says why, or agwp-server doctor --db URL.");
  }

  private void warnAbove(long most, String metric, String what, String warning) {
    if (server.metric(metric).orElse(0) > most) {
      findings.add(Finding.warning(what, warning));
    }
  }

  private void clock() {
    Duration ahead = Duration.between(server.now(), Instant.now());
    findings.add(ahead.abs().compareTo(CLOCK_MAX) < 0 ? Finding.ok("clock", "is that of this machine")
        : Finding.warning("clock",
            "differs from that of this machine by " + Table.length(ahead.abs()) + ". Leases go by the database's, but tokens and "
                + "certificates end by the server's: set the clocks by NTP."));
  }

  private void certificate() {
    Instant ends = server.certificateEnds();
    if (ends != null) {
      findings.add(ends.isAfter(server.now().plus(CERTIFICATE_MIN)) ? Finding.ok("certificate", "is valid until " + ends)
          : Finding.warning("certificate", "ends on " + ends + ". Replace the files of --tls-cert and --tls-key; no restart is needed."));
    }
  }

  private void queues(List<JsonNode> queues) {
    Predicate<JsonNode> isPaused = queue -> queue.path("paused").asBoolean();
    check("paused", names(queues, isPaused), "no queue is", "nobody gets jobs of ", server.program() + " queues resume QUEUE ends that.");
    check("waiting", names(queues, isPaused.negate().and(queue -> queue.path("oldest_claimable_age_seconds").asLong() > WAITING_SECONDS_MAX)),
        "no job does for long", "for more than 5 minutes jobs of ",
        "Start workers for them, unless a limit holds them back, as their waiting_for says; " + server.program() + " workers shows who works.");
    List<JsonNode> asked = mayHaveCallers(queues).map(name -> QueuesCommand.one(server, name)).toList();
    check("fencing", callers(asked, "unfenced_calls"), "every worker sends its token", "calls without a token in the last 30 days by ",
        "Raise their SDKs to 1.1.0 or later.");
    check("evidence", callers(asked, "attestation_faults"), "none was doubtful", "a queue that requires attestations would refuse that of ",
        "attestation_faults of getQueue says why.");
    long kept = queues.stream().map(queue -> queue.path("depth"))
        .mapToLong(depth -> depth.path("succeeded").asLong() + depth.path("dead").asLong() + depth.path("cancelled").asLong()).sum();
    findings.add(kept < KEPT_MAX ? Finding.ok("retention", kept + " ended jobs are kept")
        : Finding.warning("retention", kept + " ended jobs are kept. serve --retain-succeeded 30d removes old ones."));
  }

  /** To ask one for its callers takes a call, and there may be a queue for each run or customer: of many, the metrics say which to ask. */
  private Stream<String> mayHaveCallers(List<JsonNode> queues) {
    String metrics = queues.size() > FEW_QUEUES ? server.metrics() : "";
    Set<String> named = QUEUE_OF_CALLER.matcher(metrics).results().map(series -> series.group(1)).collect(Collectors.toSet());
    boolean areTold = metrics.contains("\nagwp_queue_depth{");
    return names(queues, queue -> !areTold || named.contains(queue.path("queue").asText()));
  }

  private static Stream<String> names(List<JsonNode> queues, Predicate<JsonNode> which) {
    return queues.stream().filter(which).map(queue -> queue.path("queue").asText());
  }

  private static Stream<String> callers(List<JsonNode> queues, String field) {
    return queues.stream().flatMap(queue -> Server.items(queue, field)).map(AuditLog::caller).distinct();
  }

  private void check(String check, Stream<String> found, String ifNone, String before, String next) {
    List<String> all = found.toList();
    String names = all.stream().limit(NAMES_MAX).collect(Collectors.joining(", "))
        + (all.size() > NAMES_MAX ? " and " + (all.size() - NAMES_MAX) + " more" : "");
    findings.add(names.isEmpty() ? Finding.ok(check, ifNone) : Finding.warning(check, before + names + ". " + next));
  }

  private void removal(Duration overdue) {
    findings.add(overdue.compareTo(OVERDUE_MAX) <= 0 ? Finding.ok("removal", "is not behind")
        : Finding.warning("removal",
            "a job should have gone " + Table.length(overdue) + " ago. Where that does not get less, the servers' logs say why."));
  }

  private void auditLog() {
    try {
      long unsealedSeconds = server.get("/v1/audit/head").path("unsealed_age_seconds").asLong();
      findings.add(unsealedSeconds <= UNSEALED_SECONDS_MAX ? Finding.ok("audit log", "is sealed")
          : Finding.fault("audit log",
              "nobody has sealed it for " + Table.length(Duration.ofSeconds(unsealedSeconds)) + ". The servers' logs say why."));
    } catch (CallFailed refused) {
      findings.add(Finding.warning("audit log", "was not looked at: " + refused.getMessage()));
    }
  }
}
