package dev.agwp.server.job.claim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.agwp.server.AgwpDatabase;
import dev.agwp.server.job.store.Claiming;
import dev.agwp.server.job.store.JobRow;
import dev.agwp.server.job.write.WriteResult;
import dev.agwp.server.job.write.WriteResult.Applied;
import dev.agwp.server.job.write.WriteResult.Rejected;
import dev.agwp.server.problem.ApiException;
import dev.agwp.server.problem.ErrorCode;
import dev.agwp.server.storage.Database;
import dev.agwp.server.testing.TestDatabase;
import dev.agwp.server.testing.TestRequests;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What becomes of claims that wait, whatever comes between their tries. Which jobs a try finds, the test says. */
final class ClaimWaiterTest {
  private static final List<JobRow> A_JOB = Collections.singletonList(null);
  private static final List<JobRow> NONE = List.of();

  private final List<Integer> triedTogether = new CopyOnWriteArrayList<>();
  private final Queue<Supplier<List<JobRow>>> found = new ConcurrentLinkedQueue<>();
  private final Claims claims = (deadline, wanted) -> {
    triedTogether.add(wanted.size());
    return wanted.stream().<WriteResult>map(each -> new Applied(Objects.requireNonNullElse(found.poll(), () -> NONE).get())).toList();
  };

  @Test
  void those_that_want_the_same_as_the_first_try_with_it_up_to_one_that_does_not() {
    for (ClaimWaiter other : List.of(waiter(1, "other"), waiter(2, "q"),
        new ClaimWaiter(TestRequests.abandonedWhen(() -> true), wanted(1, "q"), claims))) {
      List<ClaimWaiter> inOrder = List.of(waiter(1, "q"), waiter(1, "q"), other, waiter(1, "q"));
      found.add(() -> A_JOB);

      assertThat(ClaimWaiter.tryNow(inOrder)).containsExactly(inOrder.get(0));
    }
    assertThat(triedTogether).containsExactly(2, 2, 2);
  }

  @Test
  void a_try_that_fails_is_the_answer_of_all_in_it() {
    Claims failing = (deadline, wanted) -> {
      throw new IllegalStateException("no database");
    };
    List<ClaimWaiter> both = Stream.generate(() -> new ClaimWaiter(TestRequests.context(), wanted(1, "q"), failing)).limit(2).toList();

    assertThat(ClaimWaiter.tryNow(both)).isEqualTo(both).allMatch(waiter -> waiter.answer().isCompletedExceptionally());
  }

  @Test
  void a_rejected_claim_does_not_affect_the_others_of_its_attempt() {
    Claims firstRejected = (deadline, wanted) -> List.of(new Rejected(new ApiException(ErrorCode.UNAVAILABLE, "locked")), new Applied(A_JOB));
    List<ClaimWaiter> both = Stream.generate(() -> new ClaimWaiter(TestRequests.context(), wanted(1, "q"), firstRejected)).limit(2).toList();

    assertThat(ClaimWaiter.tryNow(both)).isEqualTo(both);

    assertThat(both.get(0).answer()).isCompletedExceptionally();
    assertThat(both.get(1).answer()).isCompletedWithValue(A_JOB);
  }

  @Test
  void one_that_is_told_of_a_job_during_a_try_that_finds_none_tries_again() {
    for (Predicate<ClaimWaiter> tries : waysToTry()) {
      ClaimWaiter waiter = waiter(1, "q");
      assertThat(tries.test(waiter)).isFalse();
      assertThat(waiter.wasSignalled()).isFalse();
      found.addAll(List.of(meanwhile(waiter::tryNow), () -> A_JOB));

      assertThat(tries.test(waiter)).isTrue();

      assertThat(waiter.answer()).isCompletedWithValue(A_JOB);
    }
  }

  @Test
  void a_wait_that_ends_during_a_try_is_answered_after_it_and_tries_no_more() {
    for (Predicate<ClaimWaiter> tries : waysToTry()) {
      ClaimWaiter waiter = waiter(1, "q");
      found.add(meanwhile(() -> {
        waiter.tryNow();
        waiter.waitIsOver();
      }));

      assertThat(tries.test(waiter)).isTrue();

      assertThat(waiter.answer()).isCompletedWithValue(NONE);
    }
    assertThat(triedTogether).hasSize(2);
  }

