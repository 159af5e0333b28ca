package dev.agwp.compat.faults.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.faults.history.Call.Action;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Checks that each child of a step exists once, and that a waiting parent does not continue before its children have finished. */
final class ChildCheck {
  private ChildCheck() {}

  /** A child as its request identifies it. */
  private record Child(String parent, String label) {}

  /** Returns whether the response is a job that a step enqueued. */
  static boolean showsChild(Call call) {
    return call.isOk() && call.told().has("parent_id") && !call.told().has("rerun_of");
  }

  static String label(Call showingChild) {
    return showingChild.told().at("/labels/0").asText();
  }

  /** @param byJob the calls of each job */
  static List<String> faults(Map<String, List<Call>> byJob) {
    List<Call> calls = byJob.values().stream().flatMap(List::stream).toList();
    return Stream.concat(existenceFaults(calls).stream(), calls.stream().filter(call -> Waits.isWait(call) && call.isOk())
        .flatMap(wait -> earlyResumptions(wait, byJob))).distinct().toList();
  }

  private static List<String> existenceFaults(List<Call> calls) {
    List<String> faults = new ArrayList<>();
    Map<Child, Set<String>> jobIds = new HashMap<>();
    for (Call save : calls.stream().filter(call -> call.action() == Action.SAVE_STEP && !call.isRefused()).toList()) {
      StepRequest request = StepRequest.of(save);
      JsonNode children = save.told().at("/step/children");
      if (save.isOk() && children.size() != request.childCount()) {
        faults.add(save.subject() + ": the step " + request.name() + " has " + children.size() + " of " + request.childCount() + " children");
      }
      IntStream.range(0, request.childCount()).forEach(position -> {
        Set<String> known = jobIds.computeIfAbsent(new Child(save.subject(), request.childLabel(position)), child -> new HashSet<>());
        if (children.has(position)) {
          known.add(children.get(position).asText());
        }
      });
    }
    // Claims reveal the children that no step returned.
    for (Call call : calls.stream().filter(ChildCheck::showsChild).toList()) {
      Set<String> known = jobIds.get(new Child(call.told("parent_id"), label(call)));
      if (known == null) {
        faults.add(call.told("parent_id") + ": no accepted step enqueued " + label(call));
      } else {
        known.add(call.told("job_id"));
      }
    }
    jobIds.forEach((child, known) -> {
      if (known.size() > 1) {
        faults.add(child.parent() + ": " + child.label() + " exists " + known.size() + " times");
      }
    });
    return faults;
  }

  /** A parent continues if it is claimed after the claim that saved the step, or if the wait does not release the claim. */
  private static Stream<String> earlyResumptions(Call wait, Map<String, List<Call>> byJob) {
    long savedBy = wait.told().at("/step/attempts").asLong();
    List<Call> resumptions = Stream.concat(Stream.of(wait).filter(call -> !Waits.isWaiting(call)),
        byJob.get(wait.subject()).stream().filter(call -> call.action() == Action.CLAIM && call.isOk() && call.token() > savedBy)).toList();
    return wait.told().at("/step/children").valueStream().map(JsonNode::asText)
        .filter(child -> resumptions.stream().anyMatch(resumption -> wasUnfinished(byJob.getOrDefault(child, List.of()), resumption)))
        .map(child -> wait.subject() + ": continued before its child " + child + " had finished");
  }

  /** A response after a manual retry proves nothing, because the child may have finished before that retry. */
  private static boolean wasUnfinished(List<Call> ofChild, Call resumption) {
    long retriedNanos = ofChild.stream().filter(call -> call.action() == Action.RETRY && !call.isRefused()).mapToLong(Call::beganNanos).min()
        .orElse(Call.NEVER);
    return ofChild.stream().anyMatch(call -> call.endedNanos() < retriedNanos && SequenceCheck.showsUnfinishedAt(call, resumption));
  }
}
