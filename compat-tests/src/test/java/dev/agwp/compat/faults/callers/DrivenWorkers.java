package dev.agwp.compat.faults.callers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.agwp.attestation.Sha256;
import dev.agwp.compat.Driver;
import dev.agwp.compat.faults.cluster.Cluster;
import dev.agwp.compat.faults.history.Call;
import dev.agwp.compat.faults.history.Call.Action;
import dev.agwp.compat.faults.history.Call.Answer;
import dev.agwp.compat.faults.history.History;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;

/** The workers of all SDKs, one of each language, as people run them: what they tell of their jobs becomes part of the history. */
public final class DrivenWorkers implements AutoCloseable {
  public static final int LEASE_SECONDS = 2;
  public static final int JOBS_AT_ONCE = 4;
  /** The prefix of the queues whose history includes these workers. */
  public static final String QUEUES = "work-";
  /** Why a worker gives up a claim though no server has refused it. */
  private static final String UNREFUSED = "its lease expired while the server was unreachable";

  private final Cluster cluster;
  private final History history;
  private final String queue;
  private final KeptDrivers drivers;
  private final int jobsAtOnce;
  private final List<One> workers;
  private final Map<String, Long> orphanedNanos = new ConcurrentHashMap<>();
  private final Map<String, Duration> claimedAgain = new ConcurrentHashMap<>();

  /** @param queue that they work on */
  public DrivenWorkers(Cluster cluster, History history, String queue, List<String> languages, KeptDrivers drivers, int jobsAtOnce) {
    this.cluster = cluster;
    this.history = history;
    this.queue = queue;
    this.drivers = drivers;
    this.jobsAtOnce = jobsAtOnce;
    this.workers = IntStream.range(0, languages.size()).parallel().mapToObj(i -> new One(languages.get(i), i)).toList();
  }

  /** How long after the death of its worker a job had another; null while it has none. */
  public Duration claimedAgain(String jobId) {
    return claimedAgain.get(jobId);
  }

  /** The job that a worker keeps until it is killed; null before it has had one. */
  public String held(int whom) {
    return worker(whom).held;
  }

  /** Whether a worker has said that it no longer has a claim of this job, refused or not. */
  public boolean hasLost(int whom, String jobId) {
    return worker(whom).lost.contains(jobId);
  }

  /** The next life of a worker goes by the same name. */
  public void kill(int whom) {
    worker(whom).restart();
  }

  public void freeze(int whom) {
    worker(whom).driver.signal("STOP");
  }

  /** Has it end the job that it keeps. */
  public void finishHeld(int whom) {
    worker(whom).finishHeld();
  }

  /** It goes on where it was. */
  public void wake(int whom) {
    worker(whom).driver.signal("CONT");
  }

  /** It goes on where it was, and ends the job it has held for so long. */
  public void thaw(int whom) {
    wake(whom);
    finishHeld(whom);
  }

  private One worker(int whom) {
    return workers.get(whom % workers.size());
  }

  /** Nobody has them end a job from now on: to the history they are as good as killed. */
  public void leave() {
    workers.forEach(One::leave);
  }

  /** Once the history is judged, which has nothing of the jobs that they give back. */
  @Override
  public void close() {
    workers.parallelStream().forEach(worker -> drivers.keep(worker.language, worker.driver));
  }

  private final class One {
    private final String language;
    private final URI server;
    private final Map<String, Call> finishing = new ConcurrentHashMap<>();
    /** Jobs of which it has two claims, and does not say which it has lost. */
    private final Set<String> twice = ConcurrentHashMap.newKeySet();
    private final Set<String> lost = ConcurrentHashMap.newKeySet();
    private volatile Driver driver;
    /** The first job of each life, which it keeps until it is killed or was frozen. */
    private volatile String held;
    /** The jobs that it had when it was left, null until then. An order to end one may be on its way, and meet its next claim. */
    private Set<String> leftWith;

    private One(String language, int number) {
      this.language = language;
      this.server = cluster.uris().get(number % cluster.uris().size());
      start();
    }

    private void start() {
      Driver started = drivers.take(language);
      started.listen(event -> told(started, event));
      driver = started;
      started.send(Driver.start(server, language, queue, LEASE_SECONDS).put("concurrency", jobsAtOnce));
    }

    private void restart() {
      driver.kill();
      forgetJobs();
      start();
    }

    private synchronized void leave() {
      leftWith = Set.copyOf(finishing.keySet());
      forgetJobs();
    }

    private void forgetJobs() {
      held = null;
      long nowNanos = History.nowNanos();
      finishing.values().forEach(call -> {
        orphanedNanos.put(call.subject(), nowNanos);
        keep(call, Answer.UNKNOWN);
      });
      finishing.clear();
    }

    private synchronized void told(Driver from, JsonNode event) {
      String jobId = event.path("job_id").asText();
      if (leftWith != null && !leftWith.contains(jobId)) {
        return;
      }
      String what = event.path("event").asText();
      if (what.equals("claimed")) {
        claimed(from, jobId, event.get("fencing_token").asLong());
      } else if (what.equals("reported") && finishing.containsKey(jobId)) {
        keep(finishing.remove(jobId), Answer.OK);
      } else if (what.equals("lost")) {
        if (finishing.containsKey(jobId) && !twice.contains(jobId) && !event.get("why").asText().equals(UNREFUSED)) {
          refused(finishing.get(jobId));
        }
        lost.add(jobId);
      }
    }

    /** A heartbeat or the completion was: either says that there was a moment at which the claim was not held. */
    private void refused(Call completion) {
      history.add(new Call(completion.subject(), Action.HEARTBEAT, language, completion.token(), null, null, completion.beganNanos() + 1,
          History.nowNanos(), Answer.REFUSED, MissingNode.getInstance()));
    }

    private void claimed(Driver from, String jobId, long token) {
      long now = History.nowNanos();
      Long orphaned = orphanedNanos.remove(jobId);
      if (orphaned != null) {
        claimedAgain.put(jobId, Duration.ofNanos(now - orphaned));
      }
      history.add(new Call(jobId, Action.CLAIM, language, token, null, null, 0, now, Answer.OK, MissingNode.getInstance()));
      Call before = finishing.put(jobId, new Call(jobId, Action.COMPLETE, language, token, null,
          "passed " + Sha256.of(language.getBytes(StandardCharsets.UTF_8)), now, 0, null, MissingNode.getInstance()));
      if (before != null) {
        twice.add(jobId);
        keep(before, Answer.UNKNOWN);
      }
      if (leftWith != null) {
        forgetJobs();
      } else if (held == null) {
        held = jobId;
      } else {
        finish(from, jobId);
      }
    }

    private void finishHeld() {
      if (held != null) {
        finish(driver, held);
      }
    }

    private void finish(Driver by, String jobId) {
      by.send(Driver.order("finish").put("job_id", jobId).put("outcome", "passed").put("attestation", language));
    }

    private void keep(Call call, Answer answer) {
      history.add(new Call(call.subject(), call.action(), call.by(), call.token(), null, call.said(), call.beganNanos(),
          answer == Answer.OK ? History.nowNanos() : Call.NEVER, answer, call.told()));
    }
  }
}
