package dev.agwp.compat.faults.history;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Builds histories of a job that has two attempts and is first claimed at 1,000. Times are in milliseconds; leases last 1 s. */
final class HistoryFixtures {
  static final String JOB = "job";

  private HistoryFixtures() {}

  static List<String> faults(Call... calls) {
    History history = new History();
    history.add(claim(1_000, 1));
    Stream.of(calls).forEach(history::add);
    return new HistoryCheck(history).faults();
  }

  static Call claim(long at, long token) {
    return call(JOB, Action.CLAIM, at, token, "", Answer.OK, job(JOB, "claimed", token).put("lease_expires_at", time(at + 1_000)));
  }

  static Call get(ObjectNode job) {
    return call(job.get("job_id").asText(), Action.GET, 9_000, 0, "", Answer.OK, job);
  }

  static ObjectNode job(String jobId, String state, long attempts) {
    return Session.body().put("job_id", jobId).put("queue", "q").put("state", state).put("attempts", attempts).put("max_attempts", 2);
  }

  static Call call(String jobId, Action action, long at, long token, String said, Answer answer, ObjectNode response) {
    long nanos = TimeUnit.MILLISECONDS.toNanos(at);
    return new Call(jobId, action, "w", token, null, said, nanos, answer == Answer.UNKNOWN ? Call.NEVER : nanos, answer, response);
  }

  static String time(long ms) {
    return Instant.ofEpochMilli(ms).toString();
  }
}
