package dev.agwp.compat.faults.figures;

import dev.agwp.compat.faults.callers.Session;
import dev.agwp.compat.faults.cluster.Disk;
import dev.agwp.compat.faults.cluster.FaultyPostgres;
import dev.agwp.compat.faults.figures.Goal.Measured;
import dev.agwp.sdk.testing.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Stops servers under callers that pay no heed to /readyz, and go on to the very end. A reply is lost where a job was stored and its caller not
 * told, or a claim that waited got no answer.
 */
final class Drains {
  private static final int CALLERS = 16;
  private static final int WAITING = 100;
  private static final int JOBS_BEFORE = 200;

  private final AtomicLong acknowledged = new AtomicLong();
  private int stops;
  private long claimsAnswered;

  private Drains() {}

  /** Every other server has {@code --drain}. */
  static List<Measured> measure(Duration length) throws IOException, SQLException {
    Drains drains = new Drains();
    try (Disk disk = new Disk(); FaultyPostgres postgres = new FaultyPostgres(disk)) {
      for (long endNanos = System.nanoTime() + length.toNanos(); drains.stops < 2 || System.nanoTime() < endNanos; drains.stops++) {
        String[] options = drains.stops % 2 == 0 ? new String[0] : new String[] {"--drain", "1s"};
        try (ServerProcess server = ServerProcess.start(Figure.DEPLOYED, FaultyPostgres.url(postgres.port()), options)) {
          drains.stop(server);
        }
      }
      long stored = postgres.count("select count(*) from job");
      long claims = (long) drains.stops * WAITING;
      long lost = stored - drains.acknowledged.get() + claims - drains.claimsAnswered;
      return List
          .of(Goal.DRAIN.measured(lost == 0, "%d; %d stops, %,d jobs stored and %,d acknowledged, %,d claims waited and %,d were answered", lost,
              drains.stops, stored, drains.acknowledged.get(), claims, drains.claimsAnswered));
    }
  }

  private void stop(ServerProcess server) throws IOException {
    long before = acknowledged.get();
    try (OpenClaims claims = new OpenClaims(server.uri(), "empty", WAITING);
        Crowd crowd = new Crowd(Stream.generate(() -> enqueuer(server.uri())).limit(CALLERS))) {
      Awaitility.await("callers at work").atMost(Duration.ofMinutes(1)).until(() -> acknowledged.get() >= before + JOBS_BEFORE);
      ProcessHandle process = ProcessHandle.of(server.pid()).orElseThrow();
      process.destroy();
      claimsAnswered += claims.answers().stream().filter(answer -> answer.startsWith("HTTP/1.1 200")).count();
      process.onExit().join();
    }
  }

  private Runnable enqueuer(URI server) {
    Session caller = Session.patient(server);
    return () -> acknowledged.addAndGet(caller.post("/v1/jobs", Alone.job("busy")).isOk() ? 1 : 0);
  }
}
