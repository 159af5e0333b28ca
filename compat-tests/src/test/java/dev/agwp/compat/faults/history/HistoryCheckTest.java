package dev.agwp.compat.faults.history;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.callers.DrivenWorkers;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks histories of one job with timeouts, log appends and reruns. Times are in milliseconds, leases last 1 s and the timeout is 2 s. */
final class HistoryCheckTest {
  private static final String JOB = "job";
  private static final long DEADLINE = 3_000;

  private int maxAttempts = 5;
  private String queue = "q";

  @Test
  void a_lease_may_reach_the_deadline_but_not_pass_it() {
    assertThat(faults(heartbeat(1_500, 2_500), heartbeat(2_400, DEADLINE))).isEmpty();
    assertThat(faults(heartbeat(1_500, 2_500), heartbeat(2_400, 3_400))).singleElement().asString().startsWith("job: HEARTBEAT");
  }

  @Test
  void an_attempt_times_out_only_after_its_deadline() {
    assertThat(faults(rejected(Action.HEARTBEAT, 3_010, 1))).isEmpty();
    assertThat(faults(rejected(Action.HEARTBEAT, 2_500, 1))).singleElement().asString().startsWith("job: HEARTBEAT");
  }

  @Test
  void a_timed_out_attempt_stays_ended() {
    assertThat(faults(rejected(Action.HEARTBEAT, 3_010, 1), heartbeat(3_020, DEADLINE))).singleElement().asString().startsWith("job: HEARTBEAT");
  }

  @Test
  void a_timed_out_job_waits_for_its_retry_delay() {
    assertThat(faults(heartbeat(2_400, DEADLINE), claim(3_500, 2))).isEmpty();
    assertThat(faults(heartbeat(2_400, DEADLINE), claim(3_200, 2))).singleElement().asString().startsWith("job: CLAIM");
  }

  @Test
  void a_timeout_of_the_last_attempt_makes_the_job_dead_with_that_reason() {
    maxAttempts = 1;

    assertThat(faults(heartbeat(2_400, DEADLINE), failed("dead", "timeout"))).isEmpty();
    assertThat(faults(heartbeat(2_400, DEADLINE), failed("dead", "lease_expired"))).singleElement().asString().startsWith("job: GET");
    assertThat(faults(heartbeat(2_400, DEADLINE), failed("queued", "timeout"))).singleElement().asString().startsWith("job: GET");
  }

  @Test
  void only_an_sdk_worker_may_release_a_claim_that_the_history_lacks() {
    assertThat(faults(get(JOB, job("queued", 2).put("attempts_used", 1)))).isNotEmpty();

    queue = DrivenWorkers.QUEUES + 1;

    assertThat(faults(get(JOB, job("queued", 2).put("attempts_used", 1)))).isEmpty();
    assertThat(faults(get(JOB, job("queued", 2).put("attempts_used", 0)))).isNotEmpty();
  }

  @Test
  void a_token_may_jump_at_a_failover_but_not_fall_back() {
    assertThat(faults(claim(2_100, 1_000_001), claim(3_200, 1_000_002))).isEmpty();
    assertThat(faults(claim(2_100, 1_000_001), claim(3_200, 2))).isNotEmpty();
  }

  @Test
  void appends_are_fenced_like_heartbeats() {
    assertThat(faults(claim(2_100, 2), rejected(Action.APPEND_LOG, 2_200, 1))).isEmpty();
    assertThat(faults(claim(2_100, 2), append(2_200, 0, "aa", 2))).singleElement().asString().startsWith("job: APPEND_LOG");
    assertThat(faults(rejected(Action.APPEND_LOG, 1_200, 1))).singleElement().asString().startsWith("job: APPEND_LOG");
  }

  @Test
  void a_log_has_the_acknowledged_bytes_and_ignores_repeated_offsets() {
    Call first = append(1_100, 0, "aa", 2);
    Call overlapping = append(1_200, 1, "bb", 3);

    assertThat(faults(first, overlapping, read(1, 0, "aab", 3))).isEmpty();
    assertThat(faults(first, overlapping, read(1, 0, "abb", 3))).singleElement().asString().contains("log of attempt 1: READ_LOG");
    assertThat(faults(first, overlapping, read(1, 0, "aa", 2))).singleElement().asString().contains("log of attempt 1: READ_LOG");
    assertThat(faults(first, append(1_200, 0, "aa", 4))).singleElement().asString().contains("log of attempt 1: APPEND_LOG");
  }

