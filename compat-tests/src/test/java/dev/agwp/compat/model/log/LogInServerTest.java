package dev.agwp.compat.model.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.agwp.compat.Releases;
import dev.agwp.compat.faults.cluster.PatchedServer;
import dev.agwp.compat.faults.cluster.PatchedServer.Patch;
import dev.agwp.compat.model.Behaviours;
import dev.agwp.compat.model.Tlc;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Behaviours of {@code spec/model/Sealing.tla} and {@code Cut.tla} are played on the server's classes, statement by statement. */
@Thorough
final class LogInServerTest {
  private static final int BEHAVIOURS = Thorough.ASKED ? 300 : 60;
  private static final int STEPS_MAX = 40;
  private static final Path SERVER = Releases.serverJar(Releases.CURRENT);
  private static final String AUDIT = "dev/agwp/server/audit/";

  private static Behaviours sealing;
  private static Behaviours cut;

  @TempDir
  private Path folder;

  @BeforeAll
  static void behave() {
    sealing = behaviours("Sealing");
    cut = behaviours("Cut");
  }

  private static Behaviours behaviours(String model, String... constants) {
    return new Behaviours(Tlc.behaviours(model + "Behaviours", model + "Behaviours", BEHAVIOURS, STEPS_MAX, constants), null)
        .withNews((before, step) -> List.of(step.on(), model.equals("Cut") && step.of() > 1));
  }

  @Test
  void sequencers_on_postgresql_seal_what_the_model_says() throws IOException {
    InServer.play("Sealing", sealing, SERVER, folder);
  }

  @Test
  void replicas_on_postgresql_cut_and_verify_the_log_as_the_model_says() throws IOException {
    InServer.play("Cut", cut, SERVER, folder);
  }

  @Test
  void what_is_played_has_every_way_to_be_overtaken() {
    assertThat(sealing.outcomes()).contains("seal -> sealed", "seal -> stale head", "seal -> sealed before", "is broken off -> ", "dies -> ");
    assertThat(cut.outcomes()).contains("note cut -> noted", "note cut -> behind", "note cut -> there", "end -> gap", "dies -> kept",
        "to the cut -> reading", "reading -> missing", "missing -> to the cut", "reading -> intact");
  }

  @ParameterizedTest
  @CsvSource({"Sealing, ChecksHead, events sealed", "Cut, OnlyForward, what it does next", "Cut, LooksAgain, what verify does next"})
  void the_server_does_not_do_what_a_model_without_a_guard_says(String model, String guard, String differing) {
    Behaviours unguarded = behaviours(model, guard + " = FALSE");

    assertThatThrownBy(() -> InServer.play(model, unguarded, SERVER, folder)).hasMessageContainingAll("they differ at", "[" + differing + "]");
  }

  @ParameterizedTest
  @MethodSource("faults")
  void a_server_without_a_guard_is_found_out_by_the_step_that_shows_it(String model, Patch fault, String step) {
    Path broken = PatchedServer.jar(List.of(fault), folder);

    assertThatThrownBy(() -> InServer.play(model, model.equals("Cut") ? cut : sealing, broken, folder))
        .hasMessageFindingMatch("they differ at \\w+: " + step);
  }

  static Stream<Arguments> faults() {
    return Stream.of(
        Arguments.of("Cut", new Patch(AUDIT + "AuditMapper.xml", "where audit_cut.seq &lt; excluded.seq", ""), "note cut \\d -> (behind|there)"),
        Arguments.of("Cut", new Patch(AUDIT + "VerifyLog.java", "cut().seq() <= seq", "cut().seq() >= 0"), "missing.* -> to the cut"),
        Arguments.of("Cut", new Patch("dev/agwp/server/retention/CutLog.java", "file.lines() > 0", "file.lines() < 0"), "keep"));
  }
}
