package dev.agwp.compat.faults.history;

import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.faults.history.Call.Action;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The contract of one step's value: only a higher revision overwrites it. {@link JobRules} checks which calls may be accepted. */
final class StepRules implements Rules<StepRules.Stored> {
  private static final Stored ABSENT = new Stored(-1, "", 0);

  /** @param token the fencing token of the claim that saved this revision */
  record Stored(int revision, String value, long token) {}

  static List<String> faults(List<Call> calls) {
    List<String> faults = new ArrayList<>();
    calls.stream().filter(call -> call.action() == Action.SAVE_STEP ? !call.isRefused() : call.action() == Action.FIND_STEP && call.isOk())
        .filter(call -> call.token() != null).collect(groupingBy(call -> call.subject() + ", step " + name(call))).forEach((step, ofStep) -> {
          String fault = new Linearization<>(new StepRules(), ofStep).fault();
          if (fault != null) {
            faults.add(step + ": " + fault);
          }
        });
    return faults;
  }

  private static String name(Call call) {
    return call.action() == Action.FIND_STEP ? call.said() : StepRequest.of(call).name();
  }

  @Override
  public Stored first() {
    return ABSENT;
  }

  @Override
  public Stream<Stored> after(Stored before, Call call) {
    Stored after = before;
    if (call.action() == Action.SAVE_STEP && !isTooLate(before, call)) {
      StepRequest request = StepRequest.of(call);
      after = new Stored(request.revision(), request.value(), call.token());
    }
    return !call.isOk() || after.equals(returned(call)) ? Stream.of(after) : Stream.empty();
  }

  @Override
  public boolean isTooLate(Stored now, Call call) {
    return StepRequest.of(call).revision() <= now.revision();
  }

  private static Stored returned(Call call) {
    JsonNode step = call.told().path("step");
    return step.isMissingNode() ? ABSENT : new Stored(step.path("revision").asInt(), step.at("/value/v").asText(), step.path("attempts").asLong());
  }
}
