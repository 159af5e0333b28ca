package dev.agwp.compat.faults.history;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import dev.agwp.compat.faults.history.Call.Action;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks that each rerun creates exactly one copy. {@link JobRules} checks that the original has finished and does not change. */
final class RerunCheck {
  private RerunCheck() {}

  static List<String> faults(List<Call> calls) {
    List<String> faults = new ArrayList<>();
    List<Call> reruns = calls.stream().filter(call -> call.action() == Action.RERUN && !call.isRefused()).toList();
    Set<String> returned = new HashSet<>();
    for (Call rerun : reruns) {
      if (rerun.isOk() && !(isFreshCopy(rerun) && returned.add(rerun.told("job_id")))) {
        faults.add(rerun.subject() + ": a rerun returned no new copy: " + rerun.told());
      }
    }
    Map<String, Long> maxCopies = reruns.stream().collect(groupingBy(Call::subject, counting()));
    // Claims reveal the copies that no rerun returned.
    calls.stream().filter(call -> call.isOk() && call.told().has("rerun_of"))
        .collect(groupingBy(call -> call.told("rerun_of"), mapping(call -> call.told("job_id"), toSet()))).forEach((original, copies) -> {
          long max = maxCopies.getOrDefault(original, 0L);
          if (copies.size() > max) {
            faults.add(original + ": has " + copies.size() + " copies after at most " + max + " reruns");
          }
        });
    return faults;
  }

  private static boolean isFreshCopy(Call rerun) {
    return rerun.subject().equals(rerun.told("rerun_of")) && !rerun.subject().equals(rerun.told("job_id")) && "queued".equals(rerun.told("state"))
        && rerun.toldNumber("attempts") == 0;
  }
}
