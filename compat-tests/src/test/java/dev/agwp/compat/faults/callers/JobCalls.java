package dev.agwp.compat.faults.callers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.History;
import dev.agwp.compat.faults.history.JobRules;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** What workers and operators do to a few jobs at a time, rightly and wrongly: stale tokens, other names, the same again, alone and many at once. */
public final class JobCalls {
  public static final String QUEUES = "calls-";
  /** Of leases of files, too. */
  public static final int LEASE_SECONDS = 1;
  private static final int NAMES = 3;
  private static final int FEW_ATTEMPTS = 2;
  private static final int JOBS_PER_SEQUENCE = 5;
  /** Timeouts are one or two leases long, so some cap every heartbeat and others only the later ones. */
  private static final int MAX_TIMEOUT_LEASES = 2;
  public static final int MANY_ATTEMPTS = 1_000;
  /** What a call is named in a request for many. */
  private static final Map<Action, String> ONE_OF_MANY = Map.of(Action.HEARTBEAT, "heartbeat", Action.COMPLETE, "completion", Action.FAIL, "failure");

  private final String queue;
  private final Recent<String> jobs = new Recent<>(8);
  /** Many of them have ended, and are being removed or gone. */
  private final Recent<String> olderJobs = new Recent<>(300);
  private final Recent<Claim> claims = new Recent<>(12);
  /** These get heartbeats for a while and nothing else, so that leases run out however fast all other claims end. */
  private final Recent<Claim> keptAlive = new Recent<>(4);
  /** Jobs that a failure has left halting their sequences. */
  private final Recent<String> halting = new Recent<>(4);
  private final LogCalls logs = new LogCalls();
  private final SignalCalls signals = new SignalCalls();
  private final AtomicLong sequenceJobs = new AtomicLong();

  /** @param run no other run on the same cluster has the number */
  public JobCalls(long run) {
    queue = QUEUES + run;
  }

  /** @param by a name that several callers go by, as the lives of one worker do */
  private record Claim(String jobId, String by, long token) {}

  /** What a holder is about to ask. */
  private record Asked(Call call, ObjectNode body) {}

  public void step(Session caller) {
    int dice = caller.random.nextInt(148);
    Claim claim = claims.any(caller.random);
    if (dice < 8 || claim == null && dice < 50) {
      enqueue(caller);
    } else if (dice < 30 || claim == null) {
      claim(caller);
    } else if (dice < 45) {
      ofOperator(caller, (caller.random.nextInt(5) == 0 ? olderJobs : jobs).any(caller.random), dice);
    } else if (dice < 49) {
      ofHolder(caller, Objects.requireNonNullElse(keptAlive.any(caller.random), claim), Action.HEARTBEAT);
    } else if (dice < 100) {
      ofHolder(caller, claim, dice < 62 ? Action.HEARTBEAT : dice < 78 ? Action.COMPLETE : dice < 92 ? Action.FAIL : Action.RELEASE);
    } else if (dice < 113) {
      useLog(caller, caller.random.nextBoolean() ? claim : Objects.requireNonNullElse(keptAlive.any(caller.random), claim), dice < 110);
    } else if (dice < 120) {
      Claim uploader = caller.random.nextBoolean() ? claim : Objects.requireNonNullElse(keptAlive.any(caller.random), claim);
      Asked asked = ask(caller.random, Action.APPEND_ARTIFACT, uploader);
      ArtifactCalls.upload(caller, asked.call(), uploader.token(), asked.body());
    } else if (dice < 123) {
      caller.keep(ArtifactCalls.read(caller, claim.jobId()));
    } else if (dice < 131) {
      useSteps(caller, caller.random.nextBoolean() ? claim : Objects.requireNonNullElse(keptAlive.any(caller.random), claim), dice < 128);
    } else if (dice < 134) {
      skip(caller, Objects.requireNonNullElse(halting.any(caller.random), claim.jobId()));
    } else if (dice < 141) {
      Asked asked = ask(caller.random, Action.WAIT, claim);
      signals.waitInAnyStep(caller, asked.call(), asked.body());
    } else if (dice < 146) {
      signals.send(caller, claim.jobId());
    } else {
      rerun(caller, Objects.requireNonNullElse((caller.random.nextInt(5) == 0 ? olderJobs : jobs).any(caller.random), claim.jobId()));
    }
  }

