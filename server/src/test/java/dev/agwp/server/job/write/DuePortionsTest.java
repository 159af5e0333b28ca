package dev.agwp.server.job.write;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** In a server the watch comes first as often as a claim does, so what a claim would take is asked here. */
final class DuePortionsTest {
  @Test
  void from_a_failure_until_the_watch_has_caught_up_a_claim_looks_at_one_due_job() {
    DuePortions portions = new DuePortions();
    int usual = portions.ofClaim();

    portions.failed();
    portions.passed(portions.ofWatch());
    assertThat(portions.ofClaim()).isOne();

    portions.nothingIsDue();
    assertThat(portions.ofClaim()).isEqualTo(usual).isGreaterThan(1);
  }
}
