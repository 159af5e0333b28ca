package dev.agwp.compat.faults.history;

import static dev.agwp.compat.faults.history.HistoryFixtures.JOB;
import static dev.agwp.compat.faults.history.HistoryFixtures.call;
import static dev.agwp.compat.faults.history.HistoryFixtures.claim;
import static dev.agwp.compat.faults.history.HistoryFixtures.faults;
import static dev.agwp.compat.faults.history.HistoryFixtures.get;
import static dev.agwp.compat.faults.history.HistoryFixtures.job;
import static dev.agwp.compat.faults.history.HistoryFixtures.time;
import static dev.agwp.compat.faults.history.StepRequest.CURSOR;
import static dev.agwp.compat.faults.history.StepRequest.WAIT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks histories of a job with steps. The job has two attempts and is first claimed at 1,000. Times are in milliseconds; leases last 1 s. */
final class StepHistoryTest {
  private static final StepRequest FIRST = new StepRequest(CURSOR, 1, "first");
  private static final StepRequest SAME_REVISION = new StepRequest(CURSOR, 1, "other");
  private static final StepRequest LOWER = new StepRequest(CURSOR, 0, "lower");
  private static final StepRequest HIGHER = new StepRequest(CURSOR, 2, "higher");
  private static final StepRequest FAN_OUT = new StepRequest(WAIT, 0, "parts");

  @Test
  void only_the_current_claim_saves_or_finds_a_step() {
    assertThat(faults(claim(2_100, 2), save(2_200, 1, FIRST, Answer.REFUSED))).isEmpty();
    assertThat(faults(claim(2_100, 2), save(2_200, FIRST, FIRST))).singleElement().asString().startsWith("job: SAVE_STEP");
    assertThat(faults(claim(2_100, 2), waitFor(2_200, 1, true, "a", "b"))).singleElement().asString().startsWith("job: RELEASE");
    assertThat(faults(claim(2_100, 2), find(2_200, 1, Session.body()))).singleElement().asString().startsWith("job: FIND_STEP");
    assertThat(faults(save(1_100, 1, FIRST, Answer.REFUSED))).singleElement().asString().startsWith("job: SAVE_STEP");
  }

  @Test
  void a_rejected_step_is_not_stored_but_one_without_a_response_may_be() {
    Call found = find(2_300, 2, response(FIRST));

    assertThat(faults(save(1_100, 1, FIRST, Answer.UNKNOWN), claim(2_100, 2), found)).isEmpty();
    assertThat(faults(claim(2_100, 2), save(2_200, 1, FIRST, Answer.REFUSED), found)).singleElement().asString().contains("step cursor: FIND_STEP");
  }

  @Test
  void a_revision_has_one_value() {
    assertThat(faults(save(1_100, FIRST, FIRST), save(1_200, SAME_REVISION, FIRST), save(1_300, HIGHER, HIGHER))).isEmpty();
    assertThat(faults(save(1_100, FIRST, FIRST), save(1_200, SAME_REVISION, SAME_REVISION))).singleElement().asString().contains("step cursor: SAVE");
  }

  @Test
  void a_revision_never_goes_back() {
    Call first = save(1_100, FIRST, FIRST);

    assertThat(faults(first, save(1_200, LOWER, FIRST))).isEmpty();
    assertThat(faults(first, save(1_200, LOWER, LOWER))).singleElement().asString().contains("step cursor: SAVE_STEP");
    assertThat(faults(first, save(1_200, HIGHER, HIGHER), find(1_300, 1, response(FIRST)))).singleElement().asString().contains("cursor: FIND_STEP");
    assertThat(faults(first, claim(2_100, 2), find(2_200, 2, Session.body()))).singleElement().asString().contains("step cursor: FIND_STEP");
  }

  @Test
  void each_child_exists_once() {
    Call wait = waitFor(1_100, 1, true, "a", "b");

    assertThat(faults(wait, waitFor(1_200, 1, true, "a", "b"), get(child("a", "queued")))).isEmpty();
    assertThat(faults(wait, waitFor(1_200, 1, true, "c", "b"))).containsExactly("job: child=wait.0 exists 2 times");
    assertThat(faults(wait, get(child("c", "queued")))).containsExactly("job: child=wait.0 exists 2 times");
    assertThat(faults(waitFor(1_100, 1, true, "a"))).containsExactly("job: the step wait has 1 of 2 children");
  }

