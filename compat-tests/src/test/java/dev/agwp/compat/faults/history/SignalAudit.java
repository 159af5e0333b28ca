package dev.agwp.compat.faults.history;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.faults.history.Call.Action;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Checks that each stored signal and each stored wait has exactly one audit event, with its value's digest or its wake time. */
final class SignalAudit {
  /** The content of each event, by job and name. */
  private final Map<String, List<String>> recorded = new HashMap<>();

  /** Ignores the events that are not those of a signal or a step. */
  void add(JsonNode event) {
    String kind = event.path("kind").asText();
    String[] nameAndRest = event.path("detail").asText().split(" ", 2);
    if (kind.equals("job_signalled") || kind.equals("job_step_saved")) {
      recorded.computeIfAbsent(event.path("job_id").asText() + " " + nameAndRest[0], key -> new ArrayList<>())
          .add(kind.equals("job_signalled") ? event.path("payload_digest").asText() : nameAndRest[1]);
    }
  }

  List<String> faults(Collection<Call> calls) {
    List<String> faults = new ArrayList<>();
    calls.stream().filter(call -> call.action() == Action.SIGNAL || call.action() == Action.WAIT).collect(groupingBy(SignalAudit::key))
        .forEach((key, ofKey) -> {
          List<String> events = recorded.getOrDefault(key, List.of());
          if (events.size() > 1 || !events.stream().allMatch(event -> ofKey.stream().anyMatch(call -> mayHaveCaused(call, event)))) {
            faults.add(key + ": the calls do not explain the events " + events);
          }
        });
    Set<Map.Entry<String, String>> shown = calls.stream().filter(Call::isOk).flatMap(call -> shownBy(call).entrySet().stream()).collect(toSet());
    shown.stream().filter(stored -> !recorded.getOrDefault(stored.getKey(), List.of()).contains(stored.getValue()))
        .forEach(stored -> faults.add(stored.getKey() + ": no event has " + stored.getValue()));
    return faults;
  }

  private static boolean mayHaveCaused(Call call, String event) {
    return !call.isRefused() && !call.saysNothingWasDone() && (call.action() == Action.WAIT || digest(SignalRequest.of(call).json()).equals(event));
  }

  /** Returns the events that an accepted call proves, by key. */
  private static Map<String, String> shownBy(Call call) {
    Map<String, String> events = new HashMap<>();
    if (call.action() == Action.SIGNAL) {
      events.put(key(call), digest(SignalRequest.of(call).json()));
    } else if (call.action() == Action.WAIT) {
      WaitRequest wait = WaitRequest.of(call);
      JsonNode step = call.told().path("step");
      events.put(key(call), "wait=" + (wait.isSleep() ? "sleep" : "signal") + " wake_at=" + Instant.parse(step.path("wake_at").asText()));
      Optional.ofNullable(step.get("value")).ifPresent(value -> events.put(call.subject() + " signal=" + wait.name(), digest(value)));
    }
    return events;
  }

  private static String key(Call call) {
    return call.subject() + (call.action() == Action.SIGNAL ? " signal=" + SignalRequest.of(call).name() : " step=" + WaitRequest.of(call).name());
  }

  private static String digest(JsonNode value) {
    return Sha256.of(value.toString().getBytes(UTF_8));
  }
}
