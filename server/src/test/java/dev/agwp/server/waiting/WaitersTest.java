package dev.agwp.server.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What claims, acquires and watches that wait have in common. */
final class WaitersTest {
  private final AtomicInteger looks = new AtomicInteger();
  private final List<Set<String>> turns = new CopyOnWriteArrayList<>();
  private final Semaphore mayGoOn = new Semaphore(0);
  private final Waiters<Waiter<String>> waiters = Waiters.onOneThread("waiters", this::letAllWokenTry, looks::incrementAndGet);

  @AfterEach
  void close() {
    waiters.close(waiter -> {});
  }

  @Test
  void those_that_wait_are_looked_after_again_and_again_though_no_signal_comes() {
    await().until(() -> looks.get() >= 2);
  }

  @Test
  void names_that_are_woken_during_a_turn_can_share_the_next() {
    waiters.add(new Waiter<>(List.of("a", "b", "c", "last"), () -> false));
    waiters.wake("a");
    await().until(() -> turns.size() == 1);

    List.of("a", "b", "c").forEach(waiters::wake);
    mayGoOn.release(10);
    await().until(() -> turns.size() >= 2);
    waiters.wake("last");

    await().untilAsserted(() -> assertThat(turns).containsExactly(Set.of("a"), Set.of("a", "b", "c"), Set.of("last")));
  }

  private void letAllWokenTry(String name) {
    turns.add(waiters.withOthersWoken(name));
    mayGoOn.acquireUninterruptibly();
  }

  @Test
  void who_is_interrupted_while_the_waits_are_ended_stays_interrupted_and_they_end() {
    Waiter<String> waiter = new Waiter<>(List.of("q"), () -> false);
    waiters.add(waiter);
    Semaphore mayEnd = new Semaphore(0);
    Thread.currentThread().interrupt();

    waiters.close(each -> {
      mayEnd.acquireUninterruptibly();
      each.answer().complete("ended");
    });

    mayEnd.release();
    assertThat(Thread.interrupted()).isTrue();
    await().until(waiter.answer()::isDone);
  }
}
