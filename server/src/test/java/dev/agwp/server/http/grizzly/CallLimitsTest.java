package dev.agwp.server.http.grizzly;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.http.CallLimits;
import dev.agwp.server.testing.Api;
import dev.agwp.server.testing.EveryDatabase;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.testing.Thorough;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

@Execution(ExecutionMode.CONCURRENT)
final class CallLimitsTest {
  /** More than a server works on at once. */
  private static final int MANY = 200;

  @Test
  @Thorough
  void a_call_is_answered_in_its_time_though_the_database_does_not_answer() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection holds = database.connect()) {
      Api api = database.serve(CallLimits.ofTime(Duration.ofSeconds(1)));
      String jobId = api.aClaimedJob("w");
      lock(holds);

      long begun = System.nanoTime();
      List<CompletableFuture<Api.Answer>> calls = IntStream.range(0, 20)
          .mapToObj(i -> i % 2 == 0 ? api.postLater("/v1/jobs", "{\"queue\": \"q\"}")
              : api.postLater("/v1/jobs/" + jobId + "/heartbeat", "{\"worker\": \"w\"}"))
          .toList();
      for (CompletableFuture<Api.Answer> call : calls) {
        call.join().refused(503, "unavailable");
        assertThat(call.join().json().get("detail").asText()).contains("may have been applied");
        assertThat(call.join().header("Retry-After")).isEqualTo("1");
      }
      // The database itself gives up a lock after 5 s.
      assertThat(Duration.ofNanos(System.nanoTime() - begun)).isLessThan(Duration.ofSeconds(4));

      holds.rollback();
      await().until(() -> api.call("heartbeat", jobId, "w").status() == 200);
      assertThat(database.number("select count(*) from job")).isOne();
    }
  }

  @EveryDatabase
  void what_a_claim_asks_to_wait_is_no_part_of_its_time(TestDatabase database) {
    Api api = database.serve(CallLimits.ofTime(Duration.ofSeconds(1)));

    CompletableFuture<Api.Answer> waits = api.postLater("/v1/jobs/claim", "{\"queues\": [\"q\"], \"worker\": \"w\", \"wait_seconds\": 2}");

    assertThat(waits.join().ok().get("jobs")).isEmpty();
  }

  @Test
  void what_is_too_much_is_refused_at_once_and_the_rest_is_done() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection holds = database.connect()) {
      Api api = database.serve(new CallLimits(Duration.ofSeconds(30), 10, CallLimits.DEFAULT.shedAfter()));
      String jobId = api.aQueuedJob();
      lock(holds);

      List<CompletableFuture<Api.Answer>> calls = enqueue(api);
      await().until(() -> calls.stream().filter(CompletableFuture::isDone).count() >= MANY / 2);
      // Some may have been refused only since workers were slow to take theirs, and have left room.
      List<CompletableFuture<Api.Answer>> more = new CopyOnWriteArrayList<>();
      await().pollInterval(Duration.ofMillis(10))
          .until(() -> more.add(api.getLater("/v1/jobs/" + jobId)) && more.stream().anyMatch(CompletableFuture::isDone));
      assertThat(api.get("/healthz").status()).isEqualTo(200);
      Api.Answer refused = more.stream().filter(CompletableFuture::isDone).findFirst().orElseThrow().join();
      refused.refused(503, "unavailable");
      assertThat(refused.json().get("detail").asText()).contains("nothing was done");
      assertThat(refused.header("Retry-After")).isEqualTo("1");
      holds.rollback();

      long stored = calls.stream().filter(call -> call.join().status() == 201).count();
      assertThat(stored).isPositive();
      assertThat(database.number("select count(*) from job")).isEqualTo(stored + 1);
    }
  }

  @Test
  void what_a_holder_says_of_its_claim_goes_before_new_work() throws SQLException {
    try (TestDatabase database = TestDatabase.postgresql(); Connection holds = database.connect()) {
      Api api = database.serve();
      String jobId = api.aClaimedJob("w");
      lock(holds);
      Queue<String> answered = new ConcurrentLinkedQueue<>();

      List<CompletableFuture<Api.Answer>> calls = enqueue(api);
      calls.forEach(call -> call.thenRun(() -> answered.add("enqueue")));
      CompletableFuture<Void> heartbeat = api.postLater("/v1/jobs/" + jobId + "/heartbeat", "{\"worker\": \"w\"}")
          .thenRun(() -> answered.add("heartbeat"));
      // What is read after them all has been answered, so they have come.
      IntStream.range(0, 3).forEach(i -> api.get("/healthz"));
      holds.rollback();

      CompletableFuture.allOf(calls.toArray(CompletableFuture[]::new)).join();
      heartbeat.join();
      assertThat(List.copyOf(answered).indexOf("heartbeat")).isLessThan(MANY * 3 / 4);
    }
  }

  private static void lock(Connection holds) throws SQLException {
    holds.setAutoCommit(false);
    try (Statement statement = holds.createStatement()) {
      statement.execute("lock table job in access exclusive mode");
    }
  }

  private static List<CompletableFuture<Api.Answer>> enqueue(Api api) {
    return IntStream.range(0, MANY).mapToObj(i -> api.postLater("/v1/jobs", "{\"queue\": \"q\"}")).toList();
  }
}
