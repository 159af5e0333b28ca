package dev.agwp.server.worker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.server.job.store.Holder;
import dev.agwp.server.worker.WorkerContacts.Unstored;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class WorkerContactsTest {
  private static final Holder WORKER = new Holder("local", "w");

  private final AtomicLong nanos = new AtomicLong();
  private final WorkerContacts contacts = new WorkerContacts(nanos::get);

  @Test
  void busy_worker_is_written_immediately_and_then_every_ten_seconds() {
    List<Integer> writtenAt = IntStream.rangeClosed(0, 25).filter(second -> {
      contacts.called(WORKER);
      return !flushAfter(1).isEmpty();
    }).boxed().toList();

    assertThat(writtenAt).containsExactly(0, 10, 20);
  }

  @Test
  void waiting_claim_counts_as_contact_until_it_ends() {
    CompletableFuture<String> poll = new CompletableFuture<>();
    contacts.claimed(WORKER, List.of("q"));
    contacts.waiting(WORKER, poll);
    flushAfter(1);

    assertThat(flushAfter(30)).containsExactly(new Unstored(WORKER, List.of("q"), nanos.get()));
    poll.complete("no jobs");
    assertThat(flushAfter(30)).isEmpty();
  }

  @Test
  void worker_has_the_queues_of_its_recent_claims() {
    contacts.claimed(WORKER, List.of("b"));
    contacts.claimed(WORKER, List.of("a"));
    assertThat(flushAfter(100).get(0).queues()).containsExactly("a", "b");

    contacts.claimed(WORKER, List.of("b"));
    assertThat(flushAfter(100).get(0).queues()).containsExactly("b");
  }

  @Test
  void workers_beyond_the_limit_are_ignored_until_others_are_forgotten() {
    IntStream.range(0, WorkerContacts.WORKERS_MAX).forEach(i -> contacts.called(new Holder("local", "w" + i)));
    contacts.called(WORKER);
    assertThat(flushAfter(1)).hasSize(WorkerContacts.WORKERS_MAX);

    flushAfter(121);
    contacts.called(WORKER);
    assertThat(flushAfter(1)).extracting(Unstored::holder).containsExactly(WORKER);
  }

  private List<Unstored> flushAfter(int seconds) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
    List<Unstored> due = contacts.due();
    contacts.stored(due);
    return due;
  }
}
