package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.compat.Postgres;
import dev.agwp.compat.faults.cluster.PatchedServer;
import dev.agwp.compat.faults.cluster.PatchedServer.Patch;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Behaviours of {@code spec/model/Restored.tla} and {@code RestoredLeases.tla} are played on servers, with {@code agwp-server restored} between. */
@Thorough
final class RestoredOnServerTest {
  private static final int BEHAVIOURS = 100;
  private static final int FIRST_RESTORE = 7;
  /** Those of the leases, which know one restore, end before the second. */
  private static final int SECOND_RESTORE = 13;
  private static final int STEPS_MAX = 18;

  private static Behaviours jobs;
  private static Behaviours leases;

  @TempDir
  private Path folder;

  @BeforeAll
  static void behave() {
    jobs = jobs();
    leases = leases(SECOND_RESTORE);
  }

  private static Behaviours jobs(String... constants) {
    return restored(new Behaviours(Tlc.behaviours("RestoredBehaviours", "RestoredBehaviours", BEHAVIOURS, STEPS_MAX, constants), JobOnServer::new)
        .withNews((before, step) -> step.call().equals("restore") ? backedUp(step)
            : step.answer().equals("claimed") ? step.value("lifts") : step.value("lifts").contains(",")));
  }

  private static String backedUp(Step step) {
    return step.rows("backup").get(0).get("state");
  }

  private static Behaviours leases(int stepsMax, String... constants) {
    return restored(new Behaviours(Tlc.behaviours("RestoredLeasesBehaviours", "RestoredLeasesBehaviours", BEHAVIOURS, stepsMax, constants),
        (client, database, first) -> new LeasesOnServer(client, database)).withNews((before, step) -> step.value("restored")));
  }

  /** What ends before a restore other tests play. */
  private static Behaviours restored(Behaviours some) {
    return new Behaviours(some.all().stream().filter(steps -> steps.size() > FIRST_RESTORE).toList(), some.beginning());
  }

  @Test
  void a_restored_server_on_sqlite_does_with_jobs_and_leases_what_the_models_say() throws SQLException {
    Restores.play(Backstage.ofThisBuild(), sqlite(), jobs, leases);
  }

  @Test
  void a_restored_server_on_postgresql_does_with_jobs_and_leases_what_the_models_say() throws SQLException {
    Restores.play(Backstage.ofThisBuild(), Postgres.emptyDatabase(), jobs, leases);
  }

  @Test
  void what_is_played_restores_a_job_in_each_state_and_refuses_those_who_held_something_before() {
    assertThat(afterRestore(jobs).filter(step -> step.call().equals("restore")).map(RestoredOnServerTest::backedUp))
        .contains("queued", "claimed", "succeeded", "dead", "cancelled");
    assertThat(afterRestore(jobs).filter(step -> step.answer().equals("claimed")).map(step -> step.value("lifts"))).contains("<<20>>", "<<>>");
    assertThat(afterRestore(jobs).map(Step::answer)).contains("stale_fencing_token", "not_holder", "claimed before");
    assertThat(afterRestore(leases).map(step -> step.call() + " -> " + step.answer())).contains("acquire -> given", "renew -> unknown_lease",
        "renew -> stale_fencing_token", "integrate -> stale_fencing_token", "integrate -> applied", "integrate again -> applied before");
  }

  private static Stream<Step> afterRestore(Behaviours some) {
    return some.all().stream().flatMap(steps -> steps.stream().skip(FIRST_RESTORE));
  }

  @Test
  void a_database_that_is_backed_up_again_after_its_restore_does_with_jobs_what_the_model_says() throws SQLException {
    Behaviours backedUpAgain = jobs("BackUpsAt = {4, 10}");

    Restores.play(Backstage.ofThisBuild(), sqlite(), backedUpAgain);
    Restores.play(Backstage.ofThisBuild(), Postgres.emptyDatabase(), backedUpAgain);
  }

  @Test
  void a_repo_that_the_backup_does_not_know_gives_the_tokens_that_the_model_says() throws SQLException {
    Behaviours backedUpEmpty = leases(STEPS_MAX, "BackUpsAt = {1}");

    Restores.play(Backstage.ofThisBuild(), sqlite(), backedUpEmpty);
    Restores.play(Backstage.ofThisBuild(), Postgres.emptyDatabase(), backedUpEmpty);
  }

  @Test
  void a_model_in_which_leases_outlast_a_restore_is_found_out() {
    assertThatThrownBy(() -> Restores.play(Backstage.ofThisBuild(), sqlite(), leases(FIRST_RESTORE + 1, "EndsLeases = FALSE")))
        .isInstanceOf(AssertionError.class).hasMessageContainingAll("restore -> applied]]", "held");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "job/store/RestoreMapper.xml | then attempts + #{by} | then attempts | restore -> applied]]",
      "job/store/RestoreMapper.xml | = 'claimed' then 'queued' else state end | = 'claimed' then state else state end | restore -> applied]]",
      "lease/LeaseMapper.xml | last_token + #{by} | last_token | -> given]]"})
  void a_restore_that_leaves_a_part_undone_is_found_out(String mapper, String from, String to, String told) {
    try (Backstage broken = new Backstage(PatchedServer.jar(List.of(new Patch("dev/agwp/server/" + mapper, from, to)), folder))) {
      assertThatThrownBy(() -> Restores.play(broken, sqlite(), jobs, leases)).isInstanceOf(AssertionError.class).hasMessageContaining(told);
    }
  }

  private String sqlite() {
    return "jdbc:sqlite:" + folder.resolve("agwp.db");
  }
}