  private void enqueue(Session caller) {
    int attempts = caller.random.nextInt(3) == 0 ? FEW_ATTEMPTS : MANY_ATTEMPTS;
    ObjectNode body = Session.body().put("queue", queue).put("max_attempts", attempts);
    if (caller.random.nextInt(3) == 0) {
      body.put("timeout_seconds", LEASE_SECONDS * (1 + caller.random.nextInt(MAX_TIMEOUT_LEASES)));
    }
    if (caller.random.nextInt(4) == 0) {
      body.put("sequence_key", "s" + sequenceJobs.getAndIncrement() / JOBS_PER_SEQUENCE).put("halt_on_failure", caller.random.nextInt(4) > 0);
    }
    if (caller.random.nextBoolean()) {
      enqueued(caller, caller.post("/v1/jobs", body, null, Action.ENQUEUE, null, null, null));
    } else {
      enqueueAndResend(caller, body.put("request_id", UUID.randomUUID().toString()));
    }
  }

  /** Sends the request three times, whether or not responses arrive. The first response stands for the enqueue. */
  private void enqueueAndResend(Session caller, ObjectNode body) {
    long beganNanos = History.nowNanos();
    boolean isStored = false;
    for (int tries = 0; tries < 3; tries++) {
      Call call = caller.post("/v1/jobs", body, null, Action.RESEND, null, null, null);
      if (call.isOk() && !isStored) {
        isStored = true;
        enqueued(caller, call.since(beganNanos));
      } else {
        caller.keep(call);
      }
    }
  }

  /** The history has an accepted rerun twice: as a call on the original, and as the enqueue of the copy. */
  private void rerun(Session caller, String jobId) {
    enqueued(caller, caller.keep(caller.post("/v1/jobs/" + jobId + "/rerun", Session.body(), jobId, Action.RERUN, null, null, null)));
  }

  private static void skip(Session caller, String jobId) {
    caller.keep(caller.post("/v1/jobs/" + jobId + "/skip", Session.body(), jobId, Action.SKIP, null, null, null));
  }

  private void useLog(Session caller, Claim claim, boolean append) {
    if (append) {
      Asked asked = ask(caller.random, Action.APPEND_LOG, claim);
      logs.append(caller, asked.call(), asked.body());
    } else {
      caller.keep(caller.readLog(claim.jobId(), claim.token(), 0));
    }
  }

  private void useSteps(Session caller, Claim claim, boolean save) {
    Asked asked = ask(caller.random, save ? Action.SAVE_STEP : Action.FIND_STEP, claim);
    if (save) {
      StepCalls.save(caller, asked.call(), queue, asked.body());
    } else {
      StepCalls.find(caller, asked.call(), asked.body());
    }
  }

  private void enqueued(Session caller, Call call) {
    if (call.isOk()) {
      jobs.add(call.told("job_id"));
      olderJobs.add(call.told("job_id"));
      caller.keep(call.of(call.told("job_id"), Action.ENQUEUE, null, call.told()));
    }
  }

