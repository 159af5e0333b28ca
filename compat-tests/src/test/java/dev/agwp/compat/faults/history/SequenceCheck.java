package dev.agwp.compat.faults.history;

import static java.util.stream.Collectors.groupingBy;

import dev.agwp.compat.faults.history.Call.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Checks that no job is claimed while an earlier job of its sequence is unfinished or halts the sequence. Enqueues that overlap in time have no
 * known order.
 */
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
        .forEach(sequence -> sequence.forEach(earlier -> sequence.stream().filter(later -> follows(later, earlier))
            .forEach(later -> checkOrder(earlier, later, byJob, faults))));
    return faults;
  }

  /** The copy of a halting job takes its original's place, so the time of the rerun does not show which jobs precede it. */
  private static boolean follows(Call later, Call earlier) {
    return earlier.endedNanos() < later.beganNanos() && !(later.told().has("rerun_of") && haltsOnFailure(later));
  }

  private static boolean haltsOnFailure(Call enqueue) {
    return enqueue.told().path("halt_on_failure").asBoolean();
  }

  private static void checkOrder(Call earlier, Call later, Map<String, List<Call>> byJob, List<String> faults) {
    List<Call> ofEarlier = byJob.get(earlier.subject());
    List<Call> claims = byJob.get(later.subject()).stream().filter(call -> call.action() == Action.CLAIM && call.isOk()).toList();
    if (claims.stream().anyMatch(claim -> ofEarlier.stream().anyMatch(call -> showsUnfinishedAt(call, claim)))) {
      faults.add(later.subject() + ": overtook " + earlier.subject());
    } else if (haltsOnFailure(earlier) && claims.stream().anyMatch(claim -> haltedAt(ofEarlier, claim))) {
      faults.add(later.subject() + ": started while " + earlier.subject() + " halted the sequence");
    }
  }

  /** Whether a response shows the job dead, and no skip, rerun or later retry can have ended the halt before the claim. */
  private static boolean haltedAt(List<Call> ofJob, Call claim) {
    List<Call> possiblyApplied = ofJob.stream().filter(call -> !call.isRefused() && call.beganNanos() <= claim.endedNanos()).toList();
    return possiblyApplied.stream().noneMatch(call -> call.action() == Action.SKIP || call.action() == Action.RERUN)
        && ofJob.stream().filter(call -> call.isOk() && call.subject().equals(call.told("job_id")) && "dead".equals(call.told("state")))
            .anyMatch(dead -> possiblyApplied.stream().noneMatch(call -> call.action() == Action.RETRY && call.endedNanos() >= dead.beganNanos()));
  }

  static boolean showsUnfinishedAt(Call call, Call claim) {
    if (!call.isOk() || !call.subject().equals(call.told("job_id")) || !call.told().has("state")) {
      return false;
    }
    return call.told().has("finished_at") ? call.toldMs("finished_at") > claim.endedNanos() / 1_000_000 + HistoryCheck.CLOCK_MS
        : call.beganNanos() > claim.endedNanos();
  }
}
