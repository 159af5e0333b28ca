package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.compat.Postgres;
import dev.agwp.testing.Thorough;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Behaviours of {@code spec/model/Leases.tla} and {@code Integrations.tla} are played on a server, without retention, which no caller drives. */
@Thorough
final class LeasesOnServerTest {
  private static final int BEHAVIOURS = Thorough.ASKED ? 500 : 100;
  private static final int STEPS_MAX = 25;

  private static Behaviours leases;
  private static Behaviours integrations;

  @TempDir
  private Path folder;

  @BeforeAll
  static void behave() {
    leases = new Behaviours(Tlc.behaviours("Leases", "Leases", BEHAVIOURS, STEPS_MAX, "Retention = FALSE", "LeasesMax = 8", "ChangesMax = 8"),
        (client, database, first) -> new LeasesOnServer(client, database))
        .withNews(LeasesOnServerTest::stateOfCaller);
    integrations = new Behaviours(Tlc.behaviours("Integrations", "Integrations", BEHAVIOURS, STEPS_MAX, "Retention = FALSE", "ChangesMax = 5",
        "Paths = {\"d/\", \"d/f\", \"d/g\"}"), (client, database, first) -> new IntegrationsOnServer(client))
        .withNews((before, step) -> step.of());
  }

  /** Of the lease whose token the call carries, or which its request was given first. */
  private static String stateOfCaller(Step before, Step step) {
    List<Map<String, String>> given = before.rows("leases");
    return step.call().equals("integrate again") || step.of() > given.size() ? "" : given.get((int) step.of() - 1).get("state");
  }

  @Test
  void a_server_on_sqlite_does_with_leases_and_changes_what_the_models_say() throws SQLException {
    leases.play(sqlite());
    integrations.play(sqlite());
  }

  @Test
  void a_server_on_postgresql_does_with_leases_and_changes_what_the_models_say() throws SQLException {
    String url = Postgres.emptyDatabase();
    leases.play(url);
    integrations.play(url);
  }

  @Test
  void what_is_played_has_every_way_to_be_refused() {
    assertThat(leases.outcomes()).contains("acquire -> lease_held", "acquire -> given before", "renew -> lease_released",
        "renew -> stale_fencing_token", "release -> stale_fencing_token", "integrate -> not_holder", "integrate -> stale_fencing_token",
        "integrate -> lease_expired", "integrate again -> applied before");
    assertThat(integrations.outcomes()).contains("integrate -> stale_base", "retry -> stale_base", "retry -> applied");
  }

  @Test
  void a_server_that_knows_no_repeated_acquire_or_no_base_is_found_out() {
    assertThatThrownBy(() -> leases.playWithout("request_id", sqlite())).isInstanceOf(AssertionError.class).hasMessageContaining(" before\"");
    assertThatThrownBy(() -> integrations.playWithout("base", sqlite())).isInstanceOf(AssertionError.class)
        .hasMessageContaining("expected: \"stale_base\"");
  }

  private String sqlite() {
    return "jdbc:sqlite:" + folder.resolve("agwp.db");
  }
}
