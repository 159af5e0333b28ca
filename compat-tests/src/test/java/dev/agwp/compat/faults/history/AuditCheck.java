package dev.agwp.compat.faults.history;

import static java.util.Map.entry;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import dev.agwp.spec.audit.Chain;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** Holds the audit log of a run against its history: without a gap, and one event for each call that changed something. */
public final class AuditCheck {
  private static final Duration SEALED_WITHIN = Duration.ofSeconds(30);
  private static final Map<Action, String> KINDS = Map.ofEntries(entry(Action.ENQUEUE, "job_enqueued"), entry(Action.CLAIM, "job_claimed"),
      entry(Action.HEARTBEAT, "job_heartbeat"), entry(Action.COMPLETE, "job_completed"), entry(Action.FAIL, "job_failed"),
      entry(Action.RELEASE, "job_released"), entry(Action.CANCEL, "job_cancelled"), entry(Action.RETRY, "job_retried"),
      entry(Action.ACQUIRE, "lease_acquired"), entry(Action.RENEW, "lease_renewed"), entry(Action.GIVE_BACK, "lease_released"),
      entry(Action.INTEGRATE, "integration_accepted"), entry(Action.SKIP, "job_skipped"));
  /** Asked again they are answered as before, and change nothing. */
  private static final Set<Action> REPEATABLE = Set.of(Action.CLAIM, Action.COMPLETE, Action.CANCEL, Action.ACQUIRE, Action.GIVE_BACK);
  private static final Pattern REPO = Pattern.compile("\\brepo=(\\S+)");

  private final Session caller;
  private final List<String> workers;
  private final long startSeq;
  private final byte[] startHash;

  /**
   * From the events on that are sealed now.
   *
   * @param workers names of those whose heartbeats the history has only when they are refused, so that their events cannot be counted
   */
  public AuditCheck(Session caller, List<String> workers) {
    this.caller = caller;
    this.workers = workers;
    JsonNode head = caller.answered("/v1/audit/head").told();
    startSeq = head.path("seq").asLong();
    startHash = hash(head.path("chain_hash").asText());
  }

  private static byte[] hash(String digest) {
    return HexFormat.of().parseHex(digest.substring(digest.indexOf(':') + 1));
  }

  /**
   * @param endNanos when the run ended. Workers may still claim afterwards, and the events of those claims may follow the last job's
   * @param lastJobId enqueued after the end, so that the events of all earlier calls are sealed before its event
   */
  public List<String> faults(History history, long endNanos, String lastJobId) throws IOException {
    List<String> faults = new ArrayList<>();
    Map<String, Long> events = new HashMap<>();
    Map<String, String> lastClaims = new HashMap<>();
    SignalAudit signals = new SignalAudit();
    byte[] chain = startHash;
    long seq = startSeq;
    for (boolean last = false; !last;) {
      JsonNode next = after(seq);
      if (next.isEmpty()) {
        faults.add("no event came after " + seq + ", and none yet of " + lastJobId + ", which was answered");
        return faults;
      }
      for (JsonNode event : next) {
        seq++;
        byte[] preimage = event.get("preimage").binaryValue();
        chain = Chain.next(chain, seq, Chain.leaf(preimage));
        if (event.get("seq").asLong() != seq || !event.get("chain_hash").asText().endsWith(HexFormat.of().formatHex(chain))) {
          return List.of("the audit log is broken at " + seq + ": " + event);
        }
        String jobId = event.path("job_id").asText();
        String kind = event.get("kind").asText();
        events.merge(subject(event) + " " + kind, 1L, Long::sum);
        if (kind.equals("job_lease_expired") && event.path("reason").asText().equals(JobState.TIMEOUT)) {
          events.merge(jobId + " " + JobState.TIMEOUT, 1L, Long::sum);
        }
        if (kind.equals("job_claimed") && events.merge(jobId + " claim " + event.get("attempts"), 1L, Long::sum) > 1) {
          faults.add("two claims are on record: " + event);
        }
        if (kind.equals("job_step_saved")) {
          events.merge(jobId + " " + event.path("detail").asText().replaceFirst(" children=.*", ""), 1L, Long::sum);
        }
        String claim = event.path("worker").asText() + " " + event.get("attempts");
        if (kind.equals("job_claimed")) {
          lastClaims.put(jobId, claim);
        } else if (kind.equals("job_heartbeat") && !claim.equals(lastClaims.getOrDefault(jobId, claim))) {
          faults.add("a heartbeat is on record that is not of the last claim, " + lastClaims.get(jobId) + ": " + event);
        }
        signals.add(event);
        last |= jobId.equals(lastJobId);
      }
    }
    check(history, endNanos, events, faults);
    checkTimeouts(history, endNanos, events, faults);
    checkSteps(history, events, faults);
    faults.addAll(signals.faults(history.calls()));
    return faults;
  }

