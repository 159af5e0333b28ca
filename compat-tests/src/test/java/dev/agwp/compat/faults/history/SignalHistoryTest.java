package dev.agwp.compat.faults.history;

import static dev.agwp.compat.faults.history.HistoryFixtures.JOB;
import static dev.agwp.compat.faults.history.HistoryFixtures.call;
import static dev.agwp.compat.faults.history.HistoryFixtures.claim;
import static dev.agwp.compat.faults.history.HistoryFixtures.faults;
import static dev.agwp.compat.faults.history.HistoryFixtures.get;
import static dev.agwp.compat.faults.history.HistoryFixtures.job;
import static dev.agwp.compat.faults.history.HistoryFixtures.time;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks histories of a job that sleeps or waits for a signal. The job is first claimed at 1,000, and waits from 1,100 until 1,600. */
final class SignalHistoryTest {
  private static final String PAYMENT = "payment";
  private static final long SAVED_AT = 1_100;
  private static final long WAKE_AT = 1_600;
  private static final Call WAITS = waitFor(SAVED_AT, 1, step("waiting"), true);
  private static final Call SLEEPS = sleep(SAVED_AT, 1, true);
  private static final Call RESUMED = claim(1_700, 2);

  @Test
  void an_acknowledged_signal_is_never_lost() {
    Call sent = sent(1_200, "a", 1_200);

    assertThat(faults(WAITS, sent, RESUMED, received(1_800, 2, "a"), sent(1_900, "a", 1_200))).isEmpty();
    assertThat(faults(sent(1_050, "a", 1_050), received(SAVED_AT, 1, "a"))).isEmpty();
    assertViolation("payment: WAIT", sent(1_050, "a", 1_050), WAITS);
    assertViolation("payment: WAIT", WAITS, sent, RESUMED, timedOut(1_800, 2));
    assertViolation("payment: SIGNAL", sent, sent(1_300, "a", 1_300));
    assertViolation("payment: SIGNAL", sent, cancel(1_300), rejected(1_400, "a", "job_cancelled"));
  }

  @Test
  void a_signal_never_changes() {
    Call sent = sent(1_200, "a", 1_200);

    assertThat(faults(sent, conflict(1_300, "b"))).isEmpty();
    assertViolation("payment: SIGNAL", sent, sent(1_300, "b", 1_200));
    assertViolation("payment: WAIT", WAITS, sent, RESUMED, received(1_800, 2, "b"));
    assertViolation("payment: SIGNAL", sent, conflict(1_300, "a"));
    assertViolation("payment: SIGNAL", conflict(1_300, "b"));
  }

  @Test
  void a_signal_without_a_response_may_be_received_but_an_unsent_signal_is_not() {
    Call unknown = signal(1_200, "a", Answer.UNKNOWN, Session.body());

    assertThat(faults(WAITS, unknown, RESUMED, received(1_800, 2, "a"), sent(1_900, "a", 1_250))).isEmpty();
    assertThat(faults(WAITS, unknown, RESUMED, timedOut(1_800, 2))).isEmpty();
    assertViolation("payment: WAIT", WAITS, RESUMED, received(1_800, 2, "a"));
  }

  @Test
  void every_replay_sees_the_same_outcome() {
    Call unknown = signal(1_200, "a", Answer.UNKNOWN, Session.body());
    Call third = claim(2_800, 3);

    assertThat(faults(WAITS, unknown, RESUMED, timedOut(1_800, 2), third, timedOut(2_900, 3))).isEmpty();
    assertViolation("payment: WAIT", WAITS, unknown, RESUMED, timedOut(1_800, 2), third, received(2_900, 3, "a"));
    assertViolation("payment: WAIT", WAITS, unknown, RESUMED, received(1_800, 2, "a"), third, timedOut(2_900, 3));
    assertViolation("payment: WAIT", WAITS, RESUMED, timedOut(1_800, 2), waitFor(1_900, 2, step("waiting"), true));
    assertViolation("payment: WAIT", WAITS, RESUMED, waitFor(1_800, 2, step("waiting"), false));
  }

