package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The shutdown of a worker whose handler cannot be interrupted. */
final class WorkerShutdownTest extends WorkerOnServer {
  private static final Duration WITHIN = Duration.ofSeconds(20);

  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

  @AfterEach
  void endHandler() {
    outcome.complete(Outcome.passed(null));
  }

  @Test
  void close_returns_after_the_handler_has_finished_under_a_renewed_lease() {
    String jobId = enqueue(1).get(0);
    FutureTask<Void> run = start(builder(3));
    FutureTask<Void> close = new FutureTask<>(worker::close, null);

    new Thread(close).start();
    long before = proxy.count("/heartbeat");
    await().atMost(WITHIN).until(() -> proxy.count("/heartbeat") >= before + 2);
    assertThat(close).isNotDone();
    endHandler();

    assertThat(close).succeedsWithin(WITHIN);
    assertThat(run).succeedsWithin(WITHIN);
    assertThat(producer.getJob(jobId).getState()).isEqualTo(JobState.SUCCEEDED);
  }

  @Test
  void run_fails_if_the_cleanup_timeout_abandons_a_handler() {
    enqueue(1);
    FutureTask<Void> run = start(builder(60).cleanupTimeout(Duration.ofMillis(100)));

    worker.close();

    assertThat(run).failsWithin(WITHIN).withThrowableThat().withCauseInstanceOf(AbandonedHandlerException.class);
  }

  private FutureTask<Void> start(Worker.Builder builder) {
    worker = builder.handler(job -> {
      handled.add(job.id());
      return outcome.join();
    });
    FutureTask<Void> run = new FutureTask<>(worker::run, null);
    new Thread(run).start();
    await().atMost(WITHIN).until(() -> !handled.isEmpty());
    return run;
  }
}