  @Test
  void a_read_skips_gaps_but_no_stored_bytes() {
    assertThat(faults(append(1_100, 3, "aa", 5), read(1, 3, "aa", 5))).isEmpty();
    assertThat(faults(append(1_100, 3, "aa", 5), read(1, 4, "a", 5))).singleElement().asString().contains("READ_LOG");
  }

  @Test
  void a_read_may_report_stored_bytes_as_a_gap_only_while_the_job_is_removed() {
    Call removal = call(Action.REMOVE, 8_999, 1, null, Answer.OK, job("cancelled", 1));

    assertThat(faults(append(1_050, 0, "aa", 2), cancel(), removal, read(1, 2, "", 2))).isEmpty();
    assertThat(faults(append(1_050, 0, "aa", 2), cancel(), read(1, 2, "", 2))).singleElement().asString().contains("READ_LOG");
  }

  @Test
  void rejected_bytes_are_in_no_log() {
    Call stale = rejected(Action.APPEND_LOG, 2_200, 1);

    assertThat(faults(claim(2_100, 2), stale, read(1, 0, "", 0), read(2, 0, "", 0))).isEmpty();
    assertThat(faults(claim(2_100, 2), stale, read(1, 0, "ff", 2))).singleElement().asString().contains("log of attempt 1");
    assertThat(faults(claim(2_100, 2), stale, read(2, 0, "ff", 2))).singleElement().asString().contains("log of attempt 2");
  }

  @Test
  void an_append_without_a_response_may_be_in_its_own_log_only() {
    Call lost = call(Action.APPEND_LOG, 1_100, 1, LogRules.describeAppend(0, "aa"), Answer.UNKNOWN, Session.body());

    assertThat(faults(lost, read(1, 0, "aa", 2))).isEmpty();
    assertThat(faults(lost, read(1, 0, "", 0))).isEmpty();
    assertThat(faults(lost, claim(2_100, 2), read(2, 0, "aa", 2))).singleElement().asString().contains("log of attempt 2");
  }

  @Test
  void a_rerun_is_accepted_exactly_if_the_job_has_finished() {
    assertThat(faults(rejected(Action.RERUN, 1_050, 1), cancel(), rerun(1_200, "copy"))).isEmpty();
    assertThat(faults(rerun(1_200, "copy"))).singleElement().asString().startsWith("job: RERUN");
    assertThat(faults(cancel(), rejected(Action.RERUN, 1_200, 1))).singleElement().asString().startsWith("job: RERUN");
  }

  @Test
  void a_rerun_leaves_the_original_unchanged() {
    assertThat(faults(cancel(), rerun(1_200, "copy"), get(JOB, job("cancelled", 1)))).isEmpty();
    assertThat(faults(cancel(), rerun(1_200, "copy"), get(JOB, job("queued", 1)))).singleElement().asString().startsWith("job: GET");
  }

  @Test
  void each_rerun_creates_one_copy() {
    Call lost = call(Action.RERUN, 1_300, 1, null, Answer.UNKNOWN, Session.body());

    assertThat(faults(cancel(), rerun(1_200, "copy"), lost, get("other", copy("other")))).isEmpty();
    assertThat(faults(cancel(), rerun(1_200, "copy"), get("other", copy("other")))).containsExactly("job: has 2 copies after at most 1 reruns");
    assertThat(faults(cancel(), rerun(1_200, "copy"), rerun(1_300, "copy"))).singleElement().asString().contains("no new copy");
  }

  @Test
  void uploads_are_fenced_like_heartbeats() {
    assertThat(faults(claim(2_100, 2), upload(2_200, 1, Answer.REFUSED))).isEmpty();
    assertThat(faults(claim(2_100, 2), upload(2_200, 1, Answer.OK))).singleElement().asString().startsWith("job: APPEND_ARTIFACT");
  }

  @Test
  void upload_without_a_token_is_rejected_as_invalid_even_after_the_job_is_deleted() {
    Call removal = call(Action.REMOVE, 2_100, 1, null, Answer.OK, job("cancelled", 1));
    Call rejected = upload(2_200, 1, Answer.REFUSED);
    Call accepted = upload(1_200, 1, Answer.OK);

    assertThat(faults(cancel(), removal, rejected.of(JOB, Action.APPEND_ARTIFACT, null, rejected.told()))).isEmpty();
    assertThat(faults(cancel(), removal, rejected)).singleElement().asString().startsWith("job: ");
    assertThat(faults(accepted.of(JOB, Action.APPEND_ARTIFACT, null, accepted.told()))).singleElement().asString().startsWith("job: APPEND_ARTIFACT");
  }