  private void claim(Session caller) {
    String by = "w" + caller.random.nextInt(NAMES);
    ObjectNode body = Session.body().put("worker", by).put("lease_seconds", LEASE_SECONDS);
    body.putArray("queues").add(queue);
    // Asked again when no answer came: under the same id, as every SDK does, or without one, as a script may.
    if (caller.random.nextInt(3) > 0) {
      body.put("request_id", UUID.randomUUID().toString());
    }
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
    Claim claim = new Claim(jobId, call.by(), token);
    (caller.random.nextInt(10) == 0 ? keptAlive : claims).add(claim);
    jobs.add(jobId);
    if (signals.hasWaited(jobId)) {
      Asked asked = ask(caller.random, Action.WAIT, claim);
      signals.replay(caller, asked.call(), asked.body());
    }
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

  private void ofHolder(Session caller, Claim claim, Action action) {
    if (action != Action.RELEASE && caller.random.nextInt(action == Action.HEARTBEAT ? 2 : 4) == 0) {
      together(caller, action, claim);
    } else {
      Asked asked = ask(caller.random, action, claim);
      told(caller, asked, caller.post("/v1/jobs/" + claim.jobId() + "/" + word(action), asked.body()).of(asked.call()));
    }
  }

  /** In one request with a claim of each other job that was claimed lately. */
  private void together(Session caller, Action action, Claim first) {
    Set<String> named = new HashSet<>();
    List<Asked> all = Stream.concat(Stream.of(first), claims.all().stream()).filter(claim -> named.add(claim.jobId()))
        .map(claim -> ask(caller.random, action, claim)).toList();
    ObjectNode body = Session.body();
    ArrayNode calls = body.putArray(ONE_OF_MANY.get(action) + "s");
    all.forEach(asked -> calls.addObject().put("job_id", asked.call().subject()).set(ONE_OF_MANY.get(action), asked.body()));
    Call request = caller.post("/v1/jobs/" + word(action), body);
    for (int i = 0; i < all.size(); i++) {
      told(caller, all.get(i), request.of(all.get(i).call(), i));
    }
  }

  private Asked ask(Random random, Action action, Claim claim) {
    // Now and then somebody else who has seen the token, or a worker that sends none where one is required.
    String by = random.nextInt(20) == 0 ? "w" + random.nextInt(NAMES) : claim.by();
    Long token = random.nextInt(30) == 0 ? null : claim.token();
    ObjectNode body = Session.body().put("worker", by).put("fencing_token", token);
    if (action == Action.HEARTBEAT) {
      body.put("lease_seconds", LEASE_SECONDS);
    }
    String said = action == Action.COMPLETE ? complete(random, claim, body) : action == Action.FAIL ? fail(random, body) : null;
    return new Asked(new Call(claim.jobId(), action, by, token, null, said, 0, 0, null, null), body);
  }

  private String complete(Random random, Claim claim, ObjectNode body) {
    byte[] evidence = (claim + " " + random.nextInt(2)).getBytes(StandardCharsets.UTF_8);
    body.put("outcome", "passed").putObject("attestation").put("media_type", "text/plain").put("body", Base64.getEncoder().encodeToString(evidence));
    body.putObject("claim_next").put("lease_seconds", LEASE_SECONDS).put("request_id", UUID.randomUUID().toString()).putArray("queues").add(queue);
    return "passed " + Sha256.of(evidence);
  }

  private static String fail(Random random, ObjectNode body) {
    boolean terminal = random.nextInt(6) == 0;
    body.put("terminal", terminal).put("retry_delay_seconds", random.nextInt(8) == 0 ? 1 : 0);
    return terminal ? JobRules.TERMINAL : null;
  }

  /** Keeps the call, and the claim that came with a completion. */
  private void told(Session caller, Asked asked, Call call) {
    caller.keep(call);
    // Only some, so that other sequences stay halted for long enough to show a successor that starts.
    if (call.isOk() && "dead".equals(call.told("state")) && call.told().path("halt_on_failure").asBoolean() && caller.random.nextBoolean()) {
      halting.add(call.subject());
    }
    String requestId = asked.body().at("/claim_next/request_id").textValue();
    Call next = new Call(null, Action.CLAIM, call.by(), null, requestId, null, call.beganNanos(), call.endedNanos(), call.answer(), call.told());
    if (call.isOk() && call.told().path("next_job").isObject()) {
      claimed(caller, next, call.told().get("next_job"));
    } else if (requestId != null && !call.wasAnswered()) {
      caller.keep(next);
    }
  }

  private static String word(Action action) {
    return action.name().toLowerCase(Locale.ROOT);
  }
}
