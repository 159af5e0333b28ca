package dev.agwp.server.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** What a server does every so often is done until it stops, and once more then. */
final class RepeatedWorkTest {
  private final List<Boolean> lasts = new CopyOnWriteArrayList<>();

  @Test
  void work_is_done_again_and_again_and_only_the_time_after_the_close_is_the_last() {
    RepeatedWork work = repeat("repeated", 1, lasts::add);
    work.start();
    await().until(() -> lasts.size() > 3);
    assertThat(work.isStopping()).isFalse();

    work.close();

    assertThat(work.isStopping()).isTrue();
    assertThat(lasts).containsOnlyOnce(true).endsWith(true);
  }

  @Test
  void work_whose_thread_is_interrupted_is_done_once_more_and_ends() {
    RepeatedWork work = repeat("interrupted", 1, last -> {
      lasts.add(last);
      Thread.currentThread().interrupt();
    });

    work.start();

    await().untilAsserted(() -> assertThat(lasts).containsExactly(false, true));
  }

  @Test
  void who_is_interrupted_while_it_waits_for_the_last_time_stays_interrupted() {
    Semaphore mayEnd = new Semaphore(0);
    RepeatedWork work = repeat("slow", Long.MAX_VALUE, last -> mayEnd.acquireUninterruptibly());
    work.start();
    Thread.currentThread().interrupt();

    work.close();

    mayEnd.release();
    assertThat(Thread.interrupted()).isTrue();
  }

  private static RepeatedWork repeat(String name, long intervalMs, Consumer<Boolean> work) {
    return new RepeatedWork(name, intervalMs) {
      @Override
      protected void runOnce(boolean last) {
        work.accept(last);
      }
    };
  }
}
