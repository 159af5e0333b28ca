package dev.agwp.server.job.sequence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

@Thorough
final class ConcurrentSequencesTest {
  private static final int CLIENTS = 3;
  private static final int OPERATORS = 2;
  private static final int JOBS_PER_PRODUCER = 300;
  private static final int KEYS = 10;
  /** No call may time out on a busy machine, because the clients do not retry. */
  private static final CallLimits LIMITS = CallLimits.ofTime(Duration.ofMinutes(1));

  @EveryDatabase
  void no_job_overtakes_another_or_passes_a_halt_and_none_is_stranded(TestDatabase database) throws Exception {
    List<Api> replicas = database.isPostgresql() ? List.of(database.serve(LIMITS), database.serve(LIMITS)) : List.of(database.serve(LIMITS));
    Run run = new Run(database, replicas, new CountDownLatch(CLIENTS), new CountDownLatch(OPERATORS));
    List<Callable<Void>> clients = new ArrayList<>();
    for (int i = 0; i < CLIENTS; i++) {
      int client = i;
      clients.add(() -> produce(run, client));
      clients.add(() -> work(run, client));
    }
    for (int i = 0; i < OPERATORS; i++) {
      int client = i;
      clients.add(() -> operate(run, client));
    }

    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      CompletionService<Void> finished = new ExecutorCompletionService<>(threads);
      clients.forEach(finished::submit);
      for (int i = 0; i < clients.size(); i++) {
        // A stranded job keeps the operators waiting.
        Future<Void> client = finished.poll(3, TimeUnit.MINUTES);
        assertThat(client).as("the next client to finish").isNotNull();
        client.get();
      }
    } finally {
      threads.shutdownNow();
    }

    Map<String, JsonNode> jobs = new HashMap<>();
    assertThat(replayAuditLog(replicas.get(0), jobs)).flatMap(SequenceModel::haltEndings).contains("retry", "rerun", "skip", "successor");
    assertThat(database.number("select count(*) from job")).isEqualTo(jobs.size());
    assertThat(jobs.values()).filteredOn(job -> job.has("request_id") && !job.has("rerun_of")).hasSize(CLIENTS * JOBS_PER_PRODUCER);
    assertThat(database.rows("select distinct state from job")).containsExactlyInAnyOrder("succeeded", "dead", "cancelled");
    await().until(() -> database.number("select count(*) from sequence_member") == 0);
  }

  private record Run(TestDatabase database, List<Api> replicas, CountDownLatch producing, CountDownLatch operating) {
    Api replica(Random random) {
      return any(replicas, random);
    }

    boolean isFinished() {
      return producing.getCount() == 0 && database.number(
          "select (select count(*) from job where finished_at is null) + (select count(*) from sequence_member where status = 'halted')") == 0;
    }
  }

  private static Void produce(Run run, int client) {
    Random random = new Random(client);
    List<String> jobIds = new ArrayList<>();
    try {
      for (int n = 0; n < JOBS_PER_PRODUCER; n++) {
        String mode = random.nextInt(30) > 0 ? "wait" : any(List.of("replace", "cancel"), random);
        String fields = "\"max_attempts\": 2, \"request_id\": \"%d-%d\", \"sequence_key\": \"k%d\", \"sequence_mode\": \"%s\"%s"
            .formatted(client, n, random.nextInt(KEYS), mode, mode.equals("wait") && random.nextInt(5) == 0 ? ", \"halt_on_failure\": false" : "");
        jobIds.add(run.replica(random).aQueuedJob(fields));
        if (random.nextInt(10) == 0) {
          assertThat(run.replica(random).aQueuedJob(fields)).isEqualTo(jobIds.get(n));
        }
        List<String> recent = jobIds.subList(Math.max(0, n - 20), n + 1);
        if (random.nextInt(5) == 0) {
          String jobId = any(recent, random);
          assertThat(run.replica(random).cancel(jobId).status()).isIn(200, 409);
          if (random.nextBoolean()) {
            assertThat(run.replica(random).retry(jobId).status()).isIn(200, 409);
          }
        }
      }
    } finally {
      run.producing().countDown();
    }
    return null;
  }

  private static Void work(Run run, int client) {
    Random random = new Random(-1 - client);
    String worker = "w" + client;
    while (run.operating().getCount() > 0 && !Thread.currentThread().isInterrupted()) {
      for (JsonNode job : run.replica(random).claim(worker, "\"wait_seconds\": 1, \"lease_seconds\": 600")) {
        String path = "/v1/jobs/" + job.get("job_id").asText();
        String claim = "\"worker\": \"%s\", \"fencing_token\": %d".formatted(worker, job.get("attempts").asLong());
        int dice = random.nextInt(12);
        Api.Answer report = dice < 3
            ? run.replica(random).post(path + "/fail", "{%s, \"retry_delay_seconds\": 0, \"terminal\": %b}".formatted(claim, dice == 0))
            : run.replica(random).post(path + "/complete", "{%s, \"outcome\": \"%s\"}".formatted(claim, dice == 3 ? "failed" : "passed"));
        // A job that was cancelled may have been retried since.
        assertThat(report.status() == 200 ? "applied" : report.json().path("reason").asText())
            .isIn("applied", "job_cancelled", "not_holder", "job_ended");
      }
    }
    return null;
  }

  /** Ends halts in every way. The operators choose from the same jobs, so they race with each other too. */
  private static Void operate(Run run, int client) throws InterruptedException {
    Random random = new Random(1_000 + client);
    while (!run.isFinished()) {
      Thread.sleep(random.nextInt(50));
      for (JsonNode job : run.replica(random).get("/v1/jobs?halts_sequence=true").ok().path("jobs")) {
        String operation = any(List.of("retry", "rerun", "skip", "supersede"), random);
        Api.Answer response = operation.equals("supersede")
            ? run.replica(random).post("/v1/jobs", "{\"queue\": %s, \"sequence_key\": %s, \"sequence_mode\": \"replace\"}"
                .formatted(job.get("queue"), job.get("sequence_key")))
            : run.replica(random).post("/v1/jobs/" + job.get("job_id").asText() + "/" + operation, "{}");
        assertThat(response.status()).as(response.text()).isIn(200, 201, 409);
      }
    }
    run.operating().countDown();
    return null;
  }

  /** Returns the model of each sequence, and adds each job to the map. */
  private static Collection<SequenceModel> replayAuditLog(Api api, Map<String, JsonNode> jobs) {
    await().atMost(Duration.ofMinutes(1)).until(() -> !api.get("/v1/audit/head").ok().has("unsealed_age_seconds"));
    Map<String, SequenceModel> sequences = new HashMap<>();
    for (long seq = 0;;) {
      JsonNode events = api.get("/v1/audit/events?limit=1000&after=" + seq).ok().path("events");
      if (events.isEmpty()) {
        return sequences.values();
      }
      for (JsonNode event : events) {
        seq = event.get("seq").asLong();
        if (event.has("job_id")) {
          JsonNode job = jobs.computeIfAbsent(event.get("job_id").asText(), api::job);
          sequences.computeIfAbsent(job.get("sequence_key").asText(), key -> new SequenceModel()).apply(event, job);
        }
      }
    }
  }

  private static <T> T any(List<T> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
