package dev.agwp.compat.faults.history;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.partitioningBy;

import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Rewrites a history so that the effects of waiting for children, sleeps and signals can be checked one job at a time. */
final class Waits {
  private Waits() {}

  static boolean isWait(Call call) {
    return call.action() == Action.SAVE_STEP && StepRequest.of(call).waits();
  }

  /** Returns whether the response says that the claim was released. */
  static boolean isWaiting(Call call) {
    return call.isOk() && call.told().path("waiting").asBoolean();
  }

  /**
   * Replaces a holder's wait and its retries with one release, which uses no attempt. The server accepts a retry although the claim has ended, so
   * only one of these calls, no later than the first response, needs the claim.
   */
  static List<Call> asReleases(List<Call> calls) {
    List<Call> rewritten = new ArrayList<>(calls.stream().filter(call -> !mayRelease(call)).toList());
    calls.stream().filter(Waits::mayRelease).collect(groupingBy(call -> call.subject() + " " + call.by() + " " + call.token())).values()
        .forEach(waits -> {
          Call first = merged(waits);
          rewritten.add(first.of(first.subject(), Action.RELEASE, first.token(), first.told()));
        });
    return rewritten;
  }

  /** Replaces the requests that send one value with one call. Only the request that stores a signal needs an unfinished job. */
  static List<Call> withFirstSignals(List<Call> calls) {
    Map<Boolean, List<Call>> sends = calls.stream().collect(partitioningBy(call -> call.action() == Action.SIGNAL && !call.isRefused()));
    return Stream.concat(sends.get(false).stream(),
        sends.get(true).stream().collect(groupingBy(call -> call.subject() + " " + call.said())).values().stream().map(Waits::merged)).toList();
  }

  /** Returns the call that ended first, as if it had begun with the earliest call. */
  private static Call merged(List<Call> calls) {
    return Collections.min(calls, Comparator.comparingLong(Call::endedNanos)).since(calls.stream().mapToLong(Call::beganNanos).min().orElseThrow());
  }

  private static boolean mayRelease(Call call) {
    return (isWait(call) || call.action() == Action.WAIT) && (call.answer() == Answer.UNKNOWN || isWaiting(call));
  }

  /** Adds a cancellation without a response for each child that the cancellation of a waiting ancestor may have cancelled. */
  static List<Call> withCascadedCancellations(List<Call> calls) {
    Map<String, String> waitingParents = new HashMap<>();
    calls.stream().filter(ChildCheck::showsChild).filter(call -> ChildCheck.label(call).startsWith("child=" + StepRequest.WAIT))
        .forEach(call -> waitingParents.put(call.told("job_id"), call.told("parent_id")));
    Map<String, List<Call>> cancellations = calls.stream().filter(call -> call.action() == Action.CANCEL && !call.isRefused())
        .collect(groupingBy(Call::subject));
    List<Call> all = new ArrayList<>(calls);
    waitingParents.forEach((child, parent) -> Stream.iterate(parent, ancestor -> ancestor != null, waitingParents::get)
        .flatMap(ancestor -> cancellations.getOrDefault(ancestor, List.of()).stream()).forEach(cancel -> all.add(
            new Call(child, Action.CANCEL, null, null, null, null, cancel.beganNanos(), Call.NEVER, Answer.UNKNOWN, MissingNode.getInstance()))));
    return all;
  }
}
