package dev.agwp.compat.faults;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.faults.Call.Action;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Locale;
import java.util.UUID;

/** What workers and operators do to a few jobs at a time, rightly and wrongly: stale tokens, other names, the same again. */
final class JobCalls {
  static final String QUEUES = "calls-";
  /** Of leases of files, too. */
  static final int LEASE_SECONDS = 1;
  private static final int NAMES = 3;
  private static final int FEW_ATTEMPTS = 2;
  static final int MANY_ATTEMPTS = 1_000;

  private final String queue;
  private final Recent<String> jobs = new Recent<>(8);
  /** Many of them have ended, and are being removed or gone. */
  private final Recent<String> olderJobs = new Recent<>(300);
  private final Recent<Claim> claims = new Recent<>(12);

  /** @param run no other run on the same cluster has the number */
  JobCalls(long run) {
    queue = QUEUES + run;
  }

  /** @param by a name that several callers go by, as the lives of one worker do */
  private record Claim(String jobId, String by, long token) {}

  void step(Session caller) {
    int dice = caller.random.nextInt(100);
    Claim claim = claims.any(caller.random);
    if (dice < 8 || claim == null && dice < 50) {
      enqueue(caller);
    } else if (dice < 30 || claim == null) {
      claim(caller);
    } else if (dice < 45) {
      ofOperator(caller, (caller.random.nextInt(5) == 0 ? olderJobs : jobs).any(caller.random), dice);
    } else {
      ofHolder(caller, claim, dice);
    }
  }

  private void enqueue(Session caller) {
    int attempts = caller.random.nextInt(3) == 0 ? FEW_ATTEMPTS : MANY_ATTEMPTS;
    Call call = caller.post("/v1/jobs", Session.body().put("queue", queue).put("max_attempts", attempts), null, Action.ENQUEUE, null, null, null);
    if (call.isOk()) {
      jobs.add(call.told("job_id"));
      olderJobs.add(call.told("job_id"));
      caller.keep(call.of(call.told("job_id"), Action.ENQUEUE, null, call.told()));
    }
  }

  private void claim(Session caller) {
    String by = "w" + caller.random.nextInt(NAMES);
    ObjectNode body = Session.body().put("worker", by).put("lease_seconds", LEASE_SECONDS).put("request_id", UUID.randomUUID().toString());
    body.putArray("queues").add(queue);
    // Asked again under the same id when no answer came, as every SDK does.
    long beganNanos = History.nowNanos();
    for (int tries = 0; tries < 3; tries++) {
      Call call = caller.post("/v1/jobs/claim", body, null, Action.CLAIM, by, null, null).since(beganNanos);
      if (call.isOk()) {
        call.told().path("jobs").forEach(job -> claimed(caller, call, job));
        return;
      }
      caller.keep(call);
    }
  }

  private void claimed(Session caller, Call call, JsonNode job) {
    String jobId = job.get("job_id").asText();
    long token = job.get("attempts").asLong();
    caller.keep(call.of(jobId, Action.CLAIM, token, job));
    claims.add(new Claim(jobId, call.by(), token));
    jobs.add(jobId);
  }

  private static void ofOperator(Session caller, String jobId, int dice) {
    if (jobId == null) {
      return;
    }
    String path = "/v1/jobs/" + jobId;
    if (dice < 37) {
      caller.keep(caller.get(path, jobId));
    } else {
      Action action = dice < 39 ? Action.CANCEL : Action.RETRY;
      caller.keep(caller.post(path + "/" + word(action), Session.body(), jobId, action, null, null, null));
    }
  }

  private void ofHolder(Session caller, Claim claim, int dice) {
    // Now and then somebody else who has seen the token, or a worker that sends none where one is required.
    String by = caller.random.nextInt(20) == 0 ? "w" + caller.random.nextInt(NAMES) : claim.by();
    Long token = caller.random.nextInt(30) == 0 ? null : claim.token();
    ObjectNode body = Session.body().put("worker", by).put("fencing_token", token);
    if (dice < 62) {
      body.put("lease_seconds", LEASE_SECONDS);
      apply(caller, Action.HEARTBEAT, claim, by, token, null, body);
    } else if (dice < 78) {
      complete(caller, claim, by, token, body);
    } else if (dice < 92) {
      boolean terminal = caller.random.nextInt(6) == 0;
      body.put("terminal", terminal).put("retry_delay_seconds", caller.random.nextInt(8) == 0 ? 1 : 0);
      apply(caller, Action.FAIL, claim, by, token, terminal ? JobRules.TERMINAL : null, body);
    } else {
      apply(caller, Action.RELEASE, claim, by, token, null, body);
    }
  }

  private void complete(Session caller, Claim claim, String by, Long token, ObjectNode body) {
    byte[] evidence = (claim + " " + caller.random.nextInt(2)).getBytes(StandardCharsets.UTF_8);
    body.put("outcome", "passed").putObject("attestation").put("media_type", "text/plain").put("body", Base64.getEncoder().encodeToString(evidence));
    String requestId = UUID.randomUUID().toString();
    ObjectNode next = body.putObject("claim_next").put("lease_seconds", LEASE_SECONDS).put("request_id", requestId);
    next.putArray("queues").add(queue);
    Call call = apply(caller, Action.COMPLETE, claim, by, token, "passed " + Sha256.of(evidence), body);
    JsonNode job = call.told().path("next_job");
    if (call.isOk() && job.isObject()) {
      claimed(caller, new Call(null, Action.CLAIM, by, null, requestId, null, call.beganNanos(), call.endedNanos(), call.answer(), job), job);
    } else if (!call.isOk() && !call.isRefused()) {
      caller.keep(new Call(null, Action.CLAIM, by, null, requestId, null, call.beganNanos(), Call.NEVER, call.answer(), call.told()));
    }
  }

  private static Call apply(Session caller, Action action, Claim claim, String by, Long token, String said, ObjectNode body) {
    return caller.keep(caller.post("/v1/jobs/" + claim.jobId() + "/" + word(action), body, claim.jobId(), action, by, token, said));
  }

  private static String word(Action action) {
    return action.name().toLowerCase(Locale.ROOT);
  }
}
