package dev.agwp.sdk.worker;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

/** What ag-worker and ag-lease have in common. */
final class ProgramTest {
  static Stream<Runnable> faults() {
    return Stream.of(() -> {
      throw new IllegalStateException("made for a test");
    }, () -> {
      throw new OutOfMemoryError("made for a test");
    });
  }

  @ParameterizedTest
  @MethodSource("faults")
  void a_fault_of_our_own_does_not_pass_for_a_verdict(Runnable fault) {
    assertThat(Program.run(CommandSpec.wrapWithoutInspection(fault))).isEqualTo(70);
  }
}
