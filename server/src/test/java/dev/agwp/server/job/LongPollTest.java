package dev.agwp.server.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.claim.ClaimWaiters;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.queue.QueueMapper;
import dev.agwp.server.storage.Database;
import dev.agwp.server.storage.PoolSize;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import dev.agwp.server.testing.Timed;
import dev.agwp.testing.Extended;
import dev.agwp.testing.Thorough;
import dev.agwp.testing.WallClock;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

@Timed
final class LongPollTest {
  static final String WAIT = "{\"queues\": [\"q\"], \"worker\": \"%s\", \"wait_seconds\": %d}";

  @EveryDatabase
  @Extended
  void a_claim_that_waits_in_vain_is_answered_with_no_jobs(TestDatabase database) {
    Api api = database.serve();

    long began = System.nanoTime();
    Api.Answer answer = api.post("/v1/jobs/claim", WAIT.formatted("w1", 1));

    assertThat(answer.ok().get("jobs")).isEmpty();
    WallClock.check(() -> assertThat(Duration.ofNanos(System.nanoTime() - began)).isBetween(Duration.ofMillis(950), Duration.ofSeconds(5)));
  }

  @EveryDatabase
  void a_job_whose_run_at_comes_wakes_a_waiting_claim(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1");
    api.call("fail", jobId, "w1", "\"retry_delay_seconds\": 1").ok();

    assertThat(ClaimTest.ids(api.claim("w2", "\"wait_seconds\": 20"))).containsExactly(jobId);
  }

  @EveryDatabase
  void a_released_and_a_retried_job_and_a_queue_that_goes_on_wake_a_waiting_claim(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aClaimedJob("w1");

    CompletableFuture<Api.Answer> claim = api.postLater("/v1/jobs/claim", WAIT.formatted("w2", 30));
    awaitWaiting(api, 1);
    api.call("release", jobId, "w1").ok();
    assertThat(ClaimTest.ids(claim.join().ok().get("jobs"))).containsExactly(jobId);

    api.cancel(jobId).ok();
    claim = api.postLater("/v1/jobs/claim", WAIT.formatted("w2", 30));
    awaitWaiting(api, 1);
    api.retry(jobId).ok();
    assertThat(ClaimTest.ids(claim.join().ok().get("jobs"))).containsExactly(jobId);

    api.patch("/v1/queues/q", "{\"paused\": true}").ok();
    api.call("release", jobId, "w2").ok();
    claim = api.postLater("/v1/jobs/claim", WAIT.formatted("w3", 30));
    awaitWaiting(api, 1);
    api.patch("/v1/queues/q", "{\"paused\": false}").ok();
    assertThat(ClaimTest.ids(claim.join().ok().get("jobs"))).containsExactly(jobId);
  }

  @EveryDatabase
  @Thorough
  void many_waiting_claims_hold_no_threads_and_each_job_wakes_one(TestDatabase database) {
    Api api = database.serve();
    // More than the server has threads for requests.
    List<CompletableFuture<Api.Answer>> claims = IntStream.range(0, 200)
        .mapToObj(i -> api.postLater("/v1/jobs/claim", WAIT.formatted("w" + i, 60)))
        .toList();
    awaitWaiting(api, 200);

    IntStream.range(0, 200).forEach(i -> api.aQueuedJob());

    List<String> jobs = claims.stream()
        .flatMap(claim -> ClaimTest.ids(claim.orTimeout(30, TimeUnit.SECONDS).join().ok().get("jobs")).stream())
        .toList();
    assertThat(jobs).hasSize(200).doesNotHaveDuplicates();
  }

  @EveryDatabase
  void a_poll_whose_client_has_gone_takes_no_job(TestDatabase database) throws IOException {
    Api api = database.serve();
    try (Socket socket = new Socket(api.base().getHost(), api.base().getPort())) {
      send(socket, WAIT.formatted("gone", 60));
      awaitWaiting(api, 1);
    }

    String jobId = api.aQueuedJob();

    assertThat(ClaimTest.ids(api.claim("w2", "\"wait_seconds\": 20"))).containsExactly(jobId);
    assertThat(api.job(jobId).get("attempts").asInt()).isEqualTo(1);
  }

  @EveryDatabase
  void a_repeat_that_waits_is_given_the_job_that_the_first_delivery_gets(TestDatabase database) {
    Api api = database.serve();
    String named = named("w", 60, "r");
    List<CompletableFuture<Api.Answer>> claims = new ArrayList<>();
    for (String claim : List.of(named, WAIT.formatted("x", 60), WAIT.formatted("y", 60), named)) {
      claims.add(api.postLater("/v1/jobs/claim", claim));
      awaitWaiting(api, claims.size());
    }

    String jobId = api.aQueuedJob();

    for (CompletableFuture<Api.Answer> ofW : List.of(claims.get(0), claims.get(3))) {
      assertThat(ofW.orTimeout(20, TimeUnit.SECONDS).join().ok().findValuesAsText("job_id")).containsExactly(jobId);
    }
  }