  @Test
  void an_artifact_has_only_the_bytes_of_the_latest_attempt() {
    Call stale = upload(1_100, 1, Answer.UNKNOWN);
    Call current = upload(2_200, 2, Answer.OK);
    String mixed = ArtifactCheck.content(1).substring(8) + ArtifactCheck.content(2).substring(8);

    assertThat(faults(stale, claim(2_100, 2), current, download(ArtifactCheck.content(2)))).isEmpty();
    assertThat(faults(stale, claim(2_100, 2), current, download(ArtifactCheck.content(1)))).singleElement().asString().contains("no attempt from 2");
    assertThat(faults(stale, claim(2_100, 2), current, download(mixed))).singleElement().asString().contains("no attempt from 2");
  }

  @Test
  void a_finished_artifact_stays_until_the_next_attempt() {
    Call missing = call(Action.READ_ARTIFACT, 9_000, 1, null, Answer.REFUSED, Session.body());

    assertThat(faults(upload(1_100, 1, Answer.OK), claim(2_100, 2), missing)).isEmpty();
    assertThat(faults(upload(1_100, 1, Answer.OK), missing)).singleElement().asString().endsWith("attempt 1 is missing");
  }

  private static Call upload(long at, long token, Answer answer) {
    return call(Action.APPEND_ARTIFACT, at, token, ArtifactCheck.FINISHES, answer, Session.body());
  }

  private static Call download(String content) {
    ObjectNode chunk = Session.body().put("data", Base64.getEncoder().encodeToString(content.getBytes(US_ASCII)));
    return call(Action.READ_ARTIFACT, 9_000, 1, null, Answer.OK, chunk);
  }

  @Test
  void a_job_must_not_be_claimed_before_an_earlier_job_of_its_sequence_has_finished() {
    Call earlier = enqueue("earlier", 100);
    Call later = enqueue(JOB, 200);

    assertThat(faults(earlier, later, cancelOfEarlier(900))).isEmpty();
    assertThat(faults(earlier, later, cancelOfEarlier(1_500))).containsExactly("job: overtook earlier");
    assertThat(faults(earlier, later, get("earlier", (ObjectNode) earlier.told()))).containsExactly("job: overtook earlier");
    assertThat(faults(enqueue("earlier", 300), later, get("earlier", (ObjectNode) earlier.told()))).isEmpty();
  }

  @Test
  void a_job_must_not_be_claimed_while_an_earlier_job_halts_its_sequence() {
    Call earlier = enqueue("earlier", 100);
    Call later = enqueue(JOB, 200);
    Call claim = claim(300, 1);
    ObjectNode dead = job("dead", 1).put("job_id", "earlier").put("finished_at", time(400));
    Call[] failed = {earlier, later, claim.of("earlier", Action.CLAIM, 1L, ((ObjectNode) claim.told()).put("job_id", "earlier")),
        call(Action.FAIL, 400, 1, JobRules.TERMINAL, Answer.OK, dead).of("earlier", Action.FAIL, 1L, dead)};
    assertThat(faults(failed)).isEmpty();

    ((ObjectNode) earlier.told()).put("halt_on_failure", true);

    assertThat(faults(failed)).containsExactly("job: started while earlier halted the sequence");
    for (Action action : List.of(Action.SKIP, Action.RERUN, Action.RETRY)) {
      assertThat(faults(andUnanswered(failed, action, 900))).isEmpty();
      assertThat(faults(andUnanswered(failed, action, 1_100))).containsExactly("job: started while earlier halted the sequence");
    }
  }

  private static Call[] andUnanswered(Call[] calls, Action action, long at) {
    Call unanswered = call(action, at, 1, null, Answer.UNKNOWN, Session.body()).of("earlier", action, null, null);
    return Stream.concat(Stream.of(calls), Stream.of(unanswered)).toArray(Call[]::new);
  }

