package dev.agwp.compat.faults.history;

import static java.util.stream.Collectors.groupingBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.compat.faults.history.Call.Action;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The contract of one sleep, or of one signal and its wait. The wake time and the signal are stored once, and either the signal or the timeout wins.
 * {@link JobRules} checks which calls may be accepted, and that a sleeping job is not claimed.
 */
final class SignalRules implements Rules<SignalRules.Stored> {
  private static final Signal NO_SIGNAL = new Signal("", 0);
  private static final Wait NO_WAIT = new Wait(0, 0, 0);

  /**
   * A stored signal.
   *
   * @param sentAtMs 0 until a response shows the time
   */
  record Signal(String value, long sentAtMs) {}

  /**
   * A stored wait.
   *
   * @param token the fencing token of the claim that saved the wait
   * @param wakeAtMs 0 until a response shows the time
   */
  record Wait(long token, long durationMs, long wakeAtMs) {}

  /** Who has been notified of the timeout. A holder that retries its call may still see the state {@code waiting} after a sender. */
  enum Timeout {
    UNSEEN, SEEN_BY_SENDER, SEEN_BY_HOLDER
  }

  /** The state of one name of a job. */
  record Stored(Signal signal, Wait step, Timeout timeout) {
    boolean hasSignal() {
      return !signal.equals(NO_SIGNAL);
    }

    boolean hasStep() {
      return !step.equals(NO_WAIT);
    }

    boolean acceptsSignal() {
      return !hasSignal() && timeout == Timeout.UNSEEN;
    }
  }

  static List<String> faults(List<Call> calls) {
    List<String> faults = new ArrayList<>();
    calls.stream().filter(call -> call.action() == Action.SIGNAL ? !call.saysRemoved()
        : call.action() == Action.WAIT && !call.isRefused() && call.token() != null)
        .collect(groupingBy(call -> call.subject() + ", wait " + name(call))).forEach((wait, ofWait) -> {
          String fault = new Linearization<>(new SignalRules(), ofWait).fault();
          if (fault != null) {
            faults.add(wait + ": " + fault);
          }
        });
    return faults;
  }

  /** Returns whether a signal was rejected because its job had finished. */
  static boolean saysFinished(Call signal) {
    return signal.isRefused() && ("job_ended".equals(signal.told("reason")) || "job_cancelled".equals(signal.told("reason")));
  }

  /** Returns the time before which the job of a released claim must not be claimed; 0 unless the response shows a sleep. */
  static long sleepsUntilMs(Call release) {
    JsonNode step = release.told().path("step");
    return step.has("wake_at") && !step.has("signal") ? millis(step, "wake_at") : 0;
  }

  private static String name(Call call) {
    return call.action() == Action.SIGNAL ? SignalRequest.of(call).name() : WaitRequest.of(call).name();
  }

  @Override
  public Stored first() {
    return new Stored(NO_SIGNAL, NO_WAIT, Timeout.UNSEEN);
  }

  @Override
  public Stream<Stored> after(Stored before, Call call) {
    return call.action() == Action.WAIT ? waited(before, call) : call.isRefused() ? rejected(before, call) : sent(before, call);
  }

  @Override
  public boolean isTooLate(Stored now, Call call) {
    return call.action() == Action.WAIT ? now.hasStep() : !now.acceptsSignal();
  }

  private static Stream<Stored> sent(Stored before, Call call) {
    Signal sent = new Signal(SignalRequest.of(call).value(), call.isOk() ? call.toldMs("sent_at") : 0);
    boolean isInTime = before.step().wakeAtMs() == 0 || sent.sentAtMs() < before.step().wakeAtMs();
    boolean isResent = before.signal().equals(sent) || before.signal().equals(new Signal(sent.value(), 0));
    return (before.acceptsSignal() && isInTime) || isResent ? Stream.of(new Stored(sent, before.step(), before.timeout())) : Stream.empty();
  }

  private static Stream<Stored> rejected(Stored before, Call call) {
    if ("signal_timed_out".equals(call.told("reason"))) {
      Timeout seen = before.timeout() == Timeout.UNSEEN ? Timeout.SEEN_BY_SENDER : before.timeout();
      return before.hasStep() && !before.hasSignal() && isDue(before.step(), call) ? Stream.of(new Stored(NO_SIGNAL, before.step(), seen))
          : Stream.empty();
    }
    boolean isResent = before.signal().value().equals(SignalRequest.of(call).value());
    boolean conflicts = "already_exists".equals(call.told("code")) && before.hasSignal();
    return !isResent && (conflicts || saysFinished(call)) ? Stream.of(before) : Stream.empty();
  }

  private static Stream<Stored> waited(Stored before, Call call) {
    Wait stored = before.hasStep() ? before.step() : new Wait(call.token(), WaitRequest.of(call).durationMs(), 0);
    if (!call.isOk()) {
      return Stream.of(new Stored(before.signal(), stored, before.timeout()));
    }
    JsonNode step = call.told().path("step");
    Wait returned = new Wait(step.path("attempts").asLong(), millis(step, "wake_at") - millis(step, "saved_at"), millis(step, "wake_at"));
    boolean isSame = stored.equals(returned) || stored.equals(new Wait(returned.token(), returned.durationMs(), 0));
    Timeout timeout = step.path("signal").asText().equals("timed_out") ? Timeout.SEEN_BY_HOLDER : before.timeout();
    return isSame && hasRightOutcome(before, returned, call) ? Stream.of(new Stored(before.signal(), returned, timeout)) : Stream.empty();
  }

  private static boolean hasRightOutcome(Stored before, Wait wait, Call call) {
    if (WaitRequest.of(call).isSleep()) {
      return Waits.isWaiting(call) || isDue(wait, call);
    }
    return switch (call.told().at("/step/signal").asText()) {
      case "received" -> before.hasSignal() && before.signal().value().equals(call.told().at("/step/value/v").asText());
      case "timed_out" -> !before.hasSignal() && isDue(wait, call);
      case "waiting" -> !before.hasSignal() && before.timeout() != Timeout.SEEN_BY_HOLDER && Waits.isWaiting(call);
      default -> false;
    };
  }

  private static boolean isDue(Wait wait, Call call) {
    return wait.wakeAtMs() <= TimeUnit.NANOSECONDS.toMillis(call.endedNanos()) + HistoryCheck.CLOCK_MS;
  }

  private static long millis(JsonNode step, String field) {
    return Instant.parse(step.path(field).asText()).toEpochMilli();
  }
}