  @EveryDatabase
  void a_repeat_without_a_wait_ends_all_waits_of_its_request_and_of_no_other(TestDatabase database) {
    Api api = database.serve();
    List<CompletableFuture<Api.Answer>> claims = new ArrayList<>();
    for (String claim : List.of(named("w", 60, "r"), named("w", 60, "r"), named("w", 60, "s"), named("x", 60, "r"))) {
      claims.add(api.postLater("/v1/jobs/claim", claim));
      awaitWaiting(api, claims.size());
    }
    // One more that comes and goes meanwhile.
    api.post("/v1/jobs/claim", named("w", 1, "r")).ok();

    api.post("/v1/jobs/claim", named("w", 0, "r")).ok();
    awaitWaiting(api, 2);
    api.aQueuedJob();
    api.aQueuedJob();

    assertThat(claims).map(claim -> claim.orTimeout(20, TimeUnit.SECONDS).join().ok().get("jobs").size()).containsExactly(0, 0, 1, 1);
    String later = api.aQueuedJob();
    assertThat(api.post("/v1/jobs/claim", named("w", 0, "r")).ok().findValuesAsText("job_id")).as("it is a claim as any").containsExactly(later);
  }

  static String named(String worker, int waitSeconds, String requestId) {
    return WAIT.formatted(worker, waitSeconds).replace("}", ", \"request_id\": \"" + requestId + "\"}");
  }

  @EveryDatabase
  void a_server_that_stops_answers_waiting_claims_with_no_jobs(TestDatabase database) {
    Api api = database.serve();
    CompletableFuture<Api.Answer> claim = api.postLater("/v1/jobs/claim", WAIT.formatted("w1", 60));
    awaitWaiting(api, 1);

    api.server().close();

    assertThat(claim.orTimeout(10, TimeUnit.SECONDS).join().ok().get("jobs")).isEmpty();
  }

  @EveryDatabase
  @Thorough
  void many_claims_that_wait_are_served_in_few_transactions_and_the_longest_waiting_first(TestDatabase database) {
    Api api = database.serve();
    List<CompletableFuture<Api.Answer>> claims = new ArrayList<>();
    for (int i = 0; i < 24; i++) {
      claims.add(api.postLater("/v1/jobs/claim", WAIT.formatted("w" + i, 60)));
      int begun = i + 1;
      await().atMost(Duration.ofSeconds(20)).pollInterval(Duration.ofMillis(20)).until(() -> transactions(api) == begun);
    }

    api.post("/v1/jobs/batch", "{\"jobs\": [" + String.join(", ", Collections.nCopies(20, "{\"queue\": \"q\"}")) + "]}").ok();

    assertThat(claims.subList(0, 20)).allSatisfy(claim -> assertThat(claim.join().ok().get("jobs")).hasSize(1));
    awaitWaiting(api, 4);
    assertThat(transactions(api) - 24).isLessThan(15);
  }

  private static int transactions(Api api) {
    return api.get("/metrics").text().lines().filter(line -> line.startsWith("agwp_calls_together_count "))
        .mapToInt(line -> Integer.parseInt(line.split(" ")[1])).sum();
  }

  @EveryDatabase
  void a_claim_that_comes_while_its_server_stops_does_not_wait(TestDatabase file) {
    try (Database database = AgwpDatabase.open(file.url())) {
      ClaimWaiters waiters = new ClaimWaiters(database, request -> {});
      waiters.close();

      assertThat(claimOrWait(waiters, 60, List::of)).isCompletedWithValue(List.of());
    }
  }

