package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.model.Tlc.Checked;
import dev.agwp.testing.Thorough;
import org.junit.jupiter.api.Test;

/** What the model in {@code spec/model/Claims.tla} says of claims, however calls are lost, repeated and late. */
@Thorough
final class ClaimsTest {
  private static final String CLAIMS_MAX = "ClaimsMax = " + (Thorough.ASKED ? 4 : 3);

  @Test
  void with_the_token_every_promise_about_claims_holds() {
    Checked checked = Tlc.check("Claims", "Claims", CLAIMS_MAX);

    checked.holds(5_000);
  }

  @Test
  void without_the_token_a_paused_worker_ends_the_job_of_its_restart() {
    Checked checked = Tlc.check("Claims", "ClaimsWithoutToken", CLAIMS_MAX);

    checked.breaks("TheVerdictIsTheHolders");
    assertThat(Tlc.read(Tlc.MODELS.resolve("README.md"))).as("the story that it tells").contains(checked.story());
  }

  @Test
  void where_a_replica_reads_a_job_before_it_writes_it_two_claims_get_one_token() {
    Checked checked = Tlc.check("Claims", "ClaimsReadFirst", CLAIMS_MAX);

    checked.breaks("EveryClaimHasAGreaterToken");
  }

  @Test
  void tokens_that_are_lifted_by_no_more_with_the_second_restore_are_given_twice() {
    Checked checked = Tlc.check("Restored", "Restored", "LiftOfSecond = 2");

    checked.breaks("OnlyTheHolderIsHeard");
  }

  @Test
  void whoever_was_given_a_claim_since_the_backup_is_not_heard_after_a_restore() {
    Checked checked = Tlc.check("Restored", "Restored", "LiftOfSecond = 4");

    checked.holds(30_000);
  }
}