  @Test
  void a_rejected_step_has_no_children() {
    assertThat(faults(save(1_100, 1, FAN_OUT, Answer.UNKNOWN), get(child("a", "queued")))).isEmpty();
    assertThat(faults(claim(2_100, 2), save(2_200, 1, FAN_OUT, Answer.REFUSED), get(child("a", "queued"))))
        .containsExactly("job: no accepted step enqueued child=wait.0");
  }

  @Test
  void a_parent_does_not_continue_before_its_children_finish() {
    Call wait = waitFor(1_100, 1, true, "a", "b");
    Call unfinished = get(child("a", "queued"));
    String early = "job: continued before its child a had finished";

    assertThat(faults(wait, cancelChild(1_200), claim(1_500, 2))).isEmpty();
    assertThat(faults(wait, claim(1_500, 2), cancelChild(1_800))).containsExactly(early);
    assertThat(faults(wait, claim(1_500, 2), unfinished)).containsExactly(early);
    assertThat(faults(waitFor(1_100, 1, false, "a", "b"), unfinished)).containsExactly(early);
    assertThat(faults(wait, cancelChild(1_200), claim(1_500, 2), call("a", Action.RETRY, 1_600, 0, "", Answer.OK, child("a", "queued")), unfinished))
        .isEmpty();
  }

  @Test
  void a_wait_ends_the_claim_and_uses_no_attempt() {
    Call wait = waitFor(1_100, 1, true, "a", "b");

    assertThat(faults(wait, claim(1_500, 2), fail("queued"))).isEmpty();
    assertThat(faults(wait, claim(1_500, 2), fail("dead"))).singleElement().asString().startsWith("job: FAIL");
    assertThat(faults(wait, get(job(JOB, "queued", 1).put("attempts_used", 0)))).isEmpty();
    assertThat(faults(wait, get(job(JOB, "queued", 1).put("attempts_used", 1)))).singleElement().asString().startsWith("job: GET");
    assertThat(faults(wait, save(1_200, FIRST, FIRST))).singleElement().asString().startsWith("job: SAVE_STEP");
  }

  @Test
  void a_child_is_cancelled_without_a_call_only_if_its_parent_is_cancelled() {
    Call wait = waitFor(1_100, 1, true, "a", "b");
    Call cancelled = get(child("a", "cancelled"));

    assertThat(faults(wait, call(JOB, Action.CANCEL, 1_200, 0, "", Answer.OK, job(JOB, "cancelled", 1)), cancelled)).isEmpty();
    assertThat(faults(wait, cancelled)).singleElement().asString().startsWith("a: GET");
  }

  private static Call save(long at, StepRequest sent, StepRequest stored) {
    return call(JOB, Action.SAVE_STEP, at, 1, sent.describe(), Answer.OK, response(stored));
  }

  private static Call save(long at, long token, StepRequest sent, Answer answer) {
    return call(JOB, Action.SAVE_STEP, at, token, sent.describe(), answer, Session.body());
  }

  private static Call waitFor(long at, long token, boolean waiting, String... children) {
    ObjectNode response = response(FAN_OUT).put("waiting", waiting);
    Stream.of(children).forEach(response.withArray("/step/children")::add);
    return call(JOB, Action.SAVE_STEP, at, token, FAN_OUT.describe(), Answer.OK, response);
  }

  private static Call find(long at, long token, ObjectNode response) {
    return call(JOB, Action.FIND_STEP, at, token, CURSOR, Answer.OK, response);
  }

  /** A response with a step that the first claim saved. */
  private static ObjectNode response(StepRequest stored) {
    ObjectNode response = Session.body();
    response.putObject("step").put("name", stored.name()).put("revision", stored.revision()).put("attempts", 1).putObject("value")
        .put("v", stored.value());
    return response;
  }

  private static Call fail(String state) {
    return call(JOB, Action.FAIL, 1_600, 2, "", Answer.OK, job(JOB, state, 2));
  }

  private static Call cancelChild(long at) {
    return call("a", Action.CANCEL, at, 0, "", Answer.OK, child("a", "cancelled").put("finished_at", time(at)));
  }

  /** The first child of {@link #FAN_OUT}. */
  private static ObjectNode child(String jobId, String state) {
    ObjectNode child = job(jobId, state, 0).put("parent_id", JOB);
    child.putArray("labels").add(FAN_OUT.childLabel(0));
    return child;
  }
}
