package dev.agwp.compat.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.agwp.compat.Driver;
import dev.agwp.sdks.Toolchain;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The wall clock of another process, which libfaketime moves for all that asks the C library. Its monotonic clock stays as it is. */
final class JumpingClock {
  private final Path offset;

  JumpingClock(Path folder) throws IOException {
    offset = Files.writeString(folder.toAbsolutePath().resolve("offset"), "+0");
  }

  /** One that goes by this clock. A language that does not ask the C library builds a driver that reads the same file. */
  Driver driverOf(String language) {
    Optional<Toolchain> own = Driver.toolchainOf(language).filter(sdk -> sdk.properties().containsKey("jumping.build"));
    if (own.isEmpty()) {
      return Driver.of(language, withLibfaketime());
    }
    own.get().run("jumping.build", Map.of()).orThrow();
    return new Driver(own.get().command("jumping.conformance", Map.of("FAKETIME_TIMESTAMP_FILE", offset.toString())));
  }

  /** Without it the test is skipped; in CI it fails. */
  private Map<String, String> withLibfaketime() {
    List<String> where = List.of(Command.installed("faketime", "faketime"), "-m", "-f", "+0", "printenv", "LD_PRELOAD");
    return Map.of("LD_PRELOAD", Command.run(Path.of("."), where).orThrow().strip(), "FAKETIME_TIMESTAMP_FILE", offset.toString(),
        "FAKETIME_NO_CACHE", "1", "FAKETIME_DONT_FAKE_MONOTONIC", "1",
        // With that fix a JVM does not wait but spins.
        "FAKETIME_FORCE_MONOTONIC_FIX", "0");
  }

  /** Removes what libfaketime leaves behind of a process that was ended by a signal. */
  static void cleanUpAfter(long pid) throws IOException {
    Files.deleteIfExists(Path.of("/dev/shm/faketime_shm_" + pid));
    Files.deleteIfExists(Path.of("/dev/shm/sem.faketime_sem_" + pid));
  }

  /** Sets it so far ahead of the right one, and sees that the driver reads it so. */
  void set(Duration ahead, Driver of) throws IOException {
    Path next = Files.writeString(offset.resolveSibling("next"), String.format("%+d", ahead.toSeconds()));
    Files.move(next, offset, StandardCopyOption.ATOMIC_MOVE);
    assertThat(Instant.ofEpochMilli(of.ask(Driver.order("clock")).get("now_ms").asLong()))
        .isCloseTo(Instant.now().plus(ahead), within(1, ChronoUnit.MINUTES));
  }
}
