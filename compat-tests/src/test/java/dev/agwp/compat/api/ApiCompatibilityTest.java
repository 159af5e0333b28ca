package dev.agwp.compat.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.compat.Releases;
import dev.agwp.testing.CiTier;
import dev.agwp.testing.IntendedBreaks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares the public API of each SDK with the newest release. */
@CiTier
@Order(1)
final class ApiCompatibilityTest {
  static Stream<Named<ApiChecker>> checkers() {
    return Stream.of(new JvmApiChecker("java"), new JvmApiChecker("kotlin"), new PythonApiChecker(), new GoApiChecker(),
        new ScriptApiChecker("typescript", "npm"), new ScriptApiChecker("rust", "cargo")).map(checker -> Named.of(checker.language(), checker));
  }

  @ParameterizedTest
  @MethodSource("checkers")
  void the_sdk_has_only_intended_breaks(ApiChecker checker) throws IOException {
    Set<String> found = new TreeSet<>(checker.breakingChanges());
    Files.write(Files.createDirectories(Path.of("target/api")).resolve(checker.language() + ".txt"), found);

    assertThat(IntendedBreaks.read().failures(checker.language(), Releases.newest(), found))
        .as("changes that break %s programs written against %s", checker.language(), Releases.newest()).isEmpty();
  }
}
