package dev.agwp.compat.faults.figures;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Answer;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;

/** Enqueues a job, claims one and completes it. Each call goes to any replica, and while there is no answer to the next. */
final class SteadyWorker implements Runnable {
  private static final String QUEUE = "steady";
  private static final int RETRIES_MAX = 20;

  private final String name = UUID.randomUUID().toString();
  private final List<Session> replicas;
  /** When the last call began that each has answered. */
  private final Map<Session, Long> answeredNanos = new ConcurrentHashMap<>();
  long completed;
  long retried;
  long refused;
  int retriesMax;
  long longestNanos;

  SteadyWorker(List<URI> servers) {
    replicas = servers.stream().map(Session::patient).toList();
  }

  @Override
  public void run() {
    ask("/v1/jobs", Alone.job(QUEUE));
    for (JsonNode job : ask("/v1/jobs/claim", Alone.claim(QUEUE, name).put("request_id", UUID.randomUUID().toString())).told().path("jobs")) {
      Call completion = ask("/v1/jobs/" + job.get("job_id").asText() + "/complete", Alone.holding(job, name).put("outcome", "passed"));
      completed += completion.isOk() ? 1 : 0;
    }
  }

  /** Whether each replica has answered a call that began after then. */
  boolean hasFoundAllSince(long nanos) {
    return replicas.stream().allMatch(replica -> answeredNanos.getOrDefault(replica, nanos) - nanos > 0);
  }

  private Call ask(String path, ObjectNode body) {
    long beganNanos = System.nanoTime();
    int first = ThreadLocalRandom.current().nextInt(replicas.size());
    int retries = 0;
    Call call = replicas.get(first).post(path, body);
    while (call.answer() == Answer.UNKNOWN && retries < RETRIES_MAX) {
      call = replicas.get((first + ++retries) % replicas.size()).post(path, body);
    }
    if (call.isOk()) {
      answeredNanos.put(replicas.get((first + retries) % replicas.size()), beganNanos);
    }
    retried += retries > 0 ? 1 : 0;
    refused += call.isOk() ? 0 : 1;
    retriesMax = Math.max(retriesMax, retries);
    longestNanos = retries > 0 ? Math.max(longestNanos, System.nanoTime() - beganNanos) : longestNanos;
    return call;
  }
}