  @EveryDatabase
  @Thorough
  void a_wait_ends_in_time_while_the_database_is_out_of_reach(TestDatabase file) throws InterruptedException {
    ExecutorService others = Executors.newCachedThreadPool();
    // As many as there are connections to read with. One PostgreSQL connection is reserved for readiness.
    int readersMax = file.isPostgresql() ? PoolSize.DEFAULT - 1 : 4;
    CountDownLatch held = new CountDownLatch(readersMax);
    CompletableFuture<Object> given = new CompletableFuture<>();
    try (Database database = AgwpDatabase.open(file.url()); ClaimWaiters waiters = new ClaimWaiters(database, request -> {})) {
      IntStream.range(0, readersMax).forEach(i -> others.submit(() -> database.read(tx -> {
        QueueMapper.of(tx).find("q");
        held.countDown();
        return given.join();
      })));
      held.await();
      long began = System.nanoTime();
      CompletionStage<List<JobRow>> answer = claimOrWait(waiters, 3, List::of);

      assertThat(answer.toCompletableFuture().join()).isEmpty();
      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(6));
    } finally {
      given.complete(true);
      others.shutdown();
    }
  }

  @EveryDatabase
  void a_signal_that_comes_while_a_claim_gets_a_job_lets_the_next_one_try(TestDatabase file) {
    ThreadGroup own = new ThreadGroup("not of other tests");
    try (Database database = AgwpDatabase.open(file.url());
        ClaimWaiters waiters =
            CompletableFuture.supplyAsync(() -> new ClaimWaiters(database, request -> {}), task -> new Thread(own, task).start()).join()) {
      BlockingQueue<List<JobRow>> ofSecond = new LinkedBlockingQueue<>(List.of(List.of()));
      List<CompletionStage<List<JobRow>>> second = new ArrayList<>();
      CompletionStage<List<JobRow>> first = claimOrWait(waiters, 60, () -> {
        second.add(claimOrWait(waiters, 60, ofSecond::remove));
        ofSecond.add(Collections.singletonList(null));
        waiters.wake("q");
        // The signal has found the first at its try, and that is all it did.
        await().untilAsserted(() -> assertThat(Thread.getAllStackTraces().keySet())
            .filteredOn(thread -> thread.getThreadGroup() == own && thread.getName().equals("agwp-claim-waiters"))
            .extracting(Thread::getState).containsOnly(Thread.State.WAITING));
        return Collections.singletonList(null);
      });

      assertThat(first.toCompletableFuture().join()).hasSize(1);
      assertThat(second.get(0).toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join()).hasSize(1);
    }
  }

  @Test
  @Thorough
  void a_client_that_resets_its_connection_while_it_waits_does_not_hold_up_the_stop() throws IOException {
    try (TestDatabase database = TestDatabase.sqlite()) {
      Api api = database.serve();
      try (Socket socket = new Socket(api.base().getHost(), api.base().getPort())) {
        send(socket, WAIT.formatted("gone", 1));
        awaitWaiting(api, 1);
        // Closed so it is reset.
        socket.setSoLinger(true, 0);
      }
      awaitWaiting(api, 0);

      long began = System.nanoTime();
      api.server().close();

      assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(5));
    }
  }

  @EveryDatabase
  void an_answered_claim_is_kept_no_longer_than_its_answer(TestDatabase file) {
    try (Database database = AgwpDatabase.open(file.url()); ClaimWaiters waiters = new ClaimWaiters(database, request -> {})) {
      BlockingQueue<List<JobRow>> jobs = new LinkedBlockingQueue<>(List.of(List.of()));
      Supplier<List<JobRow>> claim = jobs::remove;
      CompletionStage<List<JobRow>> answer = claimOrWait(waiters, 60, claim);
      jobs.add(Collections.singletonList(null));
      waiters.wake("q");
      assertThat(answer.toCompletableFuture().orTimeout(10, TimeUnit.SECONDS).join()).hasSize(1);

      WeakReference<Object> forgotten = new WeakReference<>(claim);
      claim = null;
      await().atMost(Duration.ofSeconds(20)).until(() -> {
        System.gc();
        return forgotten.get() == null;
      });
    }
  }

  @EveryDatabase
  void a_job_that_nobody_told_of_is_found_all_the_same(TestDatabase database) {
    Api api = database.serve();
    String jobId = api.aQueuedJob("\"run_at\": \"2100-01-01T00:00:00Z\"");
    CompletableFuture<Api.Answer> claim = api.postLater("/v1/jobs/claim", WAIT.formatted("w", 10));
    await().until(() -> transactions(api) == 2);

    database.change("update job set claimable = true, run_at = 1, recheck_at = null");

    assertThat(ClaimTest.ids(claim.join().ok().get("jobs"))).containsExactly(jobId);
  }

  private static CompletionStage<List<JobRow>> claimOrWait(ClaimWaiters waiters, int waitSeconds, Supplier<List<JobRow>> claim) {
    return waiters.claimOrWait(TestRequests.context(), Claiming.of(null, List.of("q"), null, null, null, null, TestRequests.memory()), waitSeconds,
        (deadline, wanted) -> wanted.stream().<WriteResult>map(each -> new WriteResult.Applied(claim.get())).toList());
  }

  private static void send(Socket socket, String claim) throws IOException {
    socket.getOutputStream().write(("POST /v1/jobs/claim HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n"
        + "Content-Length: " + claim.length() + "\r\n\r\n" + claim).getBytes(StandardCharsets.US_ASCII));
  }

  static void awaitWaiting(Api api, int claims) {
    await().atMost(Duration.ofSeconds(20)).until(() -> new String(api.get("/metrics").http().body(), StandardCharsets.UTF_8)
        .lines().anyMatch(line -> line.equals("agwp_claims_waiting " + claims + ".0")));
  }
}
