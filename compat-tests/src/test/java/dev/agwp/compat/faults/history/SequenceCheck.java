package dev.agwp.compat.faults.history;

import static java.util.stream.Collectors.groupingBy;

import dev.agwp.compat.faults.history.Call.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks that no job is claimed while an earlier job of its sequence is unfinished. Enqueues that overlap in time have no known order. */
final class SequenceCheck {
  private SequenceCheck() {}

  static boolean isSupersededRetry(Call call) {
    return call.action() == Action.RETRY && call.isRefused() && "superseded".equals(call.told("reason"));
  }

  /** @param byJob the calls of each job */
  static List<String> faults(Map<String, List<Call>> byJob) {
    List<String> faults = new ArrayList<>();
    List<Call> enqueues = byJob.values().stream().flatMap(List::stream).filter(call -> call.action() == Action.ENQUEUE && call.isOk()).toList();
    enqueues.stream().filter(call -> !call.told().has("sequence_key"))
        .filter(call -> byJob.get(call.subject()).stream().anyMatch(SequenceCheck::isSupersededRetry))
        .forEach(call -> faults.add(call.subject() + ": a retry was rejected as superseded, but the job has no sequence"));
    enqueues.stream().filter(call -> call.told().has("sequence_key"))
        .collect(groupingBy(call -> List.of(call.told("queue"), call.told("sequence_key")))).values()
        .forEach(sequence -> sequence.forEach(earlier -> sequence.stream()
            .filter(later -> earlier.endedNanos() < later.beganNanos() && overtook(byJob.get(later.subject()), byJob.get(earlier.subject())))
            .forEach(later -> faults.add(later.subject() + ": overtook " + earlier.subject()))));
    return faults;
  }

  private static boolean overtook(List<Call> ofLater, List<Call> ofEarlier) {
    return ofLater.stream().filter(call -> call.action() == Action.CLAIM && call.isOk())
        .anyMatch(claim -> ofEarlier.stream().anyMatch(call -> showsUnfinishedAt(call, claim)));
  }

  static boolean showsUnfinishedAt(Call call, Call claim) {
    if (!call.isOk() || !call.subject().equals(call.told("job_id")) || !call.told().has("state")) {
      return false;
    }
    return call.told().has("finished_at") ? call.toldMs("finished_at") > claim.endedNanos() / 1_000_000 + HistoryCheck.CLOCK_MS
        : call.beganNanos() > claim.endedNanos();
  }
}
