package dev.agwp.sdk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Pipe;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Which results of interrupted handlers a closing worker reports. With abandonment, a handler runs on another thread than its slot. */
@ParameterizedClass
@ValueSource(ints = {0, 1})
final class WorkerLateResultTest extends WorkerOnServer {
  private final int maxAbandonedHandlers;

  private interface Work {
    void run() throws InterruptedException;
  }

  WorkerLateResultTest(int maxAbandonedHandlers) {
    this.maxAbandonedHandlers = maxAbandonedHandlers;
  }

  @Test
  void a_handler_that_polls_the_interrupt_status_has_observed_it() {
    assertThat(stateAfterClose(() -> {
      while (!Thread.currentThread().isInterrupted()) {
        LockSupport.park();
      }
    })).isEqualTo(JobState.QUEUED);
  }

  @Test
  void a_handler_that_restores_the_interrupt_status_has_observed_it() {
    assertThat(stateAfterClose(() -> {
      try {
        finish.await();
      } catch (InterruptedException stopped) {
        Thread.currentThread().interrupt();
      }
    })).isEqualTo(JobState.QUEUED);
  }

  @Test
  void a_handler_that_clears_the_interrupt_status_has_observed_it() {
    assertThat(stateAfterClose(() -> {
      while (!Thread.interrupted()) {
        LockSupport.park();
      }
    })).isEqualTo(JobState.QUEUED);
  }

  @Test
  void a_handler_whose_channel_is_closed_by_the_interrupt_has_observed_it() throws IOException {
    Pipe pipe = Pipe.open();

    assertThat(stateAfterClose(() -> assertThatIOException().isThrownBy(() -> pipe.source().read(ByteBuffer.allocate(1)))))
        .isEqualTo(JobState.QUEUED);
    pipe.sink().close();
  }

  @Test
  void a_handler_that_waits_uninterruptibly_has_not() {
    // The second heartbeat follows the interrupt.
    CompletableFuture<Void> afterInterrupt = new CompletableFuture<>();
    proxy.beforeAnswers(request -> {
      if (seen(each -> each.line().contains("/heartbeat ")).size() >= 2) {
        afterInterrupt.complete(null);
      }
    });

    assertThat(stateAfterClose(afterInterrupt::join)).isEqualTo(JobState.SUCCEEDED);
  }

  private String stateAfterClose(Work work) {
    String jobId = enqueue(1).get(0);
    run(builder(3).maxAbandonedHandlers(maxAbandonedHandlers).handler(job -> {
      handled.add(job.id());
      work.run();
      return Outcome.passed(null);
    }));
    await().until(() -> handled.contains(jobId));
    worker.close();
    return producer.getJob(jobId).getState();
  }
}
