package dev.agwp.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.agwp.testing.CiTier;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bench is no module of the build and its figures are no test, but it uses classes of the server and of the SDK. */
@CiTier
final class BenchTest {
  @TempDir
  private Path classes;

  @Test
  void the_bench_fits_the_server_as_it_is_and_passes_its_own_tests() {
    String said = Maven.build(Path.of("bench"), "-Dbench.classes=" + classes, "test");

    assertThat(said).doesNotContain("ERROR");
    assertThat(classes.resolve("dev/agwp/bench/Bench.class")).exists();
  }
}
