package dev.agwp.cli.gate;

import dev.agwp.checks.decision.CheckState;
import dev.agwp.checks.decision.CheckStatus;
import dev.agwp.sdk.AgwpClient;
import dev.agwp.sdk.Queries.ListWorkersQuery;
import dev.agwp.sdk.model.WorkerInfo;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Warns when the checks of a queue cannot start because the queue has no worker or is paused. */
final class StalledQueues {
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  /** Applies at the start, and while a problem awaits confirmation. */
  private static final Duration SHORT_INTERVAL = Duration.ofSeconds(2);
  /** A single observation can catch a worker that is starting, or that is between two jobs. */
  private static final int OBSERVATIONS_BEFORE_WARNING = 3;

  private final AgwpClient client;
  private final Consumer<String> warnings;
  /** How many times in a row each problem was seen. */
  private Map<String, Integer> observations = Map.of();
  private long dueNanos = System.nanoTime() + SHORT_INTERVAL.toNanos();

  StalledQueues(AgwpClient client, Consumer<String> warnings) {
    this.client = client;
    this.warnings = warnings;
  }

  void observe(List<CheckState> checks) {
    if (System.nanoTime() - dueNanos < 0) {
      return;
    }
    Map<String, Integer> current = new HashMap<>();
    checks.stream().filter(check -> !check.status().isFinal()).collect(Collectors.groupingBy(check -> check.check().queue()))
        .forEach((queue, unfinished) -> problem(queue, unfinished).ifPresent(text -> current.put(text, observations.getOrDefault(text, 0) + 1)));
    observations = current;
    boolean unconfirmed = current.values().stream().anyMatch(count -> count < OBSERVATIONS_BEFORE_WARNING);
    // The caller checks once a second, so a time that is due slightly later would add a whole second.
    dueNanos = System.nanoTime() + (unconfirmed ? SHORT_INTERVAL : INTERVAL).minusMillis(500).toNanos();
    current.entrySet().stream().filter(problem -> problem.getValue() == OBSERVATIONS_BEFORE_WARNING).map(Map.Entry::getKey).sorted()
        .forEach(warnings);
  }

  private Optional<String> problem(String queue, List<CheckState> unfinished) {
    if (unfinished.stream().anyMatch(check -> check.status() == CheckStatus.RUNNING)) {
      return Optional.empty();
    }
    Optional<String> waitingFor = unfinished.stream().filter(check -> check.status() != CheckStatus.WAITING).findFirst()
        .map(check -> Objects.requireNonNullElse(client.getJob(check.jobId()).getWaitingFor(), ""));
    if (waitingFor.equals(Optional.of("paused"))) {
      return Optional.of("Warning: queue " + queue + " is paused. Resume it with: agwp queues resume " + queue);
    }
    List<WorkerInfo> workers = client.listWorkersAll(new ListWorkersQuery().queue(queue).pageSize(1000)).stream().toList();
    // A worker stays listed for minutes after it stops. If it were idle and polling, it would have claimed the job.
    boolean unclaimed = waitingFor.equals(Optional.of("")) && workers.stream().allMatch(worker -> worker.getClaims() == 0);
    return workers.isEmpty() || unclaimed
        ? Optional.of("Warning: no worker is polling queue " + queue + ". Start one with: ag-worker --queue " + queue
            + (unfinished.get(0).check().isRun() ? " --checkout REPOSITORY --run-checks" : " -- COMMAND"))
        : Optional.empty();
  }
}