  @Test
  void a_resent_enqueue_must_return_the_original_job() {
    Call original = resend(Answer.OK, job("queued", 0).put("request_id", "r"));

    assertThat(faults(original, original, resend(Answer.REFUSED, Session.body().put("reason", "removed")))).isEmpty();
    assertThat(faults(original, resend(Answer.OK, job("queued", 0).put("request_id", "r").put("job_id", "other"))))
        .containsExactly("r: has created 2 jobs");
    assertThat(faults(original, resend(Answer.OK, job("queued", 0)))).singleElement().asString().startsWith("r: a resent enqueue returned");
    assertThat(faults(original, resend(Answer.REFUSED, Session.body()))).singleElement().asString().startsWith("r: a resent enqueue returned");
  }

  private Call enqueue(String jobId, long at) {
    ObjectNode job = job("queued", 0).put("job_id", jobId).put("sequence_key", "k");
    return call(Action.ENQUEUE, at, 0, null, Answer.OK, job).of(jobId, Action.ENQUEUE, null, job);
  }

  private Call cancelOfEarlier(long at) {
    ObjectNode job = job("cancelled", 0).put("job_id", "earlier").put("finished_at", time(at));
    return call(Action.CANCEL, at, 0, null, Answer.OK, job).of("earlier", Action.CANCEL, null, job);
  }

  private static Call resend(Answer answer, ObjectNode response) {
    return new Call(null, Action.RESEND, null, null, "r", null, 0, 0, answer, response);
  }

  /** Every history starts with the first claim at 1,000. */
  private List<String> faults(Call... calls) {
    History history = new History();
    history.add(claim(1_000, 1));
    Stream.of(calls).forEach(history::add);
    return new HistoryCheck(history).faults();
  }

  private ObjectNode job(String state, long attempts) {
    return Session.body().put("job_id", JOB).put("queue", queue).put("state", state).put("attempts", attempts).put("max_attempts", maxAttempts)
        .put("timeout_seconds", 2);
  }

  private ObjectNode copy(String jobId) {
    return job("queued", 0).put("job_id", jobId).put("rerun_of", JOB);
  }

  private Call claim(long at, long token) {
    ObjectNode job = job("claimed", token).put("claimed_at", time(at)).put("lease_expires_at", time(at + 1_000));
    return call(Action.CLAIM, at, token, null, Answer.OK, job);
  }

  private Call heartbeat(long at, long until) {
    return call(Action.HEARTBEAT, at, 1, null, Answer.OK, job("claimed", 1).put("claimed_at", time(1_000)).put("lease_expires_at", time(until)));
  }

  private Call cancel() {
    return call(Action.CANCEL, 1_100, 1, null, Answer.OK, job("cancelled", 1));
  }

  private Call rerun(long at, String copyId) {
    return call(Action.RERUN, at, 1, null, Answer.OK, copy(copyId));
  }

  private Call failed(String state, String reason) {
    ObjectNode job = job(state, 1).put("finished_at", time(DEADLINE)).put("run_at", time(4_000));
    job.putObject("last_error").put("reason", reason);
    return get(JOB, job);
  }

  private static Call get(String jobId, ObjectNode job) {
    return call(Action.GET, 9_000, 1, null, Answer.OK, job).of(jobId, Action.GET, null, job);
  }

  private static Call append(long at, long offset, String data, long size) {
    return call(Action.APPEND_LOG, at, 1, LogRules.describeAppend(offset, data), Answer.OK, Session.body().put("size", size));
  }

  /** A read from offset 0, with its response. */
  private static Call read(long attempt, long offset, String data, long size) {
    ObjectNode page = Session.body().put("attempt", attempt).put("offset", offset).put("size", size);
    if (!data.isEmpty()) {
      page.put("data", Base64.getEncoder().encodeToString(data.getBytes(US_ASCII)));
    }
    return call(Action.READ_LOG, 9_000, attempt, "0", Answer.OK, page);
  }

  private static Call rejected(Action action, long at, long token) {
    return call(action, at, token, LogRules.describeAppend(0, "ff"), Answer.REFUSED, Session.body());
  }

  private static Call call(Action action, long at, long token, String said, Answer answer, ObjectNode response) {
    long nanos = TimeUnit.MILLISECONDS.toNanos(at);
    return new Call(JOB, action, "w", token, null, said, nanos, answer == Answer.UNKNOWN ? Call.NEVER : nanos, answer, response);
  }

  private static String time(long ms) {
    return Instant.ofEpochMilli(ms).toString();
  }
}