  @Test
  void one_whose_caller_is_gone_makes_way_without_a_try() {
    assertThat(new ClaimWaiter(TestRequests.abandonedWhen(() -> true), wanted(1, "q"), claims).tryNow()).isTrue();
    assertThat(triedTogether).isEmpty();
  }

  @Test
  void who_got_a_job_lets_those_try_that_wait_for_its_other_queues() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url());
        ClaimWaiters waiters = new ClaimWaiters(database, request -> {})) {
      waiters.claimOrWait(TestRequests.context(), wanted(1, "q", "other"), 60, claims);
      Queue<List<JobRow>> ofLast = new ConcurrentLinkedQueue<>(List.of(NONE, A_JOB));
      var last = waiters.claimOrWait(TestRequests.context(), wanted(1, "other"), 60, (deadline, wanted) -> List.of(new Applied(ofLast.remove())));
      found.add(() -> A_JOB);

      waiters.wake("q");

      assertThat(last).succeedsWithin(Duration.ofSeconds(10)).isEqualTo(A_JOB);
    }
  }

  /** As where limits hold the jobs back: the look of each second finds them, and no claim gets one. */
  @Test
  void a_claim_for_many_queues_does_not_try_once_for_each_of_them() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url());
        ClaimWaiters waiters = new ClaimWaiters(database, request -> {})) {
      String[] many = IntStream.range(0, 32).mapToObj(i -> "q" + i).toArray(String[]::new);
      file.serve().post("/v1/jobs/batch", Stream.concat(Stream.of(many), Stream.of("one")).map("{\"queue\": \"%s\"}"::formatted)
          .collect(Collectors.joining(",", "{\"jobs\": [", "]}"))).ok();
      AtomicInteger ofOne = new AtomicInteger();
      waiters.claimOrWait(TestRequests.context(), wanted(1, "one"), 60, (deadline, wanted) -> {
        ofOne.incrementAndGet();
        return List.of(new Applied(NONE));
      });
      waiters.claimOrWait(TestRequests.context(), wanted(1, many), 60, claims);

      await().atMost(Duration.ofSeconds(30)).until(() -> ofOne.get() > 3);

      await().until(() -> triedTogether.size() > 1);
      assertThat(triedTogether.size()).isLessThanOrEqualTo(2 * ofOne.get());
    }
  }

  @Test
  void ten_thousand_may_wait_and_twice_as_many_try_each_time_when_signals_may_have_been_missed() {
    try (TestDatabase file = TestDatabase.sqlite(); Database database = AgwpDatabase.open(file.url());
        ClaimWaiters waiters = new ClaimWaiters(database, request -> {})) {
      IntStream.range(0, 10_000).forEach(i -> waiters.claimOrWait(TestRequests.context(), wanted(1, "q"), 60, claims));

      assertThatThrownBy(() -> waiters.claimOrWait(TestRequests.context(), wanted(1, "q"), 60, claims))
          .hasMessageContaining("10000 claims are already waiting");
      assertThat(waiters.waiting()).isEqualTo(10_000);

      triedTogether.clear();
      found.addAll(Collections.nCopies(7, () -> A_JOB));
      waiters.wakeAll();
      await().untilAsserted(() -> assertThat(triedTogether).containsExactly(1, 2, 4, 8));
    }
  }

  /** Alone, and as one of those that try together. */
  private static List<Predicate<ClaimWaiter>> waysToTry() {
    return List.of(waiter -> waiter.tryNow(), waiter -> !ClaimWaiter.tryNow(List.of(waiter)).isEmpty());
  }

  private static Supplier<List<JobRow>> meanwhile(Runnable happens) {
    return () -> {
      happens.run();
      return NONE;
    };
  }

  private ClaimWaiter waiter(int maxJobs, String queue) {
    return new ClaimWaiter(TestRequests.context(), wanted(maxJobs, queue), claims);
  }

  private static Claiming wanted(int maxJobs, String... queues) {
    return Claiming.of(null, List.of(queues), null, maxJobs, null, null, TestRequests.memory());
  }
}
