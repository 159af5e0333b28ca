package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.compat.Postgres;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Behaviours of the model in {@code spec/model/Claims.tla} are played on a server: it answers, and leaves the job, as the model says. */
@Thorough
final class ClaimsOnServerTest {
  private static final int BEHAVIOURS = Thorough.ASKED ? 3_000 : 500;
  private static final int STEPS_MAX = 30;

  private static Behaviours behaviours;

  @BeforeAll
  static void behave() {
    behaviours = new Behaviours(Tlc.behaviours("Claims", "ClaimsBehaviours", BEHAVIOURS, STEPS_MAX), JobOnServer::new)
        .withNews((before, step) -> List.of(before.row().get("state"), before.row().get("lease")));
  }

  @Test
  void a_server_on_sqlite_does_with_a_job_what_the_model_says(@TempDir Path folder) throws SQLException {
    behaviours.play("jdbc:sqlite:" + folder.resolve("agwp.db"));
  }

  @Test
  void a_server_on_postgresql_does_with_a_job_what_the_model_says() throws SQLException {
    behaviours.play(Postgres.emptyDatabase());
  }

  @Test
  void a_server_that_does_not_check_the_token_is_found_out_by_the_step_that_shows_it(@TempDir Path folder) {
    // A repeated completion is known by its token too, and might show it first.
    Behaviours untilRepeated = behaviours.until(step -> step.answer().equals("applied before"));

    assertThatThrownBy(() -> untilRepeated.playWithout("fencing_token", "jdbc:sqlite:" + folder.resolve("agwp.db")))
        .isInstanceOf(AssertionError.class).hasMessageContaining("stale_fencing_token").hasMessageContaining("but was: \"applied\"");
  }
}
