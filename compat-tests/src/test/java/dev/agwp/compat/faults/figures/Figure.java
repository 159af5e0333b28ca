package dev.agwp.compat.faults.figures;

import dev.agwp.compat.Releases;
import dev.agwp.compat.faults.figures.Goal.Measured;
import dev.agwp.testing.Command;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** What is measured by itself, with nothing else going wrong: {@code run --figure}. */
public enum Figure {
  LONG_FAULTS(12, LongFaults::measure),
  KILLED_WORKER(30, Deaths::ofWorkers),
  DEAD_REPLICA(30, Deaths::ofReplicas),
  DRAIN(30, Drains::measure),
  CLOCKS(20, WrongClocks::measure),
  HOT_HEARTBEATS(130, Heartbeats::measure),
  HELD_SNAPSHOT(120, HeldSnapshot::measure),
  WAITING_CLAIMS(20, WaitingClaims::measure);

  /** The command line of a server as docs/deployment.md has it, and not as tests start one that is soon to end. */
  static final List<String> DEPLOYED = deployed();

  private final Duration length;
  private final Measurement measurement;

  Figure(int seconds, Measurement measurement) {
    this.length = Duration.ofSeconds(seconds);
    this.measurement = measurement;
  }

  private interface Measurement {
    List<Measured> take(Duration length) throws IOException, InterruptedException, SQLException;
  }

  private static List<String> deployed() {
    Path jar = Releases.serverJar(Releases.CURRENT).toAbsolutePath().normalize();
    return List.of(Command.ofJdk("java"), "-Xmx512m", "-XX:+UseParallelGC", "-Xlog:disable",
        "-XX:SharedArchiveFile=" + jar.resolveSibling("agwp-server.jsa"), "-jar", jar.toString());
  }

  /** @param asked for how long, beside what has to be started; null for as long as its goal needs */
  public List<Measured> measure(Duration asked) throws IOException, InterruptedException, SQLException {
    return measurement.take(asked == null ? length : asked);
  }

  /** As the command line has it. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
