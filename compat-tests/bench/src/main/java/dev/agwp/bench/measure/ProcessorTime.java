package dev.agwp.bench.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;

/** What the processors did until now for a server and for PostgreSQL. */
public record ProcessorTime(Duration server, Duration database) {
  /** Fields of /proc/PID/stat, counted from the one after the name. */
  private static final int CHILDREN_USER = 13;
  private static final int CHILDREN_SYSTEM = 14;
  private static final int MILLIS_PER_TICK = 10;

  public static ProcessorTime now(long serverPid, Postgres postgres) throws IOException, SQLException {
    return new ProcessorTime(used(ProcessHandle.of(serverPid).orElseThrow()), postgres.processorTime());
  }

  public ProcessorTime since(ProcessorTime start) {
    return new ProcessorTime(server.minus(start.server), database.minus(start.database));
  }

  /** What Linux adds to a process when it takes note that a child has ended; elsewhere nothing is known of it. */
  static Duration usedByEndedChildrenOf(String pid) throws IOException {
    Path stat = Path.of("/proc", pid, "stat");
    if (!Files.exists(stat)) {
      return Duration.ZERO;
    }
    // The name, in brackets, may hold spaces.
    String[] fields = Files.readString(stat).replaceFirst(".*\\) ", "").split(" ");
    return Duration.ofMillis((Long.parseLong(fields[CHILDREN_USER]) + Long.parseLong(fields[CHILDREN_SYSTEM])) * MILLIS_PER_TICK);
  }

  public static Duration used(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO);
  }
}