  /** Empty when none comes. */
  private JsonNode after(long seq) {
    try {
      return Awaitility.await().atMost(SEALED_WITHIN).pollInterval(Duration.ofMillis(50)).pollDelay(Duration.ZERO)
          .until(() -> caller.answered("/v1/audit/events?limit=1000&after=" + seq).told().path("events"), events -> !events.isEmpty());
    } catch (ConditionTimeoutException none) {
      return MissingNode.getInstance();
    }
  }

  /** The repo of a lease or an integration, else the job: as the history has them. */
  private static String subject(JsonNode event) {
    Matcher repo = REPO.matcher(event.path("detail").asText());
    return repo.find() ? repo.group(1) : event.path("job_id").asText();
  }

  private void check(History history, long endNanos, Map<String, Long> events, List<String> faults) {
    List<Call> mayCount = history.calls().stream().filter(call -> call.subject() != null && !call.saysNothingWasDone()).toList();
    Waits.asReleases(Waits.withCascadedCancellations(mayCount)).stream().filter(call -> KINDS.containsKey(call.action()))
        .filter(call -> call.action() != Action.HEARTBEAT || !workers.contains(call.by()))
        .collect(groupingBy(call -> call.subject() + " " + KINDS.get(call.action()))).forEach((key, calls) -> {
          long there = events.getOrDefault(key, 0L);
          if (there < fewest(calls.stream().filter(call -> call.endedNanos() <= endNanos).toList()) || there > most(calls)) {
            faults.add(there + " events " + key + " for " + count(calls, Answer.OK) + " answered and " + count(calls, Answer.UNKNOWN)
                + " unanswered calls");
          }
        });
  }

  /** Each timeout that a response shows must have left an event. */
  private static void checkTimeouts(History history, long endNanos, Map<String, Long> events, List<String> faults) {
    history.calls().stream().filter(call -> call.isOk() && call.showsTimeout() && call.endedNanos() <= endNanos)
        .collect(groupingBy(call -> call.told("job_id"), mapping(call -> call.told().get("last_error"), toSet()))).forEach((jobId, errors) -> {
          long recorded = events.getOrDefault(jobId + " " + JobState.TIMEOUT, 0L);
          if (recorded < errors.size()) {
            faults.add(recorded + " events for the " + errors.size() + " timeouts of " + jobId);
          }
        });
  }

  /** Each revision of a step that a response shows must have exactly one event. */
  private static void checkSteps(History history, Map<String, Long> events, List<String> faults) {
    history.calls().stream().filter(call -> call.isOk() && call.action() != Action.WAIT && call.told().has("step"))
        .map(call -> call.subject() + " step=" + call.told().at("/step/name").asText() + " revision=" + call.told().at("/step/revision").asInt())
        .distinct().filter(step -> events.getOrDefault(step, 0L) != 1)
        .forEach(step -> faults.add(events.getOrDefault(step, 0L) + " events for " + step));
  }

  /** The events that calls of one kind about one subject must have left. */
  private static long fewest(List<Call> calls) {
    return calls.stream().allMatch(call -> REPEATABLE.contains(call.action())) ? calls.stream().filter(Call::isOk).map(Call::token).distinct().count()
        : count(calls, Answer.OK);
  }

  private static long most(List<Call> calls) {
    return switch (calls.get(0).action()) {
      // One without an answer names no job. That none is on record twice is seen by its number.
      case CLAIM -> Long.MAX_VALUE;
      // It has no token that would tell a repetition from a cancel after a retry.
      case CANCEL -> count(calls, Answer.OK) + count(calls, Answer.UNKNOWN);
      default -> fewest(calls) + count(calls, Answer.UNKNOWN);
    };
  }

  private static long count(List<Call> calls, Answer answer) {
    return calls.stream().filter(call -> call.answer() == answer).count();
  }
}