  @Test
  void no_signal_is_received_after_one_was_rejected_as_timed_out() {
    Call late = rejected(1_650, "a", "signal_timed_out");

    assertThat(faults(WAITS, late, waitFor(1_660, 1, step("waiting"), true), RESUMED, timedOut(1_800, 2))).isEmpty();
    assertViolation("payment: WAIT", WAITS, late, RESUMED, received(1_800, 2, "a"));
    assertViolation("payment: WAIT", WAITS, signal(1_200, "b", Answer.UNKNOWN, Session.body()), late, RESUMED, received(1_800, 2, "b"));
    assertViolation("payment: SIGNAL", WAITS, sent(1_200, "b", 1_200), late);
  }

  @Test
  void the_wake_time_separates_signals_from_timeouts() {
    assertThat(faults(WAITS, sent(1_650, "a", WAKE_AT - 1))).isEmpty();
    assertViolation("payment: SIGNAL", WAITS, sent(1_650, "a", WAKE_AT));
    assertViolation("payment: SIGNAL", WAITS, rejected(1_200, "a", "signal_timed_out"));
    assertViolation("payment: SIGNAL", rejected(1_650, "a", "signal_timed_out"));
    assertViolation("payment: WAIT", timedOut(SAVED_AT, 1));
  }

  @Test
  void only_an_unfinished_job_accepts_a_new_signal() {
    assertThat(faults(sent(1_200, "a", 1_200), cancel(1_300), sent(1_400, "a", 1_200), rejected(1_500, "b", "job_cancelled"))).isEmpty();
    assertViolation("job: SIGNAL", cancel(1_300), sent(1_400, "a", 1_400));
    assertViolation("job: SIGNAL", rejected(1_400, "a", "job_ended"));
  }

  @Test
  void a_sleep_does_not_end_early() {
    assertThat(faults(SLEEPS, claim(WAKE_AT, 2), sleep(1_700, 2, false))).isEmpty();
    assertViolation("job: CLAIM", SLEEPS, claim(WAKE_AT - 1, 2));
    assertViolation("sleep: WAIT", sleep(SAVED_AT, 1, false));
  }

  @Test
  void the_first_request_sets_the_wake_time() {
    ObjectNode restarted = step("waiting").put("saved_at", time(1_800)).put("wake_at", time(2_300));

    assertViolation("payment: WAIT", WAITS, RESUMED, waitFor(1_800, 2, restarted, true));
    assertViolation("payment: WAIT", waitFor(SAVED_AT, 1, step("waiting").put("wake_at", time(WAKE_AT - 1)), true));
  }

  @Test
  void only_the_current_claim_waits_and_a_wait_uses_no_attempt() {
    Call rival = claim(2_100, 2);
    Call rejected = call(JOB, Action.WAIT, 2_200, 1, WAITS.said(), Answer.REFUSED, Session.body());

    assertThat(faults(rival, rejected)).isEmpty();
    assertViolation("job: WAIT", rejected);
    assertViolation("job: RELEASE", rival, waitFor(2_200, 1, step("waiting"), true));
    assertViolation("job: WAIT", rival, sleep(2_200, 1, false));
    assertViolation("payment: WAIT", rival, rejected, timedOut(2_300, 2));
    assertThat(faults(WAITS, get(job(JOB, "queued", 1).put("attempts_used", 0)))).isEmpty();
    assertViolation("job: GET", WAITS, get(job(JOB, "queued", 1).put("attempts_used", 1)));
  }

  @Test
  void each_stored_signal_has_one_audit_event_with_its_digest() {
    List<Call> sent = List.of(sent(1_200, "a", 1_200), conflict(1_300, "b"));
    List<Call> unknown = List.of(signal(1_200, "a", Answer.UNKNOWN, Session.body()));

    assertThat(auditFaults(sent, signalled("a"))).isEmpty();
    assertThat(auditFaults(unknown, signalled("a"))).isEmpty();
    assertThat(auditFaults(unknown)).isEmpty();
    assertThat(auditFaults(sent)).singleElement().asString().startsWith("job signal=payment: no event has");
    assertThat(auditFaults(sent, signalled("b"))).hasSize(2);
    assertThat(auditFaults(sent, signalled("a"), signalled("a"))).singleElement().asString().contains("do not explain");
    assertThat(auditFaults(List.of(rejected(1_650, "a", "signal_timed_out")), signalled("a"))).singleElement().asString().contains("do not explain");
    assertThat(auditFaults(List.of(received(1_800, 2, "a")), saved(WAKE_AT))).singleElement().asString().startsWith("job signal=payment: no event");
  }

