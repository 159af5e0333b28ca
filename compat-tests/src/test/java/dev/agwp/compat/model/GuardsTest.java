package dev.agwp.compat.model;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.Thorough;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The models beside that of claims keep their promises, and without a guard break the one that the table in {@code spec/model/README.md} names. */
@Thorough
final class GuardsTest {
  private static final String PAGE = Tlc.read(Tlc.MODELS.resolve("README.md"));
  private static final Pattern GUARD = Pattern.compile("(?m)^\\| `(\\w+)` \\| `(\\w+ = \\w+)`.*\\| `(\\w+)` \\|$");
  private static final int GUARDS = 13;

  @ParameterizedTest
  @CsvSource({"Leases, 2000", "Integrations, 3000", "Sealing, 4000", "Archive, 3000", "Cut, 4000"})
  void with_all_its_guards_a_model_keeps_every_promise(String model, int statesMin) {
    Tlc.check(model, model).holds(statesMin);
  }

  @ParameterizedTest
  @CsvSource({"Leases, LeasesMax = 3", "RestoredLeases, Lift = 2", "Integrations, ChangesMax = 4", "Sealing, EventsMax = 5", "Archive, TimeMax = 3",
      "Cut, Events = 3"})
  void a_model_keeps_every_promise_in_longer_histories_too(String model, String bound) {
    Tlc.check(model, model, bound).holds(10_000);
  }

  @ParameterizedTest
  @MethodSource("guards")
  void without_a_guard_a_model_breaks_the_promise_that_the_page_names(String model, String without, String promise) {
    Tlc.check(model, model, without).breaks(promise);
  }

  /** Each costs a start of TLC: the first of each model, and with {@link Thorough} all. */
  static Stream<Arguments> guards() {
    List<MatchResult> rows = GUARD.matcher(PAGE).results().toList();
    assertThat(rows).hasSize(GUARDS);
    Stream<MatchResult> firsts = Stream.of("Leases", "Integrations", "Sealing", "Archive", "Cut")
        .map(model -> rows.stream().filter(row -> row.group(1).equals(model)).findFirst().orElseThrow());
    return (Thorough.ASKED ? rows.stream() : firsts).map(row -> Arguments.of(row.group(1), row.group(2), row.group(3)));
  }
}
