package dev.agwp.server.job.write;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ibatis.exceptions.PersistenceException;
import org.junit.jupiter.api.Test;

/** In a server the watch comes first as often as a claim does, so what a claim would take is asked here. */
final class DuePortionsTest {
  private final AtomicLong nanos = new AtomicLong(TimeUnit.DAYS.toNanos(1));
  private final DuePortions portions = new DuePortions(nanos::get);
  private final int usual = portions.ofClaim();

  @Test
  void from_a_failure_until_the_watch_has_caught_up_a_claim_looks_at_one_due_job() {
    portions.failed();
    portions.passed(portions.ofWatch());
    assertThat(portions.ofClaim()).isOne();

    portions.nothingIsDue();
    assertThat(portions.ofClaim()).isEqualTo(usual).isGreaterThan(1);
  }

  @Test
  void a_portion_that_fails_within_a_second_was_not_too_much() {
    failAfter(TimeUnit.SECONDS.toNanos(1) - 1);
    assertThat(portions.ofClaim()).isEqualTo(usual);

    failAfter(TimeUnit.SECONDS.toNanos(1));
    assertThat(portions.ofClaim()).isOne();
  }

  private void failAfter(long tookNanos) {
    PersistenceException failure = new PersistenceException();
    assertThatThrownBy(() -> portions.tried(() -> {
      nanos.addAndGet(tookNanos);
      throw failure;
    })).isSameAs(failure);
  }

  @Test
  void a_due_job_that_somebody_holds_keeps_it_so_for_a_minute() {
    portions.failed();

    nanos.addAndGet(TimeUnit.MINUTES.toNanos(1) - 1);
    portions.restIsHeld();
    assertThat(portions.ofClaim()).isOne();

    nanos.incrementAndGet();
    portions.restIsHeld();
    assertThat(portions.ofClaim()).isEqualTo(usual);
  }
}