  @Test
  void each_stored_wait_has_one_audit_event_with_its_wake_time() {
    Call rejected = call(JOB, Action.WAIT, 2_200, 1, WAITS.said(), Answer.REFUSED, Session.body());

    assertThat(auditFaults(List.of(WAITS, timedOut(1_800, 2)), saved(WAKE_AT))).isEmpty();
    assertThat(auditFaults(List.of(WAITS), saved(WAKE_AT + 1))).singleElement().asString().startsWith("job step=payment: no event has");
    assertThat(auditFaults(List.of(WAITS), saved(WAKE_AT), saved(WAKE_AT + 1))).singleElement().asString().contains("do not explain");
    assertThat(auditFaults(List.of(rejected), saved(WAKE_AT))).singleElement().asString().contains("do not explain");
  }

  private static void assertViolation(String expected, Call... calls) {
    assertThat(faults(calls)).singleElement().asString().contains(expected);
  }

  private static List<String> auditFaults(List<Call> calls, ObjectNode... events) {
    SignalAudit audit = new SignalAudit();
    Stream.of(events).forEach(audit::add);
    return audit.faults(calls);
  }

  private static ObjectNode signalled(String value) {
    return event("job_signalled", "signal=payment").put("payload_digest", Sha256.of(("{\"v\":\"" + value + "\"}").getBytes(UTF_8)));
  }

  private static ObjectNode saved(long wakeAt) {
    return event("job_step_saved", "step=payment wait=signal wake_at=" + time(wakeAt));
  }

  private static ObjectNode event(String kind, String detail) {
    return Session.body().put("job_id", JOB).put("kind", kind).put("detail", detail);
  }

  private static Call cancel(long at) {
    return call(JOB, Action.CANCEL, at, 0, "", Answer.OK, job(JOB, "cancelled", 1));
  }

  private static Call sent(long at, String value, long sentAt) {
    return signal(at, value, Answer.OK, Session.body().put("sent_at", time(sentAt)));
  }

  private static Call conflict(long at, String value) {
    return signal(at, value, Answer.REFUSED, Session.body().put("code", "already_exists"));
  }

  private static Call rejected(long at, String value, String reason) {
    return signal(at, value, Answer.REFUSED, Session.body().put("code", "failed_precondition").put("reason", reason));
  }

  private static Call signal(long at, String value, Answer answer, ObjectNode response) {
    return call(JOB, Action.SIGNAL, at, 0, new SignalRequest(PAYMENT, value).describe(), answer, response);
  }

  private static Call received(long at, long token, String value) {
    return waitFor(at, token, step("received").set("value", new SignalRequest(PAYMENT, value).json()), false);
  }

  private static Call timedOut(long at, long token) {
    return waitFor(at, token, step("timed_out"), false);
  }

  private static Call waitFor(long at, long token, ObjectNode step, boolean waiting) {
    return waitInStep(PAYMENT, at, token, step, waiting);
  }

  private static Call sleep(long at, long token, boolean waiting) {
    return waitInStep(WaitRequest.SLEEP, at, token, step("").without("signal"), waiting);
  }

  private static Call waitInStep(String name, long at, long token, ObjectNode step, boolean waiting) {
    ObjectNode response = Session.body().put("waiting", waiting).set("step", step);
    return call(JOB, Action.WAIT, at, token, new WaitRequest(name, WAKE_AT - SAVED_AT).describe(), Answer.OK, response);
  }

  /** A step that the first claim saved. */
  private static ObjectNode step(String signal) {
    return Session.body().put("attempts", 1).put("saved_at", time(SAVED_AT)).put("wake_at", time(WAKE_AT)).put("signal", signal);
  }
}
