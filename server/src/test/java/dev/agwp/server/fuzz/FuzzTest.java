package dev.agwp.server.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.agwp.server.testing.Fuzzed;
import dev.agwp.testing.Mutants;
import dev.agwp.testing.Thorough;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The short form of fuzzing: what {@code compat-tests/fuzz/run} has Jazzer do for minutes, blindly and the same each time. */
@Thorough
final class FuzzTest {
  private static final int MUTANTS = Thorough.ASKED ? 10_000 : 200;

  static Set<String> targets() {
    return Fuzz.TARGETS.keySet();
  }

  @ParameterizedTest
  @MethodSource("targets")
  void a_reader_takes_or_refuses_whatever_bytes_it_is_given(String name) throws IOException {
    Fuzzed reader = Fuzz.TARGETS.get(name).get();
    List<byte[]> seeds = reader.seeds();
    for (byte[] seed : seeds) {
      assertThat(reader.takes(seed)).as(shown(seed)).isTrue();
    }
    Mutants mutants = new Mutants(1);
    Set<Boolean> taken = new HashSet<>();

    for (int i = 0; i < MUTANTS; i++) {
      byte[] input = mutants.of(seeds.get(i % seeds.size()));
      assertThatCode(() -> taken.add(reader.takes(input))).as(() -> shown(input)).doesNotThrowAnyException();
    }

    assertThat(taken).as("some get through, and some do not").hasSize(2);
  }

  private static String shown(byte[] input) {
    return new String(input, StandardCharsets.ISO_8859_1).replace("%", "%%");
  }
}
